package io.seatkeeper.server.listener;

import io.seatkeeper.replication.tls.PeerCertificates;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;

/**
 * The port on which browsers reach a node over HTTPS. Phones only give pages camera access over
 * HTTPS.
 *
 * @param certificates what it shows them; it asks nobody for a certificate
 */
public record HttpsPort(String host, int port, PeerCertificates certificates) implements TlsPort {
  @Override
  public HttpServerOptions configureTls(HttpServerOptions options) {
    return options
        .setSsl(true)
        .setUseAlpn(true)
        .setKeyCertOptions(KeyCertOptions.wrap(certificates.keyManager()));
  }
}
