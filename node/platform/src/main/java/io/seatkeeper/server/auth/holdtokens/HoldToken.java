package io.seatkeeper.server.auth.holdtokens;

import io.seatkeeper.core.command.TokenLease;

/**
 * A hold token whose signature was verified.
 *
 * @param text what callers send
 * @param lease what the shard is told
 * @param holdMillis how long it was made for
 * @param origin the issuing cell and a wall-clock deadline; empty without cells
 */
public record HoldToken(String text, TokenLease lease, long holdMillis, String origin) {
  /** Keeps the token and its buyer out of logs. */
  @Override
  public String toString() {
    return "a hold token";
  }
}
