package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.log.ChangeJournal;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** All personal data records, by name and by expiry time. */
final class PersonalDataTable {
  private static final Comparator<PersonalDataRecord> BY_END =
      Comparator.comparingLong(PersonalDataRecord::endsWallMillis)
          .thenComparing(PersonalDataRecord::name);

  private final TreeMap<Name, PersonalDataRecord> records = new TreeMap<>();
  private final TreeSet<PersonalDataRecord> ending = new TreeSet<>(BY_END);
  private final TreeSet<PersonalDataRecord> toReview = new TreeSet<>(BY_END);
  private final ChangeJournal<Name> journal = new ChangeJournal<>();
  private long bytes;
  private long hash;

  @Nullable PersonalDataRecord get(Name name) {
    return records.get(name);
  }

  void put(PersonalDataRecord record) {
    Name name = record.name();
    PersonalDataRecord before = records.put(name, record);
    if (before != null) {
      subtract(before);
    }
    journal.add(name);
    if (record.endsWallMillis() != Long.MAX_VALUE) {
      queueOf(record).add(record);
    }
    bytes += record.bytes().length();
    hash += record.hashTerm();
  }

  /** Whether there was one. */
  boolean remove(Name name) {
    PersonalDataRecord record = records.remove(name);
    if (record == null) {
      return false;
    }
    journal.add(name);
    subtract(record);
    return true;
  }

  private void subtract(PersonalDataRecord record) {
    queueOf(record).remove(record);
    bytes -= record.bytes().length();
    hash -= record.hashTerm();
  }

  private NavigableSet<PersonalDataRecord> queueOf(PersonalDataRecord record) {
    return PersonalDataRecord.REVIEWED_KINDS.contains(record.kind()) ? toReview : ending;
  }

  /**
   * Removes the records that have expired; returns whether there were any.
   *
   * @param reviewing whether the reviewed kinds stay
   */
  boolean removeExpired(long wallMillis, boolean reviewing) {
    boolean any = false;
    while (nextExpiryWallMillis(reviewing) <= wallMillis) {
      any |= remove((firstEnd(ending) <= wallMillis ? ending : toReview).first().name());
    }
    return any;
  }

  /** The next expiry; {@link Long#MAX_VALUE} for none. */
  long nextExpiryWallMillis(boolean reviewing) {
    return reviewing ? firstEnd(ending) : Math.min(firstEnd(ending), firstEnd(toReview));
  }

  private static long firstEnd(NavigableSet<PersonalDataRecord> queue) {
    return queue.isEmpty() ? Long.MAX_VALUE : queue.first().endsWallMillis();
  }

  List<PersonalDataRecord> dueForReview(long wallMillis) {
    return toReview.stream().takeWhile(record -> record.endsWallMillis() <= wallMillis).toList();
  }

  /** The records of a kind whose keys begin with a text, by key. */
  List<PersonalDataRecord> withKeyPrefix(String workspace, String kind, String prefix) {
    List<PersonalDataRecord> found = new ArrayList<>();
    for (PersonalDataRecord record : records.tailMap(new Name(workspace, kind, prefix)).values()) {
      if (!record.workspace().equals(workspace)
          || !record.kind().equals(kind)
          || !record.key().startsWith(prefix)) {
        break;
      }
      found.add(record);
    }
    return found;
  }

  Collection<PersonalDataRecord> all() {
    return records.values();
  }

  ChangeJournal<Name> journal() {
    return journal;
  }

  int size() {
    return records.size();
  }

  long totalBytes() {
    return bytes;
  }

  /** The sum of all terms. */
  long hash() {
    return hash;
  }
}
