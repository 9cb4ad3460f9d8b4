package io.seatkeeper.server.gateway;

import io.seatkeeper.server.problem.Problem;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;

/** The nodes that a {@link ForwardedRequest} is sent to: a gateway's, or those of another cell. */
interface Upstream {
  DataNodes nodes();

  HttpClient client(TrafficClass trafficClass);

  boolean tls();

  long timeoutMillis();

  Vertx vertx();

  void setForwardedHeaders(HttpServerRequest request, HttpClientRequest upstreamRequest);

  /** The error for a request that reached no node. */
  Problem unavailable();

  void reject(HttpServerRequest request, Problem problem);

  default void countRetry() {}
}
