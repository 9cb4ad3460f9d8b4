package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the buyers in a backup, without a running node. */
public final class BackupBuyerReader {

  private final Map<String, Buyer> byKey = new HashMap<>();

  public BackupBuyerReader(List<PersonalDataRecord> records) {
    for (PersonalDataRecord record : records) {
      byKey.put(record.key(), PersonalDataStore.ORDER.parse(record));
    }
  }

  /** The buyer of an order; null if none is stored. */
  public @Nullable Buyer find(String group, String order) {
    return byKey.get(PersonalDataStore.key(group, order));
  }
}
