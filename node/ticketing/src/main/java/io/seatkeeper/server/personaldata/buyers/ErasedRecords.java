package io.seatkeeper.server.personaldata.buyers;

import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import io.seatkeeper.server.orders.checkout.MarketingConsents;
import io.seatkeeper.server.personaldata.store.Erasure;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Finds the records that traces of erasures name, in a state from before those erasures. */
public final class ErasedRecords {
  private ErasedRecords() {}

  public static List<PersonalDataRecord> among(
      Collection<PersonalDataRecord> records, Set<Name> names) {
    return records.stream()
        .filter(record ->
            names.contains(Erasure.nameOf(record)) || names.contains(confirmedName(record)))
        .toList();
  }

  /** A consent that was pending then has had another name since. */
  private static Name confirmedName(PersonalDataRecord record) {
    return MarketingConsents.KIND.matches(record)
        ? new Name(record.workspace(), record.kind(), MarketingConsents.confirmedKey(record.key()))
        : record.name();
  }
}
