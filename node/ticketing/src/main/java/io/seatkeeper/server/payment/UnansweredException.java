package io.seatkeeper.server.payment;

/**
 * A provider did not respond, or not in time, so the outcome is unknown. Nothing may be inferred
 * from it; the payment is looked up later.
 */
public final class UnansweredException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UnansweredException(String message) {
    super(message);
  }

  public UnansweredException(String message, Throwable cause) {
    super(message, cause);
  }
}
