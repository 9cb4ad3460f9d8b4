package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.log.StateMachineProgressView;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A read-only view of personal data, valid between two log entries. */
public final class PersonalDataView implements StateMachineProgressView {
  private final PersonalDataState state;

  PersonalDataView(PersonalDataState state) {
    this.state = state;
  }

  static PersonalDataView of(StateMachineProgressView view) {
    return (PersonalDataView) view;
  }

  /** The record with a key, or null. */
  public @Nullable PersonalDataRecord record(String workspace, String kind, String key) {
    return state.table().get(new PersonalDataRecord.Name(workspace, kind, key));
  }

  /** The records of a kind whose keys begin with a text, by key. */
  public List<PersonalDataRecord> records(String workspace, String kind, String prefix) {
    return state.table().withKeyPrefix(workspace, kind, prefix);
  }

  /**
   * The records of some kinds that have an email address, in no particular order. A few may have
   * another address with the same hash, so the caller must compare them.
   *
   * @param address {@link AddressField#normalise normalised}
   */
  public List<PersonalDataRecord> candidatesForAddress(
      String workspace, Predicate<String> kinds, String address) {
    return state.table().candidatesForAddress(workspace, kinds, address);
  }

  /** The records of all workspaces, in no particular order. */
  public List<PersonalDataRecord> all() {
    return state.table().all();
  }

  /** The names of the records that were stored, erased or expired after a cursor. */
  public Changes<PersonalDataRecord.Name> changedSince(@Nullable Cursor after) {
    return state.table().journal().changesAfter(after);
  }

  /** Whether {@link PersonalDataRecord#REVIEWED_KINDS} wait for a review at their end. */
  public boolean isReviewing() {
    return state.isReviewing();
  }

  /** The records of those kinds whose end has come by a time, the earliest first. */
  public List<PersonalDataRecord> dueForReview(long wallMillis) {
    return isReviewing() ? state.table().dueForReview(wallMillis) : List.of();
  }

  public int size() {
    return state.table().size();
  }

  public long totalBytes() {
    return state.table().totalBytes();
  }

  public PersonalDataLimits limits() {
    return state.progress().limits;
  }

  /** Nothing that is older than this entry may be on a disk. */
  public long purgeBeforeIndex() {
    return state.progress().cleanFrom;
  }

  /** The time of the oldest change that is still to be purged; 0 for none. */
  long dirtySinceWallMillis() {
    return state.progress().dirtySinceWallMillis;
  }

  @Override
  public long index() {
    return state.progress().index;
  }

  @Override
  public long position() {
    return state.progress().position;
  }

  @Override
  public long logMillis() {
    return state.progress().logMillis;
  }

  @Override
  public long wallMillis() {
    return state.progress().wallMillis;
  }

  @Override
  public int featureVersion() {
    return state.progress().featureVersion;
  }

  @Override
  public long stateHash() {
    return state.hash();
  }

  @Override
  public long contentHash() {
    return state.table().hash();
  }

  @Override
  public long nextDeadlineLogMillis() {
    return Long.MAX_VALUE;
  }

  /** The leader writes an entry at that time, which expires the record. */
  @Override
  public long nextOpeningWallMillis() {
    return state.table().nextExpiryWallMillis(isReviewing());
  }
}
