package io.seatkeeper.server.certificate;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.certificate.StoredCertificate.Failure;
import io.seatkeeper.server.certificate.StoredCertificate.Issued;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.time.Instant;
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

  /** Let's Encrypt takes five failed proofs an hour for a name. */
  private static final long PAUSE_MILLIS = Duration.ofMinutes(15).toMillis();

  private final TimeSource time;
  private final AcmeSettings settings;
  private final Store store;

  /** Why this node's ports are not open; empty when they are, null before it has tried. */
  private volatile @Nullable String portFault;

  /**
   * What is asked for.
   *
   * @param name empty for no certificate
   * @param revision rises when the owner asks again
   */
  public record Wish(String name, long revision) {
    /** How a failure says which wish it was. */
    public String word() {
      return name + "/" + revision;
    }
  }

  /** Where all nodes find the same. */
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

  /** For which name a certificate is wanted; empty for none. */
  public String name() {
    return store.wish().name();
  }

  public StoredCertificate kept() {
    return store.kept();
  }

  /** Hears whether this node's ports are open: empty when they are, null when none is wanted. */
  public void portsSay(@Nullable String fault) {
    portFault = fault;
  }

  /** What keeps the certificate from browsers, as far as this node knows; null for nothing. */
  public @Nullable Failure failure() {
    Wish wish = store.wish();
    String port = portFault;
    if (port != null && !port.isEmpty()) {
      return new Failure(wish.word(), CertificateRequestException.Cause.PORT.word(), port, 0);
    }
    Failure last = store.kept().failure();
    return last != null && last.wish().equals(wish.word()) ? last : null;
  }

  /** Asks the authority, if that is due. */
  public void look() throws InterruptedException {
    Wish wish = store.wish();
    if (wish.name().isEmpty() || !store.leads() || !"".equals(portFault)) {
      return;
    }
    long now = time.millis();
    StoredCertificate kept = store.kept();
    Issued issued = kept.issued();
    Failure failure = failure();
    boolean due = issued == null || !issued.name().equals(wish.name()) || issued.isDue(now);
    if (due && (failure == null || now - failure.wallMillis() > PAUSE_MILLIS)) {
      order(wish, kept);
    }
  }

  private void order(Wish wish, StoredCertificate before) throws InterruptedException {
    String account =
        before.accountKey().isEmpty() ? AcmeOrder.newAccountKey() : before.accountKey();
    try {
      Issued issued = place(new AcmeOrder(settings, account, wish.name()), before);
      store.keep(new StoredCertificate(account, issued, null, null));
      LOG.info(
          "Obtained a certificate for {}, valid until {}",
          wish.name(),
          Instant.ofEpochMilli(issued.untilMillis()));
    } catch (CertificateRequestException fault) {
      LOG.warn(
          "Could not obtain a certificate for {}. {} Will retry in 15 minutes",
          wish.name(),
          fault.advice());
      Failure failure =
          new Failure(
              wish.word(), fault.kind().word(), String.valueOf(fault.getMessage()), time.millis());
      // Another leader may have got one meanwhile.
      store.keep(new StoredCertificate(account, store.kept().issued(), null, failure));
    }
  }

  /** Whatever the library makes of a strange answer, the authority is not asked again at once. */
  private Issued place(AcmeOrder order, StoredCertificate before)
      throws CertificateRequestException, InterruptedException {
    try {
      return order.place(
          proof ->
              store.keep(
                  new StoredCertificate(
                      order.accountKey(), store.kept().issued(), proof, before.failure())));
    } catch (ProblemException | ShardException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new CertificateRequestException(
          CertificateRequestException.Cause.AUTHORITY, e.toString());
    }
  }
}
