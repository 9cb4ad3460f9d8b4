package io.seatkeeper.core.command;

import org.jspecify.annotations.Nullable;

/**
 * A command with its idempotency key.
 *
 * @param key null for naturally idempotent commands (ticks, checkpoints, deletions)
 * @param by the name of the calling secret key, for the audit log; empty for buyers and internal
 *     commands
 */
public record Request(Command command, @Nullable RequestKey key, String by) {
  public Request(Command command, @Nullable RequestKey key) {
    this(command, key, "");
  }

  public Request withCaller(String other) {
    return new Request(command, key, other);
  }

  public static Request unkeyed(Command command) {
    return new Request(command, null);
  }
}
