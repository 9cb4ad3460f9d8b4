package io.seatkeeper.server.problem;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.CausalTokenException;
import io.seatkeeper.replication.CommandTooLargeException;
import io.seatkeeper.replication.LapsedException;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.server.json.InvalidJsonException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the errors that several endpoints share. */
public final class Problems {
  private static final Logger LOG = LoggerFactory.getLogger(Problems.class);

  private Problems() {}

  /** Maps any failure to an error response, and logs unexpected ones. */
  public static Problem of(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return switch (cause) {
      case ProblemException e -> e.problem();
      case InvalidJsonException exception -> of(exception);
      case ShardException noReply -> of(noReply);
      case CausalTokenException token ->
          Problem.of(ProblemCode.CAUSAL_TOKEN_FOREIGN, String.valueOf(token.getMessage()));
      default -> internalError(cause);
    };
  }

  private static Problem of(InvalidJsonException exception) {
    return Problem.of(
            ProblemCode.valueOf(exception.kind().name()), String.valueOf(exception.getMessage()))
        .withPointer(exception.pointer());
  }

  private static Problem of(ShardException noReply) {
    return switch (noReply) {
      case ShardOverloadedException e ->
          overloaded((int) Math.ceilDiv(e.retryAfterMillis(), 1000L));
      case ShardUnavailableException e ->
          Problem.of(
              ProblemCode.UNAVAILABLE, e.getMessage() + " Nothing was executed: retry shortly.");
      case LapsedException _ -> Problem.of(Rejection.TOKEN_EXPIRED, "");
      case CommandTooLargeException e ->
          Problem.of(ProblemCode.REQUEST_TOO_LARGE, String.valueOf(e.getMessage()));
      case OutcomeUnknownException _ ->
          Problem.of(
              ProblemCode.OUTCOME_UNKNOWN,
              "The request may or may not have been executed. Retry with the same idempotency key:"
                  + " it will be executed only once.");
    };
  }

  /** Too much to do; nothing was executed. */
  public static Problem overloaded(int seconds) {
    return Problem.of(
            ProblemCode.OVERLOADED,
            "The node is overloaded. Nothing was executed: retry later with the same idempotency"
                + " key.")
        .retryAfter(Math.max(1, seconds));
  }

  public static Problem eventUnknown(String key) {
    return Problem.of(Rejection.EVENT_UNKNOWN, key);
  }

  public static Problem objectsUnknown(List<String> labels) {
    return Problem.of(Rejection.OBJECT_UNKNOWN, String.join(", ", labels)).withObjects(labels);
  }

  private static Problem internalError(@Nullable Throwable cause) {
    LOG.error("A request failed with an unexpected error", cause);
    return Problem.of(
        ProblemCode.INTERNAL_ERROR,
        "The node had an internal error; details are in its log. Retry with the same idempotency"
            + " key, and tell the operator if it persists.");
  }

  /** Rejects the value at a JSON pointer in the body. */
  public static ProblemException invalidValue(String pointer, String detail) {
    return Problem.of(ProblemCode.VALUE_INVALID, detail).withPointer(pointer).toException();
  }

  public static ProblemException missingField(String pointer, String detail) {
    return Problem.of(ProblemCode.FIELD_MISSING, detail).withPointer(pointer).toException();
  }

  public static ProblemException invalidQuery(String parameter, String detail) {
    return Problem.of(ProblemCode.QUERY_INVALID, detail).withField(parameter).toException();
  }

  /** For a part of the path that is malformed, or names something that the request cannot use. */
  public static ProblemException invalidPathParameter(String parameter, String detail) {
    return Problem.of(ProblemCode.VALUE_INVALID, detail).withField(parameter).toException();
  }

  /** For a caller who has used up an allowance. The reason is a whole sentence. */
  public static Problem tooManyRequests(String reason, int waitSeconds) {
    String detail = reason + " Try again in " + waitSeconds + " seconds.";
    return Problem.of(ProblemCode.TOO_MANY_REQUESTS, detail).retryAfter(waitSeconds);
  }

  public static RuntimeException fieldConflict(String field, String other) {
    return Problem.of(
            ProblemCode.FIELDS_IN_CONFLICT,
            "The fields " + field + " and " + other + " are mutually exclusive. Provide only one.")
        .withPointer("/" + field)
        .toException();
  }
}
