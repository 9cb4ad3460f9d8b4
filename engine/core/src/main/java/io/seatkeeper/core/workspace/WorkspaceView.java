package io.seatkeeper.core.workspace;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.Mode;
import java.util.ArrayList;
import java.util.List;

/**
 * A tenant.
 *
 * @param secretKeyHash SHA-256 of the secret key it was founded with, hexadecimal
 * @param publicKeyHash SHA-256 of the public key it was founded with, hexadecimal
 * @param tokenSecret signs the workspace's hold tokens
 * @param keys those that open it, in the order in which they came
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

  /** A tenant as it was founded. */
  public WorkspaceView(
      String workspace, Mode mode, String secretKeyHash, String publicKeyHash, Bytes tokenSecret) {
    this(
        workspace,
        mode,
        secretKeyHash,
        publicKeyHash,
        tokenSecret,
        foundingKeys(secretKeyHash, publicKeyHash));
  }

  private static List<WorkspaceKey> foundingKeys(String secretKeyHash, String publicKeyHash) {
    return List.of(
        new WorkspaceKey("secret", true, secretKeyHash, 0),
        new WorkspaceKey("public", false, publicKeyHash, 0));
  }

  /** Whether just the keys open it that it was founded with. */
  public boolean hasFoundingKeys() {
    return keys.equals(foundingKeys(secretKeyHash, publicKeyHash));
  }

  /** The same with other keys. */
  public WorkspaceView withKeys(List<WorkspaceKey> others) {
    return new WorkspaceView(workspace, mode, secretKeyHash, publicKeyHash, tokenSecret, others);
  }

  /** The same with one key more. */
  public WorkspaceView with(WorkspaceKey key) {
    List<WorkspaceKey> more = new ArrayList<>(keys);
    more.add(key);
    return withKeys(more);
  }

  /** The same without the key of a name. */
  public WorkspaceView without(String key) {
    return withKeys(keys.stream().filter(each -> !each.name().equals(key)).toList());
  }
}
