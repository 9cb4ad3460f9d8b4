package io.seatkeeper.replication.peer;

import java.net.ConnectException;
import org.apache.ratis.thirdparty.io.netty.channel.ConnectTimeoutException;

/** A call that came back without an answer: it may have been carried out or not. */
public final class PeerUnreachableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** A failure to reach a peer. */
  public PeerUnreachableException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Whether the peer's machine has said that nobody listens at the port. */
  public boolean isRefused() {
    for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectException) {
        return !(cause instanceof ConnectTimeoutException);
      }
    }
    return false;
  }
}
