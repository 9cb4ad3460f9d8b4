package io.seatkeeper.server.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.RequestAborter;
import io.seatkeeper.server.requests.ResponseWriter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A request being forwarded to a data node, with failover if that node is lost. Confined to the
 * request's event loop.
 *
 * <p>A request that may already have been executed is only retried on another node if it is
 * idempotent: reads, idempotent methods, and requests with an idempotency key.
 */
final class ForwardedRequest {
  private static final int MAX_ATTEMPTS = 3;
  static final long CHECK_MILLIS = 250;
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;
  private static final int TOO_MANY = 429;
  private static final int MAX_PROBLEM_BYTES = 16 * 1024;
  private static final Set<HttpMethod> SAFE =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
  private static final Set<HttpMethod> IDEMPOTENT = Set.of(HttpMethod.PUT, HttpMethod.DELETE);
  private static final String IDEMPOTENCY_KEY = "idempotency-key";

  private final Upstream target;
  private final FeedMultiplexer feedMultiplexer;
  private final HttpServerRequest request;
  private final TrafficClass trafficClass;
  private final @Nullable String changedEvent;
  private final @Nullable Buffer body;
  private final CompletionListener listener;
  private final long beganNanos = EventLoopMailbox.nanos();
  private final Set<DataNode> tried = new HashSet<>();
  private @Nullable DataNode node;
  private @Nullable HttpClientRequest current;
  private boolean uncertain;
  private boolean timedOut;
  private boolean clientGone;
  private boolean finished;

  interface CompletionListener {
    /** Called when the response's head is sent to the client. */
    void onResponse(int status);

    /** Called when nothing is in flight for the request any more. */
    void onEnded();
  }

  ForwardedRequest(
      Upstream target,
      FeedMultiplexer feedMultiplexer,
      HttpServerRequest request,
      @Nullable Buffer body,
      CompletionListener listener) {
    this.target = target;
    this.feedMultiplexer = feedMultiplexer;
    this.request = request;
    this.trafficClass = TrafficClass.of(request);
    this.changedEvent = LeaderCache.changedEvent(request.method(), request.path());
    this.body = body;
    this.listener = listener;
  }

  void start() {
    request.response().closeHandler(_ -> onClientClosed());
    runStep(this::tryNextNode);
  }

  /** Runs a step unless the request has ended. An exception ends it with an error. */
  private void runStep(Runnable next) {
    if (finished) {
      return;
    }
    try {
      next.run();
    } catch (RuntimeException e) {
      fail(Problems.of(e));
    }
  }

  private void fail(Problem problem) {
    HttpClientRequest pendingRequest = current;
    HttpServerResponse response = request.response();
    if (response.headWritten()) {
      RequestAborter.abortIncomplete(request);
    } else {
      listener.onResponse(problem.status());
      target.reject(request, problem);
    }
    end();
    if (pendingRequest != null) {
      var _ = pendingRequest.reset();
    }
  }

  private void end() {
    finished = true;
    releaseNode();
    listener.onEnded();
  }

  private void releaseNode() {
    DataNode pendingNode = node;
    if (pendingNode != null) {
      node = null;
      pendingNode.onRequestEnded(trafficClass);
    }
    current = null;
  }

  /**
   * The client has disconnected or has its response. A write still runs, and counts as in flight
   * until the data node responds.
   */
  private void onClientClosed() {
    clientGone = true;
    HttpClientRequest pendingRequest = current;
    HttpServerResponse response = request.response();
    if (pendingRequest != null && !response.ended() && (isSafeMethod() || response.headWritten())) {
      var _ = pendingRequest.reset();
    }
  }

  private boolean isSafeMethod() {
    return SAFE.contains(request.method());
  }

  private @Nullable DataNode chooseNode() {
    DataNode leader =
        changedEvent == null || !tried.isEmpty()
            ? null
            : target.nodes().leaders().preferredLeader(changedEvent, request.path());
    return leader != null ? leader : target.nodes().chooseLeastBusy(trafficClass, tried);
  }

