package io.seatkeeper.server.requests;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.bodies.BodyBuffer;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteTrait;
import io.seatkeeper.server.route.SeatsioWire;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the request line and headers before any of the body is read. */
public final class RequestValidator {
  static final CharSequence IDEMPOTENCY_KEY = HttpHeaders.createOptimized("idempotency-key");

  /** The header that marks requests from simulated fans. */
  static final CharSequence SIMULATION = HttpHeaders.createOptimized("seatkeeper-simulation");

  private static final String BEARER = "bearer ";
  private static final int MAX_KEY_CHARACTERS = 64;
  private static final Pattern JSON_TYPE =
      Pattern.compile("application/json\\s*(;\\s*charset\\s*=\\s*\"?utf-8\"?\\s*)?");

  /** The content types of CSV, copied cells and workbooks. */
  private static final Pattern TABLE_TYPE =
      Pattern.compile(
          "(text/(csv|plain|tab-separated-values)"
              + "|application/vnd\\.(ms-excel|openxmlformats-officedocument\\.spreadsheetml\\.sheet"
              + "|oasis\\.opendocument\\.spreadsheet))"
              + "\\s*(;.*)?");

  private RequestValidator() {}

  public static Route requireRoute(RouteTable.Match match, HttpServerRequest request) {
    HttpMethod method = request.method();
    if (match.routes().isEmpty()) {
      throw Problem.of(
              ProblemCode.PATH_UNKNOWN,
              SeatsioWire.isSeatsioPath(request.path())
                  ? SeatsioWire.UNSUPPORTED
                  : "This path does not exist. The available paths are listed at /docs.")
          .toException();
    }
    Route route = match.routes().get(method.equals(HttpMethod.HEAD) ? HttpMethod.GET : method);
    if (route == null) {
      throw Problem.of(
              ProblemCode.METHOD_NOT_ALLOWED,
              SeatsioWire.isSeatsioPath(request.path())
                  ? SeatsioWire.UNSUPPORTED
                  : "This path does not support "
                      + shorten(method.name())
                      + ". Use one of: "
                      + match.allowedMethods()
                      + ".")
          .withAllowedMethods(match.allowedMethods())
          .toException();
    }
    return route;
  }

  public static Map<String, String> parseQuery(Route route, @Nullable String query) {
    if (query == null || query.isEmpty() || SeatsioWire.isSeatsioPath(route.template())) {
      return Map.of();
    }
    Map<String, String> values = new HashMap<>();
    for (String pair : query.split("&", -1)) {
      int equals = pair.indexOf('=');
      String name =
          RouteTable.percentDecode(plusToSpace(equals < 0 ? pair : pair.substring(0, equals)));
      String value =
          equals < 0 ? "" : RouteTable.percentDecode(plusToSpace(pair.substring(equals + 1)));
      if (!route.acceptsQuery(name)) {
        throw Problem.of(
                ProblemCode.QUERY_UNKNOWN,
                "This path does not accept the parameter " + shorten(name) + ". Remove it.")
            .withField(shorten(name))
            .toException();
      }
      if (values.put(name, value) != null) {
        throw Problem.of(
                ProblemCode.QUERY_REPEATED,
                "The parameter " + name + " is given twice. Give it once.")
            .withField(name)
            .toException();
      }
    }
    return values;
  }

  private static String plusToSpace(String text) {
    return text.replace('+', ' ');
  }

  /** Returns the API key; null if there is none. Rejects a malformed one. */
  static @Nullable String parseApiKey(HttpServerRequest request) {
    List<String> headers = request.headers().getAll(HttpHeaders.AUTHORIZATION);
    if (headers.isEmpty()) {
      return null;
    }
    String header =
        SeatsioWire.isSeatsioPath(request.path())
            ? SeatsioWire.asBearer(headers.getFirst())
            : headers.getFirst();
    if (headers.size() > 1
        || !header.regionMatches(true, 0, BEARER, 0, BEARER.length())
        || !WorkspaceKeys.isKey(header.substring(BEARER.length()).strip())) {
      throw Problem.of(
              ProblemCode.KEY_MALFORMED,
              "Send a single Authorization header: Bearer followed by a key exactly as it was"
                  + " printed, such as sk_test_… or pk_test_….")
          .withField("Authorization")
          .toException();
    }
    return header.substring(BEARER.length()).strip();
  }

