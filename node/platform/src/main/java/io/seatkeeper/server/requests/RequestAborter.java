package io.seatkeeper.server.requests;

import io.seatkeeper.server.requests.bodies.BodyHeaders;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.concurrent.TimeUnit;

/**
 * Aborts one request from the server side. In HTTP/1.1 this also closes the connection. In HTTP/2
 * the connection carries other people's requests, so only this one ends and no connection header is
 * sent. All code that closes a connection because of a request goes through here.
 */
public final class RequestAborter {
  /** The response is complete, and the caller need not send more (RFC 9113, 8.1). */
  private static final long NO_ERROR = 0;

  /** The response cannot be completed. */
  private static final long INTERNAL_ERROR = 2;

  /** The caller does not read the response. */
  private static final long CANCEL = 8;

  private static final long STUCK_MILLIS = TimeUnit.SECONDS.toMillis(30);

  private RequestAborter() {}

  private static boolean isMultiplexed(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_2;
  }

  /**
   * Whether to abort a request after responding, because its unread body may be large. In HTTP/2
   * even a small one would occupy one of the connection's few streams indefinitely.
   */
  static boolean shouldAbort(HttpServerRequest request) {
    return !request.isEnded()
        && (isMultiplexed(request)
            ? BodyHeaders.mayHaveBody(request)
            : BodyHeaders.mayBeLong(request));
  }

  /** Sets {@code Connection: close} in HTTP/1.1. Must precede the response. */
  static void announceClose(HttpServerRequest request) {
    if (!isMultiplexed(request)) {
      request.response().headers().set(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    }
  }

  /** Stops reading a request whose response has been written. */
  static void stopReading(HttpServerRequest request) {
    if (!isMultiplexed(request)) {
      var _ = request.connection().close();
    } else if (!request.isEnded()) {
      var _ = request.response().reset(NO_ERROR);
    }
  }

  /** Signals to the caller that a started response is incomplete. */
  public static void abortIncomplete(HttpServerRequest request) {
    var _ = request.response().reset(INTERNAL_ERROR);
  }

  /**
   * Aborts a response that the caller does not read. A graceful close could wait for ever for
   * earlier writes. On the request's loop only.
   */
  public static void abortStalled(HttpServerRequest request) {
    if (isMultiplexed(request)) {
      closeIfStuck(request.response().reset(CANCEL), request);
    } else {
      closeConnection(request);
    }
  }

  /** Closes a connection that is too stalled to accept even a reset frame. */
  private static void closeIfStuck(Future<Void> write, HttpServerRequest request) {
    Context context = Vertx.currentContext();
    if (context != null && !write.isComplete()) {
      long timer = context.owner().setTimer(STUCK_MILLIS, _ -> closeConnection(request));
      write.onComplete(_ -> context.owner().cancelTimer(timer));
    }
  }

  private static void closeConnection(HttpServerRequest request) {
    if (request.connection() instanceof ConnectionBase connection) {
      var _ = connection.channelHandlerContext().close();
    } else {
      var _ = request.connection().close();
    }
  }
}
