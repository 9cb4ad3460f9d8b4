package io.seatkeeper.core.workspace;

import io.seatkeeper.core.command.KeyRole;

/**
 * An API key of a workspace.
 *
 * @param name one of a kind in the workspace
 * @param secret whether it is for an organiser's people and programs, and not for browsers
 * @param hash SHA-256 of the key, hexadecimal
 * @param addedWallMillis when it came to be; 0 for the two that the workspace was founded with
 * @param role what a secret key may do
 */
public record WorkspaceKey(
    String name, boolean secret, String hash, long addedWallMillis, KeyRole role) {
  /** A key that may do all that its kind may. */
  public WorkspaceKey(String name, boolean secret, String hash, long addedWallMillis) {
    this(name, secret, hash, addedWallMillis, KeyRole.OWNER);
  }

  /** Whether it may do everything. */
  public boolean isOwners() {
    return secret && role == KeyRole.OWNER;
  }
}
