package io.seatkeeper.server.certificate;

import io.seatkeeper.server.certificate.CertificateRequestException.Cause;
import io.seatkeeper.server.certificate.StoredCertificate.Issued;
import io.seatkeeper.server.certificate.StoredCertificate.Proof;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Certificate;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** One ACME order, from the account to the certificate. */
record AcmeOrder(AcmeSettings settings, String accountKey, String name) {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Has all nodes answer a proof from now on. */
  @FunctionalInterface
  interface Prover {
    void show(Proof proof) throws InterruptedException;
  }

  /** A key for a new account: its private and its public part in base64, with a blank between. */
  static String newAccountKey() {
    KeyPair key = newKey();
    Base64.Encoder text = Base64.getEncoder();
    return text.encodeToString(key.getPrivate().getEncoded())
        + " "
        + text.encodeToString(key.getPublic().getEncoded());
  }

  /** The library's own helpers would want another provider of security for the whole process. */
  private static KeyPair newKey() {
    try {
      KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
      keys.initialize(new ECGenParameterSpec("secp256r1"));
      return keys.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must support P-256", e);
    }
  }

  private KeyPair account() throws GeneralSecurityException {
    KeyFactory keys = KeyFactory.getInstance("EC");
    String[] parts = accountKey.split(" ", 2);
    return new KeyPair(
        keys.generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(parts[1]))),
        keys.generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(parts[0]))));
  }

  Issued place(Prover prover) throws CertificateRequestException, InterruptedException {
    try (HttpClient client = client()) {
      Order order =
          new AccountBuilder()
              .agreeToTermsOfService()
              .useKeyPair(account())
              .create(session(client))
              .newOrder()
              .domain(name)
              .create();
      for (Authorization authorization : order.getAuthorizations()) {
        if (authorization.getStatus() != Status.VALID) {
          prove(authorization, prover);
        }
      }
      return finish(order);
    } catch (AcmeServerException e) {
      throw new CertificateRequestException(Cause.AUTHORITY, e.getProblem().toString());
    } catch (AcmeException | IOException | GeneralSecurityException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw new CertificateRequestException(
          Cause.AUTHORITY, String.valueOf(Objects.requireNonNullElse(e.getCause(), e)));
    }
  }

  private static void prove(Authorization authorization, Prover prover)
      throws AcmeException, CertificateRequestException, InterruptedException {
    Http01Challenge challenge =
        authorization
            .findChallenge(Http01Challenge.class)
            .orElseThrow(
                () ->
                    new CertificateRequestException(
                        Cause.AUTHORITY, "It takes no proof on port 80."));
    prover.show(new Proof(challenge.getToken(), challenge.getAuthorization()));
    challenge.trigger();
    if (challenge.waitForCompletion(PATIENCE) != Status.VALID) {
      throw fault(challenge.getError());
    }
  }

  private Issued finish(Order order)
      throws AcmeException,
          CertificateRequestException,
          GeneralSecurityException,
          IOException,
          InterruptedException {
    KeyPair key = newKey();
    order.waitUntilReady(PATIENCE);
    order.execute(key);
    if (order.waitForCompletion(PATIENCE) != Status.VALID) {
      throw fault(order.getError());
    }
    Certificate certificate = order.getCertificate();
    certificate.download();
    StringWriter chain = new StringWriter();
    certificate.writeCertificate(chain);
    X509Certificate own = certificate.getCertificate();
    String lines =
        Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key.getPrivate().getEncoded());
    return new Issued(
        name,
        chain.toString(),
        "-----BEGIN PRIVATE KEY-----\n" + lines + "\n-----END PRIVATE KEY-----\n",
        own.getNotBefore().toInstant().toEpochMilli(),
        own.getNotAfter().toInstant().toEpochMilli());
  }

  private static CertificateRequestException fault(Optional<Problem> said) {
    return said.map(CertificateRequestException::of)
        .orElseGet(() -> new CertificateRequestException(Cause.AUTHORITY, "It gave no reason."));
  }

  private Session session(HttpClient client) {
    return new Session(
        settings.directory(),
        new GenericAcmeProvider() {
          @Override
          public HttpClient createHttpClient(NetworkSettings unused) {
            return client;
          }
        });
  }

  private HttpClient client() throws IOException, GeneralSecurityException {
    HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(30));
    Path file = settings.authorities();
    if (file == null) {
      return client.build();
    }
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream pem = Files.newInputStream(file)) {
      for (var each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        trusted.setCertificateEntry("authority-" + trusted.size(), each);
      }
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    return client.sslContext(tls).build();
  }

  /** Keeps the key out of logs. */
  @Override
  public String toString() {
    return "an order for " + name;
  }
}
