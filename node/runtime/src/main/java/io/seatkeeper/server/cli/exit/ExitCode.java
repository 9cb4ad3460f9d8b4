package io.seatkeeper.server.cli.exit;

import io.seatkeeper.replication.storage.StopReason;

/** The process's exit codes. */
public final class ExitCode {
  public static final int OK = 0;

  /** A verification failed. */
  public static final int NOT_VERIFIED = 1;

  /** Invalid arguments or settings. */
  public static final int USAGE = 2;

  /** The disk is broken, or the data directory cannot be opened. */
  public static final int BROKEN = 3;

  /** The log closed by itself, or has an entry that this build cannot apply. */
  public static final int LOG = 4;

  /** The node made no progress. */
  public static final int STUCK = 5;

  /** The state differed from the log's checkpoint. */
  public static final int HASH_MISMATCH = 6;

  /** Restarting will not help until an operator intervenes. */
  public static final int NEEDS_OPERATOR = 7;

  private ExitCode() {}

  public static int of(StopReason reason) {
    return switch (reason) {
      case ORDERLY -> OK;
      case KILLED, DISK -> BROKEN;
      case LOG -> LOG;
      case STUCK -> STUCK;
      case HASH_MISMATCH -> HASH_MISMATCH;
    };
  }
}
