package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;

/** A reservation of the seats 0 and 1, which cost 51.50 each and 2.00 for the order. */
final class LedgerFixture {
  static final int VERSION = VersionedFeature.LEDGER.sinceVersion();
  static final String ORDER = "order";
  static final String CARD = "pay-order";
  static final long SEAT = 5150;
  static final long TOTAL = 2 * SEAT + 200;

  final ResaleFixture resale;
  final EngineFixture shard;
  final int event;

  LedgerFixture(int version) {
    resale = new ResaleFixture(version);
    shard = resale.shard;
    event = resale.event;
    resale.open(ORDER, 0, 1);
    shard.done(OrderFixture.confirm(event, ORDER));
  }

  OrderView order() {
    return resale.order(ORDER);
  }

  EventRevenueView revenue() {
    return shard.engine.view().revenue(event);
  }

  /** The ledger, such as {@code PAYMENT pay-order 10500}. */
  List<String> movements() {
    return order().movements().stream()
        .map(movement -> movement.kind() + " " + movement.reference() + " " + movement.amount())
        .toList();
  }

  void run(Command... commands) {
    for (Command command : commands) {
      shard.done(command);
    }
  }

  Command paid() {
    return OrderFixture.paid(event, ORDER);
  }

  Command cancel() {
    return OrderFixture.cancel(event, ORDER);
  }

  Command part(String payment, long amount) {
    return new RecordPartPayment(event, ORDER, payment, amount, RecordPartPayment.ANY);
  }

  Command refund(String reference) {
    return new RecordRefund(event, ORDER, reference);
  }

  Command providerRefund(String reference, String payment, long amount) {
    return new RecordProviderRefund(event, ORDER, reference, payment, amount, false);
  }

  Command reversal(String reference) {
    return new RecordRefundFailure(event, ORDER, reference);
  }

  void returnSeat(int seat, long kept) {
    var items = List.of(OrderFixture.seat(event, seat, ""));
    run(new CorrectOrder(event, ORDER, order().corrections().count(), items, List.of(), kept, 0));
  }

  void addSeat(int toEvent, int seat, long price) {
    var places = List.of(new NewPlace(OrderFixture.seat(toEvent, seat, ""), price));
    run(new CorrectOrder(event, ORDER, order().corrections().count(), List.of(), places, 0, 0));
  }

  void allow(long amount) {
    int count = order().corrections().count();
    run(new CorrectOrder(event, ORDER, count, List.of(), List.of(), 0, amount));
  }
}
