package io.seatkeeper.server.http;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.coordination.ShardSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.cluster.upgrade.MinimumVersionGate;
import io.seatkeeper.server.cluster.upgrade.UpgradeBackup;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.workspace.golive.NewWorkspace;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the initial entries into the logs that a starting node leads: the feature version, the
 * shards' event numbering and the first workspace. Every entry is safe to repeat.
 */
final class LogBootstrap {
  private LogBootstrap() {}

  /**
   * Writes the missing entries.
   *
   * @param keysFile stores the keys until they have been shown
   * @return the first workspace's keys, if this start created them or an earlier one failed to show
   *     them; otherwise null
   */
  static @Nullable WorkspaceKeys run(
      ServerConfig config, Node node, Keyring keyring, InitialKeysFile keysFile)
      throws IOException {
    List<Shard> shards = node.shards();
    // An added cell gets its workspaces and event numbers from the primary cell.
    boolean primary = node.router().cells().isPrimary();
    // With other cells, only the operator goes beyond the minimum: their builds may be older.
    boolean alone =
        node.router().cells().others().isEmpty()
            && node.cluster().map(cluster -> cluster.memberCount() == 1).orElse(true);
    boolean switches = alone && backUpIfOutdated(config, node);
    for (int ordinal = 0; ordinal < shards.size(); ordinal++) {
      Shard shard = shards.get(ordinal);
      if (shard.status().leader()) {
        if (switches) {
          switchFeatureVersion(shard);
        }
        if (ordinal > 0 && primary) {
          numberEvents(shard, ordinal);
        }
      }
    }
    try {
      MinimumVersionGate.await(node, config.node());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    WorkspaceKeys newKeys = primary ? ensureFirstWorkspace(config, node.shard(), keysFile) : null;
    if (newKeys != null && node.shard().status().leader()) {
      try {
        NewWorkspace.storeKeys(
            keyring,
            newKeys,
            config.node().time().millis(),
            command -> submitOrThrow(node.shard(), command));
      } catch (InterruptedException e) {
        throw interrupted(e);
      }
    }
    return newKeys;
  }

  private static NodeStartException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new NodeStartException("The start was interrupted.", cause);
  }

  /** Returns false if a switch would leave no way back to the previous build. */
  private static boolean backUpIfOutdated(ServerConfig config, Node node) throws IOException {
    // The catalogue is switched first, so a start that was interrupted after that has its backup.
    int newest = NodeBuildInfo.current().featureVersion();
    if (node.shard().read(view -> view.featureVersion() >= newest || view.workspaces().isEmpty())) {
      return true;
    }
    try {
      return new UpgradeBackup(config.node().dataDirectory(), config.node().time()).tryWrite(node);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** A single node has no peers on older builds, so it can use its newest feature version. */
  private static void switchFeatureVersion(Shard shard) {
    int newest = NodeBuildInfo.current().featureVersion();
    if (shard.read(ShardView::featureVersion) < newest) {
      submitOrThrow(shard, new SwitchFeatureVersion(newest));
    }
  }

  private static void numberEvents(Shard shard, int ordinal) {
    Outcome outcome = submitAndWait(shard, ShardSetup.eventNumbers(Cell.PRIMARY, ordinal));
    boolean numbered =
        outcome instanceof Rejected rejection
            && rejection.rejection() == Rejection.EVENT_NUMBERS_GIVEN;
    if (outcome instanceof Rejected && !numbered) {
      throw new IllegalStateException("The shard cannot number events: " + outcome);
    }
  }

  private static @Nullable WorkspaceKeys ensureFirstWorkspace(
      ServerConfig config, Shard shard, InitialKeysFile keysFile) throws IOException {
    WorkspaceKeys storedKeys = keysFile.read();
    List<WorkspaceView> workspaces = shard.read(ShardView::workspaces);
    if (!workspaces.isEmpty()) {
      if (storedKeys == null
          || workspaces.stream().anyMatch(workspace -> keysMatch(storedKeys, workspace))) {
        return storedKeys;
      }
      keysFile.delete();
      return null;
    }
    if (!shard.status().leader()) {
      return null;
    }
    WorkspaceKeys keys =
        WorkspaceKeys.random(config.workspace(), config.mode(), new SecureRandom());
    keysFile.write(keys);
    submitOrThrow(
        shard, NewWorkspace.createCommand(keys, shard.read(Keyring.Stored::read).seals()));
    return keys;
  }

  private static boolean keysMatch(WorkspaceKeys keys, WorkspaceView workspace) {
    return workspace.publicKeyHash().equals(WorkspaceKeys.hash(keys.publicKey()));
  }

  private static void submitOrThrow(Shard shard, Command command) {
    Outcome outcome = submitAndWait(shard, command);
    if (outcome instanceof Rejected) {
      throw new IllegalStateException(
          "The shard rejected a " + command.getClass().getSimpleName() + ": " + outcome);
    }
  }

  private static Outcome submitAndWait(Shard shard, Command command) {
    return shard.submit(Request.unkeyed(command)).join().outcome();
  }
}
