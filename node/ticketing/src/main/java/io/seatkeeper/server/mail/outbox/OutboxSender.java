package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.mail.limits.MailHolds;
import io.seatkeeper.server.mail.limits.MailRateLimiter;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.OrderEmailComposer;
import io.seatkeeper.server.mail.outbox.MailBackoff.Delay;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.MailOutbox.Result;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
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
          .formatted(MailRateLimiter.MAX_PER_HOUR);

  private final TimeSource time;
  private final CellMoves moves;
  private final BackgroundBudget.Share budget;
  private final MailResults results;
  private final MailOutbox mailOutbox;
  private final MailHolds holds;
  private final MailTransport transport;
  private final Duration handover;
  private final MailRateLimiter limiter = new MailRateLimiter();
  private final BlockingDeque<MailConnection> idleConnections = new LinkedBlockingDeque<>();

  private final MailBackoff backoff;
  private final OutboxListing listing;
  private final Queue<Waiting> settled = new ConcurrentLinkedQueue<>();

  /** The delay of all emails, while the server accepts none. */
  private volatile Delay globalDelay = Delay.NONE;

  private MailTransport.@Nullable Session lastSession;
  private volatile long leadsSinceNanos;
  private volatile boolean leads;
  private volatile boolean throttled;
  private boolean waitsForAddress;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong rejected = new AtomicLong();
  private final AtomicLong rateLimited = new AtomicLong();

  /**
   * @param handover how long a new leader waits for the previous one, which may still be sending
   */
  public OutboxSender(
      MailOutbox mailOutbox,
      MailHolds holds,
      MailTransport transport,
      WorkerPool workers,
      Duration handover,
      BackgroundBudget.Share budget,
      TimeSource time,
      CellMoves moves) {
    this.moves = moves;
    this.mailOutbox = mailOutbox;
    this.holds = holds;
    this.transport = transport;
    this.handover = handover;
    this.budget = budget;
    this.time = time;
    this.backoff = new MailBackoff(time);
    this.listing = new OutboxListing(backoff, budget, time);
    this.results = new MailResults(mailOutbox, this::onResultRecorded);
    for (int number = 0; number < SmtpClient.MAX_CONNECTIONS; number++) {
      idleConnections.add(new MailConnection(number, workers, handover, time));
    }
  }

  /** Stops sending, because another node has taken over. */
  public void stopSending() throws InterruptedException {
    leads = false;
    listing.clear();
    results.flush();
  }

  /** Begins to send the emails that are due; true if the round ended before all were begun. */
  public boolean runRound(List<String> workspaces) throws InterruptedException {
    if (!leads) {
      leads = true;
      leadsSinceNanos = time.nanos();
    }
    results.flush();
    MailTransport.Session session = transport.currentSession();
    if (!Objects.equals(session, lastSession)) {
      // A new server does not inherit the previous one's backoff.
      lastSession = session;
      globalDelay = Delay.NONE;
    }
    if (!globalDelay.hasElapsed(time.nanos())) {
      return false;
    }
    if (listing.isStale()) {
      listing.refresh(
          workspaces.stream()
              .flatMap(mailOutbox::queuedMails)
              .filter(mail -> !holds.isOnHold(mail) && !isMoving(mail)));
    }
    boolean waited = waitsForAddress;
    waitsForAddress = session != null && transport.lacksAddress(session);
    if (waitsForAddress && !waited) {
      LOG.warn("Emails wait until the pages have a public address. Enter it in the box office.");
    }
    return !waitsForAddress
        && time.nanos() - leadsSinceNanos >= handover.toNanos()
        && dispatchDueMails();
  }

  private boolean dispatchDueMails() throws InterruptedException {
    Queue<Waiting> queue = listing.undispatchedMails();
    if (!queue.isEmpty()) {
      // The pause that follows a long listing must not use up the round.
      budget.awaitTurn();
    }
    long untilNanos = time.nanos() + ROUND.toNanos();
    boolean probing = throttled;
    while (!queue.isEmpty() && globalDelay.hasElapsed(time.nanos())) {
      if (probing && !throttled) {
        // The limit has lifted: list again, so that skipped tickets come first.
        queue.clear();
        return true;
      }
      // Every other probe uses new emails, in case the limit was only about some recipients.
      boolean yields =
          throttled
              && globalDelay.failures() % 2 == 1
              && listing.deferredCount() < listing.queuedCount()
              && backoff.isDeferred(queue.element());
      if (!yields && backoff.isDue(queue.element())) {
        budget.awaitTurn();
        long leftNanos = untilNanos - time.nanos();
        MailConnection connection =
            leftNanos <= 0 ? null : idleConnections.pollFirst(leftNanos, TimeUnit.NANOSECONDS);
        if (connection == null) {
          return true;
        }
        sendAsync(queue.remove(), connection);
      } else {
        queue.remove();
      }
    }
    return false;
  }

  private void sendAsync(Waiting mail, MailConnection connection) {
    Delay before = backoff.beginAttempt(mail);
    Thread.ofVirtual()
        .name("mail")
        .start(() -> {
          Delay after = before.afterFailure(time.nanos());
          try {
            after = send(mail, before, connection);
            if (listing.undispatchedMails().isEmpty()) {
              results.flush();
            } else {
              results.flushIfFull();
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
              backoff.endAttempt(mail, after);
            }
            idleConnections.addFirst(connection);
          }
        });
  }

  private void onResultRecorded(Result result) {
    if (result.state() == MailState.SENT) {
      if (!ContactMails.isToContact(result.waiting())) {
        settled.add(result.waiting());
      }
      sent.incrementAndGet();
    } else if (result.state() == MailState.REFUSED) {
      rejected.incrementAndGet();
    } else if (result.reason().equals(TOO_MANY)) {
      rateLimited.incrementAndGet();
    }
    backoff.endAttempt(result.waiting(), Delay.NONE);
  }

  /**
   * Sends an email, unless it was sent since it was listed.
   *
   * @return its delay before the next attempt; null if it has a result, and ends when that is
   *     recorded
   */
  private @Nullable Delay send(Waiting mail, Delay before, MailConnection connection)
      throws InterruptedException {
    MailTransport.Session session = transport.currentSession();
    // A rush can pause a round for longer than the next leader waits for this one.
    if (!mailOutbox.isCoordinator()
        || session == null
        || transport.lacksAddress(session)
        || isMoving(mail)
        || !mailOutbox.isStillQueued(mail)) {
      return Delay.NONE;
    }
    if (!globalDelay.hasElapsed(time.nanos())) {
      // The outbox was paused while this email waited for a connection.
      return before;
    }
    if (session.composer().isHeldBack(mail)) {
      mailOutbox.recordDeferral(
          mail, "Too many emails to unconfirmed addresses from this network or event");
      return before.afterDeferral(time.nanos());
    }
    MailAttempt attempt = delegateToWorker(session, mail, connection);
    if (attempt != null) {
      return handleAttempt(session, mail, before, attempt);
    }
    if (!leads) {
      return before;
    }
    EmailMessage email = budget.charge(() -> transport.compose(session, mail));
    if (email == null || !limiter.tryAcquire(email.limitKeys(), mailId(mail), time.millis())) {
      results.add(
          email == null
              ? droppedResult(mail)
              : new Result(mail, email.to(), MailState.DROPPED, TOO_MANY, null));
      return null;
    }
    return handleAttempt(session, mail, before, connection.send(session.server(), email));
  }

  /** Has another node send an email; null if it is left to this one, which alone drops emails. */
  private @Nullable MailAttempt delegateToWorker(
      MailTransport.Session session, Waiting mail, MailConnection connection)
      throws InterruptedException {
    OrderEmailComposer.Envelope envelope =
        connection.isDelegated(session.server()) ? session.composer().envelope(mail) : null;
    if (envelope == null
        || !limiter.tryAcquire(envelope.limitKeys(), mailId(mail), time.millis())) {
      return null;
    }
    MailAttempt attempt =
        connection.delegate(
            new MailWorker.Job(session.server().accountIdentity(), mail, envelope.to()));
    if (attempt == null) {
      limiter.release(envelope.limitKeys(), mailId(mail));
    }
    return attempt;
  }

  private @Nullable Delay handleAttempt(
      MailTransport.Session session, Waiting mail, Delay before, MailAttempt attempt)
      throws InterruptedException {
    boolean wasThrottled = throttled;
    throttled = attempt.isThrottled();
    if (attempt.isThrottled()) {
      pause(attempt.reason());
    }
    switch (attempt.delivery()) {
      case SENT -> {
        globalDelay = Delay.NONE;
        results.add(new Result(mail, attempt.to(), MailState.SENT, "", attempt.told()));
        return null;
      }
      case REFUSED -> {
        // The list of failures must not bring back an address that was erased meanwhile.
        boolean gone = ContactMails.isToContact(mail) && session.composer().compose(mail) == null;
        results.add(
            gone
                ? droppedResult(mail)
                : new Result(mail, attempt.to(), MailState.REFUSED, attempt.reason(), null));
        return null;
      }
      case AWAY -> pause(attempt.reason());
      case LATER -> {
        LOG.info(
            "The mail server temporarily rejected an email; will retry: {}",
            redactAddresses(attempt.reason()));
        mailOutbox.recordDeferral(mail, attempt.reason());
        // While the limit holds for all, an email keeps its place instead of a delay of its own.
        return wasThrottled && attempt.isThrottled()
            ? new Delay(time.nanos(), before.failures(), true)
            : before.afterDeferral(time.nanos());
      }
    }
    return Delay.NONE;
  }

  /** Its result could not be recorded any more, and the next cell would send it again. */
  private boolean isMoving(Waiting mail) {
    return moves.isMovingOrAway(mail.group());
  }

  private static Result droppedResult(Waiting mail) {
    return new Result(mail, "", MailState.DROPPED, "", null);
  }

  /** Emails that were queued together share their revision. */
  private static String mailId(Waiting mail) {
    return mail.group()
        + "/"
        + mail.mail().order()
        + "/"
        + mail.mail().kind()
        + " "
        + mail.revision();
  }

  private synchronized void pause(String reason) {
    if (globalDelay.hasElapsed(time.nanos())) {
      globalDelay = globalDelay.afterFailure(time.nanos());
      LOG.warn(
          "The mail server is not accepting email; will retry in {} s: {}",
          Math.ceilDiv(globalDelay.untilNanos() - time.nanos(), TimeUnit.SECONDS.toNanos(1)),
          redactAddresses(reason));
    }
  }

  /** Returns the next sent email, whose order may have changed meanwhile; null if there is none. */
  public @Nullable Waiting pollSentMail() {
    return settled.poll();
  }

  private static String redactAddresses(String reason) {
    return ADDRESS.matcher(reason).replaceAll("(an address)");
  }

  public OutboxListing listing() {
    return listing;
  }

  /** Whether emails wait because the provider's last response was about a sending limit. */
  public boolean isThrottled() {
    return throttled && listing.queuedCount() > 0;
  }

  public long sentCount() {
    return sent.get();
  }

  public long rejectedCount() {
    return rejected.get();
  }

  /** The number of emails dropped by the rate limiter. */
  public long rateLimitedCount() {
    return rateLimited.get();
  }

  /** Its counts must be recovered from the buyers' records before this node sends. */
  public MailRateLimiter rateLimiter() {
    return limiter;
  }

  @Override
  public void close() {
    try {
      PeriodicTask.runLoggingFailure("mail-results", results::flush);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    transport.close();
  }
}
