package io.seatkeeper.testbed.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A local fake of the parts of Stripe's API that payments need, with stateful payments, responses
 * replayed by idempotency key, and failure modes that a test selects.
 */
public final class FakeStripeServer implements AutoCloseable {
  /** With the JDK's 50, connections are dropped in a rush, and time out. */
  private static final int BACKLOG = 4096;

  private static final String INTENTS = "/v1/payment_intents";
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(4);

  private volatile boolean searches = true;
  private final HttpServer server;
  private final FakeStripeAccount account;
  private final FakeStripeDashboard dashboard = new FakeStripeDashboard();
  private volatile boolean restricted;
  private volatile Duration latency = Duration.ZERO;
  private volatile String secretKey;
  private final FakeStripeIdempotency idempotency = new FakeStripeIdempotency();
  private final Queue<FailureMode> queuedFailures = new ConcurrentLinkedQueue<>();
  private volatile Supplier<Optional<FailureMode>> failureSource = Optional::empty;
  private volatile Consumer<FakeStripeCall> recorder = _ -> {};
  private final FakeStripeBrowserApi api;
  private final AtomicInteger rejections = new AtomicInteger();
  private volatile FakeStripeRateLimit limit =
      new FakeStripeRateLimit(Integer.MAX_VALUE, System::nanoTime);
  private final List<String> calls = Collections.synchronizedList(new ArrayList<>());

  /** The failure modes of a call. */
  public enum FailureMode {
    /** Nothing happens: too many calls. */
    TOO_BUSY,
    /** The call takes effect, and the connection closes before the response. */
    CUT_LINE,
    /** The call takes effect, and returns a server error. */
    BROKEN,
    /** The call has no effect, and returns a server error, also when repeated with the same key. */
    FAULTY,
    /** Nothing happens: somebody else's call about the same object is under way. */
    LOCKED,
    /** The response comes seconds later, and so does its effect. */
    SLOW,
    /** The bank does not pay what it had reserved; other calls go well. */
    NO_CAPTURE
  }

  @FunctionalInterface
  public interface Webhook {
    /** Returns the response's status. */
    int send(String signature, byte[] body) throws IOException, InterruptedException;
  }

  public enum Delivery {
    ONCE,
    TWICE,
    /** They are only kept. */
    NEVER,
    /** Buffered, then delivered in reverse order when the mode changes. */
    HELD
  }

