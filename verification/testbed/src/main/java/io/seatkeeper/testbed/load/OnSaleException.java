package io.seatkeeper.testbed.load;

/** Thrown when a run cannot start. The one-line message gives the reason and the remedy. */
public final class OnSaleException extends Exception {
  private static final long serialVersionUID = 1L;

  public OnSaleException(String message) {
    super(message);
  }

  public OnSaleException(String message, Throwable cause) {
    super(message, cause);
  }
}
