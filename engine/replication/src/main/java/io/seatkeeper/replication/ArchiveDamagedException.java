package io.seatkeeper.replication;

/** An archive's file is missing or damaged on this node, and no other node has supplied a copy. */
public final class ArchiveDamagedException extends ShardUnavailableException {
  private static final long serialVersionUID = 1L;

  public ArchiveDamagedException(String archive) {
    super(
        "The archive "
            + archive
            + " is damaged, and no other node has supplied a copy. Ask the operator to restore its"
            + " file from a backup.");
  }
}