  /** Returns the API key; null if it is missing or malformed. */
  public static @Nullable String apiKeyOrNull(HttpServerRequest request) {
    String header = request.getHeader(HttpHeaders.AUTHORIZATION);
    if (header == null || !header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return null;
    }
    String key = header.substring(BEARER.length()).strip();
    return WorkspaceKeys.isKey(key) ? key : null;
  }

  public static RuntimeException keyMissing() {
    return Problem.of(
            ProblemCode.KEY_MISSING,
            "Send a key in the header Authorization: Bearer …. The node printed two keys when it"
                + " first started.")
        .withField("Authorization")
        .toException();
  }

  static RuntimeException keyUnknown(ApiKeyCache keys, String key) {
    Mode mode = WorkspaceKeys.isLive(key) ? Mode.LIVE : Mode.TEST;
    if (!keys.hasMode(mode)) {
      String word = mode.name().toLowerCase(Locale.ROOT);
      return Problem.of(
              ProblemCode.KEY_MODE_MIXED,
              "This is a "
                  + word
                  + " key, but the node has no "
                  + word
                  + " workspace. Use the"
                  + " other mode's key.")
          .withField("Authorization")
          .toException();
    }
    return Problem.of(
            ProblemCode.KEY_UNKNOWN, "This key is not recognised. Check it, or ask the operator.")
        .withField("Authorization")
        .toException();
  }

  /** Whether a secret key applies on a route that also allows anonymous callers. */
  static boolean permits(Route route, HttpServerRequest request, Credential credential) {
    return route.allows(credential.role()) && !isSimulatedInLive(request, credential);
  }

  private static boolean isSimulatedInLive(HttpServerRequest request, Credential credential) {
    return credential.mode() == Mode.LIVE && request.headers().contains(SIMULATION);
  }

  /** Keeps simulated fans out of live workspaces. */
  public static void rejectLiveSimulation(HttpServerRequest request, Credential credential) {
    if (isSimulatedInLive(request, credential)) {
      throw Problem.of(
              ProblemCode.TEST_MODE_ONLY,
              "Simulated fans can only buy in test workspaces, because they would take seats from"
                  + " real buyers. Use a node with a test workspace.")
          .withField("Authorization")
          .toException();
    }
  }

  /** Whether to treat a secret key as anonymous: its role is not allowed, but no key is needed. */
  public static boolean shouldIgnoreKey(Route route, Credential credential) {
    return credential.secret()
        && !route.access().needsKey()
        && !route.template().contains("{order}")
        && !route.allows(credential.role());
  }

  public static void requirePermission(Route route, Credential credential) {
    if (route.access() == RouteAccess.SECRET && !credential.secret()) {
      throw Problem.of(
              ProblemCode.SECRET_KEY_NEEDED,
              "A public key cannot do this. Use the secret key, from a server and never from a"
                  + " browser.")
          .withField("Authorization")
          .toException();
    }
    if (credential.secret() && !route.allows(credential.role())) {
      throw Problem.of(
              ProblemCode.ROLE_TOO_SMALL,
              switch (credential.role()) {
                case BOX_OFFICE ->
                    "This key can only sell tickets and manage orders. Use an owner's key.";
                case DOOR -> "This key can only check in tickets. Use an owner's key.";
                case OWNER, READER -> "This key is read-only. Use an owner's key.";
              })
          .withField("Authorization")
          .toException();
    }
  }

