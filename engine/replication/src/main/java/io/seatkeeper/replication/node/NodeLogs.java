package io.seatkeeper.replication.node;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.ReplicaStatus;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.personaldata.PersonalDataState;
import io.seatkeeper.replication.raft.RaftMetricsReader;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's replicas of all logs, the catalogue's first. */
record NodeLogs(List<Replica> all) {
  private static final Logger LOGGER = LoggerFactory.getLogger(NodeLogs.class);

  NodeLogs {
    all = List.copyOf(all);
  }

  Replica catalogue() {
    return all.getFirst();
  }

  Replica named(String group) {
    for (Replica replica : all) {
      if (replica.group().equals(group)) {
        return replica;
      }
    }
    throw new IllegalArgumentException("no shard " + group);
  }

  /** The logs that sell. */
  List<Shard> shards() {
    return all.stream().filter(Replica::sells).<Shard>map(Replica::shard).toList();
  }

  /** Whether every log that sells takes requests. */
  boolean areReady() {
    return shards().stream().allMatch(shard -> shard.status().ready());
  }

  /** How a log's state is made. */
  static ReplicatedState.Factory statesOf(String group, ReplicatedState.Factory states) {
    return group.equals(NodeIdentity.PEOPLE) ? PersonalDataState.FACTORY : states;
  }

  /** Who votes, where no other node ever does. */
  List<QuorumStatus> votesAlone() {
    List<QuorumStatus> votes = new ArrayList<>();
    for (Replica replica : all) {
      List<QuorumStatus.Member> self =
          replica.member().peers().stream()
              .map(peer -> new QuorumStatus.Member("", peer.id(), peer.address(), true))
              .toList();
      if (!self.isEmpty()) {
        boolean leads = replica.shard().status().leader();
        votes.add(new QuorumStatus(replica.group(), leads, self, List.of(), null));
      }
    }
    return votes;
  }

  /** How the logs are on this node; one that is not open is left out. */
  List<ReplicaStatus> statuses() {
    List<ReplicaStatus> statuses = new ArrayList<>();
    for (Replica replica : all) {
      try {
        if (replica.isBegun()) {
          statuses.add(replica.status());
        }
      } catch (IOException e) {
        LOGGER.debug("{} is not open", replica.group(), e);
      }
    }
    return statuses;
  }

  RaftMetricsReader meters() {
    Map<String, String> logs = new HashMap<>();
    all.forEach(replica -> logs.put(replica.member().libraryName(), replica.group()));
    return new RaftMetricsReader(logs);
  }
}
