package io.seatkeeper.server.listener;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.replication.tls.PeerCertificates;
import org.jspecify.annotations.Nullable;

/** Where a node or gateway serves HTTPS itself. */
@FunctionalInterface
public interface HttpsAddress {
  HttpsAddress NONE = _ -> null;

  /**
   * The origin for a client that knows the process by a host name; null while there is no valid
   * certificate. Does not block.
   */
  @Nullable String originFor(String host);

  /** The address of a port with the operator's own certificate. */
  static HttpsAddress of(int port, PeerCertificates certificates, TimeSource time) {
    return host ->
        certificates.firstExpiry().toEpochMilli() > time.millis() ? origin(host, port) : null;
  }

  static String origin(String host, int port) {
    return "https://" + host + (port == 443 ? "" : ":" + port);
  }
}
