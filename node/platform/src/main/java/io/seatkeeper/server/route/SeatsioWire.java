package io.seatkeeper.server.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.problem.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The protocol differences of Seats.io clients: they send their key with HTTP Basic, declare any
 * content type, may omit the idempotency key, and expect another error format.
 */
public final class SeatsioWire {
  public static final String PREFIX = "/seatsio/";

  /** The header that says whether a request with an idempotency key was executed or replayed. */
  public static final String KEY_STATUS = "idempotency-key-status";

  private static final String BASIC = "basic ";

  private static final Map<String, String> CODES =
      Map.of(
          "EVENT_UNKNOWN",
          "EVENT_NOT_FOUND",
          "CHART_UNKNOWN",
          "CHART_NOT_FOUND",
          "NO_BEST_AVAILABLE",
          "BEST_AVAILABLE_OBJECTS_NOT_FOUND",
          "REQUEST_KEY_REUSED",
          "IDEMPOTENCY_KEY_REUSED",
          "WORKSPACE_UNKNOWN",
          "WORKSPACE_NOT_FOUND",
          "CHART_FAULTY",
          "DRAWING_VALIDATION_FAILED");

  private static final Set<Rejection> ILLEGAL_CHANGES =
      Set.of(
          Rejection.OBJECT_NOT_FREE,
          Rejection.STATUS_NOT_ALLOWED,
          Rejection.NOT_HELD_BY_TOKEN,
          Rejection.AREA_FULL,
          Rejection.NOT_BOOKED_BY_ORDER,
          Rejection.OBJECT_IN_ORDER);

  private SeatsioWire() {}

  /** Accepts a path or a route's template. */
  public static boolean isSeatsioPath(@Nullable String path) {
    return path != null && path.startsWith(PREFIX);
  }

  /** The message for a call that has no route here. */
  public static final String UNSUPPORTED =
      "Seatkeeper does not support this Seats.io call. It has no seasons, workspaces, chart"
          + " editing, chart copies, tags, chart archive, thumbnails, resale, ticket buyers, event"
          + " log, usage reports or account settings. See Migrating from Seats.io in the manual.";

  /** Converts a Basic {@code Authorization} header to Bearer; returns any other unchanged. */
  public static String asBearer(String header) {
    if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      return header;
    }
    try {
      // Ruby's client breaks long headers into lines, and sends no colon.
      String login =
          new String(Base64.getMimeDecoder().decode(header.substring(BASIC.length())), UTF_8);
      return "Bearer " + login.split(":", 2)[0];
    } catch (IllegalArgumentException _) {
      return header;
    }
  }

  /** The caller's idempotency key, whose case does not matter; without one, each request is new. */
  public static String idempotencyKey(@Nullable String header) {
    return "seatsio "
        + (header == null ? UUID.randomUUID().toString() : header.toLowerCase(Locale.ROOT));
  }

  /** Seats.io clients retry only after 429, and expect 400 for any other rejection of a sale. */
  public static int errorStatus(Problem problem) {
    if (problem.is(Rejection.REQUEST_KEY_REUSED)) {
      return 422;
    }
    return switch (problem.status()) {
      case 503 -> 429;
      case 409, 410, 422 -> 400;
      case 403 -> problem.number() == null ? 403 : 400;
      default -> problem.status();
    };
  }

  /** Encodes a problem in Seats.io's error format. */
  public static byte[] errorBody(Problem problem) {
    String code =
        ILLEGAL_CHANGES.stream().anyMatch(problem::is)
            ? "ILLEGAL_STATUS_CHANGE"
            : CODES.getOrDefault(problem.code(), "GENERAL_ERROR");
    String label = problem.objects() == null ? "" : problem.objects().getFirst();
    // Shops compare these three.
    String message =
        switch (code) {
          case "EVENT_NOT_FOUND" -> "Event not found: " + label + " was not found in workspace";
          case "CHART_NOT_FOUND" -> "Chart not found: " + label + " was not found in workspace";
          case "BEST_AVAILABLE_OBJECTS_NOT_FOUND" -> "Best available objects not found";
          case "WORKSPACE_NOT_FOUND" ->
              "The secret key does not belong to the workspace in X-Workspace-Key. Omit the header,"
                  + " or send the workspaceKey that hold tokens report.";
          default -> problem.detail();
        };
    return new JsonObject()
        .put("status", errorStatus(problem))
        .put("messages", JsonArray.of(message))
        .put("errors", JsonArray.of(JsonObject.of("code", code, "message", message)))
        .put("warnings", JsonArray.of())
        .put("requestId", Objects.requireNonNullElse(problem.requestId(), ""))
        .toBuffer()
        .getBytes();
  }
}
