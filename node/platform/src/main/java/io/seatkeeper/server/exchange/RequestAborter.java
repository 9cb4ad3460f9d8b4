package io.seatkeeper.server.exchange;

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
  /** The caller has its whole answer, and need not send more (RFC 9113, 8.1). */
  private static final long NO_ERROR = 0;

  /** The answer cannot go on. */
  private static final long INTERNAL_ERROR = 2;

  /** Nobody reads the answer. */
  private static final long CANCEL = 8;

  private static final long STUCK_MILLIS = TimeUnit.SECONDS.toMillis(30);

  private RequestAborter() {}

  private static boolean isShared(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_2;
  }

  /**
   * Whether the rest of a request is not waited for once it is answered: there may be much of it.
   * In HTTP/2 a short rest, too, would take one of the connection's few places for as long as its
   * caller likes.
   */
  static boolean isDue(HttpServerRequest request) {
    return !request.isEnded()
        && (isShared(request) ? BodyHeaders.mayCome(request) : BodyHeaders.mayBeLong(request));
  }

  /** Says, before the answer begins, that nothing else is answered where it is the last. */
  static void announce(HttpServerRequest request) {
    if (!isShared(request)) {
      request.response().headers().set(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    }
  }

  /** Reads no more of a request whose answer is written. */
  static void stopReading(HttpServerRequest request) {
    if (!isShared(request)) {
      var _ = request.connection().close();
    } else if (!request.isEnded()) {
      var _ = request.response().reset(NO_ERROR);
    }
  }

  /** Lets the caller see that an answer which has begun stays incomplete. */
  public static void breakOff(HttpServerRequest request) {
    var _ = request.response().reset(INTERNAL_ERROR);
  }

  /**
   * Cuts an answer off whose caller does not read it. An orderly end would wait for what was
   * written before to be read, which may be for ever. On the request's loop only.
   */
  public static void cutOff(HttpServerRequest request) {
    if (isShared(request)) {
      closeUnless(request.response().reset(CANCEL), request);
    } else {
      close(request);
    }
  }

  /** A connection that does not even take the few bytes of a reset is read by nobody. */
  private static void closeUnless(Future<Void> taken, HttpServerRequest request) {
    Context context = Vertx.currentContext();
    if (context != null && !taken.isComplete()) {
      long timer = context.owner().setTimer(STUCK_MILLIS, _ -> close(request));
      taken.onComplete(_ -> context.owner().cancelTimer(timer));
    }
  }

  private static void close(HttpServerRequest request) {
    if (request.connection() instanceof ConnectionBase connection) {
      var _ = connection.channelHandlerContext().close();
    } else {
      var _ = request.connection().close();
    }
  }
}
