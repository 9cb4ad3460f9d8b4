package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import org.junit.jupiter.api.Test;

/** Changes say whose key asked for them. */
class AskedByTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldAttributeChangesToTheCallingKey() {
    ApplyResult applied =
        shard.apply(Request.unkeyed(shard.hold(1, event, 2)).withCaller("till 2"));
    ApplyResult after = shard.apply(shard.hold(2, event, 3));

    assertThat(applied.changes()).extracting(Change::by).containsExactly("till 2");
    assertThat(after.changes()).extracting(Change::by).containsExactly("");
  }

  @Test
  void shouldNotAttributeAnExpiryToTheCallingKey() {
    shard.done(shard.hold(1, event, 2));
    shard.now += EngineFixture.HOLD_MILLIS;

    ApplyResult applied =
        shard.apply(Request.unkeyed(shard.hold(2, event, 2)).withCaller("till 2"));

    assertThat(applied.changes())
        .map(ObjectChanged.class::cast)
        .extracting(ObjectChanged::reason, Change::by)
        .containsExactly(tuple(Reason.EXPIRED, ""), tuple(Reason.HELD, "till 2"));
  }
}
