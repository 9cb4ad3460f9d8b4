package io.seatkeeper.core.workspace;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.Mode;
import java.util.ArrayList;
import java.util.List;

/**
 * A tenant.
 *
 * @param secretKeyHash SHA-256 of its initial secret key, hexadecimal
 * @param publicKeyHash SHA-256 of its initial public key, hexadecimal
 * @param tokenSecret signs the workspace's hold tokens
 * @param keys its valid keys, oldest first
 */
public record WorkspaceView(
    String workspace,
    Mode mode,
    String secretKeyHash,
    String publicKeyHash,
    Bytes tokenSecret,
    List<WorkspaceKey> keys) {
  public WorkspaceView {
    keys = List.copyOf(keys);
  }

  /** A workspace with its initial keys. */
  public WorkspaceView(
      String workspace, Mode mode, String secretKeyHash, String publicKeyHash, Bytes tokenSecret) {
    this(
        workspace,
        mode,
        secretKeyHash,
        publicKeyHash,
        tokenSecret,
        initialKeys(secretKeyHash, publicKeyHash));
  }

  private static List<WorkspaceKey> initialKeys(String secretKeyHash, String publicKeyHash) {
    return List.of(
        new WorkspaceKey("secret", true, secretKeyHash, 0),
        new WorkspaceKey("public", false, publicKeyHash, 0));
  }

  /** Whether it has exactly its initial keys. */
  public boolean hasInitialKeys() {
    return keys.equals(initialKeys(secretKeyHash, publicKeyHash));
  }

  public WorkspaceView withKeys(List<WorkspaceKey> others) {
    return new WorkspaceView(workspace, mode, secretKeyHash, publicKeyHash, tokenSecret, others);
  }

  public WorkspaceView withKey(WorkspaceKey key) {
    List<WorkspaceKey> newKeys = new ArrayList<>(keys);
    newKeys.add(key);
    return withKeys(newKeys);
  }

  public WorkspaceView withoutKey(String key) {
    return withKeys(keys.stream().filter(other -> !other.name().equals(key)).toList());
  }
}
