package io.seatkeeper.server.exchange;

import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.telemetry.RequestTrace;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * One request and its single response.
 *
 * <p>Confined to its event loop: to respond from another thread, post to {@link #loop()}. The
 * parsed parts of the request (parameters, key, body) may be read from any thread.
 */
public final class Exchange {
  private final RequestPipeline pipeline;
  private final EventLoopMailbox loop;
  private final HttpServerRequest request;
  private final RequestProgress progress;
  private final IdempotencyKeys keys = new IdempotencyKeys(this);
  private @Nullable Route route;
  private RequestParameters parameters = RequestParameters.NONE;
  private @Nullable Credential credential;
  private @Nullable PresentedCredential presentedCredential;
  private String idempotencyKey = "";
  private ReceivedBody body = ReceivedBody.NONE;
  private @Nullable Consumer<ApiResponse> beforeAnswer;
  private BackgroundBudget.@Nullable Share budget;
  private boolean answered;
  private @Nullable String requestId;

  Exchange(RequestPipeline pipeline, EventLoopMailbox loop, HttpServerRequest request) {
    this.pipeline = pipeline;
    this.loop = loop;
    this.request = request;
    this.progress = new RequestProgress(loop);
  }

  public RequestProgress progress() {
    return progress;
  }

  public IdempotencyKeys keys() {
    return keys;
  }

  /** The request itself, for headers and streams. */
  public HttpServerRequest request() {
    return request;
  }

  /** Where the exchange lives. */
  public EventLoopMailbox loop() {
    return loop;
  }

  /** A header's value, or null. */
  public @Nullable String header(CharSequence name) {
    return request.headers().get(name);
  }

  /** Whether the body is a table, such as CSV or a workbook, and no JSON. */
  public boolean hasTable() {
    return RequestValidator.isTable(request.getHeader(HttpHeaders.CONTENT_TYPE));
  }

  /** This node's origin as the client knows it; empty when it does not say. */
  public String origin() {
    return OwnOrigin.of(request);
  }

  /**
   * The origin at which buyers open the pages, for links that go out to them: a shop's server may
   * ask at an address that only it reaches. Empty when nobody says.
   */
  public String buyersOrigin() {
    return pipeline.pagesFor(request);
  }

  /** The decoded value of a path parameter. */
  public String param(String name) {
    return parameters.pathValue(name);
  }

  RequestParameters parameters() {
    return parameters;
  }

  /** The same, where the path may have no such parameter. */
  public String paramOr(String name, String otherwise) {
    return route().template().contains('{' + name + '}') ? param(name) : otherwise;
  }

  /** The decoded value of a query parameter, or null. */
  public @Nullable String query(String name) {
    return parameters.query().get(name);
  }

  /**
   * A query parameter that is a whole number.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is none, or out of bounds
   */
  public long query(String name, long least, long most, long otherwise) {
    return parameters.queryNumber(name, least, most, otherwise);
  }

  /** Whether the route admits nobody without a key. */
  public boolean needsKey() {
    return route().access().needsKey();
  }

  /** The key that was shown, or null where none is needed. */
  public @Nullable Credential credentialOrNull() {
    return credential;
  }

  /**
   * The key that was shown to a workspace, on a route that needs none: whoever is logged in at
   * another workspace's box office is a stranger here, and whoever shows another one's key is not
   * and can be told so.
   */
  public @Nullable Credential credentialAt(String workspace) {
    return credential != null
            && presentedCredential instanceof PresentedCredential.Pass
            && !credential.workspace().equals(workspace)
        ? null
        : credential;
  }

  /** The key that was shown, on a route that needs one. */
  public Credential credential() {
    if (credential == null) {
      throw new IllegalStateException(route().template() + " requires no key");
    }
    return credential;
  }

  /**
   * Whether the request's key or session is still valid; may block. Streams and long polls ask
   * before they send.
   */
  public boolean isStillAuthenticated() {
    return presentedCredential != null && pipeline.isValid(presentedCredential);
  }

  /** The body. */
  public ReceivedBody body() {
    return body;
  }

  /**
   * Validates and parses the body as the record that the route declares.
   *
   * @throws io.seatkeeper.server.json.InvalidJsonException if it is invalid
   */
  public <T extends Record> T body(Class<T> type) {
    return type.cast(body.read(Objects.requireNonNull(route().body().reader(), "undeclared body")));
  }

  /**
   * The hold token that the request shows, which tells whose it is.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is none, or its buyer asks too
   *     often
   */
  public HoldToken holdToken(String text) {
    return pipeline.holdToken(this, text);
  }

  /** The idempotency key; empty when there is none. */
  public String idempotencyKey() {
    return idempotencyKey;
  }

  /**
   * Does something that may block on a virtual thread, then goes on with its result on the loop.
   * What it throws is answered as a problem; so is too much work of that kind.
   */
  public <T> void offload(Callable<T> work, Consumer<T> then) {
    pipeline.offload(this, budgeted(work), then);
  }

  /**
   * The same for what is left to do once the request was carried out: that is never too much, or
   * its caller would be told that nothing was executed.
   */
  public <T> void finish(Callable<T> work, Consumer<T> then) {
    pipeline.finish(this, budgeted(work), then);
  }

  /** Makes the request's blocking work yield to sales during a rush. */
  public void runWithin(BackgroundBudget.Share share) {
    budget = share;
  }

  private <T> Callable<T> budgeted(Callable<T> work) {
    BackgroundBudget.Share share = budget;
    return share == null ? work : () -> share.inTurn(work);
  }

  /**
   * Waits for a place in a line: from here on the request takes no place from those who buy.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when too many wait for that
   */
  public void waitToJoin() {
    if (!pipeline.waitsToJoin()) {
      throw Problems.overloaded(1).thrown();
    }
    progress.markJoining();
  }

  /** Hands the endpoint's answer to a step that answers in its place. Refusals are not handed. */
  public void beforeAnswer(Consumer<ApiResponse> step) {
    beforeAnswer = step;
  }

  /** Answers. Only the first answer counts. */
  public void answer(ApiResponse response) {
    Consumer<ApiResponse> step = beforeAnswer;
    beforeAnswer = null;
    if (step != null) {
      step.accept(response);
    } else if (claim()) {
      pipeline.write(this, response);
    }
  }

  /** Answers with a problem. */
  public void refuse(Problem problem) {
    if (claim()) {
      pipeline.write(this, problem);
    }
  }

  /** Answers with what a failure means to the caller. */
  public void refuse(Throwable failure) {
    try (var _ = MDC.putCloseable(RequestId.FIELD, requestId())) {
      refuse(Problems.of(failure));
    }
  }

  /** What the request is called in answers, in the log and in traces. On the loop only. */
  public String requestId() {
    String id = requestId;
    if (id == null) {
      id = RequestId.of(request);
      requestId = id;
    }
    return id;
  }

  /** Who is told of the request's commands. */
  public CommandTrace trace() {
    RequestTrace trace = progress.traceOrNull();
    return trace == null ? CommandTrace.NONE : trace.commands();
  }

  /**
   * Takes the exchange over as a stream: who calls writes head, body and end itself, and bounds how
   * many there are. The usual headers are set.
   */
  public HttpServerResponse stream() {
    if (!claim()) {
      throw new IllegalStateException("response already sent");
    }
    pipeline.opened(this);
    return request.response();
  }

  private boolean claim() {
    boolean first = !answered;
    answered = true;
    return first;
  }

  Route route() {
    if (route == null) {
      throw new IllegalStateException("not routed yet");
    }
    return route;
  }

  @Nullable Route routeOrNull() {
    return route;
  }

  boolean answered() {
    return answered;
  }

  void routed(Route to, List<String> pathValues, Map<String, String> queryValues) {
    route = to;
    parameters = new RequestParameters(to.template(), pathValues, queryValues);
  }

  /** Notes who asks, and by which key or cookie. */
  void authenticated(Credential caller, PresentedCredential by) {
    credential = caller;
    presentedCredential = by;
  }

  void keyed(String key) {
    idempotencyKey = key;
  }

  void received(List<byte[]> pieces) {
    body = new ReceivedBody(pieces, route().body().compressed());
  }
}
