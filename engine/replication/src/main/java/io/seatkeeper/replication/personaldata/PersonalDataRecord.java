package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.command.Bytes;
import java.util.Set;

/**
 * A stored record about a person.
 *
 * @param kind what sort of record it is, such as {@code order}
 * @param key its name among those of its kind; never something that says who the person is
 * @param revision the position of the command that stored it: never used again for the same key
 * @param endsWallMillis when it goes by itself, in wall time; {@link Long#MAX_VALUE} for never
 */
public record PersonalDataRecord(
    String workspace, String kind, String key, long revision, long endsWallMillis, Bytes bytes) {

  /**
   * The kinds that outlast their end until the application erases them, because that depends on an
   * order (ADR 0081). Replaying old logs depends on this set.
   */
  public static final Set<String> REVIEWED_KINDS = Set.of("order", "recipient", "metadata");

  /** A record's identifier, ordered by workspace, kind and key. */
  public record Name(String workspace, String kind, String key) implements Comparable<Name> {
    @Override
    public int compareTo(Name other) {
      int order = workspace.compareTo(other.workspace);
      order = order == 0 ? kind.compareTo(other.kind) : order;
      return order == 0 ? key.compareTo(other.key) : order;
    }
  }

  public Name name() {
    return new Name(workspace, kind, key);
  }

  /** The change that gives it another end, unless it has changed since it was read. */
  public PersonalDataChange retainUntil(long otherEndWallMillis) {
    return new PersonalDataChange(workspace, kind, key, revision, otherEndWallMillis, bytes);
  }

  /** The record's part of the state hash. */
  long hashTerm() {
    long term = mixHash(mixHash(revision, endsWallMillis), workspace.hashCode());
    term = mixHash(mixHash(term, kind.hashCode()), key.hashCode());
    for (byte b : bytes.toArray()) {
      term = term * 0x100000001B3L ^ b;
    }
    return mixHash(term, bytes.length());
  }

  static long mixHash(long first, long other) {
    long bits = (first ^ Long.rotateLeft(other, 29)) * 0x9E3779B97F4A7C15L;
    return bits ^ bits >>> 32;
  }
}
