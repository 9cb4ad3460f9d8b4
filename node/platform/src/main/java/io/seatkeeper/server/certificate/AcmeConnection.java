package io.seatkeeper.server.certificate;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.retry.RetryAfter;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JSON;

/** A session with the certificate authority that remembers its last {@code Retry-After}. */
final class AcmeConnection implements AutoCloseable {
  private final TimeSource time;
  private final HttpClient client;
  private final Session session;
  private Duration retryAfter = Duration.ZERO;

  /** The CA's suggested renewal window. */
  record Window(Instant start, Instant end) {}

  AcmeConnection(AcmeSettings settings, TimeSource time)
      throws IOException, GeneralSecurityException {
    this.time = time;
    this.client = newHttpClient(settings);
    this.session = new Session(settings.directory(), new Provider());
  }

  Session session() {
    return session;
  }

  /** The last response's {@code Retry-After} delay; zero if it had none. */
  Duration retryAfter() {
    return retryAfter;
  }

  /** Reads a certificate's renewal information (ARI, RFC 9773); empty if the authority has none. */
  Optional<Window> renewalWindow(X509Certificate certificate) throws AcmeException, IOException {
    Optional<URL> base = session.resourceUrlOptional(Resource.RENEWAL_INFO);
    if (base.isEmpty()) {
      return Optional.empty();
    }
    String path = base.get().toString().replaceFirst("/?$", "/");
    URL url = URI.create(path + AcmeUtils.getRenewalUniqueIdentifier(certificate)).toURL();
    try (Connection connection = session.connect()) {
      connection.sendRequest(url, session, null);
      JSON window = connection.readJsonResponse().get("suggestedWindow").asObject();
      return Optional.of(
          new Window(window.get("start").asInstant(), window.get("end").asInstant()));
    }
  }

  /** The library reports the header only for rate limits, and not for an outage. */
  private final class Provider extends GenericAcmeProvider {
    @Override
    public HttpClient createHttpClient(NetworkSettings unused) {
      return client;
    }

    @Override
    public Connection connect(URI server, NetworkSettings network, HttpClient http) {
      return new DefaultConnection(createHttpConnector(network, http)) {
        @Override
        public void close() {
          if (lastResponse != null) {
            String header = lastResponse.headers().firstValue(RetryAfter.HEADER).orElse(null);
            retryAfter = RetryAfter.parse(header, time.instant());
          }
          super.close();
        }
      };
    }
  }

  private static HttpClient newHttpClient(AcmeSettings settings)
      throws IOException, GeneralSecurityException {
    HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(30));
    Path file = settings.authorities();
    if (file == null) {
      return client.build();
    }
    KeyStore trustStore = KeyStore.getInstance(KeyStore.getDefaultType());
    trustStore.load(null, null);
    try (InputStream pem = Files.newInputStream(file)) {
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        trustStore.setCertificateEntry("authority-" + trustStore.size(), certificate);
      }
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trustStore);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    return client.sslContext(tls).build();
  }

  @Override
  public void close() {
    client.close();
  }
}
