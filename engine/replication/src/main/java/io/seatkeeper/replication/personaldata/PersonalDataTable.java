package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.log.ChangeJournal;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** All personal data records, by name, by email address and by expiry time. */
final class PersonalDataTable {
  private final Map<Kind, RecordsOfKind> kinds = new LinkedHashMap<>();
  private final TreeSet<PersonalDataRecord> ending = new TreeSet<>(PersonalDataTable::compareByEnd);
  private final TreeSet<PersonalDataRecord> toReview =
      new TreeSet<>(PersonalDataTable::compareByEnd);
  private final ChangeJournal<Name> journal = new ChangeJournal<>();
  private int size;
  private long bytes;
  private long hash;

  private record Kind(String workspace, String name) {}

  /** An event's buyers share their end, so the revision puts each new one last, which is cheap. */
  private static int compareByEnd(PersonalDataRecord first, PersonalDataRecord other) {
    int order = Long.compare(first.endsWallMillis(), other.endsWallMillis());
    order = order == 0 ? Long.compare(first.revision(), other.revision()) : order;
    return order == 0 ? first.name().compareTo(other.name()) : order;
  }

  @Nullable PersonalDataRecord get(Name name) {
    RecordsOfKind records = kinds.get(new Kind(name.workspace(), name.kind()));
    return records == null ? null : records.get(name.key());
  }

  void put(PersonalDataRecord decoded) {
    RecordsOfKind records =
        kinds.computeIfAbsent(
            new Kind(decoded.workspace(), decoded.kind()),
            kind -> new RecordsOfKind(kind.workspace, kind.name));
    PersonalDataRecord record = records.deduplicate(decoded);
    PersonalDataRecord before = records.put(record);
    if (before != null) {
      subtract(before);
    }
    size++;
    journal.add(record.name());
    if (record.endsWallMillis() != Long.MAX_VALUE) {
      queueOf(record).add(record);
    }
    bytes += record.bytes().length();
    hash += record.hashTerm();
  }

  /** Whether there was one. */
  boolean remove(Name name) {
    RecordsOfKind records = kinds.get(new Kind(name.workspace(), name.kind()));
    PersonalDataRecord record = records == null ? null : records.remove(name.key());
    if (record == null) {
      return false;
    }
    journal.add(name);
    subtract(record);
    return true;
  }

  private void subtract(PersonalDataRecord record) {
    queueOf(record).remove(record);
    size--;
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
    RecordsOfKind records = kinds.get(new Kind(workspace, kind));
    return records == null ? List.of() : records.withKeyPrefix(prefix);
  }

  /** See {@link PersonalDataView#candidatesForAddress}. */
  List<PersonalDataRecord> candidatesForAddress(
      String workspace, Predicate<String> filter, String address) {
    return kinds.entrySet().stream()
        .filter(kind -> kind.getKey().workspace.equals(workspace))
        .filter(kind -> filter.test(kind.getKey().name))
        .flatMap(kind -> kind.getValue().candidatesForAddress(address))
        .toList();
  }

  /** A copy, in no particular order. */
  List<PersonalDataRecord> all() {
    List<PersonalDataRecord> result = new ArrayList<>(size);
    kinds.values().forEach(records -> result.addAll(records.all()));
    return Collections.unmodifiableList(result);
  }

  ChangeJournal<Name> journal() {
    return journal;
  }

  int size() {
    return size;
  }

  long totalBytes() {
    return bytes;
  }

  /** The sum of all terms. */
  long hash() {
    return hash;
  }
}
