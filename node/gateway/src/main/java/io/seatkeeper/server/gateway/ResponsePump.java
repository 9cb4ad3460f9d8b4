package io.seatkeeper.server.gateway;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerResponse;
import java.util.function.Consumer;

/**
 * Streams a response body to the client with backpressure. Data for a disconnected client is
 * dropped silently, because thousands disconnect at once.
 */
final class ResponsePump {
  private final HttpClientResponse from;
  private final HttpServerResponse to;
  private final Consumer<Buffer> passed;
  private boolean stopped;

  /**
   * Creates a pump.
   *
   * @param passed called with each chunk after it was written
   */
  ResponsePump(HttpClientResponse from, HttpServerResponse to, Consumer<Buffer> passed) {
    this.from = from;
    this.to = to;
    this.passed = passed;
  }

  /**
   * Starts streaming.
   *
   * @param onEnd called once at the end, with true if the stream broke off
   */
  void start(Consumer<Boolean> onEnd) {
    from.handler(this::forwardChunk);
    from.endHandler(_ -> end(onEnd, false));
    from.exceptionHandler(_ -> end(onEnd, true));
  }

  /** Stops streaming, so that another handler can take over the source. */
  void stop() {
    stopped = true;
    to.drainHandler(null);
    from.resume();
  }

  private void end(Consumer<Boolean> onEnd, boolean cut) {
    if (!stopped) {
      stopped = true;
      onEnd.accept(cut);
    }
  }

  private void forwardChunk(Buffer piece) {
    if (stopped || to.ended() || to.closed()) {
      return;
    }
    var _ = to.write(piece);
    passed.accept(piece);
    if (!stopped && to.writeQueueFull()) {
      from.pause();
      to.drainHandler(_ -> from.resume());
    }
  }
}
