package io.seatkeeper.replication.raft;

import java.io.IOException;

/** An address cannot be listened on; the message says why and which setting to correct. */
public final class ListenException extends IOException {
  private static final long serialVersionUID = 1L;

  ListenException(String message, IOException cause) {
    super(message, cause);
  }
}
