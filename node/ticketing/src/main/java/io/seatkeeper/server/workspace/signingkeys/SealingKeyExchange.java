package io.seatkeeper.server.workspace.signingkeys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the sealing keys that this node lacks from the other nodes, through the peer port. They
 * cannot travel in the log, because backups copy that.
 */
final class SealingKeyExchange {
  private static final Logger LOG = LoggerFactory.getLogger(SealingKeyExchange.class);
  private static final String KIND = "sealing-keys";

  private final Keyring keyring;
  private final WorkerPool workers;
  private final CellCall<Empty, Keys> fetchFromCell;

  @io.avaje.jsonb.Json
  record Keys(String text) {
    /** Keeps the keys out of logs. */
    @Override
    public String toString() {
      return "sealing keys";
    }
  }

  SealingKeyExchange(Keyring keyring, WorkerPool workers, Cells cells) {
    this.keyring = keyring;
    this.workers = workers;
    workers.registerHandler(KIND, _ -> keyring.sealingKeys().format().getBytes(UTF_8));
    this.fetchFromCell =
        cells.define(KIND, Empty.class, Keys.class, _ -> new Keys(keyring.sealingKeys().format()));
  }

  /** Looks in this node's file, then in its cell, and then in the other cells. */
  void fetchMissing() throws InterruptedException {
    if (keyring.lacksSealingKey()) {
      keyring.add(SealingKeys.NONE);
    }
    for (WorkerPool.Worker node : workers.others(KIND)) {
      if (keyring.lacksSealingKey()) {
        try {
          keyring.add(SealingKeys.parse(new String(node.call(new byte[0]), UTF_8)));
        } catch (PeerRejectedException | PeerUnreachableException e) {
          LOG.debug("A node did not send its sealing keys", e);
        }
      }
    }
    if (keyring.lacksSealingKey()) {
      for (Keys keys : fetchFromCell.onOthers(new Empty())) {
        keyring.add(SealingKeys.parse(keys.text));
      }
    }
  }
}
