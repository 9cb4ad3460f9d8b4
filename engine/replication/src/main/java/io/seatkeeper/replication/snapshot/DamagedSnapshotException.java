package io.seatkeeper.replication.snapshot;

import java.io.IOException;

/** Thrown for a corrupt snapshot file; the message names the file and the offset. */
public final class DamagedSnapshotException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedSnapshotException(String message) {
    super(message);
  }
}
