package io.seatkeeper.replication.personaldata;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records of one kind in one workspace, by key and by email address. */
final class RecordsOfKind {
  private final String workspace;
  private final String kind;
  private final Map<String, PersonalDataRecord> byKey = new LinkedHashMap<>();
  private final KeysByAddress byAddress = new KeysByAddress();

  /** For the records of orders, null until the first scan: a sale only looks them up. */
  private @Nullable NavigableSet<String> sortedKeys;

  RecordsOfKind(String workspace, String kind) {
    this.workspace = workspace;
    this.kind = kind;
    this.sortedKeys = PersonalDataRecord.REVIEWED_KINDS.contains(kind) ? null : new TreeSet<>();
  }

  /** A copy that shares this object's workspace and kind, so that the heap has them only once. */
  PersonalDataRecord deduplicate(PersonalDataRecord record) {
    return new PersonalDataRecord(
        workspace, kind, record.key(), record.revision(), record.endsWallMillis(), record.bytes());
  }

  @Nullable PersonalDataRecord get(String key) {
    return byKey.get(key);
  }

  /** Stores a record, and returns the one that it replaces, or null. */
  @Nullable PersonalDataRecord put(PersonalDataRecord record) {
    PersonalDataRecord before = byKey.put(record.key(), record);
    if (before == null && sortedKeys != null) {
      sortedKeys.add(record.key());
    }
    byAddress.update(record.key(), before, record);
    return before;
  }

  @Nullable PersonalDataRecord remove(String key) {
    if (sortedKeys != null) {
      sortedKeys.remove(key);
    }
    PersonalDataRecord before = byKey.remove(key);
    byAddress.update(key, before, null);
    return before;
  }

  /** See {@link PersonalDataView#candidatesForAddress}. */
  Stream<PersonalDataRecord> candidatesForAddress(String address) {
    return byAddress.candidates(address).map(key -> Objects.requireNonNull(byKey.get(key)));
  }

  /** The records whose keys begin with a text, by key. */
  List<PersonalDataRecord> withKeyPrefix(String prefix) {
    if (sortedKeys == null) {
      sortedKeys = new TreeSet<>(byKey.keySet());
    }
    return sortedKeys.tailSet(prefix).stream()
        .takeWhile(key -> key.startsWith(prefix))
        .map(key -> Objects.requireNonNull(byKey.get(key)))
        .toList();
  }

  /** In the order in which their keys were first stored. */
  Collection<PersonalDataRecord> all() {
    return byKey.values();
  }
}
