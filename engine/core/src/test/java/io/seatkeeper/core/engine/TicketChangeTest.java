package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ImageVariants;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Returns and transfers. A seat in row A costs 51.50 with its fee, and an order 2.00. */
final class TicketChangeTest {
  private static final String FILE = "behaviour-22/snapshot.txt";

  private final ResaleFixture resale = new ResaleFixture();
  private final EngineFixture shard = resale.shard;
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
    shard.done(resale.offering("seller", 0));
    shard.done(resale.offering("seller", 0));
    resale.open("buyer", 0);
    shard.done(OrderFixture.confirm(event, "buyer"));

    assertThat(seats("seller")).containsExactly(0, 1);
    assertThat(resale.order("seller").refundDue()).isZero();
    assertThat(shard.view(event).returnOffers()).hasSize(1);
  }

  @Test
  void shouldVoidTheTicketAndOweItsPriceWithTheBuyersPayment() {
    shard.done(resale.offering("seller", 0));

    resale.sell("buyer", 0);

    assertThat(seats("seller")).containsExactly(1);
    assertThat(resale.order("seller").refundDue()).isEqualTo(5150);
    assertThat(shard.view(event).returnOffers()).isEmpty();
  }

  @Test
  void shouldOweEverythingOnceTheLastTicketIsResold() {
    shard.done(resale.offering("seller", 0));
    shard.done(resale.offering("seller", 1));

    resale.sell("buyer", 0, 1);

    assertThat(resale.order("seller").refundDue()).isEqualTo(10_500);
  }

  @Test
  void shouldSellUnsoldStandingPlacesBeforeReturnedOnes() {
    resale.openStanding("standing", 2);
    resale.pay("standing");
    shard.done(resale.offering("standing", AREA));
    resale.openStanding("eight", 8);
    resale.pay("eight");
    assertThat(resale.order("standing").refundDue()).isZero();

    resale.openStanding("ninth", 1);
    resale.pay("ninth");

    assertThat(resale.order("standing").refundDue()).isEqualTo(3150);
  }

  @Test
  void shouldAllowAWithdrawalAgainOnceTheBuyerHasCancelled() {
    shard.done(resale.offering("seller", 0));
    resale.open("buyer", 0);
    shard.done(OrderFixture.confirm(event, "buyer"));
    shard.rejected(resale.withdrawing("seller", 0), Rejection.RETURN_RESERVED);
    shard.done(OrderFixture.voidPayment(event, "buyer"));

    shard.done(resale.withdrawing("seller", 0));
    shard.done(resale.withdrawing("seller", 0));

    assertThat(shard.view(event).order(0)).isEqualTo("seller");
  }

  @Test
  void shouldKeepTheFansPositionWhenTheSellerWithdraws() {
    resale.book(2, 3, 4, 5);
    resale.join(1, 1);
    shard.done(resale.offering("seller", 0));
    assertThat(resale.offered(1)).containsExactly(0);

    shard.done(resale.withdrawing("seller", 0));

    assertThat(resale.status(1)).isEqualTo(Status.WAITING);
  }

  @Test
  void shouldTakeAWithdrawnSeatFromThoseSetAside() {
    resale.book(2, 3, 4, 5);
    resale.join(1, 2);
    shard.done(resale.offering("seller", 0));

    shard.done(resale.withdrawing("seller", 0));

    assertThat(shard.view(event).order(0)).isEqualTo("seller");
  }

  @Test
  void shouldLeaveTheBuyerASeatWhoseSellerIsCancelled() {
    shard.done(resale.offering("seller", 0));
    resale.open("buyer", 0);

    shard.done(OrderFixture.cancel(event, "seller"));
    resale.pay("buyer");

    assertThat(resale.order("seller").refundDue()).isEqualTo(10_500);
    assertThat(shard.view(event).order(0)).isEqualTo("buyer");
  }

  @Test
  void shouldGiveEachTransferANewOrdinalOnce() {
    shard.done(transfer(0, 7));
    shard.done(transfer(0, 7));
    shard.done(transfer(65_535, 8));

    assertThat(resale.order("seller").annotations().tickets().transfers()).hasSize(2);
    assertThat(resale.order("seller").annotations().tickets().ordinalAfter(8)).isEqualTo(65_534);
  }

  @Test
  void shouldRejectChangesToATransferredTicket() {
    shard.done(transfer(0, 7));

    shard.rejected(transfer(0, 8), Rejection.TICKET_TRANSFERRED);
    shard.rejected(
        resale.change(TicketAction.OFFER_RETURN, "seller", 0, 65_535, 0),
        Rejection.TICKET_TRANSFERRED);
  }

  @Test
  void shouldRejectTheTransferOfAnOfferedTicket() {
    shard.done(resale.offering("seller", 0));

    shard.rejected(transfer(0, 7), Rejection.RETURN_PENDING);
  }

  @Test
  void shouldRejectTicketsThatTheOrderDoesNotHave() {
    resale.open("unpaid", 2);

    shard.rejected(resale.offering("unpaid", 2), Rejection.ORDER_STEP_NOT_POSSIBLE);
    shard.rejected(resale.offering("seller", 3), Rejection.NOT_BOOKED_BY_ORDER);
    shard.rejected(
        new ChangeTicket(event, "seller", TicketAction.OFFER_RETURN, 0, 0, "adult", 1, 0),
        Rejection.ORDER_CORRECTED);
  }

  @Test
  void shouldRejectMalformedChanges() {
    shard.rejected(
        resale.change(TicketAction.RESELL, "seller", 0, 0, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(transfer(-1, 7), Rejection.MALFORMED_COMMAND);
    shard.rejected(transfer(0, 0), Rejection.MALFORMED_COMMAND);
  }

  private void doSomeOfEverything() {
    resale.sell("other", 2, 3);
    resale.book(4, 5);
    resale.join(1, 1);
    resale.join(2, 3);
    shard.done(transfer(0, 7));
    shard.done(resale.offering("seller", 1));
    shard.done(resale.starting(1, 5000));
    shard.done(resale.offering("other", 3));
  }

  @Test
  void shouldHashEveryValueOfListsAndTickets() {
    doSomeOfEverything();
    ShardStateSnapshot image = shard.engine.image();

    assertThat(ImageVariants.of(image))
        .filteredOn(variant -> variant.place().matches(".*\\.(waitingList|tickets)\\..*"))
        .hasSizeGreaterThan(40)
        .allSatisfy(variant ->
            assertThat(OrderHashTest.hashOf(variant.image()))
                .as(variant.place())
                .isNotEqualTo(image.stateHash()));
  }

  @Test
  void shouldWriteAndRestoreTheSnapshotOfItsVersion() throws IOException {
    doSomeOfEverything();

    Golden.assertSame(FILE, Golden.snapshot(shard.engine));
    SeatEngine restored = Golden.restore(FILE);
    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
    assertThat(restored.view().orders(event)).isEqualTo(shard.engine.view().orders(event));
    assertThat(Objects.requireNonNull(restored.view().event(event)).waitingList().snapshot())
        .isEqualTo(resale.list().snapshot());
  }
}
