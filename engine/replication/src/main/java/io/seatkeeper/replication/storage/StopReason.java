package io.seatkeeper.replication.storage;

import java.util.Locale;
import java.util.Optional;

/** The reasons for which a node's process ends. */
public enum StopReason {
  /** A requested shutdown. */
  ORDERLY,
  /** It wrote no reason: it was killed, or its machine was. */
  KILLED,
  /** Its state had another hash than the log's checkpoint names. */
  HASH_MISMATCH,
  /** The disk rejected a write, or did not respond. */
  DISK,
  /** It made no progress although there was something to do. */
  STUCK,
  /** The log closed by itself, or has an entry that this build cannot apply. */
  LOG;

  /** The name used in files, metrics and responses. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Optional<StopReason> ofWord(String word) {
    for (StopReason reason : values()) {
      if (reason.word().equals(word)) {
        return Optional.of(reason);
      }
    }
    return Optional.empty();
  }
}
