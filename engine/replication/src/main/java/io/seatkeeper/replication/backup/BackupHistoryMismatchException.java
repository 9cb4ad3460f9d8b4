package io.seatkeeper.replication.backup;

import java.io.IOException;

/**
 * Thrown when a backup does not belong to a log, which has different entries at the same indexes.
 */
final class BackupHistoryMismatchException extends IOException {
  private static final long serialVersionUID = 1L;

  BackupHistoryMismatchException(String message) {
    super(message);
  }
}
