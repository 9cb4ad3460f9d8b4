package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.Command.StartReceiptSeries;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restored shard takes over the orders of the history that it abandoned. */
final class RestoreBookingsTest {
  private static final int SERIES = 7;

  private final OrderFixture abandoned = new OrderFixture();
  private final OrderFixture restored = new OrderFixture();
  private final int event = restored.priced("gala");

  @BeforeEach
  void branch() {
    abandoned.priced("gala");
    abandoned.shard.done(new SwitchFeatureVersion(VersionedFeature.RESTORING.sinceVersion()));
    restored.shard.done(new SwitchFeatureVersion(VersionedFeature.RESTORING.sinceVersion()));
    restored.shard.done(new StartReceiptSeries(SERIES));
  }

  @Test
  void shouldBookTheSeatsOfAnOrderAndKeepItsReceiptNumber() {
    OrderView sold = sell(abandoned, "later", 1, 0);

    restored.shard.done(restore(sold, 0));

    OrderView restoredOrder = restored.order(event, "later");
    assertThat(restoredOrder.withDeadline(0)).isEqualTo(sold.withDeadline(0));
    assertThat(
            requireNonNull(restored.shard.engine.view().event(event))
                .order(sold.lines().getFirst().object()))
        .isEqualTo("later");
    restored.shard.engine.verify();
  }

  @Test
  void shouldChangeNothingWhenRetried() {
    Command restore = restore(sell(abandoned, "later", 1, 0), 0);
    restored.shard.done(restore);

    assertThat(apply(restore)).isEqualTo(new StatusChanged(0));
  }

  @Test
  void shouldNumberNewReceiptsFromOneInTheNewSeries() {
    restored.shard.done(restore(sell(abandoned, "later", 1, 0), 0));

    OrderView sold = sell(restored, "new", 2, 1);

    assertThat(List.of(sold.annotations().receiptSeries(), sold.receipt()))
        .containsExactly(SERIES, 1);
  }

  @Test
  void shouldKeepSeriesInASnapshot() throws IOException {
    sell(restored, "new", 2, 1);
    Deque<byte[]> frames = new ArrayDeque<>();
    SnapshotCodec.capture(restored.shard.engine).writeFrames(frames::add);

    SeatEngine copy = SnapshotCodec.restore(frames::poll);

    assertThat(copy.image().receiptSeries()).isEqualTo(SERIES);
    assertThat(copy.view().order(event, "new")).isEqualTo(restored.order(event, "new"));
  }

  @Test
  void shouldRejectSeatsThatWereSoldAgain() {
    OrderView sold = sell(abandoned, "later", 1, 0);
    sell(restored, "new", 2, 0);

    assertThat(((Rejected) apply(restore(sold, 0))).rejection())
        .isEqualTo(Rejection.OBJECT_NOT_FREE);
    assertThat(restored.shard.engine.view().order(event, "later")).isNull();
  }

  @Test
  void shouldTakeSeatsFromABookingThatTheSameCommandReleases() {
    OrderView sold = sell(abandoned, "later", 1, 0);
    int seat = sold.lines().getFirst().object();
    restored.shard.done(
        new RestoreBookings(
            event, List.of(), List.of(new RestoredBooking(event, seat, "withheld", 1))));

    restored.shard.done(
        new RestoreBookings(
            event,
            List.of(new RestoredOrder(OrderCodec.encode(sold), 0)),
            List.of(new RestoredBooking(event, seat, "withheld", 0))));

    assertThat(requireNonNull(restored.shard.engine.view().event(event)).order(seat))
        .isEqualTo("later");
  }

  @Test
  void shouldRejectReplacingAnOrderThatChangedMeanwhile() {
    OrderView sold = sell(abandoned, "later", 1, 0);
    restored.shard.done(restore(sold, 0));
    restored.shard.done(cancel(event, "later"));

    assertThat(apply(restore(sold, 0))).isEqualTo(new Rejected(Rejection.ORDER_CORRECTED, "later"));
  }

