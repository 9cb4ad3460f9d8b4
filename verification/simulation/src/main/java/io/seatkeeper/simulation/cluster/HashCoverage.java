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
  private record Altered(String what, ShardStateSnapshot image) {}

  /** Returns a fault if an altered copy is accepted, otherwise null. */
  static @Nullable String check(SeatEngine engine, SeededRandom random, SimulationTrace trace) {
    Altered altered = alter(engine.image(), random);
    if (altered == null) {
      return null;
    }
    trace.count(SimulationEvent.ALTERED_COPY);
    try {
      SeatEngine.fromImage(altered.image());
      return "I6: the state hash does not see " + altered.what();
    } catch (StateDivergedException | InvariantBrokenException refused) {
      return null;
    }
  }

  private static @Nullable Altered alter(ShardStateSnapshot image, SeededRandom random) {
    if (!image.archives().isEmpty() && random.chance(40)) {
      return archive(image, random);
    }
    return switch (random.between(1, 9)) {
      case 1, 2 -> deadline(image, random);
      case 3 -> buyer(image, random);
      case 4 -> request(image, random);
      case 5 -> payment(image, random);
      case 6 -> event(image, random);
      case 7 -> key(image, random);
      default -> owner(image, random);
    };
  }

  private static Altered archive(ShardStateSnapshot image, SeededRandom random) {
    List<Archive> archives = new ArrayList<>(image.archives());
    int at = random.position(archives.size());
    Archive before = archives.get(at);
    archives.set(at, AlteredArchive.of(before, random));
    return new Altered(
        "that " + before + " became " + archives.get(at),
        with(
            image, image.workspaces(), image.events(), image.orders(), image.requests(), archives));
  }

  private static @Nullable Altered deadline(ShardStateSnapshot image, SeededRandom random) {
    HoldTokenTableSnapshot tokens = image.tokens();
    if (tokens.tokens().length == 0) {
      return null;
    }
    tokens.deadlines()[random.position(tokens.deadlines().length)]++;
    return new Altered("when a token ends", image);
  }

  private static @Nullable Altered buyer(ShardStateSnapshot image, SeededRandom random) {
    HoldTokenTableSnapshot tokens = image.tokens();
    if (tokens.tokens().length == 0) {
      return null;
    }
    tokens.buyers()[random.position(tokens.buyers().length)] += "?";
    return new Altered("whose a token is", image);
  }

  /** Alters a cached response's time, or whether it is evictable. */
  private static @Nullable Altered request(ShardStateSnapshot image, SeededRandom random) {
    IdempotencyCacheSnapshot requests = image.requests();
    if (requests.size() == 0) {
      return null;
    }
    boolean time = random.chance(50);
    int altered = random.position(requests.size());
    IdempotencyCacheSnapshot others = new IdempotencyCacheSnapshot();
    int left = altered;
    for (CachedOutcome cachedOutcome : requests) {
      others.add(
          left-- != 0
              ? cachedOutcome
              : new CachedOutcome(
                  cachedOutcome.key(),
                  cachedOutcome.logMillis() - (time ? 1 : 0),
                  cachedOutcome.group(),
                  cachedOutcome.light() == time,
                  cachedOutcome.outcome()));
    }
    return new Altered(
        time ? "when an answer was given" : "whether an answer may be forgotten early",
        with(image, image.workspaces(), image.events(), image.orders(), others, image.archives()));
  }

  private static @Nullable Altered payment(ShardStateSnapshot image, SeededRandom random) {
    if (image.orders().isEmpty()) {
      return null;
    }
    List<OrderView> orders = new ArrayList<>(image.orders());
    int at = random.position(orders.size());
    OrderView order = orders.get(at);
    OrderState state = order.state();
    orders.set(
        at, order.paid(state, order.changedWallMillis(), order.payment() + "?", order.refund()));
    return new Altered(
        "how an order was paid", with(image, image.workspaces(), image.events(), orders));
  }

  /** Takes a key away from a workspace. */
  private static @Nullable Altered key(ShardStateSnapshot image, SeededRandom random) {
    if (image.workspaces().isEmpty()) {
      return null;
    }
    List<WorkspaceView> workspaces = new ArrayList<>(image.workspaces());
    int at = random.position(workspaces.size());
    WorkspaceView workspace = workspaces.get(at);
    workspaces.set(at, workspace.without(workspace.keys().getFirst().name()));
    return new Altered(
        "a workspace's keys", with(image, workspaces, image.events(), image.orders()));
  }

  /** Alters an event's name, or the number of visitors called from its waiting room. */
  private static @Nullable Altered event(ShardStateSnapshot image, SeededRandom random) {
    if (image.events().isEmpty()) {
      return null;
    }
    List<EventStateSnapshot> events = new ArrayList<>(image.events());
    int at = random.position(events.size());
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
            called ? calledOneMore(event.room()) : event.room(),
            event.deletion(),
            event.waitingList()));
    return new Altered(
        called ? "who was called from a waiting room" : "an event's name",
        with(image, image.workspaces(), events, image.orders()));
  }

  private static WaitingRoomSnapshot calledOneMore(WaitingRoomSnapshot room) {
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
  private static @Nullable Altered owner(ShardStateSnapshot image, SeededRandom random) {
    List<EventStateSnapshot> events = image.events();
    if (events.isEmpty()) {
      return null;
    }
    long[] cells = random.oneOf(events).cells();
    int objects = cells.length / 2;
    int from = random.position(objects);
    for (int step = 0; step < objects; step++) {
      int object = (from + step) % objects;
      if ((cells[2 * object] & 0x3F) == EventView.HELD) {
        cells[2 * object + 1]++;
        return new Altered("who has an object", image);
      }
    }
    return null;
  }

  private static ShardStateSnapshot with(
      ShardStateSnapshot image,
      List<WorkspaceView> workspaces,
      List<EventStateSnapshot> events,
      List<OrderView> orders) {
    return with(image, workspaces, events, orders, image.requests(), image.archives());
  }

  private static ShardStateSnapshot with(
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
        image.behaviourVersion(),
        image.requestCapacity(),
        image.requestWindowMillis(),
        image.firstEvent(),
        image.lastEvent(),
        image.nextEvent(),
        image.receiptSeries(),
        image.stateHash(),
        workspaces,
        image.papers(),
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
