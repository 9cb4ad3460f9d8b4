package io.seatkeeper.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cluster.status.WarmUpControl.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WarmUpTest {
  private static final Duration TICK = Duration.ofMillis(250);

  private final List<FakeRound> rounds = new ArrayList<>();
  private long nowMillis;
  private long openingMillis = Duration.ofMinutes(15).toMillis();
  private long compilationMillis;
  private long buyers;
  private boolean nodeReady = true;
  private WarmUp warmUp = create(true);

  private static final class FakeRound implements Round {
    boolean paused;
    boolean over;
    int purchases = WarmUp.MIN_PURCHASES / 2;
    @Nullable String failure;

    @Override
    public void setPaused(boolean wanted) {
      paused = wanted;
    }

    @Override
    public void stop() {
      over = true;
    }

    @Override
    public boolean isOver() {
      return over;
    }

    @Override
    public int purchases() {
      return purchases;
    }

    @Override
    public @Nullable String failure() {
      return failure;
    }
  }

  private WarmUp create(boolean automatic) {
    return new WarmUp(
        automatic, () -> this::startRound, () -> compilationMillis, () -> nowMillis * 1_000_000);
  }

  private Round startRound() {
    rounds.add(new FakeRound());
    return rounds.getLast();
  }

  private void tick() {
    nowMillis += TICK.toMillis();
    long until = openingMillis - nowMillis;
    warmUp.tick(
        new SaleActivity.Sample(
            until > 0 ? Long.MAX_VALUE : -until, until > 0 ? until : Long.MAX_VALUE, buyers),
        () -> nodeReady);
  }

  private void passSeconds(long seconds) {
    for (long left = Duration.ofSeconds(seconds).dividedBy(TICK); left > 0; left--) {
      tick();
    }
  }

  private void finishRound(long compiledMillis) {
    passSeconds(10);
    compilationMillis += compiledMillis;
    rounds.getLast().over = true;
    tick();
  }

  @Test
  void shouldStartFifteenMinutesBeforeAnOpening() {
    openingMillis += 60_000;
    passSeconds(59);
    assertThat(warmUp.state()).isEqualTo(State.IDLE);
    passSeconds(2);
    assertThat(warmUp.state()).isEqualTo(State.WARMING);
  }

  @Test
  void shouldFinishOnceEnoughWasBoughtAndCompilationHasSettled() {
    finishRound(0);
    finishRound(5_000);
    assertThat(warmUp.state()).isEqualTo(State.WARMING);
    finishRound(100);
    assertThat(warmUp.state()).isEqualTo(State.READY);
  }

  @Test
  void shouldFinishAtItsTimeLimit() {
    passSeconds(WarmUp.MAX_DURATION.toSeconds() + 5);
    assertThat(warmUp.state()).isEqualTo(State.READY);
    assertThat(warmUp.isRunning()).isFalse();
  }

  @Test
  void shouldStayWarmForADay() {
    finishRound(0);
    finishRound(0);
    warmUp.request();
    passSeconds(WarmUp.VALIDITY.toSeconds() - 1);
    assertThat(warmUp.state()).isEqualTo(State.READY);
    passSeconds(2);
    assertThat(warmUp.state()).isEqualTo(State.IDLE);
    assertThat(rounds).hasSize(2);
  }

  @Test
  void shouldOnlyPauseForABurstOfBuyers() {
    passSeconds(5);
    buyers += 2 * WarmUp.CROWD_BURST;
    tick();
    assertThat(rounds.getFirst().paused).isTrue();
    passSeconds(1);
    assertThat(rounds).singleElement().matches(round -> !round.paused && !round.over);
  }

  @Test
  void shouldRemoveItsClusterWhileBuyersKeepComing() {
    passSeconds(5);
    for (; buyers < 1_000; buyers += 10) {
      tick();
    }
    assertThat(rounds).singleElement().matches(round -> round.over);
    assertThat(warmUp.state()).isEqualTo(State.WAITING);
    passSeconds(3);
    assertThat(warmUp.isRunning()).isTrue();
  }

  @Test
  void shouldStopBeforeTheOpening() {
    openingMillis = 60_000;
    passSeconds(50);
    assertThat(rounds).singleElement().matches(round -> round.over);
  }

  @Test
  void shouldServeForAMinuteFirstAfterARestartDuringASale() {
    openingMillis = -600_000;
    passSeconds(59);
    assertThat(rounds).isEmpty();
    passSeconds(2);
    assertThat(warmUp.isRunning()).isTrue();
  }

  @Test
  void shouldYieldWhileTheNodeIsNotReady() {
    passSeconds(5);
    nodeReady = false;
    passSeconds(60);
    assertThat(rounds).singleElement().matches(round -> round.over);
  }

  @Test
  void shouldRunOnlyOnCommandWhenSwitchedOff() {
    warmUp = create(false);
    passSeconds(60);
    assertThat(warmUp.state()).isEqualTo(State.OFF);
    warmUp.request();
    tick();
    assertThat(warmUp.isRunning()).isTrue();
  }

  @Test
  void shouldFailAfterThreeFailedRounds() {
    for (int round = 0; round < 3; round++) {
      passSeconds(5);
      rounds.getLast().failure = "broken";
      finishRound(0);
    }
    passSeconds(60);
    assertThat(warmUp.state()).isEqualTo(State.FAILED);
    assertThat(rounds).hasSize(3);
  }

  @Test
  void shouldStopOnShutdown() {
    passSeconds(5);
    warmUp.cancel();
    passSeconds(5);
    assertThat(rounds).singleElement().matches(round -> round.over);
  }

  @Test
  void shouldKeepRunningDuringATrickleOfSales() {
    for (; buyers < 1_000; buyers += 4) {
      tick();
    }

    assertThat(rounds).singleElement().matches(round -> !round.paused && !round.over);
  }

  @Test
  void shouldNotReportReadyAfterAHandfulOfPurchases() {
    passSeconds(5);
    rounds.getFirst().purchases = 100;

    passSeconds(WarmUp.MAX_DURATION.toSeconds());

    assertThat(warmUp.state()).isEqualTo(State.FAILED);
  }
}
