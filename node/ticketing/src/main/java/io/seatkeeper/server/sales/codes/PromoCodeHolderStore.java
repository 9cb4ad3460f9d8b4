package io.seatkeeper.server.sales.codes;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Stores the names of the holders of a list's codes. Names are personal data, so they are stored
 * apart from the codes, where they can be erased.
 */
public final class PromoCodeHolderStore {

  public static final PersonalDataKind<Holders> KIND =
      new PersonalDataKind<>(
          "holders", Holders.class, RecordGroup.inKey(2, 3), Location.CELL, OnGoLive.COPY);

  public static final int MAX_NAME_LENGTH = 100;

  /** This many codes and names fit into a record, in any script. */
  private static final int NAMES_PER_RECORD = 400;

  private final PersonalDataStore personalData;

  /**
   * Some names, by their codes.
   *
   * @param event the key of the list's event; null if an earlier release stored them
   */
  @io.avaje.jsonb.Json
  public record Holders(Map<String, String> names, @Nullable String event) {}

  public PromoCodeHolderStore(PersonalDataStore personalData) {
    this.personalData = personalData;
  }

  /**
   * The names of a list, by their codes.
   *
   * @param list tells the list from all others of the workspace
   */
  public Map<String, String> namesByCode(String workspace, String list) {
    Map<String, String> names = new HashMap<>();
    for (PersonalDataRecord record : personalData.records(workspace, KIND, list + "/")) {
      names.putAll(KIND.parse(record).names());
    }
    return names;
  }

  /** Replaces the names of a list. */
  public void replaceNames(
      String workspace,
      String group,
      String event,
      String list,
      Map<String, String> names,
      long endsWallMillis)
      throws InterruptedException {
    List<PersonalDataRecord> before = personalData.records(workspace, KIND, list + "/");
    Set<String> keptKeys = new HashSet<>();
    for (List<String> codes :
        names.keySet().stream().gather(Gatherers.windowFixed(NAMES_PER_RECORD)).toList()) {
      Map<String, String> batch = new HashMap<>();
      codes.forEach(code -> batch.put(code, names.get(code)));
      String key = list + "/" + keptKeys.size() + "/" + group;
      personalData.store(
          workspace,
          KIND,
          key,
          PersonalDataChange.ANY_REVISION,
          endsWallMillis,
          new Holders(batch, event));
      keptKeys.add(key);
    }
    for (PersonalDataRecord record : before) {
      if (!keptKeys.contains(record.key())) {
        personalData.erase(workspace, KIND, record.key());
      }
    }
  }
}