  private void updateLeaderCache(DataNode responder, HttpClientResponse upstream) {
    if (changedEvent == null) {
      return;
    }
    if (upstream.statusCode() == UNAVAILABLE) {
      target.nodes().leaders().recordRejection(changedEvent, responder);
    } else if (upstream.headers().contains(ResponseWriter.LEADER)) {
      target.nodes().leaders().recordLeader(changedEvent, responder);
    }
  }

  private void tryNextNode() {
    DataNode next =
        tried.size() < MAX_ATTEMPTS && !hasPassed(beganNanos, target.timeoutMillis())
            ? chooseNode()
            : null;
    if (clientGone) {
      end();
      return;
    }
    if (next == null) {
      failWithoutRetry();
      return;
    }
    if (!tried.isEmpty()) {
      target.countRetry();
    }
    tried.add(next);
    node = next;
    next.onRequestStarted(trafficClass);
    target
        .client(trafficClass)
        .request(next.requestOptions(request.method(), request.uri(), target.tls()))
        .onSuccess(upstreamRequest -> runStep(() -> send(next, upstreamRequest)))
        .onFailure(_ ->
            runStep(() -> {
              // Nothing was sent: another node may have it, whatever it is.
              next.markSuspect();
              releaseNode();
              tryNextNode();
            }));
  }

