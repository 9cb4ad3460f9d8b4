package io.seatkeeper.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome.TokenEnded;
import io.seatkeeper.simulation.check.IdempotencyInvariant.Response;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which cached outcomes the checker still requires after a group has arrived. */
class IdempotencyInvariantTest {
  private static final RequestKey KEY = new RequestKey(9, 8, 7, 6);

  private final IdempotencyInvariant invariant = new IdempotencyInvariant("frozen"::equals);
  private final List<String> faults = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"15, 1", "14, 0"})
  void shouldRequireTheOwnOutcomeAfterACopyOfNoGroupArrives(int version, int violations) {
    SeatEngine engine = new SeatEngine();
    engine.apply(1, 0, 0, Request.unkeyed(new SwitchFeatureVersion(version)));
    Request request = new Request(new ConfigureShard(100, 10_000), KEY);
    invariant.recordResponse(request, engine.apply(2, 0, 0, request), "", engine.view(), faults);

    invariant.importResponses(List.of(new Response(KEY, new TokenEnded(0), 0, "", true)), 100);

    invariant.checkStillCached(engine.view(), faults);
    assertThat(faults).as("where the outcome is kept").isEmpty();
    invariant.checkStillCached(new SeatEngine().view(), faults);
    assertThat(faults).as("where it is lost").hasSize(violations);
  }

  @ParameterizedTest
  @CsvSource({"frozen, 1", "active, 0"})
  void shouldExpectAnOutcomeThatExpiredAfterItsGroupWasFrozen(String group, int leaving) {
    SeatEngine engine = new SeatEngine();
    engine.apply(
        1, 0, 0, Request.unkeyed(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION)));
    Request request = new Request(new ConfigureShard(100, 10_000), KEY);
    invariant.recordResponse(request, engine.apply(2, 0, 0, request), group, engine.view(), faults);
    Request tick = Request.unkeyed(new Tick());

    invariant.recordResponse(tick, engine.apply(3, 20_000, 0, tick), "", engine.view(), faults);

    assertThat(faults).isEmpty();
    assertThat(invariant.extractGroup(group, 0)).hasSize(leaving);
  }
}
