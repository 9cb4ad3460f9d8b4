package io.seatkeeper.replication.backup;

import java.io.IOException;

/** Says that copies do not belong to a log: it has other entries in their place. */
final class OtherHistoryException extends IOException {
  private static final long serialVersionUID = 1L;

  OtherHistoryException(String message) {
    super(message);
  }
}
