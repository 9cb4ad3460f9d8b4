package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.CachedOutcome;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.HoldTokenTableSnapshot;
import io.seatkeeper.core.state.IdempotencyCacheSnapshot;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.state.WaitingRoomSnapshot;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.simulation.workload.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Alters one value in a copy of the state and checks that restoring the copy fails. A state hash
 * that misses the change would let diverged replicas appear equal.
 */
final class HashCoverage {
  private HashCoverage() {}

  /** An altered copy of the state, with a description of the alteration. */
  private record Alteration(String what, ShardStateSnapshot image) {}

  /** Returns a fault if an altered copy is accepted, otherwise null. */
  static @Nullable String check(SeatEngine engine, SeededRandom random, SimulationTrace trace) {
    Alteration alteration = alter(engine.image(), random);
    if (alteration == null) {
      return null;
    }
    trace.countEvent(SimulationEvent.ALTERED_COPY);
    try {
      SeatEngine.fromSnapshot(alteration.image());
      return "I6: the state hash does not see " + alteration.what();
    } catch (StateDivergedException | InvariantBrokenException e) {
      return null;
    }
  }

  private static @Nullable Alteration alter(ShardStateSnapshot image, SeededRandom random) {
    if (!image.archives().isEmpty() && random.chance(40)) {
      return alterArchive(image, random);
    }
    return switch (random.between(1, 9)) {
      case 1, 2 -> alterDeadline(image, random);
      case 3 -> alterBuyer(image, random);
      case 4 -> alterCachedResponse(image, random);
      case 5 -> alterPayment(image, random);
      case 6 -> alterEvent(image, random);
      case 7 -> removeApiKey(image, random);
      default -> alterOwner(image, random);
    };
  }

  private static Alteration alterArchive(ShardStateSnapshot image, SeededRandom random) {
    List<Archive> archives = new ArrayList<>(image.archives());
    int at = random.nextIndex(archives.size());
    Archive before = archives.get(at);
    archives.set(at, AlteredArchive.of(before, random));
    return new Alteration(
        "that " + before + " became " + archives.get(at),
        copySnapshotWith(
            image, image.workspaces(), image.events(), image.orders(), image.requests(), archives));
  }

  private static @Nullable Alteration alterDeadline(ShardStateSnapshot image, SeededRandom random) {
    HoldTokenTableSnapshot tokens = image.tokens();
    if (tokens.tokens().length == 0) {
      return null;
    }
    tokens.deadlines()[random.nextIndex(tokens.deadlines().length)]++;
    return new Alteration("when a token ends", image);
  }

  private static @Nullable Alteration alterBuyer(ShardStateSnapshot image, SeededRandom random) {
    HoldTokenTableSnapshot tokens = image.tokens();
    if (tokens.tokens().length == 0) {
      return null;
    }
    tokens.buyers()[random.nextIndex(tokens.buyers().length)] += "?";
    return new Alteration("whose a token is", image);
  }

  /** Alters a cached response's time, or whether it is evictable. */
  private static @Nullable Alteration alterCachedResponse(
      ShardStateSnapshot image, SeededRandom random) {
    IdempotencyCacheSnapshot requests = image.requests();
    if (requests.size() == 0) {
      return null;
    }
    boolean time = random.chance(50);
    int index = random.nextIndex(requests.size());
    IdempotencyCacheSnapshot others = new IdempotencyCacheSnapshot();
    int left = index;
    for (CachedOutcome cachedOutcome : requests) {
      others.add(
          left-- != 0
              ? cachedOutcome
              : new CachedOutcome(
                  cachedOutcome.key(),
                  cachedOutcome.logMillis() - (time ? 1 : 0),
                  cachedOutcome.group(),
                  cachedOutcome.evictable() == time,
                  cachedOutcome.outcome()));
    }
    return new Alteration(
        time ? "when an answer was given" : "whether an answer may be forgotten early",
        copySnapshotWith(
            image, image.workspaces(), image.events(), image.orders(), others, image.archives()));
  }

  private static @Nullable Alteration alterPayment(ShardStateSnapshot image, SeededRandom random) {
    if (image.orders().isEmpty()) {
      return null;
    }
    List<OrderView> orders = new ArrayList<>(image.orders());
    int at = random.nextIndex(orders.size());
    OrderView order = orders.get(at);
    OrderState state = order.state();
    orders.set(
        at,
        order.withPayment(state, order.changedWallMillis(), order.payment() + "?", order.refund()));
    return new Alteration(
        "how an order was paid",
        copySnapshotWith(image, image.workspaces(), image.events(), orders));
  }

