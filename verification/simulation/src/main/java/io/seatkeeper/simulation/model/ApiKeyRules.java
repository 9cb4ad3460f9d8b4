package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.KeyCommand;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;

/** Model rules for the API keys of workspaces. */
final class ApiKeyRules {
  private static final int KEYS_FEATURE_VERSION = 4;
  private static final int ROLES_FEATURE_VERSION = 9;

  private final NaiveShard shard;

  ApiKeyRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome apply(KeyCommand command) {
    boolean hasRole = command instanceof AddKey add && add.role() != KeyRole.OWNER;
    shard.checkFeatureVersion(hasRole ? ROLES_FEATURE_VERSION : KEYS_FEATURE_VERSION);
    WorkspaceView workspace = shard.workspaces.get(command.workspace());
    if (workspace == null) {
      throw ModelRejection.of(Rejection.WORKSPACE_UNKNOWN, command.workspace());
    }
    return switch (command) {
      case AddKey add -> add(workspace, add);
      case RevokeKey revoke -> revoke(workspace, revoke.name());
    };
  }

  private Outcome add(WorkspaceView workspace, AddKey command) {
    String name = command.name();
    ModelRejection.throwIf(
        !name.matches("[a-z0-9][a-z0-9-]{0,31}"), Rejection.KEY_NAME_NOT_POSSIBLE, name);
    ModelRejection.throwIf(
        !command.keyHash().matches("[0-9a-f]{64}"), Rejection.MALFORMED_COMMAND, "key hash");
    boolean everything = command.role() == KeyRole.OWNER;
    ModelRejection.throwIf(!everything && !command.secret(), Rejection.MALFORMED_COMMAND, "role");
    for (WorkspaceKey key : workspace.keys()) {
      boolean same = key.name().equals(name) || key.hash().equals(command.keyHash());
      ModelRejection.throwIf(same, Rejection.KEY_EXISTS, key.name());
    }
    ModelRejection.throwIf(workspace.keys().size() >= 100, Rejection.TOO_MUCH_STATE, "keys");

    List<WorkspaceKey> keys = new ArrayList<>(workspace.keys());
    keys.add(
        new WorkspaceKey(
            name, command.secret(), command.keyHash(), shard.wallMillis, command.role()));
    storeKeys(workspace, keys);
    return new Outcome.KeyAdded(name);
  }

  private Outcome revoke(WorkspaceView workspace, String name) {
    List<WorkspaceKey> keys = new ArrayList<>(workspace.keys());
    ModelRejection.throwIf(
        !keys.removeIf(key -> key.name().equals(name)), Rejection.KEY_NAME_UNKNOWN, name);
    ModelRejection.throwIf(
        keys.stream().noneMatch(WorkspaceKey::isOwnerKey), Rejection.LAST_SECRET_KEY, name);

    storeKeys(workspace, keys);
    return new Outcome.KeyRevoked(name);
  }

  private void storeKeys(WorkspaceView workspace, List<WorkspaceKey> keys) {
    shard.beginChange();
    shard.workspaces.put(workspace.workspace(), workspace.withKeys(keys));
  }
}
