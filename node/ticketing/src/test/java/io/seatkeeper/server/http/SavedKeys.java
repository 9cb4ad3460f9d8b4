package io.seatkeeper.server.http;

import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.keys.StoredSigningKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The copy of a node's sealing keys that a careful operator keeps for a restore. */
public final class SavedKeys {
  private SavedKeys() {}

  public static SealingKeys of(TestServer node) {
    Path file = node.server().config().node().dataDirectory().resolve(SealingKeys.FILE);
    try {
      return Files.exists(file) ? SealingKeys.read(file) : SealingKeys.NONE;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A workspace's signing keys, opened with that copy. */
  public static SigningKeys signingKeys(TestServer node, WorkspaceView workspace) {
    return SigningKeys.of(
        workspace,
        node.shard().read(view -> StoredSigningKey.listOf(view, workspace.workspace())),
        of(node));
  }
}
