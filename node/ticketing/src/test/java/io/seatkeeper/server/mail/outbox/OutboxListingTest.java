package io.seatkeeper.server.mail.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OutboxListingTest {
  private final AdjustableTime time = new AdjustableTime();
  @AutoClose private final MetricRegistry metrics = new MetricRegistry(time);
  private final MailBackoff backoff = new MailBackoff(time);
  private final BackgroundBudget budget =
      new BackgroundBudget(time, 2, () -> true, Duration.ofHours(1), metrics);
  private final OutboxListing listing = new OutboxListing(backoff, budget.newShare("mail"), time);

  @Test
  void shouldListTicketsBeforeRequestedEmailsAndRemindersLast() {
    Waiting reminder = queued(MailKinds.REMINDER, 4);
    Waiting older = queued(MailKinds.TICKETS, 3);
    Waiting newer = queued(MailKinds.UPDATED, 2);
    Waiting requested = queued(MailKinds.ORDERS, 5);

    listing.refresh(Stream.of(reminder, newer, older, requested));

    assertThat(listing.undispatchedMails()).containsExactly(older, newer, requested, reminder);
  }

  @Test
  void shouldLeaveDeferredEmailsOutOfTheWaitingTime() {
    Waiting deferred = queued(MailKinds.TICKETS, 5);
    backoff.endAttempt(deferred, backoff.beginAttempt(deferred).afterDeferral(time.nanos()));

    listing.refresh(Stream.of(deferred, queued(MailKinds.TICKETS, 1)));

    assertThat(listing.queuedCount()).isEqualTo(2);
    assertThat(listing.deferredCount()).isOne();
    assertThat(listing.oldestAgeSeconds()).isBetween(3600L, 2 * 3600L);
  }

  @Test
  void shouldCountEmailsThatAreNotQueuedYetInTheWaitingTime() {
    listing.refresh(Stream.of(queued(MailKinds.TICKETS, 1)));

    listing.setUnqueuedSince(queued(MailKinds.TICKETS, 5).mail().since());

    assertThat(listing.oldestAgeSeconds()).isBetween(5 * 3600L, 6 * 3600L);
  }

  @Test
  void shouldWantNoMoreEmailsWithABacklogInARush() {
    listing.refresh(IntStream.range(0, 100).mapToObj(age -> queued(MailKinds.TICKETS, age)));
    assertThat(listing.wantsMore(0)).isTrue();

    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    assertThat(listing.wantsMore(0)).isFalse();
  }

  @Test
  void shouldNotLetRemindersHoldUpTickets() {
    listing.refresh(IntStream.range(0, 100).mapToObj(age -> queued(MailKinds.REMINDER, age)));
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    assertThat(listing.wantsMore(0)).isTrue();
  }

  @Test
  void shouldRefillOnlyALittleDuringARush() {
    assertThat(listing.wantsMore(50_000)).isTrue();

    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    assertThat(listing.wantsMore(0)).isTrue();
    assertThat(listing.wantsMore(50_000)).isFalse();
  }

  @Test
  void shouldSendABacklogBeforeListingAgainDuringARush() {
    listing.refresh(IntStream.range(0, 100).mapToObj(age -> queued(MailKinds.TICKETS, age)));
    time.advance(Duration.ofMinutes(1));
    assertThat(listing.isStale()).isTrue();

    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    assertThat(listing.isStale()).isFalse();
  }

  @Test
  void shouldListAgainEveryFewMinutesOfALongRush() {
    listing.refresh(IntStream.range(0, 100).mapToObj(age -> queued(MailKinds.TICKETS, age)));
    time.advance(Duration.ofMinutes(6));

    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    assertThat(listing.isStale()).isTrue();
  }

  private Waiting queued(String kind, int hoursAgo) {
    long since = time.millis() - Duration.ofHours(hoursAgo).toMillis();
    return new Waiting(
        "test", "gala", 1, new QueuedEmail("gala", "A" + hoursAgo, kind, 1, since, false));
  }
}
