package io.seatkeeper.core.command;

import org.jspecify.annotations.Nullable;

/**
 * A command with its idempotency key.
 *
 * @param key null for what repeats harmlessly by nature (ticks, checkpoints, deletions)
 * @param by the name of the secret key that asked, of which the audit trail tells; empty for buyers
 *     and for what nodes do by themselves
 */
public record Request(Command command, @Nullable RequestKey key, String by) {
  /** The same of a buyer or a node. */
  public Request(Command command, @Nullable RequestKey key) {
    this(command, key, "");
  }

  /** The same command, asked by another key. */
  public Request by(String other) {
    return new Request(command, key, other);
  }

  /** A command without an idempotency key. */
  public static Request unkeyed(Command command) {
    return new Request(command, null);
  }
}
