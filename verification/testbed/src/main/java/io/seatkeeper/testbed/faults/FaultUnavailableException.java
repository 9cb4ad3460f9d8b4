package io.seatkeeper.testbed.faults;

/**
 * Thrown when this machine does not support a fault injector or this user lacks the permissions.
 * The message gives the reason.
 */
public final class FaultUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  FaultUnavailableException(String reason) {
    super(reason);
  }
}
