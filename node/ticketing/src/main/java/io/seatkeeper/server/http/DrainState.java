package io.seatkeeper.server.http;

import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.server.cluster.status.NodeCondition;
import io.seatkeeper.server.cluster.status.Readiness;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Whether a node is handing its work over, on request or because it is stopping. */
final class DrainState implements NodeCondition {

  private final Node node;
  private final AtomicBoolean standaloneDrain = new AtomicBoolean();
  private volatile boolean stopping;

  DrainState(Node node) {
    this.node = node;
  }

  /** The switch for a node without a cluster. */
  AtomicBoolean standaloneDrain() {
    return standaloneDrain;
  }

  void markStopping() {
    stopping = true;
  }

  boolean isDraining() {
    return stopping
        || node.cluster().map(ClusterParticipant::isDraining).orElseGet(standaloneDrain::get);
  }

  @Override
  public Readiness readiness() {
    return Readiness.of(node, isDraining());
  }

  @Override
  public Optional<Stop> stopReason() {
    return node.fatalStop();
  }
}
