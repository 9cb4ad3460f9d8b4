package io.seatkeeper.replication.peer;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The RPC methods between nodes. */
public enum PeerMethod {
  /** Returns the node's identity, log statuses and time. */
  HELLO(1, Lane.SHORT),
  /** Adds the caller to a log. */
  ADMIT(2, Lane.OTHER),
  /** Executes commands on the leader. */
  FORWARD(3, Lane.SALES),
  /** Returns the index that a linearizable read must wait for. */
  READ_INDEX(4, Lane.SALES),
  /** Transfers the leadership of a log. */
  TRANSFER(5, Lane.OTHER),
  /** Starts or ends draining. */
  DRAIN(6, Lane.OTHER),
  /** Moves a placement group to another shard. Sent to the catalogue's leader. */
  MOVE(7, Lane.OTHER),
  /** Returns the shard of each placement group. */
  GROUPS(8, Lane.OTHER),
  /** Takes a snapshot on the leader. */
  SNAPSHOT(9, Lane.OTHER),
  /** Switches a shard to a feature version. Sent to its leader. */
  FEATURE_VERSION(10, Lane.OTHER),
  /** Lists the files of the newest snapshot. */
  LIST_SNAPSHOT(11, Lane.OTHER),
  /** Returns a chunk of a snapshot or audit file. */
  FETCH(12, Lane.OTHER),
  /** Records the time of a completed backup. */
  BACKED_UP(13, Lane.OTHER),
  /** Returns a report for operators. */
  REPORT(14, Lane.OTHER),
  /** Removes a node from a log permanently. Sent to its leader. */
  REMOVE(15, Lane.OTHER),
  /** Stops a node that was removed. */
  LEAVE(16, Lane.OTHER),
  /** Returns the id of the cluster that this node's cluster replaced. */
  REPLACES(17, Lane.OTHER),
  /** A ping. */
  ALIVE(18, Lane.SHORT),
  /** Returns the node's log position if it also finds the leader gone. */
  LEADER_GONE(19, Lane.SHORT),
  /** Appends the leader's entries. */
  ENTRIES(20, Lane.LOG),
  /** The leader's heartbeat, with its commit index. */
  HEARTBEAT(21, Lane.SHORT),
  /** Asks a follower to fetch a snapshot, because the leader has purged entries that it lacks. */
  SNAPSHOT_OFFER(22, Lane.SHORT),
  /** Requests a vote. */
  VOTE(23, Lane.SHORT),
  /** Starts an election, for a leadership transfer. */
  STAND(24, Lane.SHORT),
  /** Confirms that the data directory is empty. Only a node that waits for a cluster responds. */
  EMPTY(25, Lane.OTHER),
  /** Writes an archive's file from the node's own state. */
  STORE_ARCHIVE(26, Lane.OTHER),
  /** Executes a step of the placement planner. Sent to the log's leader. */
  PLACE(27, Lane.OTHER),
  /** Stores the region in which a log should be led. */
  PREFER_REGION(28, Lane.OTHER),
  /** Runs a piece of background work for its coordinator. */
  DELEGATE(29, Lane.OTHER),
  /** Adds shards. Sent to the catalogue's leader. */
  ADD_SHARDS(30, Lane.OTHER),
  /** A full backup, during which no group should move, starts or ends. */
  BACKUP_RUNNING(31, Lane.OTHER),
  /** Describes the added shards that are not active yet. */
  PENDING_SHARDS(32, Lane.OTHER),

  /** Registers a cell unless it exists. Sent to the leader of the primary cell's catalogue. */
  ADD_CELL(33, Lane.OTHER),

  /** Removes a cell without events. Sent to the same node. */
  REMOVE_CELL(34, Lane.OTHER),

  /** A call between cells. Sent to the leader of a cell's catalogue. */
  CELL_CALL(35, Lane.OTHER),

  /** Makes a restored cell take its predecessor's place. Sent to its own catalogue's leader. */
  ATTACH_CELL(36, Lane.OTHER),

  /** Exchanges directory entries between a restored cell and another. */
  INTRODUCE_CELL(37, Lane.OTHER),

  /** Moves a placement group to another cell. Sent to the leader of its cell's catalogue. */
  MOVE_TO_CELL(38, Lane.OTHER),

  /** Starts or cancels a cell's retirement. Sent to its own catalogue's leader. */
  RETIRE_CELL(39, Lane.OTHER);

  private static final Map<Byte, PeerMethod> BY_NUMBER =
      Stream.of(values())
          .collect(Collectors.toUnmodifiableMap(PeerMethod::number, method -> method));

  private final byte number;
  private final Lane lane;

  /** Calls that share a connection: nothing small waits behind something large. */
  enum Lane {
    SHORT,
    LOG,
    SALES,
    OTHER
  }

  PeerMethod(int number, Lane lane) {
    this.number = (byte) number;
    this.lane = lane;
  }

  /** The method with a number; null for one of a later build. */
  static @Nullable PeerMethod of(byte number) {
    return BY_NUMBER.get(number);
  }

  /** The wire code, which never changes between releases. */
  byte number() {
    return number;
  }

  Lane lane() {
    return lane;
  }

  /** Whether a leader sends it continuously. */
  boolean isLeaderAppend() {
    return this == ENTRIES || this == HEARTBEAT;
  }

  /** Whether its caller never waits, and so gets the response on the connection's thread. */
  boolean isAnsweredInline() {
    return isLeaderAppend() || this == FORWARD;
  }

  /** Whether its handler never waits, and so runs on the connection's thread. */
  boolean isHandledInline() {
    return isLeaderAppend() || this == FORWARD || this == ALIVE;
  }
}
