package io.seatkeeper.server.workspace.signingkeys;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.placement.WorkspacePropagation;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Gives a workspace a new version of its signing key. Each step reaches the other nodes before the
 * next one begins, so that none of them rejects what another has signed.
 */
final class KeyRotation {
  /** Longer than nodes take to read the catalogue again and to fetch a sealing key. */
  private static final Duration SETTLING = Duration.ofMillis(1500);

  private final Keyring keyring;
  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final WorkspacePropagation propagation;
  private final Cells cells;
  private final TimeSource time;

  /** The credentials that a rotation affects. */
  enum Scope {
    /** Tickets keep their key, which other people's scanners may have been given for good. */
    WITHOUT_TICKETS,
    EVERYTHING,
    /** Nothing that the earlier versions have signed is accepted any longer. */
    ENDING_OLD_KEYS
  }

  KeyRotation(
      Keyring keyring,
      Shard catalogue,
      CommandDispatcher dispatcher,
      WorkspacePropagation propagation,
      Cells cells,
      TimeSource time) {
    this.keyring = keyring;
    this.catalogue = catalogue;
    this.dispatcher = dispatcher;
    this.propagation = propagation;
    this.cells = cells;
    this.time = time;
  }

  void rotate(String workspace, Scope scope) throws InterruptedException {
    keyring.refresh();
    boolean ends = scope == Scope.ENDING_OLD_KEYS;
    List<String> earlierIds =
        keyring.of(workspace).versions().stream().map(SigningKeys.Version::id).toList();
    StoredSigningKey next =
        keyring.newVersion(
            workspace,
            time.millis(),
            // Whoever has the old keys may have taken them from a node's disk.
            ends,
            secret ->
                scope == Scope.WITHOUT_TICKETS ? "" : SigningKey.ofTickets(secret).publicKeyText());
    store(workspace, next);
    awaitOtherNodes();
    store(workspace, next.activated());
    if (ends) {
      awaitOtherNodes();
      store(workspace, next.activated().ending(earlierIds));
    }
  }

  private void store(String workspace, StoredSigningKey version) throws InterruptedException {
    Map<String, Long> before = propagation.digests();
    dispatcher.submit(catalogue, Request.unkeyed(version.storeCommand(workspace)));
    keyring.refresh();
    propagation.awaitPropagationSince(before);
  }

  private void awaitOtherNodes() throws InterruptedException {
    if (!cells.isStandalone()) {
      time.sleep(SETTLING);
    }
  }
}