  private static boolean hasPassed(long sinceNanos, long millis) {
    return EventLoopMailbox.nanos() - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Only a node that passes its health checks can still be working on a long request. */
  private long timeoutMillisOf(DataNode responder) {
    return responder.isDown()
        ? target.timeoutMillis()
        : trafficClass.timeoutMillis(target.timeoutMillis());
  }

  /** A crashed machine closes no connections, so its requests would wait for their timeout. */
  private boolean canFailOver(DataNode from) {
    return from.isDown()
        && isRepeatable()
        && tried.size() < MAX_ATTEMPTS
        && target.nodes().chooseLeastBusy(trafficClass, tried) != null;
  }

  private boolean isRepeatable() {
    return isSafeMethod()
        || IDEMPOTENT.contains(request.method())
        || request.headers().contains(IDEMPOTENCY_KEY);
  }

  private void send(DataNode to, HttpClientRequest pendingRequest) {
    current = pendingRequest;
    // What goes wrong is heard where the answer is awaited; without this it is logged, too.
    pendingRequest.exceptionHandler(_ -> {});
    if (clientGone) {
      end();
      var _ = pendingRequest.reset();
      return;
    }
    target.setForwardedHeaders(request, pendingRequest);
    long sentNanos = EventLoopMailbox.nanos();
    long timer =
        target
            .vertx()
            .setPeriodic(
                Math.min(CHECK_MILLIS, target.timeoutMillis()),
                _ -> {
                  timedOut = hasPassed(sentNanos, timeoutMillisOf(to));
                  if (timedOut || canFailOver(to)) {
                    var _ = pendingRequest.reset();
                  }
                });
    (body == null ? pendingRequest.send() : pendingRequest.send(body))
        .onSuccess(upstream -> {
          target.vertx().cancelTimer(timer);
          updateLeaderCache(to, upstream);
          runStep(() -> onResponse(upstream));
        })
        .onFailure(_ -> {
          target.vertx().cancelTimer(timer);
          runStep(() -> onNodeLost(to));
        });
  }

  private void onNodeLost(DataNode responder) {
    releaseNode();
    if (!clientGone && !timedOut) {
      responder.markSuspect();
    }
    uncertain |= !isSafeMethod();
    if (clientGone) {
      end();
    } else if (isRepeatable() && !timedOut) {
      tryNextNode();
    } else {
      failWithoutRetry();
    }
  }

  private void failWithoutRetry() {
    Problem problem =
        uncertain
            ? Problem.of(
                ProblemCode.OUTCOME_UNKNOWN,
                "The data node was lost before it responded, so the request may or may not have"
                    + " been executed. Retry with the same idempotency key: it will be executed"
                    + " only once.")
            : target.unavailable();
    listener.onResponse(problem.status());
    target.reject(request, problem);
    end();
  }

  private void onResponse(HttpClientResponse upstream) {
    DataNode responder = node;
    if (responder != null
        && upstream.statusCode() == UNAVAILABLE
        && target.nodes().chooseLeastBusy(trafficClass, tried) != null
        && hasSmallBody(upstream)) {
      upstream
          .body()
          .onSuccess(problem -> runStep(() -> onUnavailable(upstream, problem)))
          .onFailure(_ -> runStep(() -> onNodeLost(responder)));
      return;
    }
    relayResponse(upstream);
  }

  private void onUnavailable(HttpClientResponse upstream, Buffer problem) {
    releaseNode();
    if (shouldRetryElsewhere(problem) && !clientGone) {
      tryNextNode();
    } else {
      relayResponse(upstream, problem);
    }
  }

  /** One node's rejection does not show whether a previously lost node executed the request. */
  private boolean isOutcomeUnknown(HttpClientResponse upstream) {
    return uncertain && (upstream.statusCode() == UNAVAILABLE || upstream.statusCode() == TOO_MANY);
  }

  private static boolean hasSmallBody(HttpClientResponse upstream) {
    String length = upstream.getHeader(HttpHeaders.CONTENT_LENGTH);
    return length != null && length.length() < 6 && Integer.parseInt(length) <= MAX_PROBLEM_BYTES;
  }

  /**
   * Whether the node is stopping or behind the client's causal token, so nothing was executed.
   * Overload does not count: retries would not cure it.
   */
  static boolean shouldRetryElsewhere(Buffer problem) {
    String text = problem.toString(UTF_8);
    return text.contains("\"" + ProblemCode.UNAVAILABLE + "\"")
        || text.contains("\"" + ProblemCode.NOT_CAUGHT_UP + "\"");
  }

  private void copyResponseHead(HttpClientResponse upstream) {
    HttpServerResponse response = request.response();
    response.setStatusCode(upstream.statusCode());
    ForwardedHeaders.copy(upstream.headers(), response.headers());
    listener.onResponse(upstream.statusCode());
  }

  private void relayResponse(HttpClientResponse upstream, Buffer body) {
    if (clientGone) {
      listener.onResponse(upstream.statusCode());
      end();
    } else if (isOutcomeUnknown(upstream)) {
      failWithoutRetry();
    } else {
      copyResponseHead(upstream);
      var _ = request.response().end(body);
      end();
    }
  }

  private void relayResponse(HttpClientResponse upstream) {
    if (clientGone) {
      listener.onResponse(upstream.statusCode());
      end();
      if (isSafeMethod()) {
        var _ = upstream.request().reset();
      }
      return;
    }
    if (isOutcomeUnknown(upstream)) {
      failWithoutRetry();
      return;
    }
    HttpServerResponse response = request.response();
    copyResponseHead(upstream);
    String length = upstream.getHeader(HttpHeaders.CONTENT_LENGTH);
    if (length != null) {
      response.headers().set(HttpHeaders.CONTENT_LENGTH, length);
    } else if (upstream.statusCode() != 204 && upstream.statusCode() != 304) {
      response.setChunked(true);
    }
    DataNode responder = node;
    if (trafficClass == TrafficClass.FEEDS && upstream.statusCode() == OK && responder != null) {
      finished = true;
      node = null;
      current = null;
      feedMultiplexer.addWatcher(
          request, upstream, () -> responder.onRequestEnded(trafficClass), listener::onEnded);
    } else {
      new ResponsePump(upstream, response, _ -> {})
          .start(isCut -> runStep(() -> onRelayEnded(isCut)));
    }
  }

  private void onRelayEnded(boolean cut) {
    HttpServerResponse response = request.response();
    if (response.closed() || response.ended()) {
      // Nobody is there any more.
    } else if (cut) {
      RequestAborter.abortIncomplete(request);
    } else {
      var _ = response.end();
    }
    end();
  }
}
