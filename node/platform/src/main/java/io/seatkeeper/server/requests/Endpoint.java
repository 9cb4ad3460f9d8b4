package io.seatkeeper.server.requests;

/** Handles the requests of a route. */
@FunctionalInterface
public interface Endpoint {
  /**
   * Responds exactly once, now or later. Runs on an event loop and must not block. Exceptions
   * become error responses.
   */
  void handle(Exchange exchange);

  /** Creates an endpoint that runs on a virtual thread and may block. */
  static Endpoint blocking(Blocking body) {
    return new Offloaded(body);
  }

  /** Exposes its handler, so that another endpoint can call several on one thread. */
  record Offloaded(Blocking body) implements Endpoint {
    @Override
    public void handle(Exchange exchange) {
      exchange.offload(() -> body.respond(exchange), exchange::respond);
    }
  }

  @FunctionalInterface
  interface Blocking {
    /** Returns the response. Exceptions become error responses. */
    ApiResponse respond(Exchange exchange) throws Exception;
  }
}
