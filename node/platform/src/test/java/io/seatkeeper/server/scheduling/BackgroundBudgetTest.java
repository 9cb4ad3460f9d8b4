package io.seatkeeper.server.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.scheduling.BackgroundBudget.Share;
import io.seatkeeper.server.scheduling.BackgroundBudget.SlicedWork;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BackgroundBudgetTest {
  private static final int PROCESSORS = 4;

  private final AdjustableTime time = new AdjustableTime();
  @AutoClose private final MetricRegistry metrics = new MetricRegistry(time);

  private final AtomicBoolean spare = new AtomicBoolean();

  /** Injected time keeps running, so the tests' rush must outlast a stalled machine. */
  private final BackgroundBudget budget =
      new BackgroundBudget(time, PROCESSORS, spare::get, Duration.ofHours(1), metrics);

  private final Share mail = budget.newShare("mail");

  @Test
  void shouldNotPauseWithoutARush() {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES - 1);

    work(mail, Duration.ofSeconds(2));

    assertThat(mail.isPaused()).isFalse();
  }

  @Test
  void shouldRecogniseARushByWaitingBuyers() {
    budget.recordWait(2 * BackgroundBudget.RUSH_WAITING, Duration.ofMinutes(30).toNanos());

    assertThat(mail.isLimited()).isTrue();
  }

  @Test
  void shouldNotMistakeAFewLongWaitsForARush() {
    budget.recordWait(BackgroundBudget.RUSH_WAITING - 1, Duration.ofDays(1).toNanos());

    assertThat(mail.isLimited()).isFalse();
  }

  @Test
  void shouldPauseInProportionToTheWork() {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    work(mail, Duration.ofSeconds(2));

    time.advance(Duration.ofSeconds(4));
    assertThat(mail.isPaused()).isTrue();
    time.advance(Duration.ofSeconds(6));
    assertThat(mail.isPaused()).isFalse();
  }

  @Test
  void shouldRecogniseARushByRejectedBuyers() {
    for (int buyer = 0; buyer < BackgroundBudget.RUSH_WAITING; buyer++) {
      budget.recordRejection();
    }

    assertThat(mail.isLimited()).isTrue();
  }

  @Test
  void shouldPauseAfterEstimatedWork() {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    mail.chargeEstimate(Duration.ofSeconds(2));

    assertThat(mail.isPaused()).isTrue();
  }

  @Test
  void shouldLimitThePauseAfterLongWork() {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    work(mail, Duration.ofMinutes(1));

    time.advance(BackgroundBudget.MAX_PAUSE);
    assertThat(mail.isPaused()).isFalse();
  }

  @Test
  void shouldNotPauseOneKindForAnother() {
    Share index = budget.newShare("index");
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    work(mail, Duration.ofSeconds(2));

    assertThat(index.isPaused()).isFalse();
  }

  @Test
  void shouldEndThePauseWithTheRush() {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);
    time.advance(Duration.ofHours(1).minusSeconds(3));

    work(mail, Duration.ofSeconds(2));

    time.advance(Duration.ofSeconds(1));
    assertThat(mail.isPaused()).isFalse();
  }

  @Test
  void shouldRunWaitingWorkAfterThePause() throws Exception {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);
    work(mail, Duration.ofMinutes(1));
    FutureTask<String> next = new FutureTask<>(() -> mail.runInTurn(() -> "sent"));
    Thread thread = Thread.ofPlatform().start(next);
    Until.holds("it waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
    assertThat(mail.waiting()).isOne();

    time.advance(BackgroundBudget.MAX_PAUSE);

    assertThat(next.get()).isEqualTo("sent");
  }

  @Test
  void shouldPauseSlicedWorkAtMostForItsLimit() throws Exception {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);
    AtomicInteger slices = new AtomicInteger();
    Thread thread =
        Thread.ofPlatform()
            .start(() -> {
              try (SlicedWork work = mail.beginSliced(BackgroundBudget.MAX_PAUSE, () -> false)) {
                while (slices.incrementAndGet() < 100) {
                  time.advance(Duration.ofSeconds(5));
                  work.checkpoint();
                }
              }
            });
    Until.holds("it pauses", () -> thread.getState() == Thread.State.TIMED_WAITING);
    assertThat(slices).hasValue(1);

    time.advance(BackgroundBudget.MAX_PAUSE);

    assertThat(thread.join(Duration.ofSeconds(30))).isTrue();
  }

  @Test
  void shouldPostponeWorkInARushUntilAProcessorIsSpare() throws Exception {
    Thread thread = postponedWork();

    spare.set(true);

    assertThat(thread.join(Duration.ofSeconds(30))).isTrue();
  }

  @Test
  void shouldPostponeWorkAtMostForItsLimit() throws Exception {
    Thread thread = postponedWork();

    time.advance(Duration.ofMinutes(10));

    assertThat(thread.join(Duration.ofSeconds(30))).isTrue();
  }

  @Test
  void shouldNotPostponeWorkWithoutARush() {
    long beganNanos = time.nanos();

    mail.beginPostponable(Duration.ofMinutes(10), () -> false).close();

    assertThat(Duration.ofNanos(time.nanos() - beganNanos)).isLessThan(Duration.ofMinutes(10));
  }

  @Test
  void shouldPauseDeliveriesLongerWithoutASpareProcessor() {
    Share webhook = budget.newDeliveryShare("webhook");
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    work(webhook, Duration.ofMillis(400));
    time.advance(Duration.ofSeconds(3));
    assertThat(webhook.isPaused()).isTrue();

    time.advance(BackgroundBudget.MAX_PAUSE);
    spare.set(true);
    work(webhook, Duration.ofMillis(400));
    time.advance(Duration.ofSeconds(3));
    assertThat(webhook.isPaused()).isFalse();
  }

  private Thread postponedWork() {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);
    Thread thread =
        Thread.ofPlatform()
            .start(() -> mail.beginPostponable(Duration.ofMinutes(10), () -> false).close());
    Until.holds("it is postponed", () -> thread.getState() == Thread.State.TIMED_WAITING);
    return thread;
  }

  private void work(Share share, Duration duration) {
    share.charge(() -> {
      time.advance(duration);
      return duration;
    });
  }
}
