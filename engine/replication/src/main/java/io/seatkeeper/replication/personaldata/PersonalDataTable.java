package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.log.ChangeJournal;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** All personal data records, by name and by expiry time. */
final class PersonalDataTable {
  private final TreeMap<Name, PersonalDataRecord> records = new TreeMap<>();
  private final TreeSet<PersonalDataRecord> ending =
      new TreeSet<>(
          Comparator.comparingLong(PersonalDataRecord::endsWallMillis)
              .thenComparing(PersonalDataRecord::name));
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
      ending.add(record);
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
    ending.remove(record);
    bytes -= record.bytes().length();
    hash -= record.hashTerm();
  }

  /** Removes the records that have expired; returns whether there were any. */
  boolean removeExpired(long wallMillis) {
    boolean any = false;
    while (nextExpiryWallMillis() <= wallMillis) {
      any |= remove(ending.first().name());
    }
    return any;
  }

  /** The next expiry; {@link Long#MAX_VALUE} for none. */
  long nextExpiryWallMillis() {
    return ending.isEmpty() ? Long.MAX_VALUE : ending.first().endsWallMillis();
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
