package io.seatkeeper.server.certificate;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.certificate.StoredCertificate.Failure;
import io.seatkeeper.server.certificate.StoredCertificate.Issued;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.retry.RetryPolicy;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains a certificate by ACME and renews it before it expires. The catalogue's leader talks to
 * the certificate authority; the challenge and the certificate are in the log, so all nodes serve
 * them.
 */
public final class CertificateRenewer {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewer.class);

  /** Let's Encrypt allows five failures an hour, and suspends a name that keeps failing. */
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofMinutes(15), Duration.ofDays(1));

  /** For an order that ended because the log did not accept its challenge. */
  private static final RetryPolicy STORE_RETRIES =
      new RetryPolicy(Duration.ofSeconds(2), RETRIES.first());

  /** An authority that wants every new certificate replaced must not cause a loop. */
  private static final long EARLY_RENEWAL_GAP_MILLIS = Duration.ofDays(1).toMillis();

  private final TimeSource time;
  private final AcmeSettings settings;
  private final Store store;

  /** The error from opening this node's ports; empty if they are open, null before any attempt. */
  private volatile @Nullable String portFault;

  private @Nullable RenewalInfoPoller renewalInfo;
  private long nextEarlyRenewalMillis;

  /** The result of an order, until the log has accepted it. */
  private @Nullable StoredCertificate unsaved;

  private int storeFailures;
  private long storeRetryMillis;

  /**
   * The requested certificate.
   *
   * @param name empty for none
   * @param revision rises when the owner requests it again
   */
  public record Wish(String name, long revision) {
    /** Identifies the request in a stored failure. */
    public String word() {
      return name + "/" + revision;
    }
  }

  /** The replicated state, shared by all nodes. */
  public interface Store {
    Wish wish();

    StoredCertificate kept();

    void keep(StoredCertificate certificate) throws InterruptedException;

    /** Whether this node is the one that talks to the authority. */
    boolean leads();
  }

  public CertificateRenewer(AcmeSettings settings, Store store, TimeSource time) {
    this.time = time;
    this.settings = settings;
    this.store = store;
  }

  public AcmeSettings settings() {
    return settings;
  }

  /** The host name for which a certificate is requested; empty for none. */
  public String name() {
    return store.wish().name();
  }

  public StoredCertificate kept() {
    return store.kept();
  }

  /** Records the ports' error: empty if they are open, null if none is needed. */
  public void portsSay(@Nullable String fault) {
    portFault = fault;
  }

  /** The current port or ACME failure, as far as this node knows; null for none. */
  public @Nullable Failure failure() {
    Wish wish = store.wish();
    String port = portFault;
    if (port != null && !port.isEmpty()) {
      return new Failure(wish.word(), CertificateRequestException.Cause.PORT.word(), port, 0, 0, 0);
    }
    Failure last = store.kept().failure();
    return last != null && last.wish().equals(wish.word()) ? last : null;
  }

  /** Contacts the authority, if that is due. Confined to one thread. */
  public void look() throws InterruptedException {
    Wish wish = store.wish();
    if (wish.name().isEmpty() || !store.leads() || !"".equals(portFault)) {
      unsaved = null;
      return;
    }
    if (unsaved == null && mayOrder() && isDue(wish)) {
      unsaved = order(wish, store.kept());
    }
    if (unsaved != null) {
      store.keep(unsaved);
      unsaved = null;
      storeFailures = 0;
    }
  }

  private boolean mayOrder() {
    Failure failure = failure();
    return time.millis() >= Math.max(storeRetryMillis, failure == null ? 0 : failure.retryMillis());
  }

  private boolean isDue(Wish wish) {
    Issued issued = store.kept().issued();
    if (issued == null || !issued.name().equals(wish.name())) {
      renewalInfo = null;
      return true;
    }
    if (renewalInfo == null || !renewalInfo.isAbout(issued)) {
      renewalInfo = new RenewalInfoPoller(settings, issued, time);
    }
    return (renewalInfo.isRenewalDue() && time.millis() >= nextEarlyRenewalMillis)
        || issued.isDue(time.millis());
  }

  private StoredCertificate order(Wish wish, StoredCertificate before) throws InterruptedException {
    String account =
        before.accountKey().isEmpty() ? AcmeOrder.newAccountKey() : before.accountKey();
    Failure last = failure();
    X509Certificate replaces = renewalInfo == null ? null : renewalInfo.known();
    try {
      Issued issued = place(new AcmeOrder(settings, account, wish.name(), replaces), before);
      LOG.info(
          "Obtained a certificate for {}, valid until {}",
          wish.name(),
          Instant.ofEpochMilli(issued.untilMillis()));
      nextEarlyRenewalMillis = renewalInfo == null ? 0 : time.millis() + EARLY_RENEWAL_GAP_MILLIS;
      return new StoredCertificate(account, issued, null, null);
    } catch (CertificateRequestException fault) {
      int attempts = last == null ? 1 : last.attempts() + 1;
      Instant retry = time.instant().plus(RETRIES.delay(attempts, fault.retryAfter()));
      LOG.warn(
          "Could not obtain a certificate for {}. {} Will retry at {}",
          wish.name(),
          fault.advice(),
          retry.truncatedTo(ChronoUnit.SECONDS));
      Failure failure =
          new Failure(
              wish.word(),
              fault.kind().word(),
              String.valueOf(fault.getMessage()),
              time.millis(),
              attempts,
              retry.toEpochMilli());
      // Another leader may have got one meanwhile.
      return new StoredCertificate(account, store.kept().issued(), null, failure);
    }
  }

  /** Treats the library's unexpected exceptions as CA failures, so that backoff applies. */
  private Issued place(AcmeOrder order, StoredCertificate before)
      throws CertificateRequestException, InterruptedException {
    try {
      return order.place(
          proof ->
              store.keep(
                  new StoredCertificate(
                      order.accountKey(), store.kept().issued(), proof, before.failure())),
          time);
    } catch (ProblemException | ShardException e) {
      storeRetryMillis = time.millis() + STORE_RETRIES.delay(++storeFailures).toMillis();
      throw e;
    } catch (RuntimeException e) {
      throw new CertificateRequestException(
          CertificateRequestException.Cause.AUTHORITY, e.toString());
    }
  }
}
