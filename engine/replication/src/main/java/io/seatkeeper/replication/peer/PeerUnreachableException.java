package io.seatkeeper.replication.peer;

import java.net.ConnectException;
import org.apache.ratis.thirdparty.io.netty.channel.ConnectTimeoutException;

/** Signals that a call got no response: it may or may not have been executed. */
public final class PeerUnreachableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean sent;

  /** A failure to reach a peer, to which the call may have been sent. */
  public PeerUnreachableException(String message, Throwable cause) {
    this(message, cause, true);
  }

  /** The same, where it is known whether the call has left this node. */
  public PeerUnreachableException(String message, Throwable cause, boolean sent) {
    super(message, cause);
    this.sent = sent;
  }

  /** False when no connection was made: then nothing was executed. */
  public boolean wasSent() {
    return sent;
  }

  /** Whether the connection was refused, which means that no process listens on the port. */
  public boolean isConnectionRefused() {
    for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectException) {
        return !(cause instanceof ConnectTimeoutException);
      }
    }
    return false;
  }
}
