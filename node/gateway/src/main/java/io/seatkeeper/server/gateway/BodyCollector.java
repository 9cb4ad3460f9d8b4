package io.seatkeeper.server.gateway;

import io.seatkeeper.server.budget.BodyBudget;
import io.seatkeeper.server.exchange.BodyBuffer;
import io.seatkeeper.server.exchange.BodyHeaders;
import io.seatkeeper.server.network.UploadLimits;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.route.RequestBody;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Buffers a whole request body, so that it can be resent to another data node if one is lost.
 *
 * <p>{@link #release} returns its share of the budget for all bodies.
 */
final class BodyCollector {
  private static final Pattern DRAWING =
      Pattern.compile("/v1/charts/[^/]+(/drawing)?|/v1/drawings/preview");

  /**
   * Drawings below 10 MB (at most this many digits) are forwarded uncompressed: data nodes of
   * earlier builds accept nothing else.
   */
  private static final int PLAIN_DIGITS = 7;

  private final HttpServerRequest request;
  private final BodyBuffer bodyBuffer;
  private boolean over;

  BodyCollector(HttpServerRequest request, BodyBudget budget) {
    this.request = request;
    int mostBytes =
        isDrawing(request) ? UploadLimits.MAX_DRAWING_BYTES : RequestBody.DEFAULT_MAX_BYTES;
    this.bodyBuffer =
        packs(request) || BodyBuffer.isPacked(request)
            ? BodyBuffer.packed(request, mostBytes, budget)
            : new BodyBuffer(mostBytes, budget);
  }

  private static boolean isDrawing(HttpServerRequest request) {
    return DRAWING.matcher(String.valueOf(request.path())).matches();
  }

  /** Whether the gateway compresses the request's body. */
  static boolean packs(HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return isDrawing(request)
        && BodyHeaders.mayCome(request)
        && !BodyBuffer.isPacked(request)
        && (length == null || length.length() > PLAIN_DIGITS);
  }

  /** Buffers the body, then calls exactly one of the callbacks. */
  void collect(
      Vertx vertx, long millis, Consumer<Buffer> whole, Consumer<Problem> refuse, Runnable left) {
    long timer =
        vertx.setTimer(
            millis,
            _ ->
                end(
                    refuse,
                    Problem.of(
                        ProblemCode.BODY_SLOW,
                        "The body took more than " + millis + " ms. Send it faster.")));
    request.exceptionHandler(
        _ -> {
          vertx.cancelTimer(timer);
          if (!over) {
            over = true;
            left.run();
          }
        });
    request.handler(chunk -> add(chunk, refuse));
    request.endHandler(
        _ -> {
          vertx.cancelTimer(timer);
          if (!over) {
            over = true;
            whole.accept(Buffer.buffer(BodyBuffer.joined(bodyBuffer.pieces())));
          }
        });
  }

  private void add(Buffer chunk, Consumer<Problem> refuse) {
    Problem problem = over ? null : bodyBuffer.add(chunk);
    if (problem != null) {
      end(refuse, problem);
    }
  }

  private void end(Consumer<Problem> refuse, Problem problem) {
    if (!over) {
      over = true;
      refuse.accept(problem);
    }
  }

  void release() {
    bodyBuffer.release();
  }
}
