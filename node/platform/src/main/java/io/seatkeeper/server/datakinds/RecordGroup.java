package io.seatkeeper.server.datakinds;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.EventOrigin;
import org.jspecify.annotations.Nullable;

/** Finds the placement group of a personal record, with which it moves between cells. */
@FunctionalInterface
public interface RecordGroup {
  /** For records that stay in their cell. */
  RecordGroup NONE = (_, _) -> null;

  @Nullable String of(String key, Bytes content);

  /**
   * For keys that name the group, or one of its events, between slashes.
   *
   * @param part counted from 0
   * @param parts a key with another number of parts has no group
   */
  static RecordGroup inKey(int part, int parts) {
    return (key, _) -> {
      String[] segments = key.split("/", -1);
      return segments.length == parts ? EventOrigin.groupOf(segments[part]) : null;
    };
  }
}
