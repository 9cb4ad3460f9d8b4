package io.seatkeeper.core.workspace;

import io.seatkeeper.core.command.KeyRole;

/**
 * An API key of a workspace.
 *
 * @param name unique in the workspace
 * @param secret whether it is for the organiser's staff and servers rather than browsers
 * @param hash SHA-256 of the key, hexadecimal
 * @param addedWallMillis 0 for the workspace's two initial keys
 * @param role applies to secret keys
 */
public record WorkspaceKey(
    String name, boolean secret, String hash, long addedWallMillis, KeyRole role) {
  /** A key with the default role. */
  public WorkspaceKey(String name, boolean secret, String hash, long addedWallMillis) {
    this(name, secret, hash, addedWallMillis, KeyRole.OWNER);
  }

  public boolean isOwnerKey() {
    return secret && role == KeyRole.OWNER;
  }
}
