package io.seatkeeper.replication;

/** Thrown for a corrupt audit segment; the message names the file and the offset. */
public final class AuditDamagedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public AuditDamagedException(String message) {
    super(message);
  }
}
