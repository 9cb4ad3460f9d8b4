package io.seatkeeper.server.cluster.status;

import io.seatkeeper.replication.storage.Stop;
import java.util.Optional;

/** The state of a node apart from its shards. */
public interface NodeCondition {
  Readiness readiness();

  /** The reason that the node is shutting down; empty while it is live. */
  Optional<Stop> stopReason();
}
