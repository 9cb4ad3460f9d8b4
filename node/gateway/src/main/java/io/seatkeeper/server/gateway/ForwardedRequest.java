package io.seatkeeper.server.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.exchange.EventLoopMailbox;
import io.seatkeeper.server.exchange.RequestAborter;
import io.seatkeeper.server.exchange.ResponseWriter;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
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
  private static final long CHECK_MILLIS = 250;
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;
  private static final int TOO_MANY = 429;
  private static final int MAX_PROBLEM_BYTES = 16 * 1024;
  private static final Set<HttpMethod> SAFE =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
  private static final Set<HttpMethod> IDEMPOTENT = Set.of(HttpMethod.PUT, HttpMethod.DELETE);
  private static final String IDEMPOTENCY_KEY = "idempotency-key";

  private final GatewayRequestHandler requestHandler;
  private final FeedMultiplexer feedMultiplexer;
  private final HttpServerRequest request;
  private final TrafficClass trafficClass;
  private final @Nullable String changedEvent;
  private final @Nullable Buffer body;
  private final Ending ending;
  private final long beganNanos = EventLoopMailbox.nanos();
  private final Set<DataNode> tried = new HashSet<>();
  private @Nullable DataNode node;
  private @Nullable HttpClientRequest current;
  private boolean uncertain;
  private boolean timedOut;
  private boolean left;
  private boolean over;

  interface Ending {
    /** Called when the response's head is sent to the client. */
    void answered(int status);

    /** Called when nothing is in flight for the request any more. */
    void ended();
  }

  ForwardedRequest(
      GatewayRequestHandler requestHandler,
      FeedMultiplexer feedMultiplexer,
      HttpServerRequest request,
      @Nullable Buffer body,
      Ending ending) {
    this.requestHandler = requestHandler;
    this.feedMultiplexer = feedMultiplexer;
    this.request = request;
    this.trafficClass = TrafficClass.of(request);
    this.changedEvent = LeaderCache.changedEvent(request.method(), request.path());
    this.body = body;
    this.ending = ending;
  }

  void start() {
    request.response().closeHandler(_ -> leave());
    step(this::attempt);
  }

  /** Runs a step unless the request has ended. An exception ends it with an error. */
  private void step(Runnable next) {
    if (over) {
      return;
    }
    try {
      next.run();
    } catch (RuntimeException e) {
      fail(Problems.of(e));
    }
  }

  private void fail(Problem problem) {
    HttpClientRequest asked = current;
    HttpServerResponse response = request.response();
    if (response.headWritten()) {
      RequestAborter.breakOff(request);
    } else {
      ending.answered(problem.status());
      requestHandler.refuse(request, problem);
    }
    end();
    if (asked != null) {
      var _ = asked.reset();
    }
  }

  private void end() {
    over = true;
    leaveNode();
    ending.ended();
  }

  private void leaveNode() {
    DataNode asked = node;
    if (asked != null) {
      node = null;
      asked.end(trafficClass);
    }
    current = null;
  }

  /**
   * The client has disconnected or has its response. A write still runs, and counts as in flight
   * until the data node responds.
   */
  private void leave() {
    left = true;
    HttpClientRequest asked = current;
    HttpServerResponse response = request.response();
    if (asked != null && !response.ended() && (isSafe() || response.headWritten())) {
      var _ = asked.reset();
    }
  }

  private boolean isSafe() {
    return SAFE.contains(request.method());
  }

  private @Nullable DataNode choose() {
    DataNode leader =
        changedEvent == null || !tried.isEmpty()
            ? null
            : requestHandler.nodes().leaders().of(changedEvent, request.path());
    return leader != null ? leader : requestHandler.nodes().choose(trafficClass, tried);
  }

  private void learnWhoLeads(DataNode by, HttpClientResponse answer) {
    if (changedEvent == null) {
      return;
    }
    if (answer.statusCode() == UNAVAILABLE) {
      requestHandler.nodes().leaders().turnedAway(changedEvent, by);
    } else if (answer.headers().contains(ResponseWriter.LEADER)) {
      requestHandler.nodes().leaders().leads(changedEvent, by);
    }
  }

  private void attempt() {
    DataNode next = tried.size() < MAX_ATTEMPTS && !isLate(beganNanos) ? choose() : null;
    if (left) {
      end();
      return;
    }
    if (next == null) {
      giveUp();
      return;
    }
    if (!tried.isEmpty()) {
      requestHandler.retried();
    }
    tried.add(next);
    node = next;
    next.begin(trafficClass);
    requestHandler
        .client(trafficClass)
        .request(next.request(request.method(), request.uri(), requestHandler.tls()))
        .onSuccess(asked -> step(() -> send(next, asked)))
        .onFailure(
            _ ->
                step(
                    () -> {
                      // Nothing was sent: another node may have it, whatever it is.
                      next.suspect();
                      leaveNode();
                      attempt();
                    }));
  }

  private boolean isLate(long sinceNanos) {
    return EventLoopMailbox.nanos() - sinceNanos
        >= TimeUnit.MILLISECONDS.toNanos(requestHandler.answerMillis());
  }

  /** A crashed machine closes no connections, so its requests would wait for their timeout. */
  private boolean canFailOver(DataNode from) {
    return from.isDown()
        && isRepeatable()
        && tried.size() < MAX_ATTEMPTS
        && requestHandler.nodes().choose(trafficClass, tried) != null;
  }

  private boolean isRepeatable() {
    return isSafe()
        || IDEMPOTENT.contains(request.method())
        || request.headers().contains(IDEMPOTENCY_KEY);
  }

  private void send(DataNode to, HttpClientRequest asked) {
    current = asked;
    // What goes wrong is heard where the answer is awaited; without this it is logged, too.
    asked.exceptionHandler(_ -> {});
    if (left) {
      end();
      var _ = asked.reset();
      return;
    }
    requestHandler.headers(request, asked);
    long sentNanos = EventLoopMailbox.nanos();
    long timer =
        requestHandler
            .vertx()
            .setPeriodic(
                Math.min(CHECK_MILLIS, requestHandler.answerMillis()),
                _ -> {
                  timedOut = isLate(sentNanos);
                  if (timedOut || canFailOver(to)) {
                    var _ = asked.reset();
                  }
                });
    (body == null ? asked.send() : asked.send(body))
        .onSuccess(
            answer -> {
              requestHandler.vertx().cancelTimer(timer);
              learnWhoLeads(to, answer);
              step(() -> answered(answer));
            })
        .onFailure(
            _ -> {
              requestHandler.vertx().cancelTimer(timer);
              step(() -> lost(to));
            });
  }

  private void lost(DataNode by) {
    leaveNode();
    if (!left && !timedOut) {
      by.suspect();
    }
    uncertain |= !isSafe();
    if (left) {
      end();
    } else if (isRepeatable() && !timedOut) {
      attempt();
    } else {
      giveUp();
    }
  }

  private void giveUp() {
    Problem problem =
        uncertain
            ? Problem.of(
                ProblemCode.OUTCOME_UNKNOWN,
                "The data node was lost before it responded, so the request may or may not have"
                    + " been executed. Retry with the same idempotency key: it will be executed"
                    + " only once.")
            : Problem.of(
                ProblemCode.UNAVAILABLE,
                "This gateway cannot reach any data node. Nothing was executed: retry shortly.");
    ending.answered(problem.status());
    requestHandler.refuse(request, problem);
    end();
  }

  private void answered(HttpClientResponse answer) {
    DataNode by = node;
    if (by != null
        && answer.statusCode() == UNAVAILABLE
        && requestHandler.nodes().choose(trafficClass, tried) != null
        && isShort(answer)) {
      answer
          .body()
          .onSuccess(problem -> step(() -> refused(answer, problem)))
          .onFailure(_ -> step(() -> lost(by)));
      return;
    }
    passOn(answer);
  }

  private void refused(HttpClientResponse answer, Buffer problem) {
    leaveNode();
    if (isElsewhereBetter(problem) && !left) {
      attempt();
    } else {
      passOn(answer, problem);
    }
  }

  /** One node's rejection does not show whether a previously lost node executed the request. */
  private boolean leavesDoubt(HttpClientResponse answer) {
    return uncertain && (answer.statusCode() == UNAVAILABLE || answer.statusCode() == TOO_MANY);
  }

  private static boolean isShort(HttpClientResponse answer) {
    String length = answer.getHeader(HttpHeaders.CONTENT_LENGTH);
    return length != null && length.length() < 6 && Integer.parseInt(length) <= MAX_PROBLEM_BYTES;
  }

  /**
   * Whether the node is stopping or behind the client's causal token, so nothing was executed.
   * Overload does not count: retries would not cure it.
   */
  private static boolean isElsewhereBetter(Buffer problem) {
    String text = problem.toString(UTF_8);
    return text.contains("\"" + ProblemCode.UNAVAILABLE + "\"")
        || text.contains("\"" + ProblemCode.NOT_CAUGHT_UP + "\"");
  }

  private void head(HttpClientResponse answer) {
    HttpServerResponse response = request.response();
    response.setStatusCode(answer.statusCode());
    ForwardedHeaders.copy(answer.headers(), response.headers());
    ending.answered(answer.statusCode());
  }

  private void passOn(HttpClientResponse answer, Buffer whole) {
    if (left) {
      ending.answered(answer.statusCode());
      end();
    } else if (leavesDoubt(answer)) {
      giveUp();
    } else {
      head(answer);
      var _ = request.response().end(whole);
      end();
    }
  }

  private void passOn(HttpClientResponse answer) {
    if (left) {
      ending.answered(answer.statusCode());
      end();
      if (isSafe()) {
        var _ = answer.request().reset();
      }
      return;
    }
    if (leavesDoubt(answer)) {
      giveUp();
      return;
    }
    HttpServerResponse response = request.response();
    head(answer);
    String length = answer.getHeader(HttpHeaders.CONTENT_LENGTH);
    if (length != null) {
      response.headers().set(HttpHeaders.CONTENT_LENGTH, length);
    } else if (answer.statusCode() != 204 && answer.statusCode() != 304) {
      response.setChunked(true);
    }
    DataNode by = node;
    if (trafficClass == TrafficClass.FEEDS && answer.statusCode() == OK && by != null) {
      over = true;
      node = null;
      current = null;
      feedMultiplexer.begin(request, answer, () -> by.end(trafficClass), ending::ended);
    } else {
      new ResponsePump(answer, response, _ -> {}).start(cut -> step(() -> passedOn(cut)));
    }
  }

  private void passedOn(boolean cut) {
    HttpServerResponse response = request.response();
    if (response.closed() || response.ended()) {
      // Nobody is there any more.
    } else if (cut) {
      RequestAborter.breakOff(request);
    } else {
      var _ = response.end();
    }
    end();
  }
}
