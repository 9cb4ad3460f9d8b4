package io.seatkeeper.replication.personaldata;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one kind's records, by the hash of their {@link AddressField address}. It is not part
 * of the replicated state: no outcome, hash or snapshot depends on it.
 */
final class KeysByAddress {
  /** Most addresses have one record of a kind, and a set for each would be several times larger. */
  private final Map<Integer, String> first = new HashMap<>();

  private final Map<Integer, Set<String>> further = new HashMap<>();

  /** Follows the change of a record; null stands for its absence. */
  void update(String key, @Nullable PersonalDataRecord before, @Nullable PersonalDataRecord after) {
    String oldAddress = addressOf(before);
    String address = addressOf(after);
    if (oldAddress.equals(address)) {
      return;
    }
    if (!oldAddress.isEmpty()) {
      remove(oldAddress.hashCode(), key);
    }
    if (!address.isEmpty() && first.putIfAbsent(address.hashCode(), key) != null) {
      further.computeIfAbsent(address.hashCode(), _ -> new HashSet<>()).add(key);
    }
  }

  private void remove(int hash, String key) {
    if (!first.remove(hash, key)) {
      further.computeIfPresent(hash, (_, keys) -> keys.remove(key) && keys.isEmpty() ? null : keys);
    }
  }

  /** The keys of a normalised address, and of any other with the same hash. */
  Stream<String> candidates(String address) {
    int hash = address.hashCode();
    return Stream.concat(
        Stream.ofNullable(first.get(hash)), further.getOrDefault(hash, Set.of()).stream());
  }

  private static String addressOf(@Nullable PersonalDataRecord record) {
    return record == null ? "" : AddressField.read(record.bytes().toArray());
  }
}
