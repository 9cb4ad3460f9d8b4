package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.restore.reconciliation.WithheldSeats.PlaceKey;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies or discards some pending later sales of one placement group. Safe to repeat after any
 * failure. Used once, and not on an event loop.
 */
public final class Reconciliation {
  /** Sales per log entry. */
  private static final int BATCH = 200;

  private final CommandDispatcher dispatcher;
  private final boolean apply;
  private final Shard shard;
  private final List<LaterSale> group;
  private final Map<String, LaterEventChanges> undecided;
  private final PendingResales resales;
  private final BatchPlanner planner;
  private final Set<String> decided = new HashSet<>();
  private final Map<String, String> conflicts = new HashMap<>();

  /**
   * @param apply false to discard
   * @param pendingSales all of the group, chosen or not
   * @param undecided the pending changes of events, by key
   */
  public Reconciliation(
      ShardRouter shardRouter,
      CommandDispatcher dispatcher,
      boolean apply,
      List<LaterSale> pendingSales,
      Map<String, LaterEventChanges> undecided) {
    this.undecided = undecided;
    this.dispatcher = dispatcher;
    this.apply = apply;
    this.group = pendingSales;
    this.shard = findShard(shardRouter, pendingSales);
    // A discard resells nothing.
    this.resales = new PendingResales(shard, apply ? pendingSales : List.of(), this::isDecided);
    this.planner = new BatchPlanner(shard, pendingSales, apply, resales, this::isDecided);
  }

  private static Shard findShard(ShardRouter shards, List<LaterSale> sales) {
    return sales.stream()
        .flatMap(Reconciliation::eventsOf)
        .flatMap(event -> Stream.ofNullable(shards.shardWithEvent(event)))
        .findFirst()
        .orElse(shards.eventShards().getFirst());
  }

  private static Stream<Integer> eventsOf(LaterSale sale) {
    return Stream.concat(Stream.of(sale.event()), sale.places().stream().map(LaterPlace::event));
  }

  /** Decides the sales, and returns the reasons for those that stay pending, by their keys. */
  public Map<String, String> applyOrDiscard(List<LaterSale> sales) throws InterruptedException {
    List<LaterSale> left = new ArrayList<>();
    for (LaterSale sale : sales) {
      String conflict = apply ? shard.read(view -> findConflict(view, sale)) : "";
      if (!conflict.isEmpty()) {
        conflicts.put(sale.key(), conflict);
      } else if (shard.read(view -> view.event(sale.event()) != null)) {
        left.add(sale);
      }
    }
    // Those that wait for no other sale go first, so that few batches are split.
    left.sort(Comparator.comparing(sale -> !prerequisites(sale).isEmpty()));
    left.sort(
        Comparator.comparing(
            sale -> sale.places().stream().anyMatch(place -> place.after() > place.before())));
    left.sort(Comparator.comparing(sale -> !unavailablePlaces(sale).isEmpty()));
    for (int before = 0; !left.isEmpty() && left.size() != before; ) {
      before = left.size();
      for (List<LaterSale> batch : left.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
        submitOrSplit(batch);
      }
      if (!left.removeIf(this::isDecided)) {
        submitSwaps(left, false);
      }
      if (left.size() == before) {
        submitSwaps(left, true);
      }
    }
    conflicts.keySet().removeAll(decided);
    return conflicts;
  }

  /**
   * Frees what is still withheld or blocked for sales that are no longer pending. Another node may
   * have decided a sale while this one kept places for it, or its first event may be gone.
   */
  public void releaseLeftovers(Set<String> pendingKeys) throws InterruptedException {
    List<LaterSale> pendingSales =
        group.stream().filter(sale -> pendingKeys.contains(sale.key())).toList();
    List<LaterSale> settledSales =
        group.stream().filter(sale -> !pendingKeys.contains(sale.key())).toList();
    for (List<LaterSale> batch :
        settledSales.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      List<RestoredBooking> withheld =
          shard.read(view ->
              batch.stream().flatMap(sale -> WithheldSeats.release(view, sale).stream()).toList());
      if (!withheld.isEmpty()) {
        Command release = new RestoreBookings(withheld.getFirst().event(), List.of(), withheld);
        var _ = submit(batch.getFirst().series(), List.of(release));
      }
    }
    for (int event : settledSales.stream().flatMap(Reconciliation::eventsOf).distinct().toList()) {
      var _ =
          submit(
              settledSales.getFirst().series(),
              shard.read(
                  view -> PendingSaleBlocks.handOver(view, event, settledSales, pendingSales)));
    }
  }

  private boolean isDecided(LaterSale sale) {
    return decided.contains(sale.key());
  }

  private List<String> prerequisites(LaterSale sale) {
    return shard.read(view -> resales.prerequisites(view, sale));
  }

  private String findConflict(ShardView view, LaterSale sale) {
    if (!sale.conflict().isEmpty()) {
      return sale.conflict();
    }
    if (view.event(sale.event()) == null) {
      return "Its event no longer exists.";
    }
    Optional<String> buyer = resales.findUnpaidBuyer(view, sale);
    if (buyer.isPresent()) {
      return "Order "
          + buyer.get()
          + " has booked a ticket that it returned, and has not paid yet.";
    }
    return sale.places().stream()
        .filter(
            place -> place.after() > place.before() && WithheldSeats.eventOf(view, place) == null)
        .map(place -> "The event's seating chart no longer has " + place.label() + ".")
        .findFirst()
        .orElse("");
  }

  private List<LaterPlace> unavailablePlaces(LaterSale sale) {
    return shard.read(view ->
        sale.places().stream()
            .filter(place ->
                WithheldSeats.missingQuantity(view, sale, place)
                    > WithheldSeats.freeQuantity(view, place))
            .toList());
  }

