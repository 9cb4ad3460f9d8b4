package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Payment attempts, and orders that are paid after their expiry. */
class LateConfirmationTest {
  private static final String GOLDEN = "behaviour-29/snapshot.txt";

  private final TierFixture tiers = new TierFixture();
  private final ResaleFixture show = tiers.show;
  private final EngineFixture shard = show.shard;
  private final int event = show.event;
  private final Command confirm = new ConfirmExpiredOrder(event, "late");

  @BeforeEach
  void switchVersion() {
    shard.done(new Command.SwitchFeatureVersion(VersionedFeature.PAYMENT_ATTEMPTS.sinceVersion()));
  }

  private static Command attempt(int ofEvent) {
    return new RecordPaymentAttempt(ofEvent, "late", "pay-late", "ideal");
  }

  private void expire(int ofEvent) {
    shard.done(attempt(ofEvent));
    shard.advance(OrderFixture.PAY_MILLIS);
    show.orders.assertState(ofEvent, "late", OrderState.EXPIRED);
  }

  private void expireTwoSeats() {
    show.open("late", 0, 1);
    expire(event);
  }

  private Command opening(String order, int seat, OrderCode code, String source) {
    long token = 100L + seat;
    shard.done(shard.hold(token, event, seat));
    return new OpenOrder(
        event,
        order,
        token,
        List.of(),
        shard.now + OrderFixture.PAY_MILLIS,
        "",
        Caller.ORGANISER,
        code,
        false,
        new ShopNote("", "", "", source));
  }

  @Test
  void shouldBookTheSamePlacesAndCountThemAgain() {
    expireTwoSeats();

    assertThat(shard.done(confirm)).isEqualTo(new Outcome.OrderConfirmed("late", 2));
    shard.done(OrderFixture.paid(event, "late"));

    assertThat(shard.view(event).order(1)).isEqualTo("late");
    assertThat(shard.view(event).ticketsOrdered("adult")).isEqualTo(2);
    assertThat(shard.view(event).quantityOf("buyer-1")).isEqualTo(2);
    assertThat(shard.engine.view().revenue(event).captured()).isEqualTo(10_500);
  }

  @Test
  void shouldChangeNothingWhenRepeated() {
    expireTwoSeats();
    shard.done(confirm);

    assertThat(shard.done(confirm)).isEqualTo(new Outcome.OrderConfirmed("late", 0));
    assertThat(shard.apply(attempt(event)).changes()).isEmpty();
  }

  @Test
  void shouldKeepTheFirstAttempt() {
    expireTwoSeats();
    shard.rejected(
        new RecordPaymentAttempt(event, "late", "other", "ideal"), Rejection.PAYMENT_DIFFERS);
  }

  @Test
  void shouldRejectAnAttemptForAFreeOrder() {
    shard.done(opening("late", 0, OrderCode.COMPLIMENTARY, ""));
    shard.rejected(attempt(event), Rejection.PAYMENT_NOT_NEEDED);
  }

  @Test
  void shouldNeedAnAttemptWhichMayFollowTheExpiry() {
    show.open("late", 0);
    shard.advance(OrderFixture.PAY_MILLIS);
    shard.rejected(confirm, Rejection.PAYMENT_NEEDED);
    shard.done(attempt(event));
    shard.done(confirm);
  }

