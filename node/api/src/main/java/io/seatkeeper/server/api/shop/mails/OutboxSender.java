package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.shop.mails.MailBackoff.Delay;
import io.seatkeeper.server.mail.EmailMessage;
import io.seatkeeper.server.mail.SmtpClient;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.mailworker.MailAttempt;
import io.seatkeeper.server.ticketing.mailworker.MailConnection;
import io.seatkeeper.server.ticketing.mailworker.MailWorker;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Result;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends queued emails to the mail server. Retries failed emails with backoff, without blocking
 * others. An email leaves the queue only when the server accepts or permanently rejects it.
 */
public final class OutboxSender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxSender.class);

  /** The maximum time for dispatching emails before the outbox is checked for others. */
  private static final Duration ROUND = Duration.ofSeconds(1);

  /** Mail servers quote rejected addresses, which must not be logged. */
  private static final Pattern ADDRESS = Pattern.compile("\\S*@\\S*");

  private static final String TOO_MANY =
      "More than %d mails an hour to this address or about this order"
          .formatted(MailRateLimiter.MAX_AN_HOUR);

  private final TimeSource time;
  private final BackgroundBudget.Share budget;
  private final MailResults results;
  private final MailOutbox mailOutbox;
  private final AbandonedMails abandoned;
  private final MailTransport transport;
  private final Duration handover;
  private final MailRateLimiter limiter = new MailRateLimiter();
  private final BlockingDeque<MailConnection> idle = new LinkedBlockingDeque<>();

  private final MailBackoff backoff;
  private final OutboxListing listing;
  private final Queue<Waiting> settled = new ConcurrentLinkedQueue<>();

  /** The delay of all emails, while the server accepts none. */
  private volatile Delay all = Delay.NONE;

  private MailTransport.@Nullable Way tried;
  private volatile long leadsSinceNanos;
  private volatile boolean leads;
  private volatile boolean throttled;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong tooMany = new AtomicLong();

  /**
   * @param handover how long a new leader waits for the previous one, which may still be sending
   */
  OutboxSender(
      MailOutbox mailOutbox,
      AbandonedMails abandoned,
      MailTransport transport,
      WorkerPool workers,
      Duration handover,
      BackgroundBudget.Share budget,
      TimeSource time) {
    this.mailOutbox = mailOutbox;
    this.abandoned = abandoned;
    this.transport = transport;
    this.handover = handover;
    this.budget = budget;
    this.time = time;
    this.backoff = new MailBackoff(time);
    this.listing = new OutboxListing(backoff, budget, time);
    this.results = new MailResults(mailOutbox, this::recorded);
    for (int number = 0; number < SmtpClient.AT_ONCE; number++) {
      idle.add(new MailConnection(number, workers, handover, time));
    }
  }

  /** Stops sending, because another node has taken over. */
  void rest() throws InterruptedException {
    leads = false;
    listing.clear();
    results.record();
  }

  /** Begins to send the emails that are due; true if the round ended before all were begun. */
  boolean goRound(List<String> workspaces) throws InterruptedException {
    if (!leads) {
      leads = true;
      leadsSinceNanos = time.nanos();
    }
    results.record();
    MailTransport.Way way = transport.way();
    if (!Objects.equals(way, tried)) {
      // A new server does not inherit the previous one's backoff.
      tried = way;
      all = Delay.NONE;
    }
    if (!all.isOver(time.nanos())) {
      return false;
    }
    if (listing.isStale()) {
      listing.refresh(
          workspaces.stream()
              .flatMap(mailOutbox::waiting)
              .filter(mail -> !abandoned.isOnHold(mail)));
    }
    return time.nanos() - leadsSinceNanos >= handover.toNanos() && beginListed();
  }

  private boolean beginListed() throws InterruptedException {
    long untilNanos = time.nanos() + ROUND.toNanos();
    Queue<Waiting> listed = listing.undispatched();
    boolean probing = throttled;
    while (!listed.isEmpty() && all.isOver(time.nanos())) {
      if (probing && !throttled) {
        // The limit has lifted: list again, so that skipped tickets come first.
        listed.clear();
        return true;
      }
      // Every other probe uses new emails, in case the limit was only about some recipients.
      boolean yields =
          throttled
              && all.failures() % 2 == 1
              && listing.deferred() < listing.waiting()
              && backoff.isDeferred(listed.element());
      if (!yields && backoff.isDue(listed.element())) {
        budget.awaitTurn();
        long leftNanos = untilNanos - time.nanos();
        MailConnection connection =
            leftNanos <= 0 ? null : idle.pollFirst(leftNanos, TimeUnit.NANOSECONDS);
        if (connection == null) {
          return true;
        }
        begin(listed.remove(), connection);
      } else {
        listed.remove();
      }
    }
    return false;
  }

  private void begin(Waiting mail, MailConnection connection) {
    Delay before = backoff.begin(mail);
    Thread.ofVirtual()
        .name("mail")
        .start(
            () -> {
              Delay after = before.afterFailure(time.nanos());
              try {
                after = send(mail, before, connection);
                if (listing.undispatched().isEmpty()) {
                  results.record();
                } else {
                  results.recordIfFull();
                }
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              } catch (ShardException | ProblemException e) {
                LOG.debug("Could not send an email; will retry: {}", e.getMessage());
              } catch (RuntimeException e) {
                // Without its text, which may have an address in it.
                LOG.warn("Could not send an email; will retry: {}", e.getClass().getSimpleName());
              } finally {
                if (after != null) {
                  backoff.end(mail, after);
                }
                idle.addFirst(connection);
              }
            });
  }

  private void recorded(Result result) {
    if (result.state().equals(BuyerMail.SENT)) {
      if (!ContactMails.isToContact(result.waiting())) {
        settled.add(result.waiting());
      }
      sent.incrementAndGet();
    } else if (result.state().equals(BuyerMail.REFUSED)) {
      refused.incrementAndGet();
    } else if (result.reason().equals(TOO_MANY)) {
      tooMany.incrementAndGet();
    }
    backoff.end(result.waiting(), Delay.NONE);
  }

  /**
   * Sends an email, unless it was sent since it was listed.
   *
   * @return its delay before the next attempt; null if it has a result, and ends when that is
   *     recorded
   */
  private @Nullable Delay send(Waiting mail, Delay before, MailConnection connection)
      throws InterruptedException {
    MailTransport.Way way = transport.way();
    if (way == null || !mailOutbox.waits(mail)) {
      return Delay.NONE;
    }
    if (!all.isOver(time.nanos())) {
      // The outbox was paused while this email waited for a connection.
      return before;
    }
    if (way.writer().isHeldBack(mail)) {
      mailOutbox.putOff(
          mail, "Too many emails to unconfirmed addresses from this network or event");
      return before.afterDeferral(time.nanos());
    }
    MailAttempt delegated = delegate(way, mail, connection);
    if (delegated != null) {
      return settle(way, mail, before, delegated);
    }
    if (!leads) {
      return before;
    }
    EmailMessage email = budget.charge(() -> transport.compose(way, mail));
    if (email == null || !limiter.permits(email.counts(), identity(mail), time.millis())) {
      results.add(
          email == null
              ? unneeded(mail)
              : new Result(mail, email.to(), BuyerMail.DROPPED, TOO_MANY, null));
      return null;
    }
    return settle(way, mail, before, connection.send(way.server(), email));
  }

  /** Has another node send an email; null if it is left to this one, which alone drops emails. */
  private @Nullable MailAttempt delegate(
      MailTransport.Way way, Waiting mail, MailConnection connection) throws InterruptedException {
    OrderEmailComposer.Envelope envelope =
        connection.isDelegated(way.server()) ? way.writer().envelope(mail) : null;
    if (envelope == null || !limiter.permits(envelope.counts(), identity(mail), time.millis())) {
      return null;
    }
    MailAttempt attempt =
        connection.delegate(new MailWorker.Job(way.server().account(), mail, envelope.to()));
    if (attempt == null) {
      limiter.refund(envelope.counts(), identity(mail));
    }
    return attempt;
  }

  private @Nullable Delay settle(
      MailTransport.Way way, Waiting mail, Delay before, MailAttempt answer)
      throws InterruptedException {
    boolean wasThrottled = throttled;
    throttled = answer.isThrottled();
    if (answer.isThrottled()) {
      pause(answer.reason());
    }
    switch (answer.delivery()) {
      case SENT -> {
        all = Delay.NONE;
        results.add(new Result(mail, answer.to(), BuyerMail.SENT, "", answer.told()));
        return null;
      }
      case REFUSED -> {
        // The list of failures must not bring back an address that was erased meanwhile.
        boolean gone = ContactMails.isToContact(mail) && way.writer().write(mail) == null;
        results.add(
            gone
                ? unneeded(mail)
                : new Result(mail, answer.to(), BuyerMail.REFUSED, answer.reason(), null));
        return null;
      }
      case AWAY -> pause(answer.reason());
      case LATER -> {
        LOG.info(
            "The mail server temporarily rejected an email; will retry: {}",
            withoutAddress(answer.reason()));
        mailOutbox.putOff(mail, answer.reason());
        // While the limit holds for all, an email keeps its place instead of a delay of its own.
        return wasThrottled && answer.isThrottled()
            ? new Delay(time.nanos(), before.failures(), true)
            : before.afterDeferral(time.nanos());
      }
    }
    return Delay.NONE;
  }

  private static Result unneeded(Waiting mail) {
    return new Result(mail, "", BuyerMail.DROPPED, "", null);
  }

  /** Emails that were queued together share their revision. */
  private static String identity(Waiting mail) {
    return mail.group()
        + "/"
        + mail.mail().order()
        + "/"
        + mail.mail().kind()
        + " "
        + mail.revision();
  }

  private synchronized void pause(String reason) {
    if (all.isOver(time.nanos())) {
      all = all.afterFailure(time.nanos());
      LOG.warn(
          "The mail server is not accepting email; will retry in {} s: {}",
          Math.ceilDiv(all.untilNanos() - time.nanos(), TimeUnit.SECONDS.toNanos(1)),
          withoutAddress(reason));
    }
  }

  /** Returns the next sent email, whose order may have changed meanwhile; null if there is none. */
  @Nullable Waiting nextSent() {
    return settled.poll();
  }

  private static String withoutAddress(String reason) {
    return ADDRESS.matcher(reason).replaceAll("(an address)");
  }

  OutboxListing listing() {
    return listing;
  }

  /** Whether emails wait because the provider's last response was about a sending limit. */
  boolean isThrottled() {
    return throttled && listing.waiting() > 0;
  }

  public long sent() {
    return sent.get();
  }

  public long refused() {
    return refused.get();
  }

  /** The number of emails dropped by the rate limiter. */
  public long tooMany() {
    return tooMany.get();
  }

  /** Its counts must be recovered from the buyers' records before this node sends. */
  MailRateLimiter limit() {
    return limiter;
  }

  @Override
  public void close() {
    try {
      PeriodicTask.attempt("mail-results", results::record);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    transport.close();
  }
}
