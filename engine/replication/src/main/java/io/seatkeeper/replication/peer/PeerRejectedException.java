package io.seatkeeper.replication.peer;

/** A peer's rejection of a call, with its reason; nothing was executed. */
public final class PeerRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public PeerRejectedException(String message) {
    super(message);
  }
}
