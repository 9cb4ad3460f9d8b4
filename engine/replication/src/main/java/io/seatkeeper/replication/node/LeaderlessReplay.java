package io.seatkeeper.replication.node;

import io.seatkeeper.replication.cluster.LocalShard;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.storage.DataDirectory;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Brings a starting node's replica of a log without a leader as far as the running nodes are. Ratis
 * applies nothing after the snapshot until a leader reports the commit index.
 */
final class LeaderlessReplay {
  private LeaderlessReplay() {}

  /**
   * Applies the entries that are known to be committed.
   *
   * @param nodes the reachable nodes, including this one
   * @return whether the log has no leader, and the replica is recent enough to serve reads
   */
  static boolean applyCommitted(Replica replica, List<PeerStatus> nodes) throws IOException {
    List<PeerStatus.Log> reports =
        nodes.stream()
            .flatMap(node -> node.groups().stream())
            .filter(log -> log.group().equals(replica.group()))
            .toList();
    if (reports.stream().anyMatch(PeerStatus.Log::leads)) {
      return false;
    }
    RaftServer.Division division = replica.member().division();
    RaftLog log = division.getRaftLog();
    long commitIndex = replica.directory().durableIndex();
    for (PeerStatus.Log report : reports) {
      // A leader's log contains everything that was committed in its term or earlier.
      TermIndex ownEntry = log.getTermIndex(Math.min(report.appliedIndex(), log.getFlushIndex()));
      if (ownEntry != null && ownEntry.getTerm() >= report.term()) {
        commitIndex = Math.max(commitIndex, ownEntry.getIndex());
      }
    }
    log.updateCommitIndex(commitIndex, division.getInfo().getCurrentTerm(), false);

    // Any entry of the catalogue may revoke a key.
    long maxLag = replica.group().equals(DataDirectory.MAIN) ? 0 : LocalShard.MAX_READY_LAG;
    long appliedIndex = replica.appliedState().index();
    if (appliedIndex < Math.max(1, commitIndex)
        || reports.stream().anyMatch(report -> report.appliedIndex() - appliedIndex > maxLag)) {
      return false;
    }
    reports.stream()
        .mapToLong(PeerStatus.Log::logMillis)
        .max()
        .ifPresent(replica.shard()::estimateTime);
    return true;
  }
}
