package io.seatkeeper.server.listener;

import io.seatkeeper.replication.tls.PeerCertificates;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TCPSSLOptions;
import io.vertx.core.net.TrustOptions;

/** The TLS settings of both ends of a connection between a gateway and a data node. */
public final class MutualTls {
  private MutualTls() {}

  /**
   * Enables TLS with the cluster's certificates. Handshakes run on worker threads: a process's
   * first one takes half a second, for which an event loop would serve no buyer.
   */
  public static void configure(TCPSSLOptions options, PeerCertificates certificates) {
    options
        .setSsl(true)
        .setSslEngineOptions(new JdkSSLEngineOptions().setUseWorkerThread(true))
        .setKeyCertOptions(KeyCertOptions.wrap(certificates.keyManager()))
        .setTrustOptions(TrustOptions.wrap(certificates.trustManager()));
  }
}
