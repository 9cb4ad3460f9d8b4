package io.seatkeeper.replication;

/** The shard cannot accept the request or serve reads now; nothing was executed. */
public sealed class ShardUnavailableException extends ShardException
    permits ArchiveDamagedException {
  private static final long serialVersionUID = 1L;

  public ShardUnavailableException(String message) {
    super(message);
  }
}
