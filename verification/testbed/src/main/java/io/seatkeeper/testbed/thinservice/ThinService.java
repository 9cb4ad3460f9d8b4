package io.seatkeeper.testbed.thinservice;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.comparison.BaselineHttpPeer;
import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.comparison.PostgresPool;
import io.seatkeeper.testbed.comparison.PostgresServer;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A thin HTTP service on PostgreSQL that takes the two requests of a purchase. It makes three round
 * trips, each one commit, and keeps the seating chart in memory. Like Seatkeeper's test provider,
 * its payment provider responds at once.
 */
public final class ThinService {
  /** An event's key is this prefix and its number. */
  public static final String EVENT_PREFIX = "sale-";

  public static final String PUBLIC_KEY = "pk_test_thin_service";

  /** Its additions to the tables of {@link ShopDatabase}. */
  public static final String SCHEMA = ServiceStatements.SCHEMA;

  private static final Pattern PATH =
      Pattern.compile(
          "/v1/events/" + EVENT_PREFIX + "(\\d{1,9})/(?:purchases|orders/(\\d{1,18})/payment)");
  private static final String UNIQUE_VIOLATION = "23505";
  private static final int MAX_BODY_BYTES = 2_048;
  private static final int MAX_SEATS = 50;

  private final PostgresPool pool;
  private final Map<String, Integer> seatsByLabel;
  private final MessageDigest sha256 = WorkspaceKeys.sha256();

  private ThinService(PostgresPool pool, Map<String, Integer> seatsByLabel) {
    this.pool = pool;
    this.seatsByLabel = seatsByLabel;
  }

  /** Starts it in a JVM with the nodes' options. */
  public static AttachedProcess startProcess(int port, ShopDatabase database, int connections)
      throws IOException, InterruptedException {
    PostgresServer server = database.server();
    Path log = server.folder().path().resolve("service.log");
    return BaselineHttpPeer.startProcess(
        ThinService.class, port, log, server.address().getPort(), connections);
  }

  public static void main(String[] arguments) {
    Map<String, Integer> seats =
        IntStream.range(0, BenchVenueLayout.SEATS)
            .boxed()
            .collect(Collectors.toMap(BenchVenueLayout::seatLabel, seat -> seat));
    int perLoop =
        Math.max(1, Integer.parseInt(arguments[2]) / Runtime.getRuntime().availableProcessors());
    BaselineHttpPeer.servePerLoop(
        Integer.parseInt(arguments[0]),
        vertx -> {
          PostgresPool pool = new PostgresPool(vertx, Integer.parseInt(arguments[1]), perLoop);
          // A benchmark must not continue with a smaller pool.
          pool.connect().onFailure(BaselineHttpPeer::exit);
          ThinService service = new ThinService(pool, seats);
          return request -> request.body().onSuccess(body -> service.route(request, body));
        });
  }

  private void route(HttpServerRequest request, Buffer body) {
    Matcher path = PATH.matcher(request.path());
    if (request.path().equals("/health/serving")) {
      respond(request, 200, "{}");
    } else if (!request.method().equals(HttpMethod.POST) || !path.matches()) {
      reject(request, 404, "There is no such route.");
    } else if (!("Bearer " + PUBLIC_KEY).equals(request.getHeader("authorization"))) {
      reject(request, 401, "The API key is unknown.");
    } else {
      try {
        execute(request, body, Long.parseLong(path.group(1)), path.group(2));
      } catch (DecodeException | ClassCastException | IllegalArgumentException e) {
        reject(request, 400, String.valueOf(e.getMessage()));
      }
    }
  }

  /** Retries are rare, so the stored response is read only if the request had no effect. */
  private void execute(HttpServerRequest request, Buffer body, long event, @Nullable String order) {
    if (body.length() > MAX_BODY_BYTES) {
      throw new IllegalArgumentException("The body is too large.");
    }
    String key = required("Idempotency-Key", request.getHeader("idempotency-key"));
    JsonObject json = new JsonObject(body);
    sha256.update(request.path().getBytes(UTF_8));
    String fingerprint = Base64.getEncoder().encodeToString(sha256.digest(body.getBytes()));
    Future<String> execution =
        order == null
            ? start(key, fingerprint, event, json)
            : pay(key, fingerprint, Long.parseLong(order), json);
    execution
        .recover(failure ->
            failure instanceof PgException rejection
                    && UNIQUE_VIOLATION.equals(rejection.getSqlState())
                ? Future.succeededFuture("")
                : Future.failedFuture(failure))
        .compose(response ->
            response.isEmpty()
                ? commit(ServiceStatements.REPLAY, key, fingerprint)
                : Future.succeededFuture(response))
        .onSuccess(response -> {
          if (response.isEmpty()) {
            reject(request, 409, "The seats, order or idempotency key cannot be used.");
          } else {
            respond(request, order == null ? 201 : 200, response);
          }
        })
        .onFailure(failure -> reject(request, 500, failure.toString()));
  }

  private Future<String> start(String key, String fingerprint, long event, JsonObject body) {
    String orderKey = UUID.randomUUID().toString();
    JsonObject best = body.getJsonObject("bestAvailable");
    if (best != null) {
      int count = seatCount(required("count", best.getInteger("count")));
      return commit(ServiceStatements.START_BEST, key, fingerprint, orderKey, count, event);
    }
    JsonArray items = required("items", body.getJsonArray("items"));
    Long[] seats = new Long[items.size()];
    for (int i = 0; i < items.size(); i++) {
      String label = required("items", items.getJsonObject(i)).getString("label");
      int seat = required("label", seatsByLabel.get(label));
      seats[i] = event * BenchVenueLayout.SEATS + seat;
    }
    return commit(
        ServiceStatements.START, key, fingerprint, orderKey, seatCount(items.size()), seats);
  }

  /** As in Seatkeeper, the booking is durable before the capture. A retry resumes between them. */
  private Future<String> pay(String key, String fingerprint, long order, JsonObject body) {
    String orderKey = required("key", body.getString("key"));
    required("card", body.getJsonObject("card"));
    JsonObject buyer = required("buyer", body.getJsonObject("buyer"));
    return commit(
            ServiceStatements.CONFIRM,
            key,
            orderKey,
            order,
            required("name", buyer.getString("name")),
            required("mail", buyer.getString("mail")),
            required("language", buyer.getString("language", "en")))
        .compose(_ -> commit(ServiceStatements.CAPTURE, key, fingerprint, orderKey, order));
  }

  /** Runs a statement as one transaction. The result is its first value, or empty. */
  private Future<String> commit(String sql, Object... parameters) {
    return pool.execute(sql, Tuple.wrap(parameters)).map(PostgresPool::firstText);
  }

  private static int seatCount(int count) {
    if (count < 1 || count > MAX_SEATS) {
      throw new IllegalArgumentException("A purchase has 1 to " + MAX_SEATS + " seats.");
    }
    return count;
  }

  private static <T> T required(String name, @Nullable T value) {
    if (value == null) {
      throw new IllegalArgumentException(name + " is missing or unknown.");
    }
    return value;
  }

  private static void reject(HttpServerRequest request, int status, String detail) {
    respond(request, status, JsonObject.of("detail", detail).encode());
  }

  private static void respond(HttpServerRequest request, int status, String body) {
    request
        .response()
        .setStatusCode(status)
        .putHeader("content-type", "application/json")
        .end(body);
  }
}
