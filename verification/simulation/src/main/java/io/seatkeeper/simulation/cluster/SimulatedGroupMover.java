package io.seatkeeper.simulation.cluster;

import static java.util.Objects.requireNonNull;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.AbandonMove;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.GroupUnfrozen;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.simulation.workload.SeededRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Moves placement groups between two shards, one step at a time, using only the replicas' state: an
 * earlier mover may have crashed midway, and several may run at once.
 */
final class SimulatedGroupMover {
  private final SeededRandom random;
  private final SimulationTrace trace;
  private final ClientClusterView clientClusterView;
  private final SimulatedClients simulatedClients;

  /** Moves being abandoned, each with the request sent to its destination. */
  private final Map<String, InFlightRequest> abandonedMoves = new HashMap<>();

  SimulatedGroupMover(
      SeededRandom random,
      SimulationTrace trace,
      ClientClusterView clientClusterView,
      SimulatedClients simulatedClients) {
    this.random = random;
    this.trace = trace;
    this.clientClusterView = clientClusterView;
    this.simulatedClients = simulatedClients;
  }

  /** Does the next step of some group's move. */
  void advanceRandomMove() {
    if (!clientClusterView.hasLiveReplicas()) {
      return;
    }
    Set<String> groups = new LinkedHashSet<>();
    for (EventView event : clientClusterView.events()) {
      groups.add(event.group());
    }
    for (ShardPlacementView placement :
        ClientClusterView.view(clientClusterView.catalogueShard()).placements()) {
      groups.add(placement.group());
    }
    if (!groups.isEmpty()) {
      advanceMove(random.oneOf(new ArrayList<>(groups)));
    }
  }

  private void advanceMove(String group) {
    SimulatedShard home = clientClusterView.catalogueShard();
    ShardPlacementView placement = ClientClusterView.view(home).placement(group);
    if (placement == null) {
      send(home, new PlaceGroup(group, home.name));
      return;
    }
    SimulatedShard source = shard(placement.shard());
    SimulatedShard destination = clientClusterView.otherShard(source);
    String to = placement.movingTo();
    if (to == null) {
      send(home, new BeginMove(group, destination.name));
      return;
    }
    long epoch = placement.movingEpoch();
    PlacementGroupView salesGroup = ClientClusterView.view(destination).group(group);
    PlacementGroupView catalogueGroup = ClientClusterView.view(source).group(group);
    if (salesGroup.state() == GroupState.ACTIVE && salesGroup.epoch() == epoch) {
      boolean forgotten = catalogueGroup.state() == GroupState.MOVED;
      send(
          forgotten ? home : source,
          forgotten ? new FinishMove(group, epoch) : new ForgetGroup(group, epoch));
    } else if (catalogueGroup.state() == GroupState.FROZEN && catalogueGroup.epoch() == epoch) {
      continueFrozenMove(group, epoch, source, destination);
    } else if (catalogueGroup.state() == GroupState.ACTIVE) {
      boolean over = abandonedMoves.containsKey(group + '@' + epoch) || random.chance(3);
      if (!over) {
        send(source, new FreezeGroup(group, epoch, destination.name));
      } else if (abortAtDestination(group, epoch, destination)) {
        trace.countEvent(SimulationEvent.MOVE_ABANDONED);
        send(source, new UnfreezeGroup(group, epoch));
        send(home, new AbandonMove(group, epoch));
      }
    }
  }

  private SimulatedShard shard(String name) {
    return clientClusterView.shards().stream()
        .filter(shard -> shard.name.equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void continueFrozenMove(
      String group, long epoch, SimulatedShard source, SimulatedShard destination) {
    boolean over = abandonedMoves.containsKey(group + '@' + epoch) || random.chance(8);
    if (!over) {
      upload(group, epoch, source, destination);
    } else if (abortAtDestination(group, epoch, destination)) {
      send(source, new UnfreezeGroup(group, epoch));
    }
  }

  /** Whether the destination has said that it will not make the group active any more. */
  private boolean abortAtDestination(String group, long epoch, SimulatedShard destination) {
    String move = group + '@' + epoch;
    InFlightRequest request = abandonedMoves.get(move);
    if (request == null || request.lastOutcome() == null) {
      abandonedMoves.put(move, send(destination, new UnfreezeGroup(group, epoch)));
      return false;
    }
    if (request.lastOutcome() instanceof Rejected outcome
        && outcome.rejection() == Rejection.MOVE_UNDER_WAY) {
      purgeStaleCopy(group, epoch, destination);
      abandonedMoves.put(move, send(destination, new UnfreezeGroup(group, epoch)));
    }
    return request.lastOutcome() instanceof GroupUnfrozen;
  }

  /** A frozen copy from an earlier move blocks the destination, even for an abort. */
  private void purgeStaleCopy(String group, long epoch, SimulatedShard destination) {
    PlacementGroupView salesGroup = ClientClusterView.view(destination).group(group);
    if (salesGroup.state() == GroupState.FROZEN && salesGroup.epoch() < epoch) {
      send(destination, new ForgetGroup(group, salesGroup.epoch()));
    }
  }

  private void upload(String group, long epoch, SimulatedShard source, SimulatedShard destination) {
    byte[] bytes = null;
    int front = requireNonNull(source.mostAdvancedReplica()).appliedEntries();
    for (SimulatedReplica replica : source.replicas()) {
      boolean latest = replica.isAlive() && replica.appliedEntries() == front;
      PlacementGroupExport export =
          latest ? PlacementGroupExport.capture(replica.engine(), group, epoch) : null;
      if (export == null) {
        continue;
      }
      byte[] exportBytes = export.bytes();
      if (bytes != null && !Arrays.equals(bytes, exportBytes)) {
        trace.fail(List.of("I6: two replicas export other bytes of group " + group));
      }
      bytes = exportBytes;
      if (random.chance(70)) {
        break;
      }
    }
    if (bytes != null) {
      int pieces = random.between(1, 3);
      long upload = random.between(1, 1_000_000);
      for (int piece = 0; piece < pieces; piece++) {
        int from = bytes.length * piece / pieces;
        int end = bytes.length * (piece + 1) / pieces;
        send(
            destination,
            new ActivateGroupChunk(
                group,
                epoch,
                source.name,
                upload,
                piece,
                pieces,
                Bytes.copyOf(Arrays.copyOfRange(bytes, from, end))));
      }
    }
  }

  private InFlightRequest send(SimulatedShard shard, Command command) {
    RequestKey key =
        random.chance(50)
            ? null
            : new RequestKey(
                random.anyLong(), random.anyLong(), random.anyLong(), random.anyLong());
    InFlightRequest request = new InFlightRequest(new Request(command, key), shard);
    simulatedClients.send(request, shard);
    return request;
  }
}
