package io.seatkeeper.server.gateway;

import io.seatkeeper.server.budget.BodyBudget;
import io.seatkeeper.server.network.UploadLimits;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.bodies.BodyBuffer;
import io.seatkeeper.server.requests.bodies.BodyHeaders;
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
  private static final Pattern IMPORT =
      Pattern.compile(
          "/v1/charts/[^/]+(/drawing)?|/v1/drawings/preview|/v1/events/[^/]+/"
              + "(guest-imports|guest-lists|code-lists/[^/]+/(import|codes))");

  /** Imports below 10 MB (at most this many digits) are forwarded uncompressed. */
  private static final int PLAIN_DIGITS = 7;

  private final HttpServerRequest request;
  private final BodyBuffer bodyBuffer;
  private boolean finished;

  BodyCollector(HttpServerRequest request, BodyBudget budget) {
    this.request = request;
    int maxBytes =
        isImport(request) ? UploadLimits.MAX_DRAWING_BYTES : RequestBody.DEFAULT_MAX_BYTES;
    this.bodyBuffer =
        shouldCompress(request) || BodyBuffer.isGzipped(request)
            ? BodyBuffer.compressed(request, maxBytes, budget)
            : new BodyBuffer(maxBytes, budget);
  }

  private static boolean isImport(HttpServerRequest request) {
    return IMPORT.matcher(String.valueOf(request.path())).matches();
  }

  /** Whether the gateway compresses the request's body. */
  static boolean shouldCompress(HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return isImport(request)
        && BodyHeaders.mayHaveBody(request)
        && !BodyBuffer.isGzipped(request)
        && (length == null || length.length() > PLAIN_DIGITS);
  }

  /** Buffers the body, then calls exactly one of the callbacks. */
  void collect(
      Vertx vertx,
      long millis,
      Consumer<Buffer> onBody,
      Consumer<Problem> onReject,
      Runnable onDisconnect) {
    long timer =
        vertx.setTimer(
            millis,
            _ ->
                rejectOnce(
                    onReject,
                    Problem.of(
                        ProblemCode.BODY_SLOW,
                        "The body took more than " + millis + " ms. Send it faster.")));
    request.exceptionHandler(_ -> {
      vertx.cancelTimer(timer);
      if (!finished) {
        finished = true;
        onDisconnect.run();
      }
    });
    request.handler(chunk -> add(chunk, onReject));
    request.endHandler(_ -> {
      vertx.cancelTimer(timer);
      if (!finished) {
        finished = true;
        onBody.accept(Buffer.buffer(BodyBuffer.concatenate(bodyBuffer.chunks())));
      }
    });
  }

  private void add(Buffer chunk, Consumer<Problem> onReject) {
    Problem problem = finished ? null : bodyBuffer.add(chunk);
    if (problem != null) {
      rejectOnce(onReject, problem);
    }
  }

  private void rejectOnce(Consumer<Problem> onReject, Problem problem) {
    if (!finished) {
      finished = true;
      onReject.accept(problem);
    }
  }

  void release() {
    bodyBuffer.release();
  }
}
