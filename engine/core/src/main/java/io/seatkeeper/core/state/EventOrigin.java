package io.seatkeeper.core.state;

/**
 * The immutable properties that an event gets at creation.
 *
 * @param key unique on the shard
 * @param createdWallMillis milliseconds since the epoch, for display
 */
public record EventOrigin(String workspace, String key, long createdWallMillis) {

  /** The placement group: the part of the key before the dot, or the whole key. */
  public String group() {
    return groupOf(key);
  }

  /** The placement group of an event's key. */
  public static String groupOf(String key) {
    int dot = key.indexOf('.');
    return dot < 0 ? key : key.substring(0, dot);
  }
}
