package io.seatkeeper.server.events.rescheduling;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.rescheduling.Baseline.Extension;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.pending.PendingDecisions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Moves the payment deadlines of reservations after their event's start. Safe to repeat. */
record DeadlineMover(
    OrderService orders,
    OrderOperations operations,
    PaymentMethods methods,
    EventDetailsStore eventDetails,
    PendingDecisions decisions,
    TimeSource time) {

  /** An earlier deadline leaves buyers this long to pay, unless the event starts sooner. */
  private static final Duration NOTICE = Duration.ofDays(1);

  /** This keeps the follow-up's document small. Further extensions are not given back. */
  private static final int MAX_EXTENSIONS = 500;

  record Move(String order, long dueMillis, long movedMillis) {}

  /**
   * @param extensions must be stored before the moves are applied, which overwrite them
   */
  record Plan(List<Move> moves, List<Extension> extensions) {}

  /**
   * @param baseline has at least one start that the deadlines follow
   * @param to a start in the future
   */
  Plan plan(EventMetadata event, Baseline baseline, Instant to) {
    List<Instant> starts = baseline.deadlineStarts().stream().map(Instant::parse).toList();
    Map<String, Extension> byOrder =
        baseline.extensions().stream().collect(Collectors.toMap(Extension::order, entry -> entry));
    List<Move> moves = new ArrayList<>();
    List<Extension> extensions = new ArrayList<>();
    for (OrderView order : event.shard().read(view -> view.orders(event.number()))) {
      OfflinePayment payment = order.awaitsPayment() ? OfflinePayment.deferredOf(order) : null;
      if (payment == null
          || order.lines().stream().noneMatch(line -> line.event() == event.number())
          || decisions.isOnHold(order)) {
        continue;
      }
      Reservation reservation = new Reservation(event, order, payment);
      Extension grant = byOrder.get(order.reference());
      Instant deadline = reservation.due();
      Instant newDeadline = follow(reservation, starts, to);
      if (grant != null) {
        newDeadline = Collections.max(List.of(newDeadline, extended(reservation, grant, to)));
      }
      if (!newDeadline.equals(deadline)) {
        moves.add(new Move(order.reference(), deadline.toEpochMilli(), newDeadline.toEpochMilli()));
      }
      if ((grant == null || grant.untilMillis() < deadline.toEpochMilli())
          && isExtended(reservation, starts)) {
        grant =
            new Extension(order.reference(), starts.getFirst().toString(), deadline.toEpochMilli());
      }
      if (grant != null && extensions.size() < MAX_EXTENSIONS) {
        extensions.add(grant);
      }
    }
    return new Plan(moves, extensions);
  }

  void apply(EventMetadata event, List<Move> moves) throws InterruptedException {
    for (Move move : moves) {
      // Each rejection means that the order has changed, or that the cluster cannot do this yet.
      CommandDispatcher.tryRun(
          () ->
              operations.moveDeadline(
                  orders.find(event, move.order()), move.dueMillis(), move.movedMillis()),
          Rejection.ORDER_ENDED,
          Rejection.ORDER_STEP_NOT_POSSIBLE,
          Rejection.MALFORMED_COMMAND,
          Rejection.BEHAVIOUR_TOO_OLD);
    }
  }

  private record Reservation(EventMetadata event, OrderView order, OfflinePayment payment) {
    Instant due() {
      return Instant.ofEpochMilli(payment.deadlineMillis(order));
    }
  }

  /**
   * A deadline is shortened only if the start that it follows is later than the new one, or if it
   * was given while there was no start and would outlast the new one.
   */
  private Instant follow(Reservation reservation, List<Instant> starts, Instant to) {
    Instant deadline = reservation.due();
    Instant newDeadline = deadline;
    if (starts.stream().anyMatch(to::isAfter)) {
      newDeadline = Collections.max(List.of(newDeadline, offered(reservation, to)));
    }
    // Unfinished work has left its mark on the deadlines that it has reached.
    Instant followedStart =
        starts.stream()
            .filter(start -> offered(reservation, start).equals(deadline))
            .reduce(starts.getFirst(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    boolean outlasts =
        deadline.isAfter(to)
            && deadline.toEpochMilli() == reservation.payment().originalDeadlineMillis();
    return to.isBefore(followedStart) || outlasts
        ? Collections.min(List.of(newDeadline, advanced(reservation, to)))
        : newDeadline;
  }

  /** Whether the deadline is later than any that the order can have been given without staff. */
  private boolean isExtended(Reservation reservation, List<Instant> starts) {
    Instant deadline = reservation.due();
    return deadline.toEpochMilli() > reservation.payment().originalDeadlineMillis()
        && deadline.isAfter(offered(reservation, starts.getFirst()))
        && starts.stream().noneMatch(start -> offered(reservation, start).equals(deadline));
  }

  /** What a direct move to a start would have left of an extension. */
  private Instant extended(Reservation reservation, Extension grant, Instant to) {
    List<Instant> limits = new ArrayList<>(otherStarts(reservation));
    limits.add(Instant.ofEpochMilli(grant.untilMillis()));
    if (to.isBefore(Instant.parse(grant.start()))) {
      limits.add(advanced(reservation, to));
    }
    return Collections.min(limits);
  }

  private Instant advanced(Reservation reservation, Instant starts) {
    Instant soonest = Collections.min(List.of(time.instant().plus(NOTICE), starts));
    return Collections.max(List.of(soonest, latestDeadline(reservation, starts)));
  }

  /** The deadline that the order would have been given, but none after another of its events. */
  private Instant offered(Reservation reservation, Instant starts) {
    Instant deadline =
        methods.paymentDeadline(
            reservation.event(),
            reservation.payment().method(),
            Instant.ofEpochMilli(reservation.order().openedWallMillis()),
            starts);
    if (deadline == null) {
      return Instant.MIN;
    }
    Stream<Instant> limits =
        Stream.concat(Stream.of(starts), otherStarts(reservation).stream())
            .map(start -> latestDeadline(reservation, start));
    return Collections.min(Stream.concat(Stream.of(deadline), limits).toList());
  }

  private Instant latestDeadline(Reservation reservation, Instant starts) {
    return methods.latestDeadline(reservation.event(), reservation.payment().method(), starts);
  }

  /** The starts of the order's other events. */
  private List<Instant> otherStarts(Reservation reservation) {
    EventMetadata event = reservation.event();
    List<String> keys =
        event
            .shard()
            .read(view ->
                reservation.order().lines().stream()
                    .filter(line -> line.event() != event.number())
                    .flatMap(line -> Stream.ofNullable(view.event(line.event())))
                    .map(EventView::key)
                    .distinct()
                    .toList());
    return keys.stream()
        .map(key -> ShowTimeParser.of(eventDetails.get(event.workspace(), key).record()))
        .flatMap(times -> Stream.ofNullable(times.starts()))
        .toList();
  }
}
