package io.seatkeeper.server.problem;

import io.avaje.jsonb.Json;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.question.SeatListImportQuestion;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An error response in the format of RFC 9457.
 *
 * @param type where the code is explained, relative to the node
 * @param title what the code means in general
 * @param status the HTTP status
 * @param detail what happened to this request, and what to do
 * @param code the stable text that programs look at
 * @param number the rejection's number, when the engine rejected
 * @param objects the labels or keys it is about
 * @param field the request's field, header or parameter it is about
 * @param pointer the place in the body, as a JSON pointer
 * @param retryAfterSeconds when asking again makes sense
 * @param allow the methods that the path takes
 * @param faults what is wrong with a drawing, place by place
 * @param question what would make the faults of a seat list go away
 * @param requestId what the request is called in the node's log
 */
@Json
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    String code,
    @Nullable Integer number,
    @Nullable List<String> objects,
    @Nullable String field,
    @Nullable String pointer,
    @Nullable Integer retryAfterSeconds,
    @Nullable String allow,
    @Nullable List<DrawingFault> faults,
    @Nullable SeatListImportQuestion question,
    @Nullable String requestId) {
  private static final JsonType<Problem> JSON = io.seatkeeper.server.json.Json.type(Problem.class);
  private static final String EXPLAINED_AT = "/docs#";

  /**
   * One fault of a drawing.
   *
   * @param place where it is, in the drawing's own words
   * @param label what the thing there is called; may be empty
   * @param message what is wrong and what to do
   * @param code the stable text that programs look at
   */
  @Json
  public record DrawingFault(String place, String label, String message, String code) {}

  /** A rejection by the HTTP layer. */
  public static Problem of(ProblemCode code, String detail) {
    return new Problem(
        EXPLAINED_AT + code.name(),
        code.title(),
        code.status(),
        detail,
        code.name(),
        null,
        null,
        null,
        null,
        code.status() == 503 || code == ProblemCode.OUTCOME_UNKNOWN ? 1 : null,
        null,
        null,
        null,
        null);
  }

  public boolean is(Rejection rejection) {
    return number != null && number == rejection.number();
  }

  /** A rejection by the engine. */
  public static Problem of(Rejected outcome) {
    return of(outcome.rejection(), outcome.subject());
  }

  /** A rejection with the engine's message about {@code subject}. */
  public static Problem of(Rejection rejection, String subject) {
    int status = statusOf(rejection.kind());
    return new Problem(
        EXPLAINED_AT + rejection.name(),
        titleOf(rejection),
        status,
        rejection.explain(subject),
        rejection.name(),
        rejection.number(),
        subject.isEmpty() ? null : List.of(subject),
        null,
        null,
        status == 503 ? retryAfterSeconds(rejection) : null,
        null,
        null,
        null,
        null);
  }

  /** A full idempotency cache keeps its entries for a day, so a second would be too short. */
  private static int retryAfterSeconds(Rejection rejection) {
    return rejection == Rejection.REQUEST_LOG_FULL ? 30 : 1;
  }

  public static int statusOf(Rejection.Kind kind) {
    return switch (kind) {
      case INVALID -> 400;
      case FORBIDDEN -> 403;
      case NOT_FOUND -> 404;
      case CONFLICT -> 409;
      case GONE -> 410;
      case UNAVAILABLE -> 503;
    };
  }

  public static String titleOf(Rejection rejection) {
    String words = rejection.name().replace('_', ' ').toLowerCase(Locale.ROOT);
    return Character.toUpperCase(words.charAt(0)) + words.substring(1) + '.';
  }

  /** Returns a copy that explains a more specific cause than its code's usual text. */
  public Problem withDetail(String text) {
    return copyWith(copy -> copy.detail = text);
  }

  /** Returns a copy that names a field, header or parameter. */
  public Problem withField(String aboutField) {
    return copyWith(copy -> copy.field = aboutField);
  }

  /** Returns a copy with a JSON pointer into the body, whose last segment becomes the field. */
  public Problem withPointer(String place) {
    String last = place.substring(place.lastIndexOf('/') + 1);
    return copyWith(copy -> {
      copy.field = last.isEmpty() ? null : last;
      copy.pointer = place;
    });
  }

  /** Returns a copy that names the affected labels or keys. */
  public Problem withObjects(List<String> labels) {
    return copyWith(copy -> copy.objects = List.copyOf(labels));
  }

  public Problem retryAfter(int seconds) {
    return copyWith(copy -> copy.retryAfterSeconds = seconds);
  }

  public Problem withAllowedMethods(String methods) {
    return copyWith(copy -> copy.allow = methods);
  }

  public Problem withFaults(List<DrawingFault> drawingFaults) {
    return copyWith(copy -> copy.faults = List.copyOf(drawingFaults));
  }

  public Problem withQuestion(@Nullable SeatListImportQuestion newQuestion) {
    return copyWith(copy -> copy.question = newQuestion);
  }

  public Problem withRequestId(String id) {
    return copyWith(copy -> copy.requestId = id);
  }

  public ProblemException toException() {
    return new ProblemException(this);
  }

  /** The {@code application/problem+json} form. */
  public byte[] toJson() {
    return JSON.toJsonBytes(this);
  }

  private Problem copyWith(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return new Problem(
        type,
        title,
        status,
        copy.detail,
        code,
        number,
        copy.objects,
        copy.field,
        copy.pointer,
        copy.retryAfterSeconds,
        copy.allow,
        copy.faults,
        copy.question,
        copy.requestId);
  }

  private final class Builder {
    String detail = detail();
    @Nullable List<String> objects = objects();
    @Nullable String field = field();
    @Nullable String pointer = pointer();
    @Nullable Integer retryAfterSeconds = retryAfterSeconds();
    @Nullable String allow = allow();
    @Nullable List<DrawingFault> faults = faults();
    @Nullable SeatListImportQuestion question = question();
    @Nullable String requestId = requestId();
  }
}
