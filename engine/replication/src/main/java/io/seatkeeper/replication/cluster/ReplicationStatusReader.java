package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ReplicaStatus;
import io.seatkeeper.replication.raft.RaftSettings;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.ShardReplicationStatus;
import io.seatkeeper.replication.state.ShardReplicationStatus.Lag;
import io.seatkeeper.replication.state.ShardReplicationStatus.Leadership;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Reads this node's replication status. Only {@link #replicaStatus} takes a shard's lock. */
public final class ReplicationStatusReader {
  /** Spans several heartbeats. */
  private static final long REACHABLE_MILLIS = 2 * RaftSettings.UNRESPONSIVE_MILLIS;

  private final Supplier<List<Replica>> replicas;
  private final UnaryOperator<String> names;

  /**
   * @param names the name of a node with an id
   */
  public ReplicationStatusReader(Supplier<List<Replica>> replicas, UnaryOperator<String> names) {
    this.replicas = replicas;
    this.names = names;
  }

  public List<ShardReplicationStatus> readAll() {
    return replicas.get().stream().filter(Replica::hasLog).map(this::statusOf).toList();
  }

  private ShardReplicationStatus statusOf(Replica replica) {
    OptionalLong snapshot = snapshotWallMillis(replica);
    boolean known = false;
    Leadership leadership = null;
    try {
      // The library keeps the name of a leader that is gone where this node has no vote.
      known =
          replica.member().leader() != null
              && (replica.batcher().isLeading()
                  || replica.shard().time().leaderAppliedIndex() >= 0);
      leadership = replica.batcher().isLeading() ? leadership(replica.member()) : null;
    } catch (IOException e) {
      // The log is not open: nobody is known, and nothing is led.
    }
    return new ShardReplicationStatus(
        replica.group(),
        known,
        replica.shard().eventDispatcher().leaderChanges(),
        snapshot,
        leadership);
  }

  public static ReplicaStatus replicaStatus(Replica replica) throws IOException {
    RaftServer.Division division = replica.member().division();
    DivisionInfo info = division.getInfo();
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    AppliedShard.IndexAndHash position = replica.appliedState().indexAndHash();
    SnapshotId snapshot = replica.snapshotStore().newest();
    return new ReplicaStatus(
        replica.group(),
        replica.member().role(),
        replica.member().isVoter(),
        info.getCurrentTerm(),
        info.getLeaderId() == null ? "" : info.getLeaderId().toString(),
        last == null ? position.index() : Math.max(last.getIndex(), position.index()),
        division.getRaftLog().getLastCommittedIndex(),
        position.index(),
        position.stateHash(),
        snapshot == null ? 0 : snapshot.index(),
        snapshot == null ? 0 : replica.snapshotStore().file(snapshot).toFile().lastModified());
  }

  /**
   * The time at which the newest snapshot became durable, by this machine's clock; empty for none.
   */
  private static OptionalLong snapshotWallMillis(Replica replica) {
    SnapshotId newest = replica.snapshotStore().newest();
    try {
      return newest == null
          ? OptionalLong.empty()
          : OptionalLong.of(
              Files.getLastModifiedTime(replica.snapshotStore().file(newest)).toMillis());
    } catch (IOException e) {
      // A newer one has just taken its place: the next look finds that.
      return OptionalLong.empty();
    }
  }

  private @Nullable Leadership leadership(RaftGroupMember member) throws IOException {
    RaftServer.Division division = member.division();
    if (!division.getInfo().isLeader()) {
      return null;
    }
    Map<RaftPeerId, Long> silence = member.silentMillis();
    int voters = 0;
    int reachableCount = 0;
    for (RaftPeer voter : member.members().getCurrentPeers()) {
      voters++;
      long silentMillis =
          member.isSelf(voter) ? 0 : silence.getOrDefault(voter.getId(), Long.MAX_VALUE);
      reachableCount += silentMillis <= REACHABLE_MILLIS ? 1 : 0;
    }
    return new Leadership(voters, reachableCount, lags(division, silence));
  }

  private List<Lag> lags(RaftServer.Division division, Map<RaftPeerId, Long> followers) {
    Map<RaftPeerId, Long> commitIndexes = new HashMap<>();
    long ownIndex = 0;
    for (CommitInfoProto info : division.getCommitInfos()) {
      RaftPeerId id = RaftPeerId.valueOf(info.getServer().getId());
      commitIndexes.put(id, info.getCommitIndex());
      ownIndex = id.equals(division.getId()) ? info.getCommitIndex() : ownIndex;
    }
    List<Lag> lags = new ArrayList<>();
    for (Map.Entry<String, RaftPeerId> entry : followersByName(followers, names).entrySet()) {
      long lag = Math.max(0, ownIndex - commitIndexes.getOrDefault(entry.getValue(), 0L));
      lags.add(new Lag(entry.getKey(), lag));
    }
    return lags;
  }

  /**
   * Followers by name. While a lost node and its replacement share a name, the one that responded
   * last has it, and the other is listed by its id.
   *
   * @param silentMillis how long ago each follower responded
   */
  static Map<String, RaftPeerId> followersByName(
      Map<RaftPeerId, Long> silentMillis, UnaryOperator<String> names) {
    List<RaftPeerId> latestFirst = new ArrayList<>(silentMillis.keySet());
    latestFirst.sort(
        Comparator.<RaftPeerId>comparingLong(id -> silentMillis.getOrDefault(id, Long.MAX_VALUE))
            .thenComparing(RaftPeerId::toString));
    Map<String, RaftPeerId> byName = new LinkedHashMap<>();
    for (RaftPeerId follower : latestFirst) {
      if (byName.putIfAbsent(names.apply(follower.toString()), follower) != null) {
        byName.put(follower.toString(), follower);
      }
    }
    return byName;
  }
}
