package io.seatkeeper.server.http;

import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.server.listener.MutualTls;
import io.seatkeeper.server.listener.TlsPort;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import org.jspecify.annotations.Nullable;

/**
 * The port on which gateways reach a data node. With TLS it accepts only clients with a certificate
 * from the cluster's CAs.
 *
 * @param host the address it listens on
 * @param certificates what it speaks TLS with; null in a cluster that speaks plain text
 */
record GatewayPort(String host, int port, @Nullable PeerCertificates certificates)
    implements TlsPort {
  @Override
  public HttpServerOptions configureTls(HttpServerOptions options) {
    if (certificates != null) {
      MutualTls.configure(options.setClientAuth(ClientAuth.REQUIRED), certificates);
    }
    return options;
  }
}
