package io.seatkeeper.server.api.admin.cluster;

import io.avaje.jsonb.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status report that a node sends to its peers for operators. Other versions may send more or
 * fewer fields, so every field is optional.
 *
 * @param version the build's
 * @param behaviour the newest behaviour the build knows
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
  /** What a node says that makes no reports. */
  static final NodeReport NOTHING =
      new NodeReport(null, null, null, null, null, null, null, null, null, null, null);

  /**
   * How a shard is on the node.
   *
   * @param leader the leader's id as the node knows it; empty for none
   * @param behaviour the one that the log was switched to
   * @param fencedEvents how many events have stopped themselves
   * @param fenced the first few of them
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

  /** The replicas that were named; none where that is missing. */
  List<ReplicaReport> all() {
    return replicas == null ? List.of() : replicas;
  }
}
