package io.seatkeeper.replication.tls;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's certificate and the CAs it trusts, from files that may be replaced while it runs.
 *
 * <p>The files are polled every second. If they have changed and are valid, new handshakes use
 * them; existing connections are unaffected. If they are invalid, the old ones stay in use and the
 * reason is logged. Safe for concurrent use.
 */
public final class PeerCertificates implements AutoCloseable {
  private static final Duration POLL = Duration.ofSeconds(1);

  private final ContentsReader files;
  private final Supplier<Instant> now;
  private final Logger logger;
  private final X509ExtendedKeyManager keyManager;
  private final X509ExtendedTrustManager trustManager;
  private final TlsSessionLimiter tlsSessionLimiter = new TlsSessionLimiter();
  private final ScheduledTask watcher;
  private volatile Generation loaded;
  private String lastFault = "";
  private boolean faultLogged;

  /** One reload, and the previous one for handshakes that are still in progress. */
  private record Generation(
      int number, TlsContents contents, TlsMaterial material, @Nullable Generation previous) {
    String alias() {
      return "node-" + number;
    }

    Generation withoutPrevious() {
      return new Generation(number, contents, material, null);
    }
  }

  @FunctionalInterface
  private interface ContentsReader {
    TlsContents read() throws TlsFileException;
  }

  private PeerCertificates(
      ContentsReader files,
      Supplier<Instant> now,
      Duration poll,
      Function<Class<?>, Logger> loggers)
      throws TlsFileException {
    this.files = files;
    this.now = now;

    this.logger = loggers.apply(PeerCertificates.class);
    TlsContents contents = files.read();
    this.loaded = new Generation(1, contents, TlsMaterial.of(contents, now.get()), null);
    this.keyManager = new NewestKeyManager(() -> loaded.alias(), this::byAlias);
    this.trustManager =
        new NewestTrustManager(
            () -> loaded.material(),
            tlsSessionLimiter,
            new RejectionLog(TimeSource.SYSTEM::nanos, loggers.apply(RejectionLog.class)));
    // Real time: the TLS implementation checks certificates by the machine's clock.
    this.watcher =
        new Scheduler(TimeSource.SYSTEM).newTask(() -> poll, "certificate watch", this::pollFiles);
  }

  /**
   * Loads the files and begins to watch them.
   *
   * @throws TlsFileException when they are invalid
   */
  public static PeerCertificates open(TlsFiles files) throws TlsFileException {
    return open(files, TimeSource.SYSTEM::instant, POLL, LoggerFactory::getLogger);
  }

  /**
   * Loads a node's files. Warns if the certificate does not name its host, which otherwise only the
   * peers' logs would show.
   *
   * @throws TlsFileException when the files are invalid
   */
  public static PeerCertificates ofNode(TlsFiles files, String host) throws TlsFileException {
    NativeTlsLibrary.require();
    PeerCertificates certificates = open(files);
    String complaint = CertificateHost.describeMismatch(certificates.loaded.contents(), host);
    if (complaint != null) {
      certificates.logger.warn("{}", complaint);
    }
    return certificates;
  }

  /**
   * Validates the files once.
   *
   * @param host the host at which peers reach the node; null for a gateway
   * @throws TlsFileException when they are invalid, or other nodes would reject them
   */
  public static void check(TlsFiles files, @Nullable String host) throws TlsFileException {
    if (host != null) {
      NativeTlsLibrary.require();
    }
    TlsContents contents = TlsContents.read(files);
    TlsMaterial.of(contents, TimeSource.SYSTEM.instant());
    String complaint = host == null ? null : CertificateHost.describeMismatch(contents, host);
    if (complaint != null) {
      throw new TlsFileException(complaint);
    }
  }

  /**
   * Loads the files of a server without client certificates, such as one for browsers.
   *
   * @throws TlsFileException when the files are invalid
   */
  public static PeerCertificates ofServer(Path certificate, Path key) throws TlsFileException {
    return loadAndWatch(
        () -> TlsContents.read(certificate, key),
        TimeSource.SYSTEM::instant,
        POLL,
        LoggerFactory::getLogger);
  }

  /** For tests: with another clock, poll interval and logger. */
  static PeerCertificates open(
      TlsFiles files, Supplier<Instant> now, Duration poll, Function<Class<?>, Logger> loggers)
      throws TlsFileException {
    return loadAndWatch(() -> TlsContents.read(files), now, poll, loggers);
  }

  private static PeerCertificates loadAndWatch(
      ContentsReader files,
      Supplier<Instant> now,
      Duration poll,
      Function<Class<?>, Logger> loggers)
      throws TlsFileException {
    PeerCertificates certificates = new PeerCertificates(files, now, poll, loggers);
    certificates.watcher.start();
    return certificates;
  }

  /** Shows this node's newest certificate, as a client and as a server. */
  public X509ExtendedKeyManager keyManager() {
    return keyManager;
  }

  /**
   * Accepts nodes with a certificate of a CA in the newest CA file; servers only when the
   * certificate is also for the host they were reached at. The connection must ask for endpoint
   * identification {@code HTTPS}.
   */
  public X509ExtendedTrustManager trustManager() {
    return trustManager;
  }

  public Instant notAfter() {
    return loaded.material().chain().getFirst().getNotAfter().toInstant();
  }

  /** The earliest expiry in the node's chain and the trusted CAs. */
  public Instant firstExpiry() {
    return loaded.material().firstExpiry();
  }

  /** Stops watching; the managers continue with what was loaded last. */
  @Override
  public void close() {
    watcher.stop();
  }

  private @Nullable TlsMaterial byAlias(String alias) {
    Generation newest = loaded;
    Generation previous = newest.previous();
    if (newest.alias().equals(alias)) {
      return newest.material();
    }
    return previous != null && previous.alias().equals(alias) ? previous.material() : null;
  }

  private void pollFiles() {

    String fault = reload();
    // Files are replaced one after the other: only a fault that stays is worth a line.
    faultLogged &= fault.equals(lastFault);
    if (!fault.isEmpty() && fault.equals(lastFault) && !faultLogged) {
      logger.warn("Could not load the new TLS files; the old ones stay in use: {}", fault);
      faultLogged = true;
    }
    lastFault = fault;
  }

  /** Reloads the files if they have changed; returns the error, or an empty string. */
  private String reload() {
    Generation old = loaded;
    try {
      TlsContents contents = files.read();
      if (!contents.equals(old.contents())) {
        TlsMaterial material = TlsMaterial.of(contents, now.get());
        loaded = new Generation(old.number() + 1, contents, material, old.withoutPrevious());
        tlsSessionLimiter.invalidateSessions();
        logger.info("New TLS files are in use; the certificate expires at {}", notAfter());
      }
      return "";
    } catch (TlsFileException e) {
      return String.valueOf(e.getMessage());
    } catch (RuntimeException e) {
      return "They cannot be parsed: " + e;
    }
  }
}
