package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static io.seatkeeper.core.engine.EngineFixture.releaseHeld;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OutcomeCache;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What makes room in a full request log, and what never does. */
class ForgettingTest {
  private static final long WINDOW = 100_000;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");
  private final int before = shard.engine.view().requestCount();

  @BeforeEach
  void switchFeatureVersion() {
    shard.apply(
        Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.CACHE_EVICTION.sinceVersion())));
  }

  @Test
  void shouldEvictTheOldestHoldOutcomeForANewOne() {
    room(2);
    shard.apply(keyed(1, shard.hold(1, event, 0)));
    shard.apply(keyed(2, shard.hold(2, event, 1)));

    shard.apply(keyed(3, shard.hold(3, event, 2)));

    assertThat(isRemembered(1)).isFalse();
    assertThat(isRemembered(2)).isTrue();
    assertThat(isRemembered(3)).isTrue();
    assertThat(shard.engine.view().requestCount()).isEqualTo(before + 2);
  }

  @Test
  void shouldEvictAHoldForABookingButNoBookingForAHold() {
    room(2);
    shard.apply(keyed(1, shard.hold(1, event, 0)));
    shard.apply(keyed(2, bookHeld(1, "o", Selection.of(event, 0))));

    shard.apply(keyed(3, shard.hold(3, event, 2)));
    shard.apply(keyed(4, shard.hold(4, event, 3)));

    assertThat(isRemembered(2)).isTrue();
    assertThat(isRemembered(3)).isFalse();
    assertThat(shard.engine.view().pinnedRequestCount()).isEqualTo(before + 1);
  }

  @Test
  void shouldRejectChangesOnlyWhenPinnedOutcomesFillTheRequestLog() {
    room(2);
    shard.done(shard.hold(1, event, 0, 1, 2));
    shard.done(bookHeld(1, "o", Selection.of(event, 0)));
    shard.done(bookHeld(1, "p", Selection.of(event, 1)));

    shard.rejected(bookHeld(1, "q", Selection.of(event, 2)), Rejection.REQUEST_LOG_FULL);
    shard.rejected(shard.hold(2, event, 3), Rejection.REQUEST_LOG_FULL);

    shard.advance(WINDOW);
    shard.done(shard.hold(2, event, 3));
  }

  @Test
  void shouldKeepOutcomesRecordedBeforeTheVersionSwitch() {
    EngineFixture old = new EngineFixture();
    int show = old.event("show");
    old.apply(keyed(1, old.hold(1, show, 0)));
    int remembered = old.engine.view().requestCount();

    old.apply(
        Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.CACHE_EVICTION.sinceVersion())));
    old.apply(Request.unkeyed(new ConfigureShard(remembered, WINDOW)));

    assertThat(old.engine.view().pinnedRequestCount()).isEqualTo(remembered);
    old.rejected(old.hold(2, show, 1), Rejection.REQUEST_LOG_FULL);
  }

  @Test
  void shouldEvictGraduallyAfterTheRequestLogShrinks() {
    int many = 3 * OutcomeCache.MAX_EVICTIONS_PER_PUT;
    for (int hold = 0; hold < many; hold++) {
      shard.done(shard.hold(1, event, 0));
      shard.done(releaseHeld(1, Selection.of(event, 0)));
    }
    room(1);

    shard.done(shard.hold(1, event, 1));

    assertThat(shard.engine.view().requestCount())
        .isEqualTo(before + 2 * many + 1 - OutcomeCache.MAX_EVICTIONS_PER_PUT);
  }

  @Test
  void shouldKeepOutcomesEvictableAfterARestore() {
    room(2);
    shard.done(shard.hold(1, event, 0));
    shard.done(bookHeld(1, "o", Selection.of(event, 0)));

    EngineFixture restored = shard.restored();

    assertThat(restored.engine.view().pinnedRequestCount()).isEqualTo(before + 1);
    restored.done(restored.hold(2, event, 1));
    shard.done(shard.hold(2, event, 1));
    assertThat(restored.engine.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }

  /** What makes an order's outcome light: it finds its own traces, however late it comes. */
  @Test
  void shouldNotRepeatAnOrderStepWhoseOutcomeWasEvicted() {
    shard.done(shard.hold(1, event, 0, 1));
    shard.done(shard.hold(2, event, 2));
    shard.done(shard.hold(3, event, 3));
    shard.done(shard.hold(4, event, 4));
    List<Command> steps =
        List.of(
            orders.open(event, "paid", 1),
            OrderFixture.confirm(event, "paid"),
            OrderFixture.paid(event, "paid"),
            OrderFixture.cancel(event, "paid"),
            OrderFixture.refunded(event, "paid"),
            orders.open(event, "failed", 2),
            OrderFixture.fail(event, "failed"),
            orders.open(event, "void", 3),
            OrderFixture.confirm(event, "void"),
            OrderFixture.voidPayment(event, "void"),
            orders.open(event, "late", 4));
    List<Command> taken = new ArrayList<>();
    for (Command step : steps) {
      shard.done(step);
      taken.add(step);
      long content = shard.engine.view().contentHash();
      for (Command earlier : taken) {
        ApplyResult again = shard.apply(Request.unkeyed(earlier));
        assertThat(again.changes()).as("what %s changes again", earlier).isEmpty();
      }
      assertThat(shard.engine.view().contentHash()).isEqualTo(content);
    }
    orders.assertState(event, "paid", OrderState.REFUNDED);
    assertThat(shard.engine.view().pinnedRequestCount()).isEqualTo(before);
  }

  @Test
  void shouldNotPinOtherOutcomesOfAHoldToken() {
    shard.done(shard.hold(1, event, 0, 1));
    shard.done(releaseHeld(1, Selection.of(event, 1)));
    shard.done(new ExtendToken(1, shard.now + EngineFixture.HOLD_MILLIS + 1000));
    shard.done(EngineFixture.end(shard.lease(1)));
    assertThat(shard.engine.view().pinnedRequestCount()).isEqualTo(before);

    shard.done(shard.hold(2, event, 0));
    shard.done(EngineFixture.release(event, 0));
    assertThat(shard.engine.view().pinnedRequestCount()).isEqualTo(before + 1);
  }

  /** Leaves the log room for so many outcomes more than it had at first. */
  private void room(int outcomes) {
    shard.apply(Request.unkeyed(new ConfigureShard(before + outcomes, WINDOW)));
  }

  private boolean isRemembered(long key) {
    return shard.engine.view().outcomeOf(key(key)) != null;
  }

  private static Request keyed(long key, Command command) {
    return new Request(command, key(key));
  }

  private static RequestKey key(long key) {
    return new RequestKey(key, -key, 5, 5);
  }
}