  @Test
  void shouldRejectMalformedCommands() {
    shard.rejected(
        new RecordPaymentAttempt(event, "late", "", "ideal"), Rejection.MALFORMED_COMMAND);
    shard.rejected(new RecordPaymentAttempt(event, "late", "pay", ""), Rejection.MALFORMED_COMMAND);
    shard.rejected(new ConfirmExpiredOrder(event, "late", -1), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        opening("late", 0, OrderCode.NONE, "x".repeat(2049)), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldNeedItsFeatureVersion() {
    EngineFixture older = new ResaleFixture(VersionedFeature.PURCHASES.sinceVersion()).shard;
    older.rejected(attempt(event), Rejection.BEHAVIOUR_TOO_OLD);
    older.rejected(confirm, Rejection.BEHAVIOUR_TOO_OLD);
    older.rejected(opening("late", 0, OrderCode.NONE, "ref=poster"), Rejection.BEHAVIOUR_TOO_OLD);
  }

  @Test
  void shouldNotBookOnceTheRefundIsDue() {
    expireTwoSeats();
    shard.done(OrderFixture.paid(event, "late"));
    shard.rejected(confirm, Rejection.ORDER_STEP_NOT_POSSIBLE);
  }

  @Test
  void shouldBookNothingIfOneSeatIsTaken() {
    expireTwoSeats();
    show.open("other", 1);
    shard.rejected(confirm, Rejection.OBJECT_NOT_FREE);
  }

  @Test
  void shouldNeedRoomInAnArea() {
    show.openStanding("late", 4);
    expire(event);
    show.openStanding("other", 7);
    shard.rejected(confirm, Rejection.AREA_FULL);
  }

  @Test
  void shouldNotBookWithdrawnSeats() {
    expireTwoSeats();
    shard.done(EngineFixture.update(event, EngineFixture.channel(1, "press")));
    shard.rejected(confirm, Rejection.CHANNEL_NOT_ALLOWED);
    shard.done(EngineFixture.update(event, EngineFixture.block(1, "camera")));
    shard.rejected(confirm, Rejection.OBJECT_BLOCKED);
    shard.done(EngineFixture.update(event, EngineFixture.forSale(1, false)));
    shard.rejected(confirm, Rejection.OBJECT_NOT_FOR_SALE);
  }

  @Test
  void shouldNeedARunningSale() {
    expireTwoSeats();
    shard.done(new Command.StopSale(event));
    shard.rejected(confirm, Rejection.SALE_PAUSED);
    shard.done(new Command.SetSaleState(event, SaleState.CLOSED));
    shard.rejected(confirm, Rejection.SALE_CLOSED);
  }

  @Test
  void shouldNotBookInADeletedEvent() {
    expireTwoSeats();
    shard.done(new Command.DeleteEvent(event));
    shard.rejected(confirm, Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldBookOnlyThePlacesOfARunningPresale() {
    int draft = show.orders.draft("draft");
    shard.done(new Command.SetPrices(draft, OrderFixture.PRICES));
    show.orders.openTwoSeats(draft, "late", 1, 0);
    expire(draft);
    Command late = new ConfirmExpiredOrder(draft, "late");
    shard.rejected(late, Rejection.NOT_ON_SALE_YET);

    PresaleWindow fans = new PresaleWindow("fans", OrderFixture.CODE, 0, TierFixture.FAR_FUTURE);
    shard.done(new Command.ScheduleSale(draft, new SaleSchedule(0, "", List.of(fans))));
    shard.rejected(late, Rejection.CHANNEL_NOT_ALLOWED);
    shard.done(EngineFixture.update(draft, EngineFixture.channel(0, "fans")));
    shard.done(late);
  }

  @Test
  void shouldKeepThePurchaseLimit() {
    int limited = shard.event("limited", new EventSettings(2, 100, 3_600_000));
    shard.done(new Command.SetPrices(limited, OrderFixture.PRICES));
    show.orders.openTwoSeats(limited, "late", 1, 0, 1);
    expire(limited);
    shard.done(shard.hold(1, limited, 2));

    shard.rejected(new ConfirmExpiredOrder(limited, "late"), Rejection.PURCHASE_LIMIT_EXCEEDED);
  }

  @Test
  void shouldKeepThePromoCodeLimit() {
    OrderCode once = new OrderCode("friends", 1, 10, 0, List.of());
    shard.done(opening("late", 0, once, ""));
    expire(event);
    shard.done(opening("other", 1, once, ""));

    shard.rejected(new ConfirmExpiredOrder(event, "late", 1), Rejection.CODE_USED_UP);
    shard.done(new ConfirmExpiredOrder(event, "late", 2));
  }

  @Test
  void shouldKeepTheQuantityOfATier() {
    tiers.setTiers(2, TierFixture.following(5, 0));
    expireTwoSeats();
    show.sell("other", 2);
    shard.rejected(confirm, Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldLeaveTheTicketsPromisedToTheWaitingList() {
    tiers.setTiers(2, TierFixture.following(1, TierFixture.FAR_FUTURE));
    expireTwoSeats();
    show.book(0, 1, 2, 3, 4, 5);
    show.join(1, 1);
    show.release(5);
    show.release(0, 1);

    assertThat(show.offered(1)).containsExactly(5);
    shard.rejected(confirm, Rejection.TICKET_TYPE_SOLD_OUT);
  }

  @Test
  void shouldNotTakeAnOfferedReturn() {
    expireTwoSeats();
    tiers.offerReturn();
    shard.rejected(confirm, Rejection.PLACE_OFFERED);
  }

  @Test
  void shouldConfirmAfterRestoringTheGoldenSnapshot() throws IOException {
    shard.done(opening("late", 0, OrderCode.NONE, "ref=poster"));
    expire(event);
    Golden.assertSame(GOLDEN, Golden.snapshot(shard.engine));

    EngineFixture restored = new EngineFixture(Golden.restore(GOLDEN));
    restored.keys = shard.keys;
    assertThat(restored.engine.view().orders(event)).containsExactly(show.order("late"));
    restored.done(confirm);
  }
}
