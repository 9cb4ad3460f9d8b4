package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.batch.ForwardMessage;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;

/** Handles peers' calls to this node's logs, mostly those that it leads. */
record LogRpcHandler(
    NodeIdentity identity,
    Supplier<List<Replica>> replicas,
    MembershipController membership,
    NodeRemoval removal,
    FeatureVersionSwitch behaviours) {
  void answerAt(PeerService service) {
    service.handleAside(PeerMethod.ADMIT, request -> admit(new PeerReader(request)));
    service.handleAside(PeerMethod.REMOVE, request -> remove(new PeerReader(request)));
    service.handleAside(PeerMethod.TRANSFER, request -> transfer(new PeerReader(request)));
    service.handleAside(PeerMethod.PLACE, request -> place(new PeerReader(request)));
    service.handleAside(PeerMethod.BEHAVIOUR, request -> switchBehaviour(new PeerReader(request)));
    service.handleAside(PeerMethod.GROUPS, _ -> groups());
    service.handle(PeerMethod.FORWARD, this::forward);
    service.handle(PeerMethod.READ_INDEX, this::readIndex);
    service.handleAside(PeerMethod.SNAPSHOT, this::writeSnapshot);
    service.handleAside(PeerMethod.LIST_SNAPSHOT, request -> replicaOf(request).courier().list());
    service.handleAside(PeerMethod.FETCH, request -> replicaOf(request).courier().piece(request));
    service.handleAside(PeerMethod.STORE_ARCHIVE, request -> storeArchive(new PeerReader(request)));
  }

  private byte[] admit(PeerReader request) {
    String group = request.text();
    if (!request.text().equals(identity.cluster().toString())) {
      throw new PeerRefusedException(
          "The node belongs to another cluster. Give it an empty data directory and join it.");
    }
    RaftPeer peer = RaftNode.peer(request.text(), request.text());
    removal.refuse(group, peer);
    boolean mayVote = request.yes();
    int knows = request.hasMore() ? (int) request.number() : Integer.MAX_VALUE;
    membership.alone(
        () -> {
          int needed = replica(group).applied().readLog(StateMachineProgressView::behaviourVersion);
          if (knows < needed) {
            throw new PeerRefusedException(
                "%s is at feature version %d, but the node's build supports only up to %d: start the"
                        .formatted(group, needed, knows)
                    + " node with a newer build.");
          }
          membership.admit(group, peer, mayVote);
        });
    return new byte[0];
  }

  private byte[] remove(PeerReader request) {
    return removal.carryOut(replica(request.text()).member(), request);
  }

  private byte[] switchBehaviour(PeerReader request) throws IOException {
    Replica replica = replica(request.text());
    int version = (int) request.number();
    replica.member().requireLeading();
    membership.alone(() -> behaviours.switchTo(replica, replica.member().peers(), version));
    return new byte[0];
  }

  private byte[] writeSnapshot(byte[] request) throws Exception {
    replicaOf(request).snapshotNow();
    return new byte[0];
  }

  private byte[] storeArchive(PeerReader request) throws InterruptedException, ExecutionException {
    replica(request.text()).shard().archives().writer().storeForPeer(request);
    return new byte[0];
  }

  private byte[] groups() {
    return ShardPlacementsMessage.toBytes(
        replicas.get().getFirst().shard().read(ShardView::placements));
  }

  private byte[] transfer(PeerReader request) {
    membership.transfer(request.text(), request.text());
    return new byte[0];
  }

  private byte[] place(PeerReader request) throws IOException {
    String log = request.text();
    membership.execute(
        request.yes()
            ? new PlacementStep.MoveVoter(log, request.text(), request.text())
            : new PlacementStep.TransferLeader(log, request.text()));
    return new byte[0];
  }

  private CompletableFuture<byte[]> forward(byte[] request) {
    ForwardMessage.Ask ask = ForwardMessage.Ask.of(request);
    return replica(ask.group())
        .leaderCalls()
        .carryOut(ask.commands(), ask.contexts())
        .thenApply(ForwardMessage::answers);
  }

  private CompletableFuture<byte[]> readIndex(byte[] request) {
    return replicaOf(request)
        .leaderCalls()
        .confirmedIndex()
        .thenApply(index -> new PeerWriter().number(index).toBytes());
  }

  /** The replica that the request's first field names. */
  private Replica replicaOf(byte[] request) {
    return replica(new PeerReader(request).text());
  }

  private Replica replica(String group) {
    for (Replica replica : replicas.get()) {
      if (replica.group().equals(group)) {
        return replica;
      }
    }
    throw new PeerRefusedException("There is no log " + group + " here.");
  }
}
