package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.JoinWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.StartOffer;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.core.waitinglist.WaitingListView;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** An event of {@link OrderFixture} with an open waiting list. */
final class ResaleFixture {
  final OrderFixture orders = new OrderFixture();
  final EngineFixture shard = orders.shard;
  final int event = orders.priced("show");
  private long tokens;

  ResaleFixture() {
    this(VersionedFeature.RESALE.sinceVersion());
  }

  ResaleFixture(int version) {
    shard.done(new SwitchFeatureVersion(version));
    shard.done(new SetWaitingList(event, Mode.OPEN));
  }

  void open(String order, int... seats) {
    orders.openTwoSeats(event, order, ++tokens, seats);
  }

  void openStanding(String order, int quantity) {
    shard.done(shard.holdArea(++tokens, event, quantity));
    shard.done(orders.open(event, order, tokens));
  }

  void pay(String order) {
    shard.done(OrderFixture.confirm(event, order));
    shard.done(OrderFixture.paid(event, order));
  }

  void sell(String order, int... seats) {
    open(order, seats);
    pay(order);
  }

  /** Books seats without an order. */
  void book(int... seats) {
    shard.done(EngineFixture.bookFree("sold", "", Selection.of(event, seats)));
  }

  void release(int... seats) {
    shard.done(EngineFixture.releaseBooked("sold", Selection.of(event, seats)));
  }

  JoinWaitingList joining(long id, int quantity, String... categories) {
    return new JoinWaitingList(event, id, new Demand(quantity, List.of(categories), false));
  }

  void join(long id, int quantity) {
    shard.done(joining(id, quantity, "front"));
  }

  WaitingListView list() {
    return shard.view(event).waitingList();
  }

  WaitingListEntry entry(long id) {
    return Objects.requireNonNull(list().entry(id));
  }

  Status status(long id) {
    return entry(id).status();
  }

  /** The objects of an entry's offer. */
  List<Integer> offered(long id) {
    TokenView token = shard.engine.view().token(entry(id).token());
    return token == null
        ? List.of()
        : token.selections().stream()
            .flatMap(held -> IntStream.range(0, held.size()).mapToObj(held::object))
            .sorted()
            .toList();
  }

  StartOffer starting(long id, long millis) {
    return new StartOffer(event, id, entry(id).token(), shard.now + millis);
  }

  OrderView order(String reference) {
    return orders.order(event, reference);
  }

  ChangeTicket change(TicketAction action, String order, int object, int ordinal, long transfer) {
    return new ChangeTicket(
        event,
        order,
        action,
        object,
        ordinal,
        "adult",
        order(order).corrections().count(),
        transfer);
  }

  ChangeTicket offering(String order, int object) {
    return change(TicketAction.OFFER_RETURN, order, object, 0, 0);
  }

  ChangeTicket withdrawing(String order, int object) {
    return change(TicketAction.WITHDRAW_RETURN, order, object, 0, 0);
  }
}
