package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.ImageVariants;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Returns and transfers. A seat in row A costs 51.50 with its fee, and an order 2.00. */
final class TicketChangeTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final String FILE = "behaviour-22/snapshot.txt";

  private final ResaleFixture resale = new ResaleFixture();
  private final EngineFixture house = resale.house;
  private final int event = resale.event;

  @BeforeEach
  void sell() {
    resale.sell("seller", 0, 1);
  }

  private List<Integer> seats(String order) {
    return resale.order(order).lines().stream().map(OrderLine::object).toList();
  }

  private ChangeTicket transfer(int ordinal, long id) {
    return resale.change(TicketAction.TRANSFER, "seller", 0, ordinal, id);
  }

  @Test
  void shouldKeepAnOfferedTicketWhileItsBuyerHasNotPaid() {
    house.done(resale.offering("seller", 0));
    house.done(resale.offering("seller", 0));
    resale.open("buyer", 0);
    house.done(OrderFixture.confirm(event, "buyer"));

    assertThat(seats("seller")).containsExactly(0, 1);
    assertThat(resale.order("seller").refundDue()).isZero();
    assertThat(house.view(event).returnOffers()).hasSize(1);
  }

  @Test
  void shouldVoidTheTicketAndOweItsPriceWithTheBuyersPayment() {
    house.done(resale.offering("seller", 0));

    resale.sell("buyer", 0);

    assertThat(seats("seller")).containsExactly(1);
    assertThat(resale.order("seller").refundDue()).isEqualTo(5150);
    assertThat(house.view(event).returnOffers()).isEmpty();
  }

  @Test
  void shouldOweEverythingOnceTheLastTicketIsResold() {
    house.done(resale.offering("seller", 0));
    house.done(resale.offering("seller", 1));

    resale.sell("buyer", 0, 1);

    assertThat(resale.order("seller").refundDue()).isEqualTo(10_500);
  }

  @Test
  void shouldSellUnsoldStandingPlacesBeforeReturnedOnes() {
    resale.openStanding("standing", 2);
    resale.pay("standing");
    house.done(resale.offering("standing", AREA));
    resale.openStanding("eight", 8);
    resale.pay("eight");
    assertThat(resale.order("standing").refundDue()).isZero();

    resale.openStanding("ninth", 1);
    resale.pay("ninth");

    assertThat(resale.order("standing").refundDue()).isEqualTo(3150);
  }

  @Test
  void shouldAllowAWithdrawalAgainOnceTheBuyerHasGivenUp() {
    house.done(resale.offering("seller", 0));
    resale.open("buyer", 0);
    house.done(OrderFixture.confirm(event, "buyer"));
    house.refused(resale.withdrawing("seller", 0), Rejection.RETURN_RESERVED);
    house.done(OrderFixture.giveUp(event, "buyer"));

    house.done(resale.withdrawing("seller", 0));
    house.done(resale.withdrawing("seller", 0));

    assertThat(house.view(event).order(0)).isEqualTo("seller");
  }

  @Test
  void shouldKeepTheFansPositionWhenTheSellerWithdraws() {
    resale.book(2, 3, 4, 5);
    resale.join(1, 1);
    house.done(resale.offering("seller", 0));
    assertThat(resale.offered(1)).containsExactly(0);

    house.done(resale.withdrawing("seller", 0));

    assertThat(resale.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldTakeAWithdrawnSeatFromThoseSetAside() {
    resale.book(2, 3, 4, 5);
    resale.join(1, 2);
    house.done(resale.offering("seller", 0));

    house.done(resale.withdrawing("seller", 0));

    assertThat(house.view(event).order(0)).isEqualTo("seller");
  }

  @Test
  void shouldLeaveTheBuyerASeatWhoseSellerIsCancelled() {
    house.done(resale.offering("seller", 0));
    resale.open("buyer", 0);

    house.done(OrderFixture.cancel(event, "seller"));
    resale.pay("buyer");

    assertThat(resale.order("seller").refundDue()).isEqualTo(10_500);
    assertThat(house.view(event).order(0)).isEqualTo("buyer");
  }

  @Test
  void shouldGiveEachTransferANewOrdinalOnce() {
    house.done(transfer(0, 7));
    house.done(transfer(0, 7));
    house.done(transfer(65_535, 8));

    assertThat(resale.order("seller").annotations().tickets().transfers()).hasSize(2);
    assertThat(resale.order("seller").annotations().tickets().ordinalAfter(8)).isEqualTo(65_534);
  }

  @Test
  void shouldRejectChangesToATransferredTicket() {
    house.done(transfer(0, 7));

    house.refused(transfer(0, 8), Rejection.TICKET_TRANSFERRED);
    house.refused(
        resale.change(TicketAction.OFFER_RETURN, "seller", 0, 65_535, 0),
        Rejection.TICKET_TRANSFERRED);
  }

  @Test
  void shouldRejectTheTransferOfAnOfferedTicket() {
    house.done(resale.offering("seller", 0));

    house.refused(transfer(0, 7), Rejection.RETURN_PENDING);
  }

  @Test
  void shouldRejectTicketsThatTheOrderDoesNotHave() {
    resale.open("unpaid", 2);

    house.refused(resale.offering("unpaid", 2), Rejection.ORDER_STEP_NOT_POSSIBLE);
    house.refused(resale.offering("seller", 3), Rejection.NOT_BOOKED_BY_ORDER);
    house.refused(
        new ChangeTicket(event, "seller", TicketAction.OFFER_RETURN, 0, 0, "adult", 1, 0),
        Rejection.ORDER_CORRECTED);
  }

  @Test
  void shouldRejectMalformedChanges() {
    house.refused(
        resale.change(TicketAction.RESELL, "seller", 0, 0, 0), Rejection.MALFORMED_COMMAND);
    house.refused(transfer(-1, 7), Rejection.MALFORMED_COMMAND);
    house.refused(transfer(0, 0), Rejection.MALFORMED_COMMAND);
  }

  private void doSomeOfEverything() {
    resale.sell("other", 2, 3);
    resale.book(4, 5);
    resale.join(1, 1);
    resale.join(2, 3);
    house.done(transfer(0, 7));
    house.done(resale.offering("seller", 1));
    house.done(resale.starting(1, 5000));
    house.done(resale.offering("other", 3));
  }

  @Test
  void shouldHashEveryValueOfListsAndTickets() {
    doSomeOfEverything();
    ShardStateSnapshot image = house.engine.image();

    assertThat(ImageVariants.of(image))
        .filteredOn(variant -> variant.place().matches(".*\\.(waitingList|tickets)\\..*"))
        .hasSizeGreaterThan(40)
        .allSatisfy(
            variant ->
                assertThat(OrderHashTest.hashOf(variant.image()))
                    .as(variant.place())
                    .isNotEqualTo(image.stateHash()));
  }

  @Test
  void shouldWriteAndRestoreTheSnapshotOfItsVersion() throws IOException {
    doSomeOfEverything();
    List<String> snapshot = new ArrayList<>();
    SnapshotCodec.capture(house.engine).writeFrames(frame -> snapshot.add(HEX.formatHex(frame)));

    Golden.assertSame(FILE, snapshot);
    Iterator<String> frames = Golden.lines(FILE).iterator();
    SeatEngine restored =
        SnapshotCodec.restore(() -> frames.hasNext() ? HEX.parseHex(frames.next()) : null);
    assertThat(restored.view().stateHash()).isEqualTo(house.engine.view().stateHash());
    assertThat(restored.view().orders(event)).isEqualTo(house.engine.view().orders(event));
    assertThat(Objects.requireNonNull(restored.view().event(event)).waitingList().snapshot())
        .isEqualTo(resale.list().snapshot());
  }
}
