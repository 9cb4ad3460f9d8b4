package io.seatkeeper.server.state.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.ProblemException;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a shard is asked that a cluster of older builds has not switched yet. */
class FeatureVersionGuardTest {
  private final SeatEngine engine = new SeatEngine();
  private final Shard shard =
      (Shard)
          Proxy.newProxyInstance(
              FeatureVersionGuardTest.class.getClassLoader(),
              new Class<?>[] {Shard.class},
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "read" -> read(arguments[0]);
                    case "hashCode" -> 1;
                    case "equals" -> true;
                    default -> throw new UnsupportedOperationException(method.getName());
                  });
  private final FeatureVersionGuard featureVersionGuard = new FeatureVersionGuard();

  @SuppressWarnings("unchecked")
  private Object read(Object reader) {
    return ((Function<Object, Object>) reader).apply(engine.view());
  }

  @BeforeEach
  void startAtTheMinimumVersion() {
    switchTo(NodeBuildInfo.MINIMUM_VERSION);
  }

  private void switchTo(int version) {
    engine.apply(1, 1, 1, Request.unkeyed(new Command.SwitchFeatureVersion(version)));
  }

  @Test
  void shouldRejectACommandUntilTheShardHasItsVersion() {
    Command command = new Command.SetSaleEnded(1, true);
    switchTo(VersionedFeature.SAFE_CHANGES.sinceVersion() - 1);

    assertThatThrownBy(() -> featureVersionGuard.requireSupport(shard, command))
        .isInstanceOfSatisfying(
            ProblemException.class,
            rejection -> assertThat(rejection.problem().code()).isEqualTo("BEHAVIOUR_TOO_OLD"));

    switchTo(VersionedFeature.SAFE_CHANGES.sinceVersion());

    assertThatNoException().isThrownBy(() -> featureVersionGuard.requireSupport(shard, command));
  }

  @Test
  void shouldAcceptACommandOfTheMinimumVersion() {
    assertThatNoException()
        .isThrownBy(() -> featureVersionGuard.requireSupport(shard, new Command.StopSale(1)));
  }
}