  @Test
  void shouldRejectAReceiptNumberThatAnotherOrderHas() {
    restored.shard.done(restore(sell(abandoned, "first", 1, 0), 0));
    OrderView second = sell(abandoned, "second", 2, 1).withReceipt(0, 1);

    assertThat(apply(restore(second, 0)))
        .isEqualTo(new Rejected(Rejection.MALFORMED_COMMAND, "receipt"));
  }

  @Test
  void shouldTakeACheckoutOnlyIfItHasEndedWithAPaymentAttempt() {
    abandoned.openTwoSeats(event, "later", 1, 0);
    OrderView plain = abandoned.order(event, "later").withState(OrderState.EXPIRED, 1);
    OrderView attempted =
        plain.withAnnotations(plain.annotations().withAttempt(new PaymentAttempt("pi_1", "ideal")));
    Rejected malformed = new Rejected(Rejection.MALFORMED_COMMAND, "order");
    assertThat(apply(restore(attempted, 0))).as("at an old feature version").isEqualTo(malformed);
    apply(new SwitchFeatureVersion(VersionedFeature.PAYMENT_ATTEMPTS.sinceVersion()));

    assertThat(apply(restore(plain, 0))).isEqualTo(malformed);
    assertThat(apply(restore(attempted.withState(OrderState.OPEN, 1), 0))).isEqualTo(malformed);
    assertThat(apply(restore(attempted, 0))).isEqualTo(new StatusChanged(0));
    assertThat(restored.order(event, "later").withDeadline(0)).isEqualTo(attempted.withDeadline(0));
    restored.shard.engine.verify();
  }

  @Test
  void shouldBookStandingPlacesInTheirChannelAsFarAsItHasRoom() {
    apply(new SwitchFeatureVersion(VersionedFeature.RESTORED_ALLOCATIONS.sinceVersion()));
    apply(
        EngineFixture.update(
            event, EngineFixture.allotments(EngineFixture.AREA, new ChannelCapacity("club", 2))));

    assertThat(apply(restoreInClub(3))).isEqualTo(new StatusChanged(2));
    assertThat(apply(restoreInClub(3))).as("a retry").isEqualTo(new StatusChanged(0));

    assertThat(restored.shard.view(event).allotments(EngineFixture.AREA))
        .containsExactly(new AllotmentView("", 8, 0, 1), new AllotmentView("club", 2, 0, 2));
    restored.shard.engine.verify();
  }

  @Test
  void shouldRejectAllocationsAtAnOldFeatureVersion() {
    String needed = Integer.toString(VersionedFeature.RESTORED_ALLOCATIONS.sinceVersion());

    assertThat(apply(restoreInClub(1)))
        .isEqualTo(new Rejected(Rejection.BEHAVIOUR_TOO_OLD, needed));
    assertThat(restored.shard.view(event).areaBooked(EngineFixture.AREA)).isZero();
  }

  private Command restoreInClub(int quantity) {
    return new RestoreBookings(
        event,
        List.of(),
        List.of(new RestoredBooking(event, EngineFixture.AREA, "shop", quantity)),
        List.of(new RestoredAllocation(event, EngineFixture.AREA, "shop", "club", quantity)));
  }

  private OrderView sell(OrderFixture seller, String order, long token, int seat) {
    seller.openTwoSeats(event, order, token, seat);
    seller.shard.done(confirm(event, order));
    seller.shard.done(paid(event, order));
    return seller.order(event, order);
  }

  private Command restore(OrderView order, long replaces) {
    return new RestoreBookings(
        event, List.of(new RestoredOrder(OrderCodec.encode(order), replaces)), List.of());
  }

  private Outcome apply(Command command) {
    return restored.shard.engine.apply(1000, 0, 0, Request.unkeyed(command)).outcome();
  }
}
