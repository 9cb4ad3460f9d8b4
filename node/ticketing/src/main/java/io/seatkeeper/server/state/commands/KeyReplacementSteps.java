package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Replaces a workspace's API keys, one command at a time, without ever leaving it ownerless. */
public final class KeyReplacementSteps {
  private static final int STAND_IN_NAME_LENGTH = 32;

  private KeyReplacementSteps() {}

  /** The next command towards the wanted keys; null once the workspace has them. */
  public static @Nullable Command nextStep(WorkspaceView workspace, List<WorkspaceKey> wanted) {
    List<WorkspaceKey> stale =
        workspace.keys().stream()
            .filter(
                key -> wanted.stream().noneMatch(wantedKey -> wantedKey.hash().equals(key.hash())))
            .toList();
    long owners = workspace.keys().stream().filter(WorkspaceKey::isOwnerKey).count();
    for (WorkspaceKey key : stale) {
      if (!key.isOwnerKey() || owners > 1) {
        return new Command.RevokeKey(workspace.workspace(), key.name());
      }
    }
    for (WorkspaceKey key :
        wanted.stream()
            .sorted(Comparator.comparing(wantedKey -> !wantedKey.isOwnerKey()))
            .toList()) {
      if (workspace.keys().stream()
          .noneMatch(existingKey -> existingKey.name().equals(key.name()))) {
        return new Command.AddKey(
            workspace.workspace(), key.name(), key.secret(), key.hash(), key.role());
      }
    }
    // The last owner key cannot be revoked, and its successor has the same name. A key that nobody
    // has stands in.
    String hash = WorkspaceKeys.hash(UUID.randomUUID().toString());
    return stale.isEmpty()
        ? null
        : new Command.AddKey(
            workspace.workspace(),
            hash.substring(0, STAND_IN_NAME_LENGTH),
            true,
            hash,
            KeyRole.OWNER);
  }

  /** Whether a key is a stand-in that an interrupted sequence of steps has left. */
  public static boolean isStandIn(WorkspaceKey key) {
    return key.name().length() == STAND_IN_NAME_LENGTH && key.hash().startsWith(key.name());
  }
}
