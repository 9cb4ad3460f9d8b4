package io.seatkeeper.server.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.auth.RequestFingerprint;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.telemetry.RequestTrace;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
  private final long beganNanos = EventLoopMailbox.nanos();
  private @Nullable Route route;
  private List<String> values = List.of();
  private Map<String, String> query = Map.of();
  private @Nullable Credential credential;
  private @Nullable PresentedCredential presentedCredential;
  private String idempotencyKey = "";
  private ReceivedBody body = ReceivedBody.NONE;
  private byte @Nullable [] digest;
  private @Nullable Consumer<ApiResponse> beforeAnswer;
  private BackgroundBudget.@Nullable Share budget;
  private boolean answered;
  private @Nullable String requestId;
  private @Nullable RequestTrace trace;
  private @Nullable String shard;
  private boolean decidedHere;
  private @Nullable Entry entry;
  private boolean askedToWait;
  private boolean answeredLate;
  private boolean joining;
  private volatile boolean left;

  Exchange(RequestPipeline pipeline, EventLoopMailbox loop, HttpServerRequest request) {
    this.pipeline = pipeline;
    this.loop = loop;
    this.request = request;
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

  /** The decoded value of one of the path's parameters. */
  public String param(String name) {
    String template = route().template();
    int at = template.indexOf('{' + name + '}');
    int position = 0;
    for (int index = 0; index < at; index++) {
      position += template.charAt(index) == '{' ? 1 : 0;
    }
    return values.get(position);
  }

  /** The same, where the path may have no such parameter. */
  public String paramOr(String name, String otherwise) {
    return route().template().contains('{' + name + '}') ? param(name) : otherwise;
  }

  /** The decoded value of a query parameter, or null. */
  public @Nullable String query(String name) {
    return query.get(name);
  }

  /**
   * A query parameter that is a whole number.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is none, or out of bounds
   */
  public long query(String name, long least, long most, long otherwise) {
    String text = query.get(name);
    if (text == null) {
      return otherwise;
    }
    long value = least - 1;
    if (!text.isEmpty()
        && text.length() <= 19
        && text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      try {
        value = Long.parseLong(text);
      } catch (NumberFormatException e) {
        value = least - 1;
      }
    }
    if (value < least || value > most) {
      throw Problem.of(
              ProblemCode.QUERY_INVALID,
              "The parameter " + name + " must be a number from " + least + " to " + most + ".")
          .about(name)
          .thrown();
    }
    return value;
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
   * The request's identity and digest, as the log keeps them. Browsers share a public key, so what
   * they ask is told apart by their hold token.
   *
   * @param group the placement group it is about; empty for none
   * @param token the hold token it acts for, or null
   */
  public RequestKey requestKey(String group, @Nullable HoldToken token) {
    return requestKey(group, token, 0);
  }

  /**
   * The same for one of the commands that a request becomes.
   *
   * @param part counts them from 0
   */
  public RequestKey requestKey(String group, @Nullable HoldToken token, int part) {
    Credential asking = credential();
    byte[] caller =
        asking.secret() || token == null
            ? asking.retryHash().getBytes(UTF_8)
            : ByteBuffer.allocate(8).putLong(token.lease().token()).array();
    return fingerprint().of(caller, group, part);
  }

  /**
   * The identity and digest of a request whose response contains a new API key. Only the key that
   * sent it can replay it; from any other key it is a new request.
   */
  public RequestKey privateRequestKey() {
    return fingerprint().of(credential().keyHash().getBytes(UTF_8), "", 0);
  }

  /**
   * The key of one of the request's commands, which no other request has.
   *
   * @param part tells it from the others
   */
  public RequestKey commandKey(String part) {
    return fingerprint().exact(credential().retryHash() + " command " + part);
  }

  /** What follows from the request and its idempotency key. */
  public RequestFingerprint fingerprint() {
    return new RequestFingerprint(idempotencyKey, digest());
  }

  /** Tells apart what comes under one key. A long body is gone through once for all its parts. */
  private byte[] digest() {
    byte[] known = digest;
    if (known == null) {
      MessageDigest sha = WorkspaceKeys.sha256();
      sha.update(request.method().name().getBytes(UTF_8));
      sha.update((byte) 0);
      sha.update(String.valueOf(request.path()).getBytes(UTF_8));
      if (!query.isEmpty()) {
        // Where there is none, earlier builds make the same digest.
        sha.update(new TreeMap<>(query).toString().getBytes(UTF_8));
      }
      sha.update((byte) 0);
      body.addTo(sha);
      known = sha.digest();
      digest = known;
    }
    return known;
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
    joining = true;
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
    return trace == null ? CommandTrace.NONE : trace.commands();
  }

  /** Notes the shard that carries the request out, and whether this node leads it. */
  public void sentTo(String toShard, boolean ledHere) {
    shard = toShard;
    decidedHere = ledHere;
  }

  boolean isDecidedHere() {
    return decidedHere;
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

  long beganNanos() {
    return beganNanos;
  }

  boolean answered() {
    return answered;
  }

  void routed(Route to, List<String> pathValues, Map<String, String> queryValues) {
    route = to;
    values = pathValues;
    query = queryValues;
  }

  /** Whether it waits for a place in a line, or did so. */
  boolean isJoining() {
    return joining;
  }

  @Nullable RequestTrace traceOrNull() {
    return trace;
  }

  @Nullable String shardOrNull() {
    return shard;
  }

  /** Whether the caller of a request that begins a purchase has gone. Any thread may ask. */
  public boolean isLeft() {
    return left;
  }

  void left() {
    left = true;
  }

  /** Whether its caller was told to come back: as it should be, and no trouble. */
  boolean isAskedToWait() {
    return askedToWait;
  }

  void askedToWait() {
    askedToWait = true;
  }

  /** Whether its refusal is put off. */
  boolean isAnsweredLate() {
    return answeredLate;
  }

  void answerLate() {
    answeredLate = true;
  }

  /**
   * How it was let in to begin a purchase.
   *
   * @param waitedNanos for how long nobody had looked at it before
   */
  record Entry(long nanos, long waitedNanos) {}

  /** How it was let in; null for what begins nothing, or was not let in. */
  @Nullable Entry entryOrNull() {
    return entry;
  }

  void entered(long nowNanos) {
    entry = new Entry(nowNanos, loop.behindNanos(nowNanos));
  }

  void traced(@Nullable RequestTrace as) {
    trace = as;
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
