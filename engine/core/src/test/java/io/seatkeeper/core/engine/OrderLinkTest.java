package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reissues of orders. */
final class OrderLinkTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  @BeforeEach
  void book() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ORDER_REISSUES.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(OrderFixture.confirm(event, "o1"));
  }

  private OrderLink reissue(int generation) {
    return reissue(generation, 1);
  }

  private OrderLink reissue(int generation, long seconds) {
    shard.done(
        new AdvanceOrderLink(
            event, "o1", new OrderLink(generation, "a".repeat(32), seconds, false)));
    return orders.order(event, "o1").link();
  }

  @Test
  void shouldWithdrawCodesOfTheSameSecond() {
    long booked = orders.order(event, "o1").changedWallMillis() / 1000;

    assertThat(reissue(1).codesFromSeconds()).isEqualTo(booked + 1);
    assertThat(reissue(2).codesFromSeconds()).isEqualTo(booked + 2);
  }

  @Test
  void shouldReplaceOnlyTheKeysIfTheCodesAreToBeKept() {
    long from = reissue(1).codesFromSeconds();

    assertThat(reissue(2, AdvanceOrderLink.KEEP_CODES))
        .isEqualTo(new OrderLink(2, "a".repeat(32), from, false));
  }

  @Test
  void shouldNeverReturnToAnEarlierLink() {
    OrderLink latest = reissue(2);

    assertThat(reissue(1)).isEqualTo(latest);
    assertThat(reissue(2)).isEqualTo(latest);
  }

  @Test
  void shouldRejectAReissueWithoutAHash() {
    shard.rejected(
        new AdvanceOrderLink(event, "o1", new OrderLink(1, "", 0, false)),
        Rejection.MALFORMED_COMMAND);
  }
}
