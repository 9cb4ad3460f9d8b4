package io.seatkeeper.replication.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class SchedulerTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final AdjustableTime time = new AdjustableTime();
  private final Scheduler scheduler = new Scheduler(time);
  private final AtomicInteger runs = new AtomicInteger();
  private final CountDownLatch release = new CountDownLatch(1);

  @Test
  void shouldRunOnceAfterEachDelay() {
    try (var _ = scheduler.every(HOUR, "count", runs::incrementAndGet)) {
      advance(HOUR.dividedBy(2));
      assertThat(runs).hasValue(0);
      advance(HOUR.dividedBy(2));
      assertThat(runs).hasValue(1);
      advance(HOUR);
      assertThat(runs).hasValue(2);
    }
  }

  @Test
  void shouldNotMakeUpForSkippedRuns() {
    try (var _ = scheduler.every(HOUR, "count", runs::incrementAndGet)) {
      advance(Duration.ofDays(30));

      assertThat(runs).hasValue(1);
    }
  }

  @Test
  void shouldRunAgainWhenTimeWasAdvancedDuringARun() {
    try (var _ = scheduler.every(HOUR, "block", this::block)) {
      time.advance(HOUR);
      awaitRuns(1);

      time.advance(HOUR.multipliedBy(2));
      assertThat(scheduler.hasCaughtUpTo(time.nanos())).isFalse();
      release.countDown();
      advance(Duration.ZERO);

      assertThat(runs).hasValue(2);
    }
  }

  @Test
  void shouldContinueAfterAFailure() {
    Scheduler.Work failing =
        () -> {
          runs.incrementAndGet();
          throw new IllegalStateException("on purpose");
        };
    try (var _ = scheduler.every(HOUR, "fail", failing)) {
      advance(HOUR);
      advance(HOUR);

      assertThat(runs).hasValue(2);
    }
  }

  @Test
  void shouldNotWaitForWorkThatBlocksItself() {
    try (var _ = scheduler.every(Duration.ZERO, "block", this::block)) {
      awaitRuns(1);

      assertThat(scheduler.hasCaughtUpTo(time.nanos())).isTrue();
    }
  }

  @Test
  void shouldStartWithARunAndReadTheDelayAfterEach() {
    try (ScheduledTask task =
        scheduler.newTask(() -> HOUR.multipliedBy(runs.get()), "count", runs::incrementAndGet)) {
      task.startNow();
      advance(Duration.ZERO);
      assertThat(runs).hasValue(1);
      advance(HOUR);
      assertThat(runs).hasValue(2);
      advance(HOUR);
      assertThat(runs).hasValue(2);
      advance(HOUR);
      assertThat(runs).hasValue(3);
    }
  }

  @Test
  void shouldEndOnCloseThoughTheWorkSwallowsTheInterrupt() throws InterruptedException {
    Scheduler.Work swallowing =
        () -> {
          try {
            block();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        };
    ScheduledTask task = scheduler.every(Duration.ZERO, "swallow", swallowing);
    awaitRuns(1);

    task.close();

    task.awaitEnd();
    assertThat(runs).hasValue(1);
  }

  @Test
  void shouldLetARunFinishOnStop() {
    AtomicBoolean finished = new AtomicBoolean();
    ScheduledTask task =
        scheduler.every(
            Duration.ZERO,
            "block",
            () -> {
              block();
              finished.set(!Thread.currentThread().isInterrupted());
            });
    awaitRuns(1);

    var stopped = CompletableFuture.runAsync(task::stop, Thread::startVirtualThread);
    Until.holds("it is cancelled", task::isCancelled);
    assertThat(stopped).isNotDone();
    release.countDown();
    stopped.join();

    assertThat(finished).isTrue();
    assertThat(runs).hasValue(1);
  }

  @Test
  void shouldStopATaskThatSleepsOrWasNeverStarted() {
    ScheduledTask sleeping = scheduler.every(HOUR, "count", runs::incrementAndGet);

    sleeping.stop();
    scheduler.newTask(() -> HOUR, "count", runs::incrementAndGet).stop();
    advance(HOUR);

    assertThat(sleeping.isAlive()).isFalse();
    assertThat(runs).hasValue(0);
  }

  private void block() throws InterruptedException {
    runs.incrementAndGet();
    release.await();
  }

  private void awaitRuns(int count) {
    Until.holds("run " + count + " has begun", () -> runs.get() >= count);
  }

  private void advance(Duration duration) {
    time.advance(duration);
    long now = time.nanos();
    Until.holds("the tasks have caught up", () -> scheduler.hasCaughtUpTo(now));
  }
}
