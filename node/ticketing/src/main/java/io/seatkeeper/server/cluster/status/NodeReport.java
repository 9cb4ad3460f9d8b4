package io.seatkeeper.server.cluster.status;

import io.avaje.jsonb.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status report that a node sends to its peers for operators. Other versions may send more or
 * fewer fields, so every field is optional.
 *
 * @param version the build's
 * @param behaviour the newest feature version the build knows
 * @param upMillis how long the process has run
 * @param reason why it is not ready
 */
@Json
public record NodeReport(
    @Nullable String version,
    @Nullable Integer behaviour,
    @Nullable Long upMillis,
    @Nullable Boolean ready,
    @Nullable Boolean draining,
    @Nullable Boolean clockTrusted,
    @Nullable Long diskFreeBytes,
    @Nullable Long diskSizeBytes,
    @Nullable Integer watchers,
    @Nullable List<ReplicaReport> replicas,
    @Nullable String reason) {
  /** The placeholder for a node that sends no reports. */
  static final NodeReport EMPTY =
      new NodeReport(null, null, null, null, null, null, null, null, null, null, null);

  /**
   * The status of a shard's replica on the node.
   *
   * @param leader the leader's id as the node knows it; empty for none
   * @param behaviour the log's active feature version
   * @param fenced the keys of the first few fenced events
   */
  @Json
  public record ReplicaReport(
      String shard,
      String role,
      long term,
      long appliedIndex,
      String stateHash,
      @Nullable String leader,
      @Nullable Boolean voter,
      @Nullable Boolean ready,
      @Nullable Integer behaviour,
      @Nullable Long committedIndex,
      @Nullable Long lastIndex,
      @Nullable Long snapshotIndex,
      @Nullable Long snapshotAgeMillis,
      @Nullable Integer queuedCommands,
      @Nullable Long queuedBytes,
      @Nullable Integer entriesInFlight,
      @Nullable Integer fencedEvents,
      @Nullable List<String> fenced) {}

  List<ReplicaReport> replicasOrEmpty() {
    return replicas == null ? List.of() : replicas;
  }
}