  /** The sales that wait only for each other, and so must be applied together. */
  private List<LaterSale> findSeatSwaps(List<LaterSale> left) {
    List<LaterSale> swaps = new ArrayList<>(left);
    swaps.removeIf(sale -> unavailablePlaces(sale).isEmpty() && prerequisites(sale).isEmpty());
    boolean pruned = true;
    while (pruned) {
      Set<PlaceKey> releasedPlaces =
          swaps.stream()
              .flatMap(sale -> sale.places().stream())
              .filter(place -> place.after() < place.before())
              .map(PlaceKey::of)
              .collect(Collectors.toSet());
      Set<String> references = swaps.stream().map(LaterSale::reference).collect(Collectors.toSet());
      pruned =
          swaps.removeIf(sale ->
              !unavailablePlaces(sale).stream().map(PlaceKey::of).allMatch(releasedPlaces::contains)
                  || !references.containsAll(prerequisites(sale)));
    }
    return swaps;
  }

  private void submitOrSplit(List<LaterSale> batch) throws InterruptedException {
    Rejected rejection = submitBatch(batch);
    if (rejection != null && batch.size() > 1) {
      submitOrSplit(batch.subList(0, batch.size() / 2));
      submitOrSplit(batch.subList(batch.size() / 2, batch.size()));
    } else if (rejection != null) {
      conflicts.put(batch.getFirst().key(), describe(batch.getFirst(), rejection));
    }
  }

  /**
   * Submits each set of linked sales by itself, so that one conflict does not hold up the others.
   * Removes the sales that it decides, and those that keep others from being applied.
   *
   * @param byArea whether all sales of a standing area are linked
   */
  private void submitSwaps(List<LaterSale> left, boolean byArea) throws InterruptedException {
    for (List<LaterSale> swaps :
        LinkedSales.partition(findSeatSwaps(left), sale -> links(sale, byArea))) {
      Rejected outcome = swaps.size() > 1 ? submitBatch(swaps) : null;
      if (outcome == null) {
        continue;
      }
      for (LaterSale sale : swaps) {
        if (outcome.rejection() != Rejection.ORDER_CORRECTED) {
          conflicts.put(sale.key(), describe(sale, outcome));
        } else if (sale.reference().equals(outcome.subject())) {
          conflicts.put(sale.key(), describe(sale, outcome));
          left.remove(sale);
        }
      }
    }
    left.removeIf(this::isDecided);
  }

  private List<Object> links(LaterSale sale, boolean byArea) {
    List<Object> links = new ArrayList<>(prerequisites(sale));
    links.add(sale.reference());
    sale.places().stream()
        .filter(place -> byArea || !shard.read(view -> WithheldSeats.isArea(view, place)))
        .forEach(place -> links.add(PlaceKey.of(place)));
    return links;
  }

  private String describe(LaterSale sale, Rejected outcome) {
    return switch (outcome.rejection()) {
      case ORDER_CORRECTED -> "The order has been changed since the restore.";
      case RETURN_PENDING ->
          "A resale links it to order "
              + outcome.subject()
              + ". Apply both together, or discard one.";
      case AREA_FULL ->
          outcome.subject()
              + (awaitsRaise(sale, outcome.subject())
                  ? " has too few places for it. Decide on the event's later capacity first."
                  : " has too few places for it. Free some, reduce a channel's allocation or raise"
                      + " the capacity.");
      default -> Problem.of(outcome).detail();
    };
  }

  private boolean awaitsRaise(LaterSale sale, String area) {
    return sale.places().stream()
        .filter(place -> place.label().equals(area))
        .anyMatch(place ->
            shard.read(view -> {
              EventView event = WithheldSeats.eventOf(view, place);
              return event != null
                  && undecided
                      .getOrDefault(event.key(), LaterEventChanges.KIND.absent())
                      .raises(event.venue().object(place.object()));
            }));
  }

  /** Null if it succeeded. The seats are unblocked last, so they are never on sale in between. */
  private @Nullable Rejected submitBatch(List<LaterSale> batch) throws InterruptedException {
    int series = batch.getFirst().series();
    if (batch.stream().anyMatch(sale -> sale.series() != series)) {
      // An audit record names the restore whose history belongs to it.
      return new Rejected(Rejection.MALFORMED_COMMAND, "sales of different restores");
    }
    Rejected rejection = apply ? shard.read(view -> checkResales(view, batch)) : null;
    rejection =
        rejection == null
            ? submit(series, shard.read(view -> planner.plan(view, batch)))
            : rejection;
    rejection =
        rejection == null
            ? submit(series, shard.read(view -> WithheldSeats.unblock(view, batch)))
            : rejection;
    if (rejection == null) {
      batch.forEach(sale -> decided.add(sale.key()));
    }
    return rejection;
  }

  private @Nullable Rejected checkResales(ShardView view, List<LaterSale> batch) {
    return resales
        .findMissingSale(view, batch)
        .map(order -> new Rejected(Rejection.RETURN_PENDING, order))
        .or(() ->
            resales
                .findTooSmallArea(view, batch, undecided)
                .map(area -> new Rejected(Rejection.AREA_FULL, area)))
        .orElse(null);
  }

  private @Nullable Rejected submit(int series, List<? extends Command> commands)
      throws InterruptedException {
    for (Command command : commands) {
      Request request = Request.unkeyed(command).withCaller(LaterSale.BY_RESTORE + series);
      if (allowRejection(() -> dispatcher.submit(shard, request)).outcome()
          instanceof Rejected rejection) {
        return rejection;
      }
    }
    return null;
  }
}
