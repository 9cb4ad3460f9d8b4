package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.BackgroundBudget.SlicedWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** The queued emails in their sending order, and their metrics. One thread refreshes it. */
public final class OutboxListing {
  private static final int BACKLOG = 100;
  private static final int MAX_RUSH_CHANGES = 1_000;

  /** A longer queue is listed less often: 20,000 emails every five seconds. */
  private static final long NANOS_PER_MAIL = Duration.ofMillis(1).toNanos() / 4;

  /**
   * During a rush, listing often would use up the share in which a backlog could be sent. The
   * metrics must still be renewed well before an alert fires on an email that has been sent.
   */
  private static final long MAX_RUSH_DELAY_NANOS = Duration.ofMinutes(5).toNanos();

  /** Anybody can cause these without paying, so tickets never wait behind them. */
  private static final Set<String> REQUESTED =
      Set.of(
          MailKinds.CONFIRMATION,
          MailKinds.ORDERS,
          MailKinds.RESERVATION,
          MailKinds.PAYMENT_REMINDER,
          MailKinds.CANCELLED);

  private static final Comparator<Waiting> SENDING_ORDER =
      Comparator.<Waiting>comparingInt(entry -> priorityOf(entry.mail().kind()))
          .thenComparingLong(entry -> entry.mail().since());

  private final MailBackoff backoff;
  private final BackgroundBudget.Share budget;
  private final TimeSource time;
  private final Queue<Waiting> undispatched = new ConcurrentLinkedQueue<>();
  private long staleNanos;
  private volatile int waiting;
  private volatile int deferred;
  private volatile long oldestWallMillis;
  private volatile long unqueuedWallMillis;

  OutboxListing(MailBackoff backoff, BackgroundBudget.Share budget, TimeSource time) {
    this.backoff = backoff;
    this.budget = budget;
    this.time = time;
  }

  private static int priorityOf(String kind) {
    if (kind.equals(MailKinds.REMINDER) || EventMessages.isMessage(kind)) {
      return 2;
    }
    return REQUESTED.contains(kind) || kind.endsWith(ContactMails.REQUESTED) ? 1 : 0;
  }

  boolean isStale() {
    long lateNanos = time.nanos() - staleNanos;
    return undispatched.isEmpty()
        || lateNanos >= MAX_RUSH_DELAY_NANOS
        || (lateNanos >= 0 && !(budget.isLimited() && isBacklogged()));
  }

  /** Replaces the listing. During a rush, reading a long outbox takes several pauses. */
  void refresh(Stream<Waiting> outbox) {
    List<Waiting> mails = new ArrayList<>();
    List<Waiting> acceptedMails = new ArrayList<>();
    try (SlicedWork work = budget.beginSliced(BackgroundBudget.MAX_PAUSE, () -> false)) {
      outbox.forEachOrdered(mail -> {
        work.checkpoint();
        mails.add(mail);
        if (!backoff.isDeferred(mail)) {
          acceptedMails.add(mail);
        }
      });
      mails.sort(SENDING_ORDER);
      backoff.evictUnqueued(mails);
    }
    undispatched.clear();
    undispatched.addAll(mails);
    waiting = mails.size();
    deferred = mails.size() - acceptedMails.size();
    oldestWallMillis =
        acceptedMails.stream().mapToLong(mail -> mail.mail().since()).min().orElse(0);
    staleNanos = time.nanos() + mails.size() * NANOS_PER_MAIL;
  }

  void clear() {
    undispatched.clear();
    waiting = 0;
    deferred = 0;
    oldestWallMillis = 0;
    unqueuedWallMillis = 0;
  }

  /** Sets the time of the oldest change that a rush has kept out of the outbox; 0 for none. */
  public void setUnqueuedSince(long wallMillis) {
    unqueuedWallMillis = wallMillis;
  }

  /** The listed emails that the sender has not taken out yet. */
  Queue<Waiting> undispatchedMails() {
    return undispatched;
  }

  public int queuedCount() {
    return waiting;
  }

  /** The emails that the server temporarily rejected while it accepts others. */
  public int deferredCount() {
    return deferred;
  }

  /** The age of the oldest email that is not deferred, whether or not it is in the outbox yet. */
  public long oldestAgeSeconds() {
    return Math.max(ageSeconds(oldestWallMillis), ageSeconds(unqueuedWallMillis));
  }

  private long ageSeconds(long wallMillis) {
    return wallMillis == 0 ? 0 : Math.max(0, (time.millis() - wallMillis) / 1000);
  }

  /**
   * Whether more changed orders should have their emails queued now. Every node stores a queued
   * email, so during a rush only as many are queued as will be sent soon.
   *
   * @param checkedCount the changes that this round has already checked
   */
  public boolean wantsMore(int checkedCount) {
    return !budget.isLimited() || (checkedCount < MAX_RUSH_CHANGES && !isBacklogged());
  }

  private boolean isBacklogged() {
    return undispatched.stream()
            .limit(BACKLOG)
            .filter(mail -> priorityOf(mail.mail().kind()) == 0 && !backoff.isDeferred(mail))
            .count()
        == BACKLOG;
  }
}
