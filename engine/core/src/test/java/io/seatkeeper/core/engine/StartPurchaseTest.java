package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StartPurchaseTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  @BeforeEach
  void enable() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.PURCHASES.sinceVersion()));
  }

  private StartPurchase purchase(Command hold, String type, OrderItem... items) {
    return new StartPurchase(
        (HoldCommand) hold, (OpenOrder) orders.open(event, "o1", 1, items), type);
  }

  private Command bestPair() {
    return new HoldBestAvailable(
        shard.lease(1),
        event,
        2,
        List.of(),
        null,
        null,
        false,
        false,
        false,
        false,
        ChannelAccess.GENERAL);
  }

  @Test
  void shouldHaveTheEffectOfAHoldAndAnOrder() {
    StartPurchase start = purchase(shard.holdArea(1, event, 3), "");
    EngineFixture stepwise = shard.restored();
    List<Change> changes = new ArrayList<>(stepwise.apply(start.hold()).changes());
    changes.addAll(stepwise.apply(start.open()).changes());

    assertThat(shard.apply(start).changes()).hasSize(2).isEqualTo(changes);
    assertThat(shard.engine.view().orders(event)).isEqualTo(stepwise.engine.view().orders(event));
    assertThat(shard.engine.view().token(1)).isEqualTo(stepwise.engine.view().token(1));
  }

  @Test
  void shouldOrderOnlyTheNewPlacesWithTheirType() {
    shard.done(shard.hold(1, event, 6));

    shard.done(purchase(bestPair(), "child"));

    assertThat(orders.order(event, "o1").lines())
        .map(line -> line.object() + " " + line.ticketType())
        .containsExactly("2 child", "3 child");
  }

  @Test
  void shouldHoldNothingIfTheOrderIsRejected() {
    shard.rejected(
        purchase(shard.hold(1, event, 6), "", OrderFixture.seat(event, 6, "child")),
        Rejection.TICKET_TYPE_NOT_OFFERED);
  }

  @Test
  void shouldRejectAnItemThatItDoesNotHold() {
    shard.rejected(
        purchase(shard.hold(1, event, 0), "", OrderFixture.seat(event, 1, "")),
        Rejection.NOT_HELD_BY_TOKEN);
  }

  @Test
  void shouldRejectTakenSeatsWithoutTheLog() {
    shard.done(shard.hold(2, event, 0));

    assertThat(
            shard.engine.precheckTaken(
                shard.now, Request.unkeyed(purchase(shard.hold(1, event, 0), ""))))
        .isEqualTo(new Rejected(Rejection.OBJECT_NOT_FREE, "A-1"));
  }

  @Test
  void shouldNotBuyAgainWhenRetriedWithoutItsCachedOutcome() {
    Outcome first = shard.done(purchase(bestPair(), ""));
    shard.done(OrderFixture.confirm(event, "o1"));

    ApplyResult again = shard.apply(purchase(bestPair(), ""));

    assertThat(again.outcome()).isEqualTo(first);
    assertThat(again.changes()).isEmpty();
  }

  @Test
  void shouldRejectTheHoldOfAnotherToken() {
    shard.rejected(purchase(shard.hold(2, event, 0), ""), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldNeedItsVersion() {
    new OrderFixture().shard.rejected(purchase(bestPair(), ""), Rejection.BEHAVIOUR_TOO_OLD);
  }

  @Test
  void shouldQueueBehindPurchasesInProgress() {
    assertThat(
            CommandCodec.isHoldRequest(
                CommandCodec.encode(Request.unkeyed(purchase(bestPair(), "")).withCaller("shop"))))
        .isTrue();
  }
}
