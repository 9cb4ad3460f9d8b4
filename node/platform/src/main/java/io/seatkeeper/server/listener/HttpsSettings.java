package io.seatkeeper.server.listener;

import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFileException;
import io.seatkeeper.server.metrics.MetricRegistry;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Settings for a node that serves HTTPS itself.
 *
 * @param port where, on the address of the plain port
 * @param certificate a PEM file: the node's certificate, then those between it and a CA
 * @param key its private key, PKCS#8, not encrypted
 */
public record HttpsSettings(int port, Path certificate, Path key) implements HttpsSource {
  /** The default port. */
  public static final int PORT = 8443;

  public static final String EXPIRY = "https.certificate.expiry.timestamp.seconds";
  public static final String EXPIRY_HELP = "Expiry of the HTTPS certificate";

  @Override
  public void registerExpiryMetric(PeerCertificates certificates, MetricRegistry metricRegistry) {
    metricRegistry.gauge(
        EXPIRY, EXPIRY_HELP, () -> certificates.firstExpiry().toEpochMilli() / 1000.0);
  }

  @Override
  public PeerCertificates loadCertificates() throws IOException {
    try {
      return PeerCertificates.ofServer(certificate, key);
    } catch (TlsFileException e) {
      throw new IOException("'http.tls': " + e.getMessage(), e);
    }
  }
}
