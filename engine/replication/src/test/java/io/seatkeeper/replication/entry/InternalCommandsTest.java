package io.seatkeeper.replication.entry;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.replication.LedgerState;
import io.seatkeeper.replication.NodeConfig.Maintenance;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InternalCommandsTest {
  private static final Maintenance MAINTENANCE =
      new Maintenance(1000, 1000, 100, 60_000, 1000, 1000);

  private final LedgerState state = new LedgerState();
  private final Applied applied = new Applied();
  private long wallMillis = 1_000_000;
  private long elapsedMillis;
  private InternalCommands own;

  private final class Applied implements InternalCommands.AppliedState {
    private long nextDeadline = Long.MAX_VALUE;
    private long nextOpening = Long.MAX_VALUE;

    @Override
    public long logMillis() {
      return 5000;
    }

    @Override
    public long wallMillis() {
      return 0;
    }

    @Override
    public long nextDeadlineLogMillis() {
      return nextDeadline;
    }

    @Override
    public long nextOpeningWallMillis() {
      return nextOpening;
    }

    @Override
    public long position() {
      return state.position;
    }

    @Override
    public <T> T readState(Function<? super StateMachineProgressView, ? extends T> reader) {
      return reader.apply(state.view());
    }
  }

  @BeforeEach
  void lead() {
    LogClock clock = new LogClock(() -> elapsedMillis * 1_000_000, () -> wallMillis);
    own = new InternalCommands(MAINTENANCE, clock, applied, CommandCodec::encode);
    own.beginLeadership();
  }

  @Test
  void shouldNotTickWithoutADeadline() {
    assertThat(own.tickIfDue(9_999_999)).isNull();
    assertThat(own.nanosUntilTick(9_999_999)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void shouldTickAtADeadline() {
    applied.nextDeadline = 5300;

    assertThat(own.tickIfDue(5299)).isNull();
    assertThat(own.nanosUntilTick(5200)).isEqualTo(Duration.ofMillis(100).toNanos());
    assertThat(decode(own.tickIfDue(5300))).isEqualTo(new Tick());
  }

  @Test
  void shouldTickEachSecondWhileADeadlineIsFarAway() {
    applied.nextDeadline = 900_000;

    assertThat(own.tickIfDue(5999)).isNull();
    assertThat(own.tickIfDue(6000)).isNotNull();
    own.stampLogTime(6000);
    assertThat(own.tickIfDue(6999)).isNull();
    assertThat(own.tickIfDue(7000)).isNotNull();
  }

  @Test
  void shouldNotTickAgainForADeadlineThatAnEntryInFlightMeets() {
    applied.nextDeadline = 5300;
    own.stampLogTime(5300);

    assertThat(own.tickIfDue(5301)).isNull();
  }

  @Test
  void shouldTickWhenASaleIsToOpen() {
    applied.nextOpening = 1_000_300;
    pass(100);
    assertThat(own.tickIfDue(5100)).isNull();
    assertThat(own.nanosUntilTick(5100)).isEqualTo(Duration.ofMillis(200).toNanos());

    pass(200);

    assertThat(decode(own.tickIfDue(5300))).isEqualTo(new Tick());
  }

  @Test
  void shouldNotTickForASaleThatOpensInAThousandYears() {
    applied.nextOpening = Long.MAX_VALUE - 1;

    assertThat(own.tickIfDue(5000)).isNull();
    assertThat(own.nanosUntilTick(5000)).isPositive();
  }

  @Test
  void shouldNotTickAgainWhileAnEntryThatOpensTheSaleIsUnderWay() {
    applied.nextOpening = 1_000_300;
    pass(300);
    own.stampLogTime(5300);
    own.stampWallTime();

    assertThat(own.tickIfDue(5301)).isNull();
    assertThat(own.tickIfDue(5300 + InternalCommands.OPENING_RETRY_MILLIS - 1)).isNull();
    assertThat(own.tickIfDue(5300 + InternalCommands.OPENING_RETRY_MILLIS)).isNotNull();
  }

  @Test
  void shouldTickFiveTimesASecondAtMostForASaleThatDoesNotOpen() {
    applied.nextOpening = 1_000_000;
    int ticks = 0;

    for (int millis = 0; millis < 10_000; millis++) {
      pass(1);
      if (own.tickIfDue(5000 + elapsedMillis) != null) {
        ticks++;
        own.stampLogTime(5000 + elapsedMillis);
        own.stampWallTime();
      }
    }

    assertThat(ticks).isBetween(1, 50);
  }

  @Test
  void shouldOpenLateRatherThanByAWallClockThatWasSetBack() {
    applied.nextOpening = 1_000_300;
    elapsedMillis += 400;
    wallMillis -= 3_600_000;

    assertThat(own.tickIfDue(5400)).isNull();
  }

  @Test
  void shouldNeverStampATimeBeforeTheLastOne() {
    own.stampLogTime(6000);

    assertThat(own.stampLogTime(5500)).isEqualTo(6000);
  }

  @Test
  void shouldLogACheckpointAtTheCommandThreshold() {
    state.position = 99;
    assertThat(own.checkpointIfDue(5000)).isNull();

    state.position = 100;
    state.hash = 42;
    assertThat(decode(own.checkpointIfDue(5000))).isEqualTo(new Checkpoint(100, 42));
    assertThat(own.checkpointIfDue(5000)).isNull();
  }

  @Test
  void shouldLogACheckpointAfterTheIntervalIfCommandsWereApplied() {
    state.position = 3;

    assertThat(own.checkpointIfDue(64_999)).isNull();
    assertThat(own.checkpointIfDue(65_000)).isNotNull();
  }

  @Test
  void shouldLogNoCheckpointIfOnlyThePreviousCheckpointWasApplied() {
    state.position = 100;
    assertThat(own.checkpointIfDue(5000)).isNotNull();

    state.position = 101;
    assertThat(own.checkpointIfDue(9_000_000)).isNull();
  }

  private void pass(long millis) {
    elapsedMillis += millis;
    wallMillis += millis;
  }

  private static @Nullable Command decode(byte @Nullable [] bytes) {
    return bytes == null ? null : CommandCodec.decode(bytes, 0, bytes.length).command();
  }
}
