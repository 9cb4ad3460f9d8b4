package io.seatkeeper.testbed.rehearsal;

/**
 * A planned fault: its type, target node and duration. The cluster decides which node leads at that
 * moment, so a seed reproduces the faults but not the whole run.
 *
 * @param atLeader whether it befalls whoever leads; otherwise somebody else
 * @param choice draws among those that it may befall, and what else there is to choose
 * @param lastsMillis how long, where it lasts
 * @param calmMillis how long nothing happens afterwards
 */
record RehearsedFault(
    Variant variant, boolean atLeader, long choice, long lastsMillis, long calmMillis) {
  enum Variant {
    KILLED(FaultKind.KILL, 500, 2_500, 9_000),
    PAUSED(FaultKind.PAUSE, 1_500, 4_000, 9_000),
    /** Nothing passes between the node and the other nodes. */
    ISOLATED(FaultKind.CUT, 1_500, 4_000, 9_000),
    /** The node hears no other node, and they hear it. */
    DEAF(FaultKind.CUT, 1_500, 4_000, 9_000),
    /** No other node hears the node, and it hears them. */
    MUTE(FaultKind.CUT, 1_500, 4_000, 9_000),
    /** Nothing passes between two nodes; both hear the third. */
    PARTED(FaultKind.CUT, 1_500, 4_000, 9_000),
    /** Buyers do not reach the node; the other nodes do. */
    OUT_OF_REACH(FaultKind.CUT, 1_500, 4_000, 6_000),
    CLOCK_SET(FaultKind.CLOCK, 0, 0, 1_000),
    DISK_FULL(FaultKind.DISK, 3_000, 6_000, 14_000),
    /** Writes and flushes block. */
    DISK_HUNG(FaultKind.DISK, 3_000, 8_000, 16_000),
    DATA_LOST(FaultKind.DISK, 500, 1_000, 20_000),
    /** The directory is put back to what it was a while ago, as from a copy of the disk. */
    DATA_RESTORED(FaultKind.DISK, 1_000, 3_000, 30_000),
    TAIL_TORN(FaultKind.DISK, 500, 1_500, 9_000),
    /** The node's machine is emptied, and a new node enters under its name and address. */
    REPLACED(FaultKind.REPLACE, 0, 500, 15_000),
    NODE_ADDED(FaultKind.ADD_NODE, 0, 0, 15_000),
    SHARD_ADDED(FaultKind.ADD_SHARD, 0, 0, 9_000);

    private final FaultKind kind;
    private final long minMillis;
    private final long maxMillis;
    private final long totalMillis;

    Variant(FaultKind kind, long minMillis, long maxMillis, long totalMillis) {
      this.kind = kind;
      this.minMillis = minMillis;
      this.maxMillis = maxMillis;
      this.totalMillis = totalMillis;
    }

    long minMillis() {
      return minMillis;
    }

    long maxMillis() {
      return maxMillis;
    }

    /**
     * Returns the usual duration, including recovery. A fault that would end too late is skipped.
     */
    long totalMillis() {
      return totalMillis;
    }

    FaultKind kind() {
      return kind;
    }
  }
}
