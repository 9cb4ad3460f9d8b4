package io.seatkeeper.server.api.idempotency;

/**
 * The size and retention time of a shard's idempotency cache, which holds the outcomes of write
 * requests for retries.
 *
 * @param outcomes remembered at most; {@link #AS_THE_HEAP_ALLOWS} where nobody says it
 * @param windowMillis how long each is remembered, in log time
 */
public record RetryMemory(int outcomes, long windowMillis) {
  /** An eighth of the heap for all shards together, within bounds. */
  public static final int AS_THE_HEAP_ALLOWS = 0;

  /** The most outcomes a shard can be told to remember. */
  public static final int MAX_OUTCOMES = 16_000_000;

  /** The shortest window a shard can be told to keep. */
  public static final long SHORTEST_WINDOW_MILLIS = 1000;

  /** The defaults: what the heap has room for, for a day. */
  public static final RetryMemory DEFAULT =
      new RetryMemory(AS_THE_HEAP_ALLOWS, 24L * 60 * 60 * 1000);

  /** The minimum size when it is derived from the heap. */
  static final int MIN_BY_HEAP = 2_000_000;

  private static final int MAX_BY_HEAP = 8_000_000;

  /** Rounds the size, so that nodes with nearly equal heaps choose the same. */
  private static final int STEP = 500_000;

  /** Of one outcome, such as a hold of two seats; IdempotencyCacheBenchmark measures it. */
  private static final int OUTCOME_BYTES = 70;

  private static final int SHARE_OF_HEAP = 8;

  public RetryMemory {
    if (outcomes < 0 || outcomes > MAX_OUTCOMES || windowMillis < SHORTEST_WINDOW_MILLIS) {
      throw new IllegalArgumentException("invalid idempotency cache limits");
    }
  }

  /**
   * Returns the capacity of each shard's cache.
   *
   * @param shards the number of shards on the node
   */
  public int capacityPerShard(int shards, long heapBytes) {
    if (outcomes != AS_THE_HEAP_ALLOWS) {
      return outcomes;
    }
    long room = heapBytes / SHARE_OF_HEAP / OUTCOME_BYTES / shards;
    return Math.clamp(room / STEP * STEP, MIN_BY_HEAP, MAX_BY_HEAP);
  }
}
