package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.KeyCommand;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.KeyAdded;
import io.seatkeeper.core.outcome.Outcome.KeyRevoked;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import org.jspecify.annotations.Nullable;

/** Adds and revokes the keys of workspaces. */
final class ApiKeyHandler implements Handler<KeyCommand> {
  private final ShardState state;
  private final SelectionCheck check;

  ApiKeyHandler(ShardState state, SelectionCheck check) {
    this.state = state;
    this.check = check;
  }

  @Override
  public @Nullable Outcome check(KeyCommand command) {
    boolean hasRole = command instanceof AddKey add && add.role() != KeyRole.OWNER;
    Rejected rejection =
        check.checkFeature(hasRole ? VersionedFeature.ROLES : VersionedFeature.KEYS);
    if (rejection != null) {
      return rejection;
    }
    WorkspaceView workspace = state.catalogue().workspace(command.workspace());
    if (workspace == null) {
      return new Rejected(Rejection.WORKSPACE_UNKNOWN, command.workspace());
    }
    return switch (command) {
      case AddKey add -> check(add, workspace);
      case RevokeKey revoke -> check(revoke, workspace);
    };
  }

  private static @Nullable Outcome check(AddKey command, WorkspaceView workspace) {
    if (!WorkspaceHandler.NAME.matcher(command.name()).matches()) {
      return new Rejected(Rejection.KEY_NAME_NOT_POSSIBLE, command.name());
    }
    if (!WorkspaceHandler.KEY_HASH.matcher(command.keyHash()).matches()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "key hash");
    }
    if (!command.secret() && command.role() != KeyRole.OWNER) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "role");
    }
    for (WorkspaceKey key : workspace.keys()) {
      if (key.name().equals(command.name()) || key.hash().equals(command.keyHash())) {
        return new Rejected(Rejection.KEY_EXISTS, key.name());
      }
    }
    return workspace.keys().size() >= Limits.KEYS
        ? new Rejected(Rejection.TOO_MUCH_STATE, "keys")
        : null;
  }

  private static @Nullable Outcome check(RevokeKey command, WorkspaceView workspace) {
    WorkspaceKey revokedKey = null;
    int owners = 0;
    for (WorkspaceKey key : workspace.keys()) {
      revokedKey = key.name().equals(command.name()) ? key : revokedKey;
      owners += key.isOwnerKey() ? 1 : 0;
    }
    if (revokedKey == null) {
      return new Rejected(Rejection.KEY_NAME_UNKNOWN, command.name());
    }
    return revokedKey.isOwnerKey() && owners == 1
        ? new Rejected(Rejection.LAST_SECRET_KEY, command.name())
        : null;
  }

  @Override
  public Outcome apply(KeyCommand command) {
    WorkspaceView workspace = state.catalogue().workspace(command.workspace());
    if (workspace == null) {
      throw new IllegalStateException("the workspace was not checked");
    }
    return switch (command) {
      case AddKey(String _, String name, boolean secret, String keyHash, KeyRole role) -> {
        WorkspaceKey key = new WorkspaceKey(name, secret, keyHash, state.wallMillis(), role);
        state.catalogue().replaceWorkspace(workspace.withKey(key));
        yield new KeyAdded(name);
      }
      case RevokeKey(String _, String name) -> {
        state.catalogue().replaceWorkspace(workspace.withoutKey(name));
        yield new KeyRevoked(name);
      }
    };
  }
}
