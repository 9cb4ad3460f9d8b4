package io.seatkeeper.replication;

import io.seatkeeper.replication.storage.StopReason;
import org.jspecify.annotations.Nullable;

/**
 * The data directory cannot be opened as it is. The message is one line for the operator: what is
 * wrong, in which file and where, and what to do.
 */
public final class NodeStartException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final StopReason reason;
  private final boolean hopeless;

  /** One line. */
  public NodeStartException(String message) {
    this(message, null, StopReason.DISK, false);
  }

  /** One line, with what led to it. */
  public NodeStartException(String message, Throwable cause) {
    this(message, cause, StopReason.DISK, false);
  }

  private NodeStartException(
      String message, @Nullable Throwable cause, StopReason reason, boolean hopeless) {
    super(message, cause);
    this.reason = reason;
    this.hopeless = hopeless;
  }

  /** The node broke while it was opened. */
  static NodeStartException broken(StopReason reason, String message, @Nullable Throwable cause) {
    return new NodeStartException(message, cause, reason, false);
  }

  /** Another start finds the same: a person must decide. */
  public static NodeStartException hopeless(StopReason reason, String message) {
    return new NodeStartException(message, null, reason, true);
  }

  /** What kept the node from starting. */
  public StopReason reason() {
    return reason;
  }

  /** Whether starting again is of no use until a person has done something. */
  public boolean isHopeless() {
    return hopeless;
  }
}
