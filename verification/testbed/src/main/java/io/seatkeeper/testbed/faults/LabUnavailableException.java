package io.seatkeeper.testbed.faults;

/** This machine cannot have a lab, or this user may not; the message says why. */
public final class LabUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  LabUnavailableException(String reason) {
    super(reason);
  }
}
