package io.seatkeeper.server.requests;

import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.bodies.ReceivedBody;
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
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * One request and its single response.
 *
 * <p>Confined to its event loop: to respond from another thread, post to {@link #loop()}. The
 * parsed parts of the request (parameters, key, body) may be read from any thread.
 */
public final class Exchange {
  public static final String LINK_KEY_HEADER = "Seatkeeper-Order-Key";

  private final ExchangeHost pipeline;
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
  private @Nullable Consumer<ApiResponse> interceptor;
  private BackgroundBudget.@Nullable Share budget;
  private @Nullable Predicate<Problem> retry;
  private UnaryOperator<Problem> translation = UnaryOperator.identity();
  private boolean responded;
  private @Nullable String requestId;

  public Exchange(ExchangeHost pipeline, EventLoopMailbox loop, HttpServerRequest request) {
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

  public HttpServerRequest request() {
    return request;
  }

  public EventLoopMailbox loop() {
    return loop;
  }

  public @Nullable String header(CharSequence name) {
    return request.headers().get(name);
  }

  /** Whether the body is a table, such as CSV or a workbook, and no JSON. */
  public boolean hasSpreadsheetBody() {
    return RequestValidator.isSpreadsheetType(request.getHeader(HttpHeaders.CONTENT_TYPE));
  }

  /** This node's origin as the client knows it; empty when it does not say. */
  public String origin() {
    return OwnOrigin.of(request);
  }

  /**
   * The pages' public origin, for links sent to buyers: a shop's server may call an internal
   * address. Empty if unknown.
   */
  public String buyersOrigin() {
    return pipeline.pagesOrigin(request);
  }

  /** The decoded value of a path parameter. */
  public String param(String name) {
    return parameters.pathValue(name);
  }

  RequestParameters parameters() {
    return parameters;
  }

  /** Returns a path parameter, or the default if the route has no such parameter. */
  public String paramOr(String name, String fallback) {
    return route().template().contains('{' + name + '}') ? param(name) : fallback;
  }

  /** The decoded value of a query parameter, or null. */
  public @Nullable String query(String name) {
    return parameters.query().get(name);
  }

  /**
   * The key of an order, a ticket or another link; null for none. Access logs record the query
   * parameter, so our pages use the header.
   */
  public @Nullable String linkKey() {
    String header = request().getHeader(LINK_KEY_HEADER);
    return header == null ? query("key") : header;
  }

  /**
   * A query parameter that is a whole number.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is none, or out of bounds
   */
  public long query(String name, long min, long max, long fallback) {
    return parameters.queryNumber(name, min, max, fallback);
  }

  public boolean needsKey() {
    return route().access().needsKey();
  }

  /** The caller's credential; null for an anonymous request. */
  public @Nullable Credential credentialOrNull() {
    return credential;
  }

  /**
   * The caller's credential on a route that needs none. A session of another workspace counts as
   * anonymous; another workspace's key is returned, so that it can be rejected.
   */
  public @Nullable Credential credentialFor(String workspace) {
    return credential != null
            && presentedCredential instanceof PresentedCredential.OptionalCookie
            && !credential.workspace().equals(workspace)
        ? null
        : credential;
  }

  /** The caller's credential, on a route that requires one. */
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
    return presentedCredential != null && pipeline.isCredentialValid(presentedCredential);
  }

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
   * Verifies a hold token, and counts the request against its buyer.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is invalid, or the buyer is
   *     rate-limited
   */
  public HoldToken verifyHoldToken(String text) {
    return pipeline.verifyHoldToken(this, text);
  }

  /** Applies the rate limits on issuing and using a hold token to a request that does both. */
  public void countNewToken(HoldToken token) {
    pipeline.countNewToken(this, token);
  }

  /** The idempotency key; empty when there is none. */
  public String idempotencyKey() {
    return idempotencyKey;
  }

  /**
   * Runs blocking work on a virtual thread, and continues with its result on the loop. Rejects the
   * request if the work throws or too many requests are blocking.
   */
  public <T> void offload(Callable<T> work, Consumer<T> callback) {
    pipeline.offload(this, withinBudget(work), callback);
  }

  /**
   * Like {@link #offload}, but never rejected for overload: for payments, and for work that follows
   * the request's execution, where a rejection would say that nothing was executed. Once the
   * request is offloaded, any thread may call it.
   */
  public <T> void offloadUnlimited(Callable<T> work, Consumer<T> callback) {
    pipeline.offloadUnlimited(this, withinBudget(work), callback);
  }

  /** Makes the request's blocking work yield to sales during a rush. */
  public void useBackgroundBudget(BackgroundBudget.Share share) {
    budget = share;
  }

  private <T> Callable<T> withinBudget(Callable<T> work) {
    BackgroundBudget.Share share = budget;
    return share == null ? work : () -> share.runInTurn(work);
  }

  /**
   * Moves the request to the budget for queue joins, so that it takes no capacity from buyers.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if that budget is exhausted
   */
  public void countAsQueueJoin() {
    if (!progress.isQueueJoin() && !pipeline.tryCountAsQueueJoin()) {
      throw Problems.overloaded(1).toException();
    }
    progress.markQueueJoin();
  }

  /**
   * Diverts the endpoint's response to a step that responds instead; the latest step runs first.
   * Rejections bypass it.
   */
  public void interceptResponse(Consumer<ApiResponse> step) {
    Consumer<ApiResponse> outer = interceptor;
    interceptor =
        response -> {
          interceptor = outer;
          step.accept(response);
        };
  }

  /** Sends a response. Only the first one counts. */
  public void respond(ApiResponse response) {
    Consumer<ApiResponse> step = interceptor;
    interceptor = null;
    if (step != null) {
      step.accept(response);
    } else if (claimResponse()) {
      pipeline.writeResponse(this, response);
    }
  }

  public void reject(Problem problem) {
    if (retry != null && !responded && retry.test(problem)) {
      interceptor = null;
    } else if (claimResponse()) {
      pipeline.writeResponse(this, translation.apply(problem));
    }
  }

  public void reject(Throwable failure) {
    try (var _ = MDC.putCloseable(RequestId.FIELD, requestId())) {
      reject(Problems.of(failure));
    }
  }

  /** The request's ID in responses, logs and traces. On the loop only. */
  public String requestId() {
    String id = requestId;
    if (id == null) {
      id = RequestId.of(request);
      requestId = id;
    }
    return id;
  }

  public CommandTrace trace() {
    RequestTrace trace = progress.traceOrNull();
    return trace == null ? CommandTrace.NONE : trace.commandTrace();
  }

  /**
   * Starts a streaming response, with the common headers set. The caller writes and ends it, and
   * must limit the number of streams.
   */
  public HttpServerResponse startStream() {
    if (!claimResponse()) {
      throw new IllegalStateException("response already sent");
    }
    pipeline.onStreamStarted(this);
    return request.response();
  }

  /** Leaves the response to a proxy, which reports its status to the returned callback. */
  public IntConsumer handOverToProxy() {
    if (!claimResponse()) {
      throw new IllegalStateException("response already sent");
    }
    return pipeline.onProxied(this);
  }

  /** Offers each error to a step, which returns true if it will handle the request again. */
  public void retryOn(Predicate<Problem> step) {
    retry = step;
  }

  /** Replaces the error that the client gets. */
  public void translateProblems(UnaryOperator<Problem> step) {
    translation = step;
  }

  private boolean claimResponse() {
    boolean first = !responded;
    responded = true;
    return first;
  }

  Route route() {
    if (route == null) {
      throw new IllegalStateException("not routed yet");
    }
    return route;
  }

  public @Nullable Route routeOrNull() {
    return route;
  }

  public void setRoute(Route to, List<String> pathValues, Map<String, String> queryValues) {
    route = to;
    parameters = new RequestParameters(to.template(), pathValues, queryValues);
  }

  public void setCredential(Credential caller, PresentedCredential by) {
    credential = caller;
    presentedCredential = by;
  }

  public void setIdempotencyKey(String key) {
    idempotencyKey = key;
  }

  public void setBody(List<byte[]> pieces) {
    body = new ReceivedBody(pieces, route().body().compressed());
  }
}
