package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.batch.ForwardMessage;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.peer.ShardPlacementsMessage;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.DataDirectory;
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
    FeatureVersionSwitch versionSwitch) {
  void registerWith(PeerService service) {
    service.registerBlocking(PeerMethod.ADMIT, request -> addMember(new PeerReader(request)));
    service.registerBlocking(PeerMethod.REMOVE, request -> removeMember(new PeerReader(request)));
    service.registerBlocking(
        PeerMethod.TRANSFER, request -> transferLeadership(new PeerReader(request)));
    service.registerBlocking(
        PeerMethod.PLACE, request -> executePlacementStep(new PeerReader(request)));
    service.registerBlocking(
        PeerMethod.FEATURE_VERSION, request -> switchFeatureVersion(new PeerReader(request)));
    service.registerBlocking(PeerMethod.GROUPS, _ -> listPlacements());
    service.register(PeerMethod.FORWARD, this::executeForwarded);
    service.register(PeerMethod.READ_INDEX, this::readIndex);
    service.registerBlocking(PeerMethod.SNAPSHOT, this::writeSnapshot);
    service.registerBlocking(
        PeerMethod.LIST_SNAPSHOT, request -> replicaOf(request).snapshotTransfer().listFiles());
    service.registerBlocking(
        PeerMethod.FETCH, request -> replicaOf(request).snapshotTransfer().readChunk(request));
    service.registerBlocking(
        PeerMethod.STORE_ARCHIVE, request -> storeArchive(new PeerReader(request)));
  }

  private byte[] addMember(PeerReader request) {
    String group = request.text();
    if (!request.text().equals(identity.cluster().toString())) {
      throw new PeerRejectedException(
          "The node belongs to another cluster. Give it an empty data directory and join it.");
    }
    RaftPeer peer = RaftNode.peer(request.text(), request.text());
    removal.rejectIfRemoved(group, peer);
    boolean mayVote = request.bool();
    int memberVersion = (int) request.number();
    membership.runExclusively(() -> {
      int minVersion =
          replica(group).appliedState().readState(StateMachineProgressView::featureVersion);
      // The founder sets a new cell's feature version only while it is the sole member.
      if (identity.cell() != Cell.PRIMARY
          && group.equals(DataDirectory.MAIN)
          && !VersionedFeature.CELLS.isEnabledAt(minVersion)) {
        throw new PeerRejectedException("The cell's first node is still starting.");
      }
      if (memberVersion < minVersion) {
        throw new PeerRejectedException(
            "%s is at feature version %d, but the node's build supports only up to %d: start the"
                    .formatted(group, minVersion, memberVersion)
                + " node with a newer build.");
      }
      membership.addMember(group, peer, mayVote);
    });
    return new byte[0];
  }

  private byte[] removeMember(PeerReader request) {
    return removal.execute(replica(request.text()).member(), request);
  }

  private byte[] switchFeatureVersion(PeerReader request) throws IOException {
    Replica replica = replica(request.text());
    int version = (int) request.number();
    replica.member().requireLeading();
    membership.runExclusively(
        () -> versionSwitch.switchTo(replica, replica.member().peers(), version));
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

  private byte[] listPlacements() {
    return ShardPlacementsMessage.toBytes(
        replicas.get().getFirst().shard().read(ShardView::placements));
  }

  private byte[] transferLeadership(PeerReader request) {
    membership.transferLeadership(request.text(), request.text());
    return new byte[0];
  }

  private byte[] executePlacementStep(PeerReader request) throws IOException {
    String log = request.text();
    membership.executeStep(
        request.bool()
            ? new PlacementStep.MoveVoter(log, request.text(), request.text())
            : new PlacementStep.TransferLeader(log, request.text()));
    return new byte[0];
  }

  private CompletableFuture<byte[]> executeForwarded(byte[] request) {
    ForwardMessage.ForwardRequest ask = ForwardMessage.ForwardRequest.decode(request);
    return replica(ask.group())
        .leaderRpcHandler()
        .executeCommands(ask.commands(), ask.contexts())
        .thenApply(ForwardMessage::encodeResponses);
  }

  private CompletableFuture<byte[]> readIndex(byte[] request) {
    return replicaOf(request)
        .leaderRpcHandler()
        .confirmReadIndex()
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
    throw new PeerRejectedException("There is no log " + group + " here.");
  }
}
