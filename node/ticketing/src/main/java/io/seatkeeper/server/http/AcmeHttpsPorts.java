package io.seatkeeper.server.http;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.certificate.CertificateRenewer;
import io.seatkeeper.server.certificate.StoredCertificate;
import io.seatkeeper.server.certificate.StoredCertificate.Issued;
import io.seatkeeper.server.certificate.StoredCertificate.Proof;
import io.seatkeeper.server.keys.PrivateFile;
import io.seatkeeper.server.listener.HttpsPort;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two ports for a certificate that the nodes obtain automatically (ACME); open while one is
 * configured.
 */
final class AcmeHttpsPorts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AcmeHttpsPorts.class);

  private static final String CHALLENGE_PATH = "/.well-known/acme-challenge/";
  private static final long EVERY_MILLIS = 250;

  /** A follower learns of a challenge slightly after the leader has asked the CA to validate it. */
  private static final long LATE_PROOF_MILLIS = 2000;

  private final CertificateRenewer renewer;
  private final AcmeSettings settings;
  private final Listeners listeners;
  private final Path folder;
  private final MetricRegistry metricRegistry;
  private final TimeSource time;
  private final ScheduledTask task;
  private volatile String name = "";
  private volatile @Nullable Proof proof;
  private volatile @Nullable Issued installed;
  private volatile @Nullable String origin;
  private Listeners.@Nullable OpenPort challengePort;
  private Listeners.@Nullable OpenPort https;
  private @Nullable PeerCertificates certificates;
  private String fault = "";
  private boolean metered;

  AcmeHttpsPorts(
      CertificateRenewer renewer,
      Listeners listeners,
      Path dataDirectory,
      MetricRegistry metricRegistry,
      Scheduler scheduler) {
    this.time = scheduler.time();
    this.renewer = renewer;
    this.settings = renewer.settings();
    this.listeners = listeners;
    this.folder = dataDirectory.resolve("https");
    this.metricRegistry = metricRegistry;
    this.task = PeriodicTask.every(scheduler, EVERY_MILLIS, "own-https", this::reconcilePorts);
  }

  private double expirySeconds() {
    Issued issued = installed;
    return issued == null ? Double.NaN : issued.untilMillis() / 1000.0;
  }

  /** The origin that is served with a valid certificate; null while there is none. */
  @Nullable String origin() {
    return origin;
  }

  private void reconcilePorts() {
    name = renewer.hostName();
    if (name.isEmpty()) {
      closePorts();
      renewer.setPortError(null);
      return;
    }
    StoredCertificate certificate = renewer.storedCertificate();
    proof = certificate.proof();
    String before = fault;
    fault = "";
    try {
      Issued issued = certificate.issued();
      // After a change of the domain, the old certificate stays until the new one is issued.
      boolean usable = installCertificate(issued) && issued != null && issued.name().equals(name);
      origin = usable ? settings.origin(name) : null;
    } catch (IOException e) {
      origin = null;
      fault = String.valueOf(e.getMessage());
    }
    try {
      challengePort =
          challengePort == null
              ? listeners.openPlain(
                  settings.host(), settings.challengePort(), this::handlePlainRequest)
              : challengePort;
    } catch (IOException e) {
      fault = String.valueOf(e.getMessage());
    }
    if (!fault.isEmpty() && !fault.equals(before)) {
      LOG.warn("HTTPS for {} is not available yet: {}", name, fault);
    }
    renewer.setPortError(fault);
  }

  /**
   * The port follows the files, as it does for an operator's own certificate.
   *
   * @return whether there is a valid certificate
   */
  private boolean installCertificate(@Nullable Issued issued) throws IOException {
    if (issued == null || issued.untilMillis() < time.millis()) {
      return false;
    }
    HttpsSettings files =
        new HttpsSettings(settings.port(), folder.resolve("chain.pem"), folder.resolve("key.pem"));
    if (!issued.equals(installed)) {
      Files.createDirectories(folder);
      PrivateFile.write(files.key(), issued.key());
      PrivateFile.write(files.certificate(), issued.chain());
      installed = issued;
    }
    if (!metered) {
      // Only nodes with a certificate have this meter.
      metered = true;
      metricRegistry.gauge(HttpsSettings.EXPIRY, HttpsSettings.EXPIRY_HELP, this::expirySeconds);
    }
    certificates = certificates == null ? files.loadCertificates() : certificates;
    https =
        https == null
            ? listeners.openTls(new HttpsPort(settings.host(), settings.port(), certificates))
            : https;
    return true;
  }

  /** This port is public and unencrypted, so it serves only challenges and redirects. */
  private void handlePlainRequest(HttpServerRequest request) {
    String path = Objects.requireNonNullElse(request.path(), "");
    if (!path.startsWith(CHALLENGE_PATH)) {
      request
          .response()
          .setStatusCode(307)
          .putHeader(
              HttpHeaders.LOCATION,
              settings.origin(name) + (path.startsWith("/") ? request.uri() : "/"))
          .putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.NEVER)
          .end();
    } else if (!tryServeChallenge(request, path)) {
      Vertx.currentContext()
          .owner()
          .setTimer(
              LATE_PROOF_MILLIS,
              _ -> {
                if (!tryServeChallenge(request, path)) {
                  request.response().setStatusCode(404).end();
                }
              });
    }
  }

  private boolean tryServeChallenge(HttpServerRequest request, String path) {
    Proof current = proof;
    if (current == null || !path.equals(CHALLENGE_PATH + current.token())) {
      return false;
    }
    request.response().putHeader(HttpHeaders.CONTENT_TYPE, "text/plain").end(current.answer());
    return true;
  }

  private void closePorts() {
    origin = null;
    Stream.of(challengePort, https).filter(Objects::nonNull).forEach(Listeners.OpenPort::close);
    challengePort = null;
    https = null;
    installed = null;
    if (certificates != null) {
      certificates.close();
      certificates = null;
    }
  }

  /** The ports close with the other listeners, which finish their requests first. */
  @Override
  public void close() {
    task.close();
    if (certificates != null) {
      certificates.close();
    }
  }
}
