package io.seatkeeper.server.api.shop.rescheduling;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.quarantine.LaterSales;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.payment.OfflinePayment;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Moves the payment deadlines of reservations after their event's start. Safe to repeat. */
record DeadlineMover(
    OrderService orders,
    OrderOperations operations,
    PaymentMethods methods,
    EventDetailsStore eventDetails,
    LaterSales laterSales,
    TimeSource time) {

  /** An earlier deadline leaves buyers this long to pay, unless the event starts sooner. */
  private static final Duration NOTICE = Duration.ofDays(1);

  void apply(EventMetadata event, Instant from, Instant to) throws InterruptedException {
    // A start in the past is a typing error or history. Neither may end reservations.
    if (!to.isAfter(time.instant())) {
      return;
    }
    for (OrderView order : event.shard().read(view -> view.orders(event.number()))) {
      OfflinePayment payment = order.awaitsPayment() ? OfflinePayment.deferredOf(order) : null;
      if (payment == null
          || order.lines().stream().noneMatch(line -> line.event() == event.number())
          || laterSales.isOnHold(order)) {
        continue;
      }
      Instant due = Instant.ofEpochMilli(payment.deadlineMillis(order));
      Instant moved =
          to.isBefore(from)
              ? Collections.min(List.of(due, advanced(event, payment, to)))
              : Collections.max(List.of(due, postponed(event, order, payment)));
      if (!moved.equals(due)) {
        // Each rejection means that the order has changed, or that the cluster cannot do this yet.
        OrderOperations.tryRun(
            () ->
                operations.moveDeadline(
                    orders.find(event, order.reference()),
                    due.toEpochMilli(),
                    moved.toEpochMilli()),
            Rejection.ORDER_ENDED,
            Rejection.ORDER_STEP_NOT_POSSIBLE,
            Rejection.MALFORMED_COMMAND,
            Rejection.BEHAVIOUR_TOO_OLD);
      }
    }
  }

  private Instant advanced(EventMetadata event, OfflinePayment payment, Instant starts) {
    Instant soonest = Collections.min(List.of(time.instant().plus(NOTICE), starts));
    return Collections.max(
        List.of(soonest, methods.latestDeadline(event, payment.method(), starts)));
  }

  /** The deadline that the order would have been given, but none after another of its events. */
  private Instant postponed(EventMetadata event, OrderView order, OfflinePayment payment) {
    Instant offered =
        methods.paymentDeadline(
            event, payment.method(), Instant.ofEpochMilli(order.openedWallMillis()));
    if (offered == null) {
      return Instant.MIN;
    }
    List<String> keys =
        event
            .shard()
            .read(
                view ->
                    order.lines().stream()
                        .flatMap(line -> Stream.ofNullable(view.event(line.event())))
                        .map(EventView::key)
                        .distinct()
                        .toList());
    Stream<Instant> limits =
        keys.stream()
            .map(key -> ShowTimeParser.of(eventDetails.get(event.workspace(), key).record()))
            .flatMap(times -> Stream.ofNullable(times.starts()))
            .map(starts -> methods.latestDeadline(event, payment.method(), starts));
    return Collections.min(Stream.concat(Stream.of(offered), limits).toList());
  }
}
