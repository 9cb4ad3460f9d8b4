package io.seatkeeper.replication.peer;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The RPC methods between nodes. */
public enum PeerMethod {
  /** Who are you, how are your logs, what time is it. */
  HELLO(1, Lane.SHORT),
  /** Take me into your logs. */
  ADMIT(2, Lane.OTHER),
  /** Carry these commands out, as the leader. */
  FORWARD(3, Lane.SALES),
  /** How far must a read be that sees everything acknowledged by now. */
  READ_INDEX(4, Lane.SALES),
  /** Hand the leadership of a log over. */
  TRANSFER(5, Lane.OTHER),
  /** Hand your work over, or take work again. */
  DRAIN(6, Lane.OTHER),
  /** Move a placement group to another shard, as the catalogue's leader. */
  MOVE(7, Lane.OTHER),
  /** Which placement group is where. */
  GROUPS(8, Lane.OTHER),
  /** Take a snapshot now, as the leader. */
  SNAPSHOT(9, Lane.OTHER),
  /** Switch a shard to a behaviour version, as its leader. */
  BEHAVIOUR(10, Lane.OTHER),
  /** What files make up your newest snapshot. */
  LIST_SNAPSHOT(11, Lane.OTHER),
  /** A piece of one of them. */
  FETCH(12, Lane.OTHER),
  /** A backup of the cluster is whole: note when. */
  BACKED_UP(13, Lane.OTHER),
  /** What do you tell an operator. */
  REPORT(14, Lane.OTHER),
  /** Let a node go for good from a log, as its leader. */
  REMOVE(15, Lane.OTHER),
  /** You were removed: end. */
  LEAVE(16, Lane.OTHER),
  /** Which lost cluster does yours go on for. */
  REPLACES(17, Lane.OTHER),
  /** Are you there. Builds that do not know the question answer it too, by saying so. */
  ALIVE(18, Lane.SHORT),
  /** Is the process of a log's leader gone for you, too, and how far is your log. */
  LEADER_GONE(19, Lane.SHORT),
  /** Take these entries, from the log's leader. */
  ENTRIES(20, Lane.LOG),
  /** The log's leader lives, and so far the log is committed. */
  HEARTBEAT(21, Lane.SHORT),
  /** Fetch a snapshot: the leader no longer has the entries that you lack. */
  SNAPSHOT_OFFER(22, Lane.SHORT),
  /** Do I get your vote. */
  VOTE(23, Lane.SHORT),
  /** Ask to be elected now: the leader hands over. */
  STAND(24, Lane.SHORT),
  /** Confirm that your data directory is empty. Only a node that waits for a cluster responds. */
  EMPTY(25, Lane.OTHER),
  /** Write the file of an archive from your own state. */
  STORE_ARCHIVE(26, Lane.OTHER),
  /** Execute a step of the placement planner, as the log's leader. */
  PLACE(27, Lane.OTHER),
  /** Store the region in which a log should be led. */
  PREFER_REGION(28, Lane.OTHER),
  /** Do a piece of background work for its coordinator. */
  DELEGATE(29, Lane.OTHER),
  /** Add shards, as the catalogue's leader. */
  ADD_SHARDS(30, Lane.OTHER),
  /** A full backup, during which no group should move, starts or ends. */
  BACKUP_RUNNING(31, Lane.OTHER),
  /** Describe the added shards that are not active yet. */
  PENDING_SHARDS(32, Lane.OTHER);

  private static final Map<Byte, PeerMethod> BY_NUMBER =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(PeerMethod::number, each -> each));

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

  /** What stands for it on a connection, in every release. */
  byte number() {
    return number;
  }

  Lane lane() {
    return lane;
  }

  /** Whether a leader sends it all the time. Its answer is taken on the connection's thread. */
  boolean isOfLeader() {
    return this == ENTRIES || this == HEARTBEAT;
  }

  /** Whether its handler never waits, and so runs on the connection's thread. */
  boolean isHandledAtOnce() {
    return isOfLeader() || this == FORWARD || this == ALIVE;
  }
}
