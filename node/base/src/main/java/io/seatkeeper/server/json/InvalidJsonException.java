package io.seatkeeper.server.json;

/** A request body that its endpoint does not accept. Has no stack trace: it becomes a response. */
public final class InvalidJsonException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Kind kind;
  private final String pointer;

  public InvalidJsonException(Kind kind, String pointer, String message) {
    super(message, null, false, false);
    this.kind = kind;
    this.pointer = pointer;
  }

  public Kind kind() {
    return kind;
  }

  /** The error's location as a JSON pointer (RFC 6901); empty for the whole body. */
  public String pointer() {
    return pointer;
  }

  /** The kinds of error. Their names are the API's problem codes. */
  public enum Kind {
    BODY_EMPTY,
    JSON_MALFORMED,
    JSON_NOT_UTF8,
    TRAILING_CONTENT,
    FIELD_UNKNOWN,
    FIELD_REPEATED,
    FIELD_MISSING,
    TYPE_WRONG,
    OUT_OF_RANGE,
    TOO_DEEP
  }
}
