package io.seatkeeper.server.certificate;

import io.avaje.jsonb.Json;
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
  /** Nothing was asked for yet. */
  public static final StoredCertificate NONE = new StoredCertificate("", null, null, null);

  /**
   * A certificate with its key, as PEM.
   *
   * @param chain the certificate, then those between it and the authority
   */
  @Json
  public record Issued(String name, String chain, String key, long fromMillis, long untilMillis) {
    /** A third of its life is left to find out what is wrong. */
    boolean isDue(long wallMillis) {
      return wallMillis > untilMillis - (untilMillis - fromMillis) / 3;
    }

    /** Keeps the key out of logs. */
    @Override
    public String toString() {
      return "the certificate of " + name;
    }
  }

  /** What a node answers at {@code /.well-known/acme-challenge/} and the token. */
  @Json
  public record Proof(String token, String answer) {}

  /**
   * A try that failed.
   *
   * @param wish names what was asked for: when that changes, the next try does not wait
   * @param cause a {@link CertificateRequestException.Cause} as the API has it
   * @param detail what the authority or the system said, in English
   */
  @Json
  public record Failure(String wish, String cause, String detail, long wallMillis) {}

  /** Keeps the keys out of logs. */
  @Override
  public String toString() {
    return String.valueOf(issued);
  }
}
