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
  private final boolean permanent;

  public NodeStartException(String message) {
    this(message, null, StopReason.DISK, false);
  }

  public NodeStartException(String message, Throwable cause) {
    this(message, cause, StopReason.DISK, false);
  }

  private NodeStartException(
      String message, @Nullable Throwable cause, StopReason reason, boolean permanent) {
    super(message, cause);
    this.reason = reason;
    this.permanent = permanent;
  }

  /** A fatal failure during startup. */
  static NodeStartException fatalFailure(
      StopReason reason, String message, @Nullable Throwable cause) {
    return new NodeStartException(message, cause, reason, false);
  }

  /** A failure that recurs at every start until an operator intervenes. */
  public static NodeStartException permanent(StopReason reason, String message) {
    return new NodeStartException(message, null, reason, true);
  }

  public StopReason reason() {
    return reason;
  }

  /** Whether a restart is pointless until an operator intervenes. */
  public boolean isPermanent() {
    return permanent;
  }
}
