package io.seatkeeper.server.listener;

import io.seatkeeper.replication.tls.PeerCertificates;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;

/**
 * Where browsers reach a node over HTTPS. Phones give pages their camera only there.
 *
 * @param certificates what it shows them; it asks nobody for a certificate
 */
public record HttpsPort(String host, int port, PeerCertificates certificates) implements TlsPort {
  @Override
  public HttpServerOptions secured(HttpServerOptions options) {
    return options
        .setSsl(true)
        .setUseAlpn(true)
        .setKeyCertOptions(KeyCertOptions.wrap(certificates.keyManager()));
  }
}
