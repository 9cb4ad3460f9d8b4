package io.seatkeeper.server.listener;

import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.server.metrics.MetricRegistry;
import java.io.IOException;

/** The port and the certificate files of an HTTPS listener. */
public interface HttpsSource {
  int port();

  /**
   * Loads the files and watches them for changes.
   *
   * @throws IOException if they are invalid
   */
  PeerCertificates loadCertificates() throws IOException;

  void registerExpiryMetric(PeerCertificates certificates, MetricRegistry metricRegistry);
}
