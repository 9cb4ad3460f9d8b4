package io.seatkeeper.server.json;

/** A request body that its endpoint does not accept. Has no stack trace: it becomes a response. */
public final class InvalidJsonException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Kind kind;
  private final String pointer;

  /** A fault at a place in the body. */
  public InvalidJsonException(Kind kind, String pointer, String message) {
    super(message, null, false, false);
    this.kind = kind;
    this.pointer = pointer;
  }

  /** What is wrong with the body. */
  public Kind kind() {
    return kind;
  }

  /** Where, as a JSON pointer (RFC 6901); empty for the whole body. */
  public String pointer() {
    return pointer;
  }

  /** The sorts of faults, each with its own code on the wire. */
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