  /** The idempotency key of a route that needs one; empty for the others. */
  public static String idempotencyKey(Route route, HttpServerRequest request) {
    if (SeatsioWire.isSeatsioPath(route.template())) {
      return SeatsioWire.idempotencyKey(request.getHeader(IDEMPOTENCY_KEY));
    }
    if (!route.has(RouteTrait.KEYED)) {
      String optional =
          route.replay() == Route.Replay.BY_ENDPOINT ? null : request.getHeader(IDEMPOTENCY_KEY);
      return optional == null ? "" : optional;
    }
    List<String> headers = request.headers().getAll(IDEMPOTENCY_KEY);
    if (headers.isEmpty()) {
      throw Problem.of(
              ProblemCode.IDEMPOTENCY_KEY_MISSING,
              "Send an Idempotency-Key header with a value of your choice: new for each operation,"
                  + " and the same when you retry.")
          .withField("Idempotency-Key")
          .toException();
    }
    String key = headers.getFirst();
    if (headers.size() > 1
        || key.isEmpty()
        || key.length() > MAX_KEY_CHARACTERS
        || !key.chars().allMatch(c -> c > 0x20 && c < 0x7F)) {
      throw Problem.of(
              ProblemCode.IDEMPOTENCY_KEY_INVALID,
              "Send a single Idempotency-Key header of 1 to 64 visible ASCII characters.")
          .withField("Idempotency-Key")
          .toException();
    }
    return key;
  }

  /** Whether a body is a table that people keep, such as a seat list, and no JSON. */
  static boolean isSpreadsheetType(@Nullable String contentType) {
    return contentType != null
        && TABLE_TYPE.matcher(contentType.strip().toLowerCase(Locale.ROOT)).matches();
  }

  /** Validates the body's declared length, encoding and type. */
  public static void checkBodyHeaders(Route route, HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    boolean chunked = request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
    long bytes = length == null ? 0 : contentLength(length);
    if (route.maxBodyBytes() == 0) {
      if (bytes > 0 || chunked) {
        throw Problem.of(
                ProblemCode.BODY_UNEXPECTED, "This request does not accept a body. Remove it.")
            .toException();
      }
      return;
    }
    if (bytes > route.maxBodyBytes()) {
      throw BodyBuffer.tooLarge(route.maxBodyBytes()).toException();
    }
    String encoding = request.getHeader(HttpHeaders.CONTENT_ENCODING);
    boolean plain = encoding == null || encoding.equalsIgnoreCase("identity");
    if (!plain && !(route.body().compressed() && BodyBuffer.isGzipped(request))) {
      throw Problem.of(
              ProblemCode.CONTENT_ENCODING_UNSUPPORTED,
              route.body().compressed()
                  ? "Send the body uncompressed, or with Content-Encoding: gzip."
                  : "Send the body uncompressed, without Content-Encoding.")
          .withField("Content-Encoding")
          .toException();
    }
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    if ((route.body().compressed() && isSpreadsheetType(type))
        || SeatsioWire.isSeatsioPath(route.template())) {
      return;
    }
    if (route.acceptsPicture()) {
      requireImageType(type);
      return;
    }
    if (!"application/json".equals(type)
        && (type == null || !JSON_TYPE.matcher(type.strip().toLowerCase(Locale.ROOT)).matches())) {
      throw Problem.of(
              ProblemCode.CONTENT_TYPE_UNSUPPORTED,
              "Send JSON in UTF-8 with the header Content-Type: application/json.")
          .withField("Content-Type")
          .toException();
    }
  }

  private static void requireImageType(@Nullable String type) {
    if (type == null || !type.strip().toLowerCase(Locale.ROOT).startsWith("image/")) {
      throw Problem.of(
              ProblemCode.CONTENT_TYPE_UNSUPPORTED,
              "Send a picture with the header Content-Type: image/jpeg, image/png or image/webp.")
          .withField("Content-Type")
          .toException();
    }
  }

  private static long contentLength(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw Problem.of(
              ProblemCode.REQUEST_MALFORMED,
              "The Content-Length header must be the size of the body in bytes.")
          .withField("Content-Length")
          .toException();
    }
  }

  private static String shorten(String text) {
    return text.length() <= 40 ? text : text.substring(0, 40) + "…";
  }
}
