package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import org.jspecify.annotations.Nullable;

/** Reads the names of the personal data records that have changed. */
public record PersonalDataJournal(PersonalDataStore store) {
  public Changes<PersonalDataRecord.Name> changesAfter(@Nullable Cursor cursor) {
    return store.read(view -> view.changedSince(cursor));
  }

  /** The order of a buyer's record; null for other kinds. */
  public static @Nullable OrderKey orderOf(PersonalDataRecord.Name name) {
    if (!name.kind().equals(PersonalDataStore.ORDER.name())) {
      return null;
    }
    int slash = name.key().indexOf('/');
    return new OrderKey(name.key().substring(slash + 1), name.key().substring(0, slash));
  }
}
