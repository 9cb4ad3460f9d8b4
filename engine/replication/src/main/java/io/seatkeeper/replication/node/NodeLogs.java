package io.seatkeeper.replication.node;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.ReplicaStatus;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.cluster.RaftGroupMember;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.cluster.ReplicationStatusReader;
import io.seatkeeper.replication.personaldata.PersonalDataState;
import io.seatkeeper.replication.raft.RaftMetricsReader;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's replicas of all logs, the catalogue's first. */
final class NodeLogs {
  private static final Logger LOGGER = LoggerFactory.getLogger(NodeLogs.class);

  private final DataDirectory directory;
  private final Factory factory;
  private final ShardRouter router;
  private final List<Consumer<Replica>> observers = new ArrayList<>();
  private volatile List<Replica> all;

  /** Loads a replica from its files. */
  @FunctionalInterface
  interface Factory {
    Replica load(RaftGroupDirectory files) throws IOException;
  }

  /** Loads the logs that are in a directory. */
  NodeLogs(DataDirectory directory, Factory factory) throws IOException {
    this.directory = directory;
    this.factory = factory;
    List<Replica> replicas = new ArrayList<>();
    for (String log : directory.logs()) {
      replicas.add(factory.load(directory.group(log)));
    }
    this.all = List.copyOf(replicas);
    this.router =
        new ShardRouter(all.stream().filter(Replica::isServed).<Shard>map(Replica::shard).toList());
  }

  /** Calls an observer for every replica, present and future. */
  synchronized void onEveryReplica(Consumer<Replica> observer) {
    all.forEach(observer);
    observers.add(observer);
  }

  /** The replica of an added shard, created if the node has none yet. */
  synchronized Replica open(String shard) throws IOException {
    if (find(shard).isEmpty()) {
      Replica replica = factory.load(directory.createGroup(shard));
      observers.forEach(observer -> observer.accept(replica));
      List<Replica> replicas = new ArrayList<>(all);
      // The personal data log stays last.
      replicas.add(replicas.size() - 1, replica);
      all = List.copyOf(replicas);
    }
    return replicaNamed(shard);
  }

  List<Replica> all() {
    return all;
  }

  List<RaftGroupMember> members() {
    return all.stream().map(Replica::member).toList();
  }

  ShardRouter router() {
    return router;
  }

  Replica catalogue() {
    return all.getFirst();
  }

  Optional<Replica> find(String group) {
    return all.stream().filter(replica -> replica.group().equals(group)).findFirst();
  }

  Replica replicaNamed(String group) {
    return find(group).orElseThrow(() -> new IllegalArgumentException("no shard " + group));
  }

  /** Whether every served shard takes requests. */
  boolean areReady() {
    return router.shards().stream().allMatch(shard -> shard.status().ready());
  }

  void advanceDurableMarkers() throws IOException {
    for (Replica replica : all) {
      replica.advanceDurableMarker();
    }
  }

  static ReplicatedState.Factory stateFactoryOf(String group, ReplicatedState.Factory states) {
    return group.equals(NodeIdentity.PEOPLE) ? PersonalDataState.FACTORY : states;
  }

  List<QuorumStatus> standaloneQuorums() {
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

  /** The status of each open log. */
  List<ReplicaStatus> statuses() {
    List<ReplicaStatus> statuses = new ArrayList<>();
    for (Replica replica : all) {
      try {
        if (replica.hasLog()) {
          statuses.add(ReplicationStatusReader.replicaStatus(replica));
        }
      } catch (IOException e) {
        LOGGER.debug("{} is not open", replica.group(), e);
      }
    }
    return statuses;
  }

  RaftMetricsReader metricsReader() {
    Map<String, String> logs = new HashMap<>();
    all.forEach(replica -> logs.put(replica.member().ratisMemberId(), replica.group()));
    return new RaftMetricsReader(logs);
  }
}