  /** Listens on a free port. */
  public FakeStripeServer(String secretKey) throws IOException {
    this.secretKey = secretKey;
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
    this.account = new FakeStripeAccount(secretKey.contains("_live_"), url(), dashboard);
    this.api = new FakeStripeBrowserApi(account);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public FakeStripeDashboard dashboard() {
    return dashboard;
  }

  public FakeStripeIdempotency idempotency() {
    return idempotency;
  }

  /** The account's payments and refunds, as the API lists them. */
  public JsonObject save() throws IOException {
    Map<String, String> query = Map.of("limit", "1000000", "expand[0]", "data.payment_method");
    return JsonObject.of(
        "payments", new JsonObject(new String(account.listPage(false, query).json(), UTF_8)),
        "refunds", new JsonObject(new String(account.listPage(true, query).json(), UTF_8)));
  }

  /** Continues from what another fake has {@link #save saved}. */
  public void load(JsonObject state) {
    account.load(
        state.getJsonObject("payments").getJsonArray("data"),
        state.getJsonObject("refunds").getJsonArray("data"));
  }

  /** Returns the token that a browser would get for a card. */
  public String token(FakeStripeCard card) {
    return account.createToken(FakeConfirmationToken.ofCard(card));
  }

  /** The same for one method of a form that offers others beside cards. */
  public String token(String method, List<String> methods, FakeStripeCard card) {
    return token(method, methods, card, url());
  }

  /** The same with the page to which the bank returns the buyer. */
  public String token(String method, List<String> methods, FakeStripeCard card, String returnUrl) {
    List<String> types = new ArrayList<>(methods);
    types.addFirst("card");
    return account.createToken(
        new FakeConfirmationToken(method, card, types, "automatic", returnUrl));
  }

  /** Whether the buyer can still approve the payment with this client secret. */
  public boolean awaitsBuyer(String secret) {
    synchronized (account) {
      FakePaymentIntent intent = account.withSecret(secret);
      return intent != null && intent.isOneOf("requires_action");
    }
  }

  /**
   * The buyer has paid, but the bank reports that only with {@link #approve}. Nobody can cancel it.
   */
  public boolean startProcessing(String secret) {
    return account.startProcessing(secret);
  }

  /** The buyer cancels at the bank before it records an attempt: no error, and no event. */
  public boolean giveUp(String secret) {
    return account.giveUp(secret);
  }

  /** Completes the bank's challenge for the payment with this client secret. */
  public boolean approve(String secret, boolean approved) {
    return account.approve(secret, approved);
  }

  /** Sends future events to a node's webhook, signed with the secret. */
  public void setWebhook(URI node, String secret) {
    HttpClient client = HttpClient.newHttpClient();
    setWebhook(
        (signature, body) ->
            client
                .send(
                    HttpRequest.newBuilder(node)
                        .header("Content-Type", "application/json; charset=utf-8")
                        .header("Stripe-Signature", signature)
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build(),
                    HttpResponse.BodyHandlers.discarding())
                .statusCode(),
        secret);
  }

  /** Sends future events to an in-process receiver. */
  public void setWebhook(Webhook webhook, String secret) {
    account.events().setWebhook(webhook, secret);
  }

  public void setDeliveryMode(Delivery delivery) {
    account.events().setDeliveryMode(delivery);
  }

  /** The refunds of an order come back from the buyer's bank, perhaps weeks later. */
  public void failRefunds(String order) {
    account.failRefunds(order);
  }

  /** The refunds of an order that were under way are done. */
  public void settleRefunds(String order) {
    account.paymentsOf(order).forEach(intent -> account.listAndSettleRefunds(intent.id));
  }

  /** A signature as Stripe makes it now. */
  public String signature(String secret, byte[] body) {
    return signature(secret, body, Instant.now());
  }

  /** The same for a node whose clock shows another time. */
  public String signature(String secret, byte[] body, Instant at) {
    String time = Long.toString(at.getEpochSecond());
    return "t=" + time + ",v1=" + FakeStripeEvents.sign(secret, time, body);
  }

  /** The bank has decided about the disputed payments of an order. */
  public void closeDispute(String order, boolean won) {
    dispute(order, won ? FakeStripeDispute.WON : FakeStripeDispute.LOST);
  }

  /** Opens a dispute about each payment of an order, or takes it to another stage. */
  public void dispute(String order, FakeStripeDispute stage) {
    account.paymentsOf(order).forEach(intent -> account.dispute(intent, stage));
  }

  /** Somebody ends the payments of an order in Stripe's Dashboard, or they ran out. */
  public void cancel(String order) {
    account.paymentsOf(order).forEach(intent -> account.cancel(intent.id));
  }

  /** Somebody returns a part of an order's money in Stripe's Dashboard. */
  public void refund(String order, long amount) {
    for (FakePaymentIntent intent : account.paymentsOf(order)) {
      account.refund(Map.of("payment_intent", intent.id, "amount", Long.toString(amount)));
    }
  }

  /** Queues one failure for each of the next POST requests. */
  public void failNextCalls(FailureMode... others) {
    queuedFailures.addAll(List.of(others));
  }

  /** Sets the source of failures for future POST requests. */
  public void setFailureSource(Supplier<Optional<FailureMode>> other) {
    failureSource = other;
  }

  /** Somebody rolls the secret key in Stripe's Dashboard: the one before is rejected. */
  public void rollSecretKey(String newSecretKey) {
    secretKey = newSecretKey;
  }

  /** The key may do nothing any more: somebody has taken its rights in Stripe's Dashboard. */
  public void restrictKey(boolean other) {
    restricted = other;
  }

  /** The least amount that the account takes, which depends on where it is paid out. */
  public void setMinAmount(long amount) {
    account.setMinAmount(amount);
  }

  /** Whether the balance is too low for any refund. */
  public void setBalanceEmpty(boolean empty) {
    account.setBalanceEmpty(empty);
  }

  /** Sets the rate limit for each kind of call. All kinds together get four times as many. */
  public void limit(int callsPerSecond) {
    limit(callsPerSecond, System::nanoTime);
  }

  /** The same in seconds of another clock. */
  public void limit(int callsPerSecond, LongSupplier clockNanos) {
    limit = new FakeStripeRateLimit(callsPerSecond, clockNanos);
  }

  /** Sets the response time of API calls, half of which passes before they take effect. */
  public void setLatency(Duration other) {
    latency = other;
  }

  /** Nothing goes wrong from now on. */
  public void clearFailures() {
    queuedFailures.clear();
    failureSource = Optional::empty;
  }

  /** All calls so far, such as {@code POST /v1/payment_intents}. */
  public List<String> calls() {
    return List.copyOf(calls);
  }

  /** Reports each future call that gets past authentication and the rate limit. */
  public void setRecorder(Consumer<FakeStripeCall> other) {
    recorder = other;
  }

  /** Returns the number of rate-limited calls. */
  public int rateLimitedCount() {
    return rejections.get();
  }

  /** Returns an order's captured amount, less refunds. */
  public long taken(String order) {
    return account.paymentsOf(order).stream()
        .filter(intent -> intent.isOneOf("succeeded"))
        .mapToLong(intent -> intent.amount - intent.refundedAmount())
        .sum();
  }

  /** Returns each order's captured amount, less refunds. */
  public Map<String, Long> taken() {
    return account.payments().stream()
        .filter(intent -> intent.isOneOf("succeeded"))
        .collect(
            Collectors.toMap(
                intent -> intent.metadata.getOrDefault("seatkeeper_order", ""),
                intent -> intent.amount - intent.refundedAmount(),
                Long::sum));
  }

  /** Returns an order's authorised amount that is not captured yet. */
  public long reserved(String order) {
    return account.paymentsOf(order).stream()
        .filter(intent -> intent.isOneOf("requires_capture"))
        .mapToLong(intent -> intent.amount)
        .sum();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String method = exchange.getRequestMethod();
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (!path.startsWith("/v1/")) {
      api.handle(exchange, path, body);
      return;
    }
    calls.add(method + " " + path);
    travel();
    if (!("Bearer " + secretKey).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      reject(exchange, 401, "api_key_invalid");
      return;
    }
    if (restricted) {
      reject(exchange, 403, "");
      return;
    }
    Map<String, String> form =
        FakeStripeCall.parseForm(
            method.equals("GET") ? exchange.getRequestURI().getRawQuery() : body);
    // A node's background checks must not use up the failures that a test has queued for payments.
    FakeStripeResponse interception = dashboard.intercept(method, path, form);
    if (interception != null) {
      recorder.accept(new FakeStripeCall(method, path, form, interception.body()));
      send(exchange, interception, false);
      return;
    }
    FailureMode mood = method.equals("POST") ? nextFailure() : null;
    if (mood == FailureMode.TOO_BUSY || !limit.permits(method + callKind(path))) {
      rejections.incrementAndGet();
      reject(exchange, 429, "rate_limit");
      return;
    }
    if (mood == FailureMode.LOCKED) {
      reject(exchange, 429, "lock_timeout");
      return;
    }
    if (mood == FailureMode.SLOW) {
      LockSupport.parkNanos(SLOW_NANOS);
    }
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    FakeStripeIdempotency.Result result =
        idempotency.execute(
            method.equals("POST") ? key : null,
            path + "?" + body,
            () -> execute(method, path, form, mood));
    recorder.accept(new FakeStripeCall(method, path, form, result.response().body()));
    if (mood == FailureMode.CUT_LINE) {
      exchange.close();
    } else {
      send(exchange, result.response(), result.replayed());
    }
  }

  private FakeStripeResponse execute(
      String method, String path, Map<String, String> form, @Nullable FailureMode mood) {
    if (mood == FailureMode.NO_CAPTURE && path.endsWith("/capture")) {
      return account.declineCapture(path.split("/", -1)[3]);
    }
    FakeStripeResponse broken = FakeStripeResponse.error(500, "api_error", "", null);
    FakeStripeResponse response = mood == FailureMode.FAULTY ? broken : route(method, path, form);
    return mood == FailureMode.BROKEN ? broken : response;
  }

  private @Nullable FailureMode nextFailure() {
    FailureMode next = queuedFailures.poll();
    return next == null ? failureSource.get().orElse(null) : next;
  }

  private static String callKind(String path) {
    return path.substring(path.lastIndexOf('/') + 1).replaceFirst("^pi_.*", "read");
  }

  private FakeStripeResponse route(String method, String path, Map<String, String> form) {
    String[] parts = path.substring(1).split("/", -1);
    String id = parts.length > 2 ? parts[2] : "";
    String step = parts.length > 3 ? parts[3] : "";
    return switch (method + " " + (path.startsWith(INTENTS) ? "intent " + step : path)) {
      case "POST intent " ->
          id.isEmpty() ? account.createIntent(form) : account.updateIntent(id, form);
      case "GET intent " ->
          switch (id) {
            case "" -> account.listPage(false, form);
            case "search" ->
                searches
                    ? account.search(form.getOrDefault("query", ""))
                    : FakeStripeResponse.error(400, "invalid_request_error", "", null);
            default -> account.retrieveIntent(id, form);
          };
      case "POST intent confirm" -> account.confirm(id, form);
      case "POST intent capture" -> account.capture(id);
      case "POST intent cancel" -> account.cancel(id);
      case "POST /v1/refunds" -> account.refund(form);
      case "POST /v1/test_helpers/confirmation_tokens" -> account.createTestToken(form);
      case "GET /v1/events" -> account.events().list(form);
      case "GET /v1/refunds" ->
          form.containsKey("payment_intent")
              ? account.listAndSettleRefunds(form.getOrDefault("payment_intent", ""))
              : account.listPage(true, form);
      default -> FakeStripeResponse.error(404, "invalid_request_error", "url_invalid", null);
    };
  }

  private void travel() {
    try {
      if (latency.isPositive()) {
        Thread.sleep(latency.dividedBy(2));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void reject(HttpExchange exchange, int status, String code) throws IOException {
    send(exchange, FakeStripeResponse.error(status, "invalid_request_error", code, null), false);
  }

  private void send(HttpExchange exchange, FakeStripeResponse response, boolean again)
      throws IOException {
    travel();
    byte[] body = response.json();
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.getResponseHeaders().add("Request-Id", "req_" + Integer.toHexString(body.length));
    if (again) {
      exchange.getResponseHeaders().add("Idempotent-Replayed", "true");
    }
    exchange.sendResponseHeaders(response.status(), body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /**
   * Lets a confirmation change the payment's methods, which release {@code 19c300ae} needs. Nobody
   * has verified that Stripe accepts this with a browser's token.
   */
  public void allowOptionsAtConfirmation() {
    account.allowOptionsAtConfirmation();
  }

  /** Makes it an account in a country without the Search API. */
  public void disableSearch() {
    searches = false;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
