package io.seatkeeper.replication.raft;

import java.io.IOException;

/** Thrown when an address cannot be bound; the message says why and which setting to correct. */
public final class ListenException extends IOException {
  private static final long serialVersionUID = 1L;

  ListenException(String message, IOException cause) {
    super(message, cause);
  }
}
