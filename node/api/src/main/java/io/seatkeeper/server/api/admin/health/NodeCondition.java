package io.seatkeeper.server.api.admin.health;

import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.server.api.admin.cluster.Readiness;
import java.util.Optional;

/** The state of a node apart from its shards. */
public interface NodeCondition {
  /** What it is good for now. */
  Readiness readiness();

  /** Why it ends itself; empty while it is live. */
  Optional<Stop> stop();
}
