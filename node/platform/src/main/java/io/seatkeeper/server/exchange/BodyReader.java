package io.seatkeeper.server.exchange;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Consumer;

/** Reads a request body, or responds with an error. */
final class BodyReader {
  private final Exchange exchange;
  private final BodyBuffer bodyBuffer;
  private final Consumer<List<byte[]>> whenRead;
  private final long beganNanos;
  private boolean over;

  BodyReader(Exchange exchange, BodyBuffer bodyBuffer, Consumer<List<byte[]>> whenRead) {
    this.exchange = exchange;
    this.bodyBuffer = bodyBuffer;
    this.whenRead = whenRead;
    this.beganNanos = EventLoopMailbox.nanos();
  }

  void start() {
    HttpServerRequest request = exchange.request();
    exchange.loop().reading(this);
    request.handler(this::chunk);
    request.endHandler(_ -> end());
    request.exceptionHandler(_ -> broken());
  }

  long beganNanos() {
    return beganNanos;
  }

  void giveUp() {
    fail(
        Problem.of(
            ProblemCode.BODY_SLOW, "The body took too long to arrive. Send the request again."));
  }

  private void chunk(Buffer chunk) {
    Problem problem = over ? null : bodyBuffer.add(chunk);
    if (problem != null) {
      fail(problem);
    }
  }

  private void end() {
    if (over) {
      return;
    }
    List<byte[]> whole = bodyBuffer.pieces();
    release();
    whenRead.accept(whole);
  }

  private void broken() {
    fail(
        Problem.of(
            ProblemCode.BODY_INCOMPLETE,
            "The body did not arrive completely. Send the request again."));
  }

  private void fail(Problem problem) {
    if (!over) {
      release();
      exchange.refuse(problem);
    }
  }

  private void release() {
    over = true;
    exchange.loop().read(this);
    bodyBuffer.release();
  }
}
