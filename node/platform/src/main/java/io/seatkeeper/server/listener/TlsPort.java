package io.seatkeeper.server.listener;

import io.vertx.core.http.HttpServerOptions;

/** An additional port that accepts the same requests over TLS. */
public interface TlsPort {
  String host();

  int port();

  /** The options of plain HTTP, with what this port adds. */
  HttpServerOptions configureTls(HttpServerOptions options);
}
