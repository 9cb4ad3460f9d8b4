package io.seatkeeper.server.certificate;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.certificate.CertificateRequestException.Cause;
import io.seatkeeper.server.certificate.StoredCertificate.Issued;
import io.seatkeeper.server.certificate.StoredCertificate.Proof;
import java.io.IOException;
import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Certificate;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeServerException;

/**
 * One ACME order, from the account to the certificate.
 *
 * @param replaces the certificate that it renews, which exempts it from rate limits; may be null
 */
record AcmeOrder(
    AcmeSettings settings, String accountKey, String name, @Nullable X509Certificate replaces) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Makes all nodes serve an ACME challenge. */
  @FunctionalInterface
  interface ChallengePublisher {
    void publish(Proof proof) throws InterruptedException;
  }

  /** A key for a new account: its private and its public part in base64, with a blank between. */
  static String newAccountKey() {
    KeyPair key = newKey();
    Base64.Encoder text = Base64.getEncoder();
    return text.encodeToString(key.getPrivate().getEncoded())
        + " "
        + text.encodeToString(key.getPublic().getEncoded());
  }

  /** The library's helpers would require another security provider for the whole process. */
  private static KeyPair newKey() {
    try {
      KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
      keys.initialize(new ECGenParameterSpec("secp256r1"));
      return keys.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must support P-256", e);
    }
  }

  private KeyPair accountKeyPair() throws GeneralSecurityException {
    KeyFactory keys = KeyFactory.getInstance("EC");
    String[] parts = accountKey.split(" ", 2);
    return new KeyPair(
        keys.generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(parts[1]))),
        keys.generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(parts[0]))));
  }

  Issued place(ChallengePublisher publisher, TimeSource time)
      throws CertificateRequestException, InterruptedException {
    try (AcmeConnection connection = new AcmeConnection(settings, time)) {
      try {
        return place(connection.session(), publisher);
      } catch (AcmeException e) {
        throw toException(e).withRetryAfter(connection.retryAfter());
      }
    } catch (IOException | GeneralSecurityException e) {
      throw toException(e);
    }
  }

  private Issued place(Session session, ChallengePublisher publisher)
      throws AcmeException,
          CertificateRequestException,
          GeneralSecurityException,
          IOException,
          InterruptedException {
    Order order =
        create(
            new AccountBuilder()
                .agreeToTermsOfService()
                .useKeyPair(accountKeyPair())
                .create(session));
    for (Authorization authorization : order.getAuthorizations()) {
      if (authorization.getStatus() != Status.VALID) {
        completeChallenge(authorization, publisher);
      }
    }
    return finaliseOrder(order);
  }

  /** Naming the certificate that an order replaces exempts it from rate limits (RFC 9773). */
  private Order create(Account account) throws AcmeException {
    if (replaces != null) {
      try {
        return account.newOrder().domain(name).replaces(replaces).create();
      } catch (AcmeServerException e) {
        // The last two are how authorities reject a certificate that they cannot match.
        if (!e.getType()
            .toString()
            .matches(".*:(alreadyReplaced|conflict|malformed|unauthorized)")) {
          throw e;
        }
      }
    }
    return account.newOrder().domain(name).create();
  }

  private static void completeChallenge(Authorization authorization, ChallengePublisher publisher)
      throws AcmeException, CertificateRequestException, InterruptedException {
    Http01Challenge challenge =
        authorization
            .findChallenge(Http01Challenge.class)
            .orElseThrow(() ->
                new CertificateRequestException(Cause.AUTHORITY, "It takes no proof on port 80."));
    publisher.publish(new Proof(challenge.getToken(), challenge.getAuthorization()));
    challenge.trigger();
    if (challenge.waitForCompletion(TIMEOUT) != Status.VALID) {
      throw toException(challenge.getError());
    }
  }

  private Issued finaliseOrder(Order order)
      throws AcmeException,
          CertificateRequestException,
          GeneralSecurityException,
          IOException,
          InterruptedException {
    KeyPair key = newKey();
    order.waitUntilReady(TIMEOUT);
    order.execute(key);
    if (order.waitForCompletion(TIMEOUT) != Status.VALID) {
      throw toException(order.getError());
    }
    Certificate certificate = order.getCertificate();
    certificate.download();
    StringWriter chain = new StringWriter();
    certificate.writeCertificate(chain);
    X509Certificate leaf = certificate.getCertificate();
    String lines =
        Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key.getPrivate().getEncoded());
    return new Issued(
        name,
        chain.toString(),
        "-----BEGIN PRIVATE KEY-----\n" + lines + "\n-----END PRIVATE KEY-----\n",
        leaf.getNotBefore().toInstant().toEpochMilli(),
        leaf.getNotAfter().toInstant().toEpochMilli());
  }

  private static CertificateRequestException toException(Exception e) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Object detail =
        e instanceof AcmeServerException error
            ? error.getProblem()
            : Objects.requireNonNullElse(e.getCause(), e);
    return new CertificateRequestException(Cause.AUTHORITY, detail.toString());
  }

  private static CertificateRequestException toException(Optional<Problem> error) {
    return error
        .map(CertificateRequestException::of)
        .orElseGet(() -> new CertificateRequestException(Cause.AUTHORITY, "It gave no reason."));
  }

  /** Keeps the key out of logs. */
  @Override
  public String toString() {
    return "an order for " + name;
  }
}
