package io.seatkeeper.server.certificate;

import io.avaje.jsonb.Json;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The certificate as all nodes store it. Missing values are empty strings.
 *
 * @param accountKey by which the authority knows the nodes
 * @param issued the certificate in use
 * @param proof what the authority is about to look for
 * @param failure why the last try failed
 */
@Json
public record StoredCertificate(
    String accountKey, @Nullable Issued issued, @Nullable Proof proof, @Nullable Failure failure) {
  public static final StoredCertificate NONE = new StoredCertificate("", null, null, null);

  /**
   * A certificate with its key, as PEM.
   *
   * @param chain the certificate, then those between it and the authority
   */
  @Json
  public record Issued(String name, String chain, String key, long fromMillis, long untilMillis) {
    private static final long SHORT_LIFE_MILLIS = Duration.ofDays(10).toMillis();

    /**
     * Renewal begins with a third of the lifetime left, or half of a short one, to allow for
     * failures.
     */
    boolean isRenewalDue(long wallMillis) {
      long lifeMillis = untilMillis - fromMillis;
      return wallMillis > untilMillis - lifeMillis / (lifeMillis < SHORT_LIFE_MILLIS ? 2 : 3);
    }

    /** The first certificate of the chain. */
    X509Certificate leaf() throws CertificateException {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(
                  new ByteArrayInputStream(chain.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Keeps the key out of logs. */
    @Override
    public String toString() {
      return "the certificate of " + name;
    }
  }

  /** An HTTP-01 challenge, served at {@code /.well-known/acme-challenge/} plus the token. */
  @Json
  public record Proof(String token, String answer) {}

  /**
   * A failed attempt.
   *
   * @param wish identifies the request; if that changes, the next attempt is immediate
   * @param cause the API name of a {@link CertificateRequestException.Cause}
   * @param detail the CA's or the system's message, in English
   * @param attempts consecutive failures; 0 if an earlier release stored it
   * @param retryMillis when the next attempt is due; 0 likewise
   */
  @Json
  public record Failure(
      String wish, String cause, String detail, long wallMillis, int attempts, long retryMillis) {}

  /** Applies a function to the private keys. Where it returns null, that key is dropped. */
  public StoredCertificate mapKeys(Function<String, @Nullable String> change) {
    String key = issued == null ? null : change.apply(issued.key);
    return new StoredCertificate(
        Objects.requireNonNullElse(change.apply(accountKey), ""),
        issued == null || key == null
            ? null
            : new Issued(issued.name, issued.chain, key, issued.fromMillis, issued.untilMillis),
        proof,
        failure);
  }

  /** Keeps the keys out of logs. */
  @Override
  public String toString() {
    return String.valueOf(issued);
  }
}
