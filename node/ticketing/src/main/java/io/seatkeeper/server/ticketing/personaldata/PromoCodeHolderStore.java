package io.seatkeeper.server.ticketing.personaldata;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.lifecycle.PersonalDataKind;
import io.seatkeeper.server.lifecycle.PersonalDataKind.BelongsTo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Stores the names of the holders of a list's codes. Names are personal data, so they are stored
 * apart from the codes, where they can be erased.
 */
public final class PromoCodeHolderStore {

  public static final PersonalDataKind<Holders> KIND =
      new PersonalDataKind<>("holders", Holders.class, BelongsTo.EVENT, OnGoLive.COPY);

  public static final int LONGEST_NAME = 100;

  /** This many codes and names fit into a record, in any script. */
  private static final int IN_A_RECORD = 400;

  private final PersonalDataStore people;

  /** Some names, by their codes. */
  @io.avaje.jsonb.Json
  record Holders(Map<String, String> names) {}

  public PromoCodeHolderStore(PersonalDataStore people) {
    this.people = people;
  }

  /**
   * The names of a list, by their codes.
   *
   * @param list tells the list from all others of the workspace
   */
  public Map<String, String> of(String workspace, String list) {
    Map<String, String> names = new HashMap<>();
    for (PersonalDataRecord record : people.records(workspace, KIND, list + "/")) {
      names.putAll(KIND.parse(record).names());
    }
    return names;
  }

  /** Replaces the names of a list. */
  public void keep(String workspace, String list, Map<String, String> names, long endsWallMillis)
      throws InterruptedException {
    List<PersonalDataRecord> before = people.records(workspace, KIND, list + "/");
    Set<String> kept = new HashSet<>();
    for (List<String> codes :
        names.keySet().stream().gather(Gatherers.windowFixed(IN_A_RECORD)).toList()) {
      Map<String, String> some = new HashMap<>();
      codes.forEach(code -> some.put(code, names.get(code)));
      String key = list + "/" + kept.size();
      people.store(
          workspace, KIND, key, PersonalDataChange.ANY_REVISION, endsWallMillis, new Holders(some));
      kept.add(key);
    }
    for (PersonalDataRecord record : before) {
      if (!kept.contains(record.key())) {
        people.forget(workspace, KIND, record.key());
      }
    }
  }
}
