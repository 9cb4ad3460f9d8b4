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
      new RetryPolicy(Duration.ofSeconds(2), RETRIES.initialDelay());

  /** An authority that wants every new certificate replaced must not cause a loop. */
  private static final long EARLY_RENEWAL_GAP_MILLIS = Duration.ofDays(1).toMillis();

  private final TimeSource time;
  private final AcmeSettings settings;
  private final Store store;

  /** The error from opening this node's ports; empty if they are open, null before any attempt. */
  private volatile @Nullable String portError;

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
  public record CertificateRequest(String name, long revision) {
    /** Identifies the request in a stored failure. */
    public String id() {
      return name + "/" + revision;
    }
  }

  /** The replicated state, shared by all nodes. */
  public interface Store {
    CertificateRequest certificateRequest();

    StoredCertificate storedCertificate();

    void saveCertificate(StoredCertificate certificate) throws InterruptedException;

    /** Whether this node is the one that talks to the authority. */
    boolean isLeader();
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
  public String hostName() {
    return store.certificateRequest().name();
  }

  public StoredCertificate storedCertificate() {
    return store.storedCertificate();
  }

  /** Records the ports' error: empty if they are open, null if none is needed. */
  public void setPortError(@Nullable String fault) {
    portError = fault;
  }

  /** The current port or ACME failure, as far as this node knows; null for none. */
  public @Nullable Failure failure() {
    CertificateRequest request = store.certificateRequest();
    String port = portError;
    if (port != null && !port.isEmpty()) {
      return new Failure(
          request.id(), CertificateRequestException.Cause.PORT.apiName(), port, 0, 0, 0);
    }
    Failure last = store.storedCertificate().failure();
    return last != null && last.wish().equals(request.id()) ? last : null;
  }

  /** Contacts the authority, if that is due. Confined to one thread. */
  public void renewIfDue() throws InterruptedException {
    CertificateRequest request = store.certificateRequest();
    if (request.name().isEmpty() || !store.isLeader() || !"".equals(portError)) {
      unsaved = null;
      return;
    }
    if (unsaved == null && mayOrder() && isDue(request)) {
      unsaved = orderCertificate(request, store.storedCertificate());
    }
    if (unsaved != null) {
      store.saveCertificate(unsaved);
      unsaved = null;
      storeFailures = 0;
    }
  }

  private boolean mayOrder() {
    Failure failure = failure();
    return time.millis() >= Math.max(storeRetryMillis, failure == null ? 0 : failure.retryMillis());
  }

  private boolean isDue(CertificateRequest request) {
    Issued issued = store.storedCertificate().issued();
    if (issued == null || !issued.name().equals(request.name())) {
      renewalInfo = null;
      return true;
    }
    if (renewalInfo == null || !renewalInfo.isForCertificate(issued)) {
      renewalInfo = new RenewalInfoPoller(settings, issued, time);
    }
    return (renewalInfo.isRenewalDue() && time.millis() >= nextEarlyRenewalMillis)
        || issued.isRenewalDue(time.millis());
  }

  private StoredCertificate orderCertificate(CertificateRequest request, StoredCertificate before)
      throws InterruptedException {
    String account =
        before.accountKey().isEmpty() ? AcmeOrder.newAccountKey() : before.accountKey();
    Failure last = failure();
    X509Certificate oldCertificate = renewalInfo == null ? null : renewalInfo.knownCertificate();
    try {
      Issued issued =
          placeOrder(new AcmeOrder(settings, account, request.name(), oldCertificate), before);
      LOG.info(
          "Obtained a certificate for {}, valid until {}",
          request.name(),
          Instant.ofEpochMilli(issued.untilMillis()));
      nextEarlyRenewalMillis = renewalInfo == null ? 0 : time.millis() + EARLY_RENEWAL_GAP_MILLIS;
      return new StoredCertificate(account, issued, null, null);
    } catch (CertificateRequestException fault) {
      int attempts = last == null ? 1 : last.attempts() + 1;
      Instant retry = time.instant().plus(RETRIES.delay(attempts, fault.retryAfter()));
      LOG.warn(
          "Could not obtain a certificate for {}. {} Will retry at {}",
          request.name(),
          fault.advice(),
          retry.truncatedTo(ChronoUnit.SECONDS));
      Failure failure =
          new Failure(
              request.id(),
              fault.kind().apiName(),
              String.valueOf(fault.getMessage()),
              time.millis(),
              attempts,
              retry.toEpochMilli());
      // Another leader may have got one meanwhile.
      return new StoredCertificate(account, store.storedCertificate().issued(), null, failure);
    }
  }

  /** Treats the library's unexpected exceptions as CA failures, so that backoff applies. */
  private Issued placeOrder(AcmeOrder order, StoredCertificate before)
      throws CertificateRequestException, InterruptedException {
    try {
      return order.place(
          proof ->
              store.saveCertificate(
                  new StoredCertificate(
                      order.accountKey(),
                      store.storedCertificate().issued(),
                      proof,
                      before.failure())),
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