  /** Takes a key away from a workspace. */
  private static @Nullable Alteration removeApiKey(ShardStateSnapshot image, SeededRandom random) {
    if (image.workspaces().isEmpty()) {
      return null;
    }
    List<WorkspaceView> workspaces = new ArrayList<>(image.workspaces());
    int at = random.nextIndex(workspaces.size());
    WorkspaceView workspace = workspaces.get(at);
    workspaces.set(at, workspace.withoutKey(workspace.keys().getFirst().name()));
    return new Alteration(
        "a workspace's keys", copySnapshotWith(image, workspaces, image.events(), image.orders()));
  }

  /** Alters an event's name, or the number of visitors called from its waiting room. */
  private static @Nullable Alteration alterEvent(ShardStateSnapshot image, SeededRandom random) {
    if (image.events().isEmpty()) {
      return null;
    }
    List<EventStateSnapshot> events = new ArrayList<>(image.events());
    int at = random.nextIndex(events.size());
    EventStateSnapshot event = events.get(at);
    boolean called = !event.room().equals(WaitingRoomSnapshot.NONE) && random.chance(50);
    events.set(
        at,
        new EventStateSnapshot(
            event.number(),
            event.origin(),
            event.chart(),
            event.chartVersion(),
            called ? event.name() : event.name() + "?",
            event.settings(),
            event.sale(),
            event.prices(),
            event.version(),
            event.fenced(),
            event.statuses(),
            event.channels(),
            event.cells(),
            event.orders(),
            event.orderCounts(),
            event.buyers(),
            event.buyerCounts(),
            event.blockReasons(),
            event.extraData(),
            event.areas(),
            called ? incrementCalledCount(event.room()) : event.room(),
            event.deletion(),
            event.waitingList()));
    return new Alteration(
        called ? "who was called from a waiting room" : "an event's name",
        copySnapshotWith(image, image.workspaces(), events, image.orders()));
  }

  private static WaitingRoomSnapshot incrementCalledCount(WaitingRoomSnapshot room) {
    return new WaitingRoomSnapshot(
        room.plan(),
        room.rule(),
        room.draws(),
        room.called() + 1,
        room.admitted(),
        room.batches(),
        room.entries());
  }

  /** Gives an object that a token holds to another token. */
  private static @Nullable Alteration alterOwner(ShardStateSnapshot image, SeededRandom random) {
    List<EventStateSnapshot> events = image.events();
    if (events.isEmpty()) {
      return null;
    }
    long[] cells = random.oneOf(events).cells();
    int objects = cells.length / 2;
    int from = random.nextIndex(objects);
    for (int step = 0; step < objects; step++) {
      int object = (from + step) % objects;
      if ((cells[2 * object] & 0x3F) == EventView.HELD) {
        cells[2 * object + 1]++;
        return new Alteration("who has an object", image);
      }
    }
    return null;
  }

  private static ShardStateSnapshot copySnapshotWith(
      ShardStateSnapshot image,
      List<WorkspaceView> workspaces,
      List<EventStateSnapshot> events,
      List<OrderView> orders) {
    return copySnapshotWith(image, workspaces, events, orders, image.requests(), image.archives());
  }

  private static ShardStateSnapshot copySnapshotWith(
      ShardStateSnapshot image,
      List<WorkspaceView> workspaces,
      List<EventStateSnapshot> events,
      List<OrderView> orders,
      IdempotencyCacheSnapshot requests,
      List<Archive> archives) {
    return new ShardStateSnapshot(
        image.index(),
        image.position(),
        image.logMillis(),
        image.wallMillis(),
        image.featureVersion(),
        image.requestCapacity(),
        image.requestWindowMillis(),
        image.firstEvent(),
        image.lastEvent(),
        image.nextEvent(),
        image.receiptSeries(),
        image.stateHash(),
        workspaces,
        image.documents(),
        image.charts(),
        image.uploads(),
        image.placements(),
        events,
        orders,
        image.groups(),
        image.groupUploads(),
        image.tokens(),
        requests,
        archives);
  }
}
