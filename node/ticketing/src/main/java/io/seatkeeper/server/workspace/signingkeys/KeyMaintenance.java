package io.seatkeeper.server.workspace.signingkeys;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.keys.BuyerSecrets;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.workspace.signingkeys.KeyRotation.Scope;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that every workspace has a sealed signing key that the nodes can open, and that its
 * buyer secrets match its API keys. Only the primary cell changes them.
 */
final class KeyMaintenance {
  private static final Logger LOG = LoggerFactory.getLogger(KeyMaintenance.class);

  /** A node that has the missing sealing key may only be restarting. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Keyring keyring;
  private final ApiKeyCache apiKeys;
  private final KeyRotation rotation;
  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final Cells cells;
  private final TimeSource time;
  private final Map<String, Long> lostSinceNanos = new HashMap<>();
  private boolean hasWarned;

  KeyMaintenance(
      Keyring keyring,
      ApiKeyCache apiKeys,
      KeyRotation rotation,
      Shard catalogue,
      CommandDispatcher dispatcher,
      Cells cells,
      TimeSource time) {
    this.keyring = keyring;
    this.apiKeys = apiKeys;
    this.rotation = rotation;
    this.catalogue = catalogue;
    this.dispatcher = dispatcher;
    this.cells = cells;
    this.time = time;
  }

  void run() throws InterruptedException {
    if (!keyring.stored().seals() || !cells.keepsSharedData()) {
      return;
    }
    if (catalogue.isLedHere()) {
      for (Keyring.OfWorkspace workspaceKeys : keyring.stored().workspaces()) {
        ensureSigningKey(workspaceKeys.view().workspace());
      }
      removeRevokedBuyerSecrets();
      warnOnce();
    }
    for (ApiKeyCache.PresentedKey key : apiKeys.takePresentedKeys()) {
      submit(
          BuyerSecrets.storeCommand(
              key.workspace(), key.verifier(), keyring.seal(key.buyerSecret())));
    }
  }

  private void ensureSigningKey(String workspace) throws InterruptedException {
    SigningKeys.Version newest =
        keyring.of(workspace).versions().reversed().stream()
            .filter(version -> version.active() && !version.ended())
            .findFirst()
            .orElse(null);
    if (newest == null) {
      rotation.rotate(workspace, Scope.EVERYTHING);
    } else if (newest.id().equals(SigningKeys.ORIGINAL)) {
      rotation.rotate(workspace, Scope.WITHOUT_TICKETS);
    } else if (newest.isUsable()) {
      lostSinceNanos.remove(workspace);
    } else if (cells.isStandalone()
        || time.nanos() - lostSinceNanos.computeIfAbsent(workspace, _ -> time.nanos())
            > TIMEOUT.toNanos()) {
      LOG.warn(
          "No reachable node has the sealing key, so {} gets a new signing key. 'seatkeeper admin"
              + " keys' lists what to enter again",
          workspace);
      rotation.rotate(workspace, Scope.EVERYTHING);
    }
  }

  private void removeRevokedBuyerSecrets() throws InterruptedException {
    for (Command removal : catalogue.read(BuyerSecrets::removalsOfRevoked)) {
      submit(removal);
    }
  }

  private void warnOnce() {
    if (!hasWarned && !keyring.stored().workspaces().isEmpty()) {
      hasWarned = true;
      String workspace =
          ApiKeyCache.primaryWorkspace(catalogue.read(ShardView::workspaces)).workspace();
      if (!catalogue
          .read(view -> KeyAudit.of(view, workspace, List.of(), keyring.sealingKeys()))
          .isEmpty()) {
        LOG.warn("Some keys must be replaced or entered again. Run 'seatkeeper admin keys'");
      }
    }
  }

  private void submit(Command command) throws InterruptedException {
    dispatcher.submit(catalogue, Request.unkeyed(command));
    keyring.refresh();
  }
}
