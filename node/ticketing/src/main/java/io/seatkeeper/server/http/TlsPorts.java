package io.seatkeeper.server.http;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFileException;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.listener.HttpsAddress;
import io.seatkeeper.server.listener.HttpsPort;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.listener.TlsPort;
import io.seatkeeper.server.metrics.MetricRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The additional ports of a data node, with the certificates that they present. */
record TlsPorts(List<TlsPort> ports, List<PeerCertificates> certificates, HttpsAddress https)
    implements AutoCloseable {
  /**
   * Reads the certificates, and goes on watching their files.
   *
   * @throws IOException when they are not right
   */
  static TlsPorts open(ServerConfig config, MetricRegistry metricRegistry) throws IOException {
    List<TlsPort> ports = new ArrayList<>();
    List<PeerCertificates> certificates = new ArrayList<>();
    ClusterConfig cluster = config.node().cluster();
    if (cluster != null && config.gatewayPort() > 0) {
      PeerCertificates gatewayCertificates = loadGatewayCertificates(cluster.tls());
      if (gatewayCertificates != null) {
        certificates.add(gatewayCertificates);
      }
      ports.add(new GatewayPort(cluster.listenHost(), config.gatewayPort(), gatewayCertificates));
    }
    HttpsSettings settings = config.https();
    if (settings == null) {
      return new TlsPorts(ports, certificates, HttpsAddress.NONE);
    }
    try {
      PeerCertificates httpsCertificates = settings.loadCertificates();
      certificates.add(httpsCertificates);
      ports.add(new HttpsPort(config.host(), settings.port(), httpsCertificates));
      settings.registerExpiryMetric(httpsCertificates, metricRegistry);
      return new TlsPorts(
          ports,
          certificates,
          HttpsAddress.of(settings.port(), httpsCertificates, config.node().time()));
    } catch (IOException e) {
      certificates.forEach(PeerCertificates::close);
      throw e;
    }
  }

  static @Nullable PeerCertificates loadGatewayCertificates(@Nullable TlsFiles files)
      throws IOException {
    try {
      return files == null ? null : PeerCertificates.open(files);
    } catch (TlsFileException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void close() {
    certificates.forEach(PeerCertificates::close);
  }
}
