package io.seatkeeper.server.requests;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.bodies.BodyBuffer;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Consumer;

/** Reads a request body, or responds with an error. */
public final class BodyReader {
  private final Exchange exchange;
  private final BodyBuffer bodyBuffer;
  private final Consumer<List<byte[]>> whenRead;
  private final long beganNanos;
  private boolean finished;

  public BodyReader(Exchange exchange, BodyBuffer bodyBuffer, Consumer<List<byte[]>> whenRead) {
    this.exchange = exchange;
    this.bodyBuffer = bodyBuffer;
    this.whenRead = whenRead;
    this.beganNanos = EventLoopMailbox.nanos();
  }

  public void start() {
    HttpServerRequest request = exchange.request();
    exchange.loop().addBodyReader(this);
    request.handler(this::onChunk);
    request.endHandler(_ -> onEnd());
    request.exceptionHandler(_ -> onError());
  }

  long beganNanos() {
    return beganNanos;
  }

  void timeOut() {
    fail(
        Problem.of(
            ProblemCode.BODY_SLOW, "The body took too long to arrive. Send the request again."));
  }

  private void onChunk(Buffer chunk) {
    Problem problem = finished ? null : bodyBuffer.add(chunk);
    if (problem != null) {
      fail(problem);
    }
  }

  private void onEnd() {
    if (finished) {
      return;
    }
    List<byte[]> chunks = bodyBuffer.chunks();
    release();
    whenRead.accept(chunks);
  }

  private void onError() {
    fail(
        Problem.of(
            ProblemCode.BODY_INCOMPLETE,
            "The body did not arrive completely. Send the request again."));
  }

  private void fail(Problem problem) {
    if (!finished) {
      release();
      exchange.reject(problem);
    }
  }

  private void release() {
    finished = true;
    exchange.loop().removeBodyReader(this);
    bodyBuffer.release();
  }
}
