package io.seatkeeper.server.api.mails;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.mail.EmailMessage;
import io.seatkeeper.server.mail.SmtpClient;
import io.seatkeeper.server.mail.SmtpClient.Answer;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.retry.RetryPolicy;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Result;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Waiting;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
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

  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofSeconds(1), Duration.ofMinutes(5));

  /** For a single email that the server defers while it accepts others. */
  private static final RetryPolicy DEFERRED_RETRIES =
      new RetryPolicy(RETRIES.first(), Duration.ofMinutes(30));

  /** So long at most mails are begun with before somebody looks which others there are. */
  private static final Duration ROUND = Duration.ofSeconds(1);

  /** Servers say whose mail they do not take, and logs are not to have that. */
  private static final Pattern ADDRESS = Pattern.compile("\\S*@\\S*");

  private static final String TOO_MANY =
      "More than %d mails an hour to this address or about this order"
          .formatted(MailRateLimiter.MAX_AN_HOUR);

  /** A longer queue is listed less often: 20,000 emails every five seconds. */
  private static final long LISTING_NANOS_PER_MAIL = Duration.ofMillis(1).toNanos() / 4;

  /** Somebody is waiting for these. */
  private static final Set<String> URGENT =
      Set.of(NotificationService.CONFIRMATION, NotificationService.ORDERS);

  private static final Comparator<Waiting> SENDING_ORDER =
      Comparator.<Waiting, Boolean>comparing(each -> !URGENT.contains(each.mail().kind()))
          .thenComparing(each -> each.mail().kind().equals(NotificationService.REMINDER))
          .thenComparingLong(each -> each.mail().since());

  private final TimeSource time;
  private final BackgroundBudget.Share budget;
  private final MailResults results;
  private final MailOutbox mailOutbox;
  private final AbandonedMails abandoned;
  private final MailTransport transport;
  private final Duration handover;
  private final MailRateLimiter limiter = new MailRateLimiter();
  private final Semaphore slots = new Semaphore(SmtpClient.AT_ONCE);

  /** Mails on their way, or that rest, by their names. */
  private final Map<Name, Rest> rests = new ConcurrentHashMap<>();

  /** The orders about which a mail is being sent: the next one builds on what it has told. */
  private final Set<List<String>> busyOrders = ConcurrentHashMap.newKeySet();

  /** The emails of the last outbox listing that have not been dispatched yet. */
  private final Queue<Waiting> listed = new ConcurrentLinkedQueue<>();

  private long listAgainNanos;

  private final Queue<Waiting> settled = new ConcurrentLinkedQueue<>();

  /** The rest of all mails, while the server takes none. */
  private volatile Rest all = Rest.NONE;

  private MailTransport.@Nullable Way tried;
  private volatile long leadsSinceNanos;
  private volatile boolean leads;
  private volatile int waiting;
  private volatile int putOff;
  private volatile long oldestWallMillis;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong tooMany = new AtomicLong();

  /**
   * @param handover how long a node that begins to lead leaves mails to the one before it, which
   *     may just be sending them
   */
  OutboxSender(
      MailOutbox mailOutbox,
      AbandonedMails abandoned,
      MailTransport transport,
      Duration handover,
      BackgroundBudget.Share budget,
      TimeSource time) {
    this.abandoned = abandoned;
    this.time = time;
    this.mailOutbox = mailOutbox;
    this.transport = transport;
    this.handover = handover;
    this.budget = budget;
    this.results = new MailResults(mailOutbox, this::recorded);
  }

  private record Name(String workspace, String group, String order, String kind, long number) {
    static Name of(Waiting waiting) {
      return new Name(
          waiting.workspace(),
          waiting.group(),
          waiting.mail().order(),
          waiting.mail().kind(),
          waiting.mail().number());
    }
  }

  /**
   * A pause until a moment of the node's monotonic clock.
   *
   * @param failures consecutive failed attempts
   * @param refused whether the server refused the mail at the last try
   */
  private record Rest(long untilNanos, int failures, boolean refused) {
    static final Rest NONE = new Rest(0, 0, false);

    Rest whileOnItsWay(long nowNanos) {
      long never = nowNanos + Duration.ofDays(100_000).toNanos() / 2;
      return new Rest(never, failures, refused);
    }

    boolean isOver(long nowNanos) {
      return equals(NONE) || nowNanos - untilNanos >= 0;
    }

    Rest next(long nowNanos) {
      return next(nowNanos, RETRIES, refused);
    }

    Rest afterRefusal(long nowNanos) {
      return next(nowNanos, DEFERRED_RETRIES, true);
    }

    private Rest next(long nowNanos, RetryPolicy policy, boolean isRefused) {
      return new Rest(nowNanos + policy.delay(failures + 1).toNanos(), failures + 1, isRefused);
    }
  }

  /** Another node sends. */
  void rest() throws InterruptedException {
    leads = false;
    waiting = 0;
    putOff = 0;
    oldestWallMillis = 0;
    listed.clear();
    results.record();
  }

  /** Begins to send what is due. */
  void goRound(List<String> workspaces) throws InterruptedException {
    if (!leads) {
      leads = true;
      leadsSinceNanos = time.nanos();
    }
    results.record();
    MailTransport.Way way = transport.way();
    if (!Objects.equals(way, tried)) {
      // What one server refused, the next one may take at once.
      tried = way;
      all = Rest.NONE;
    }
    if (!all.isOver(time.nanos())) {
      return;
    }
    if (listed.isEmpty() || time.nanos() - listAgainNanos >= 0) {
      listed.clear();
      listed.addAll(budget.charge(() -> list(workspaces)));
      listAgainNanos = time.nanos() + waiting * LISTING_NANOS_PER_MAIL;
    }
    if (time.nanos() - leadsSinceNanos >= handover.toNanos()) {
      beginListed();
    }
  }

  /** Reads the outbox, and updates the metrics. */
  private List<Waiting> list(List<String> workspaces) {
    List<Waiting> mails =
        workspaces.stream()
            .flatMap(workspace -> mailOutbox.waiting(workspace).stream())
            .filter(mail -> !abandoned.isOnHold(mail))
            .sorted(SENDING_ORDER)
            .toList();
    waiting = mails.size();
    List<Waiting> others =
        mails.stream()
            .filter(mail -> !rests.getOrDefault(Name.of(mail), Rest.NONE).refused())
            .toList();
    putOff = waiting - others.size();
    oldestWallMillis = others.stream().mapToLong(mail -> mail.mail().since()).min().orElse(0);
    Set<Name> names = new HashSet<>();
    mails.forEach(mail -> names.add(Name.of(mail)));
    rests
        .entrySet()
        .removeIf(rest -> rest.getValue().isOver(time.nanos()) && !names.contains(rest.getKey()));
    return mails;
  }

  private void beginListed() throws InterruptedException {
    long untilNanos = time.nanos() + ROUND.toNanos();
    while (!listed.isEmpty() && all.isOver(time.nanos()) && time.nanos() - untilNanos < 0) {
      Waiting mail = listed.element();
      if (rests.getOrDefault(Name.of(mail), Rest.NONE).isOver(time.nanos())
          && !busyOrders.contains(orderOf(mail))) {
        budget.awaitTurn();
        if (!slots.tryAcquire(untilNanos - time.nanos(), TimeUnit.NANOSECONDS)) {
          return;
        }
        begin(listed.remove());
      } else {
        listed.remove();
      }
    }
  }

  private static List<String> orderOf(Waiting mail) {
    return List.of(mail.workspace(), mail.group(), mail.mail().order());
  }

  private void begin(Waiting mail) {
    busyOrders.add(orderOf(mail));
    Name name = Name.of(mail);
    Rest before = rests.getOrDefault(name, Rest.NONE);
    rests.put(name, before.whileOnItsWay(time.nanos()));
    Thread.ofVirtual()
        .name("mail")
        .start(
            () -> {
              Rest after = before.next(time.nanos());
              try {
                after = send(mail, before);
                if (listed.isEmpty()) {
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
                  end(mail, after);
                }
                slots.release();
              }
            });
  }

  private void end(Waiting mail, Rest after) {
    rests.put(Name.of(mail), after);
    busyOrders.remove(orderOf(mail));
  }

  private void recorded(Result result) {
    if (result.state().equals(BuyerMail.SENT)) {
      settled.add(result.waiting());
      sent.incrementAndGet();
    } else if (result.state().equals(BuyerMail.REFUSED)) {
      refused.incrementAndGet();
    } else if (result.reason().equals(TOO_MANY)) {
      tooMany.incrementAndGet();
    }
    end(result.waiting(), Rest.NONE);
  }

  /**
   * Sends a mail that may have been sent since it was read.
   *
   * @return its rest before the next try; null if it has a result, and ends when that is recorded
   */
  private @Nullable Rest send(Waiting mail, Rest before) throws InterruptedException {
    MailTransport.Way way = transport.way();
    if (way == null || !mailOutbox.waits(mail)) {
      return Rest.NONE;
    }
    EmailMessage email =
        transport.serves(mail.workspace()) ? budget.charge(() -> way.writer().write(mail)) : null;
    if (email == null || !limiter.permits(email.counts(), identity(email, mail), time.millis())) {
      results.add(new Result(mail, BuyerMail.DROPPED, email == null ? "" : TOO_MANY, null));
      return null;
    }
    Answer answer = way.server().send(email);
    switch (answer.delivery()) {
      case SENT -> {
        all = Rest.NONE;
        results.add(new Result(mail, BuyerMail.SENT, "", email.told()));
        return null;
      }
      case REFUSED -> {
        results.add(new Result(mail, BuyerMail.REFUSED, answer.reason(), null));
        return null;
      }
      case AWAY -> pause(answer.reason());
      case LATER -> {
        LOG.info(
            "The mail server temporarily rejected an email; will retry: {}",
            withoutAddress(answer.reason()));
        mailOutbox.putOff(mail, answer.reason());
        return before.afterRefusal(time.nanos());
      }
    }
    return Rest.NONE;
  }

  /** Emails that were queued together share their revision. */
  private static String identity(EmailMessage email, Waiting mail) {
    return email.id() + " " + mail.revision();
  }

  private synchronized void pause(String reason) {
    if (all.isOver(time.nanos())) {
      all = all.next(time.nanos());
      LOG.warn(
          "The mail server is not accepting email; will retry in {} s: {}",
          Math.ceilDiv(all.untilNanos - time.nanos(), TimeUnit.SECONDS.toNanos(1)),
          withoutAddress(reason));
    }
  }

  /** A mail that was sent since this was asked: its order may have changed meanwhile; or null. */
  @Nullable Waiting nextSent() {
    return settled.poll();
  }

  private static String withoutAddress(String reason) {
    return ADDRESS.matcher(reason).replaceAll("(an address)");
  }

  /** Mails that wait, as far as this node sends them. */
  public int waiting() {
    return waiting;
  }

  /** Those of them that the server refused at the last try, while it takes others. */
  public int putOff() {
    return putOff;
  }

  /** How long the oldest of the others has waited. */
  public long waitingSeconds() {
    long oldest = oldestWallMillis;
    return oldest == 0 ? 0 : Math.max(0, (time.millis() - oldest) / 1000);
  }

  public long sent() {
    return sent.get();
  }

  public long refused() {
    return refused.get();
  }

  /** Mails that were dropped because too many went to their address. */
  public long tooMany() {
    return tooMany.get();
  }

  /** What may still be sent in this hour; to be told of buyers before this node sends. */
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
