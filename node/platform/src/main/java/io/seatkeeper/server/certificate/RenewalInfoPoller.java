package io.seatkeeper.server.certificate;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.certificate.AcmeConnection.Window;
import io.seatkeeper.server.certificate.StoredCertificate.Issued;
import io.seatkeeper.server.retry.RetryPolicy;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.exception.AcmeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls one certificate's renewal information (ARI, RFC 9773), by which the CA requests an early
 * renewal. The result is not persisted: a new leader polls again. Confined to one thread.
 */
final class RenewalInfoPoller {
  private static final Logger LOG = LoggerFactory.getLogger(RenewalInfoPoller.class);

  private static final Duration DEFAULT_INTERVAL = Duration.ofHours(6);
  private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofMinutes(2), DEFAULT_INTERVAL);

  private final AcmeSettings settings;
  private final TimeSource time;
  private final Issued issued;
  private @Nullable X509Certificate knownCertificate;
  private long renewMillis = Long.MAX_VALUE;
  private long pollMillis;
  private int failures;

  RenewalInfoPoller(AcmeSettings settings, Issued issued, TimeSource time) {
    this.settings = settings;
    this.issued = issued;
    this.time = time;
  }

  boolean isForCertificate(Issued other) {
    return issued.equals(other);
  }

  /** The certificate, if the authority has renewal information on it; otherwise null. */
  @Nullable X509Certificate knownCertificate() {
    return knownCertificate;
  }

  /** Whether the suggested renewal time has passed. Polls first, if a poll is due. */
  boolean isRenewalDue() {
    if (time.millis() >= pollMillis) {
      pollMillis = time.millis() + poll().toMillis();
    }
    return time.millis() >= renewMillis;
  }

  /** Returns the delay before the next poll. */
  private Duration poll() {
    try (AcmeConnection connection = new AcmeConnection(settings, time)) {
      try {
        X509Certificate leaf = issued.leaf();
        connection.renewalWindow(leaf).ifPresent(window -> scheduleRenewal(leaf, window));
      } catch (AcmeException | RuntimeException e) {
        return backOff(e, connection.retryAfter());
      }
      failures = 0;
      Duration retryAfter = connection.retryAfter();
      return retryAfter.isZero()
          ? DEFAULT_INTERVAL
          : retryAfter.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : retryAfter;
    } catch (IOException | GeneralSecurityException e) {
      return backOff(e, Duration.ZERO);
    }
  }

  /** A random time in the window spreads the authority's load. An empty window is invalid. */
  private void scheduleRenewal(X509Certificate leaf, Window window) {
    renewMillis =
        ThreadLocalRandom.current()
            .nextLong(window.start().toEpochMilli(), window.end().toEpochMilli());
    knownCertificate = leaf;
  }

  private Duration backOff(Exception e, Duration retryAfter) {
    LOG.info("Could not read the renewal information for {}: {}", issued.name(), e.toString());
    return RETRIES.delay(++failures, retryAfter);
  }
}
