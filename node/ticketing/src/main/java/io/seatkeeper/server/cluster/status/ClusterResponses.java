package io.seatkeeper.server.cluster.status;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies of the cluster's routes. */
public final class ClusterResponses {
  static final int NAME = 64;

  private ClusterResponses() {}

  @Json
  @ResponseSchema
  public record Cluster(
      @ApiDoc("The responding node.") String node,
      @ApiDoc("Whether the node is standalone rather than a cluster member.") boolean alone,
      @ApiDoc("The time of this report, in UTC.") String at,
      @ApiDoc("All nodes, sorted by name.") List<ClusterNode> nodes,
      @ApiDoc("All shards.") List<ClusterShard> shards,
      @ApiDoc("Problems found in the nodes' reports, most severe first.") List<Check> checks,
      @ApiDoc("The placement of voters and leaders; absent on a standalone node.")
          @Nullable ClusterPlacement placement,
      @ApiDoc(
              "All cells; absent in a cluster without cells. The other fields describe the cell of"
                  + " the responding node.")
          @Nullable List<ClusterCell> cells) {
    Cluster withCells(List<ClusterCell> newCells) {
      return new Cluster(node, alone, at, nodes, shards, checks, placement, newCells);
    }
  }

  @Json
  @ResponseSchema
  public record ClusterPlacement(
      @ApiDoc("The largest failure that every shard survives: any region, zone or node, or none.")
          String survives,
      @ApiDoc("The same with the best choice of voters among the reachable nodes.")
          String couldSurvive,
      @ApiDoc("The shards that prefer a region for their leader.")
          List<PreferredRegion> preferredRegions) {}

  @Json
  @ResponseSchema
  public record PreferredRegion(
      @ApiDoc("The shard.") String shard, @ApiDoc("The region.") String region) {}

  /** A node. Self-reported fields are absent until it has responded. */
  @Json
  @ResponseSchema
  public record ClusterNode(
      @ApiDoc("The node's id.") String id,
      @ApiDoc("The node's name, or its address if it has never responded.") String name,
      @ApiDoc("The node's region.") String region,
      @ApiDoc("The node's zone; absent if none is set.") @Nullable String zone,
      @ApiDoc("The address that its peers connect to.") String address,
      @ApiDoc("Whether it may vote.") boolean mayVote,
      @ApiDoc("Whether it is the responding node.") boolean self,
      @ApiDoc("Whether it was heard from in the last three seconds.") boolean alive,
      @ApiDoc("Time since it was last heard from.") long silentMillis,
      @ApiDoc("Whether it is ready, so that it does not prevent stopping another node.")
          boolean ready,
      @ApiDoc("Whether it is draining.") boolean draining,
      @ApiDoc("The shards that it leads.") List<String> leads,
      @ApiDoc("The other nodes' clock offsets, as this node measured them.") List<Clock> clocks,
      @ApiDoc("Its build version.") @Nullable String version,
      @ApiDoc("The highest feature version that its build supports.") @Nullable Integer behaviour,
      @ApiDoc("Its process uptime when it was last heard from.") @Nullable Long upMillis,
      @ApiDoc("Whether its clock agrees with a majority of nodes.") @Nullable Boolean clockTrusted,
      @ApiDoc("Free space on the disk of its data directory.") @Nullable Long diskFreeBytes,
      @ApiDoc("The size of that disk.") @Nullable Long diskSizeBytes,
      @ApiDoc("The number of clients watching events on this node.") @Nullable Integer watchers,
      @ApiDoc("Why it is not ready, as a sentence; absent while it is ready.")
          @Nullable String reason) {}

  @Json
  @ResponseSchema(schemaName = "ClockOffset")
  public record Clock(
      @ApiDoc("The other node.") String node,
      @ApiDoc("How far its wall clock is ahead.") long offsetMillis,
      @ApiDoc("The margin of error, in either direction.") long errorMillis) {}

  @Json
  @ResponseSchema
  public record ClusterShard(
      @ApiDoc("The shard's name.") String shard,
      @ApiDoc("The leader node; absent while there is no leader.") @Nullable String leader,
      @ApiDoc("The shard's replicas.") List<ClusterReplica> replicas,
      @ApiDoc("How many more voters can fail before sales stop.") @Nullable Integer lossesLeft,
      @ApiDoc(
              "The shard's voting and non-voting members, according to its leader; empty on a"
                  + " standalone node.")
          List<ClusterMember> members) {}

  @Json
  @ResponseSchema
  public record ClusterMember(
      @ApiDoc("The node's name, or its address if it has never responded.") String node,
      @ApiDoc("The node's id. A node that lost its data rejoins with a new id.") String id,
      @ApiDoc("Whether it is a voter. Non-voters only replicate.") boolean votes,
      @ApiDoc("Whether it was heard from in the last three seconds.") boolean heard) {}

  @Json
  @ResponseSchema
  public record ClusterReplica(
      @ApiDoc("The node that hosts the replica.") String node,
      @ApiDoc("Whether that node responded just now; otherwise these are its last reported values.")
          boolean heard,
      @ApiDoc("leader, follower, candidate or listener.") String role,
      @ApiDoc("Its current term.") long term,
      @ApiDoc("The index of the last applied log entry.") long appliedIndex,
      @ApiDoc("The hash of its state at that index. Replicas at the same index have the same hash.")
          String stateHash,
      @ApiDoc("How many entries it is behind the leader; absent while there is no leader.")
          @Nullable Long lagEntries,
      @ApiDoc("Whether it is a voter.") @Nullable Boolean voter,
      @ApiDoc("Whether it accepts requests.") @Nullable Boolean ready,
      @ApiDoc("The active feature version of its log.") @Nullable Integer behaviour,
      @ApiDoc("The index of the last entry that it knows to be committed.")
          @Nullable Long committedIndex,
      @ApiDoc("The index of the last entry in its log.") @Nullable Long lastIndex,
      @ApiDoc("The index of its latest snapshot; 0 for none.") @Nullable Long snapshotIndex,
      @ApiDoc("The age of that snapshot.") @Nullable Long snapshotAgeMillis,
      @ApiDoc("Commands waiting to be appended to the log.") @Nullable Integer queuedCommands,
      @ApiDoc("The size of the queued commands.") @Nullable Long queuedBytes,
      @ApiDoc("Entries submitted to the log but not yet applied.")
          @Nullable Integer entriesInFlight,
      @ApiDoc("Events that are fenced and have stopped selling.") @Nullable Integer fencedEvents) {}

  @Json
  @ResponseSchema
  public record Check(
      @ApiDoc(
              "The check that failed: no-leader, replica-lags, state-differs, no-loss-left,"
                  + " member-silent, node-not-ready, clock-not-trusted, disk-nearly-full,"
                  + " event-fenced, fault-tolerance-reduced.")
          String check,
      @ApiDoc(value = "critical or warning.", openEnum = true) Severity severity,
      @ApiDoc("The shard, node or event.") String subject,
      @ApiDoc("A one-sentence description of the problem.") String summary) {}

  @Json
  @ResponseSchema
  public record CommandSeries(
      @ApiDoc("The length of each interval.") int everyMillis,
      @ApiDoc("The nodes included.") List<String> nodes,
      @ApiDoc("Committed commands per interval, oldest first.") List<Integer> committed,
      @ApiDoc("The committed commands that are holds.") List<Integer> holds,
      @ApiDoc("Commands that were rejected or got no reply.") List<Integer> refused,
      @ApiDoc(
              "Latency from a command's submission to its durable reply: the median on the slowest"
                  + " node; 0 for none.")
          List<Integer> medianMicros,
      @ApiDoc("The 99th percentile of that latency.") List<Integer> slowMicros) {}

  @Json
  @ResponseSchema
  public record Alerts(
      @ApiDoc("The Alertmanager; absent if none is configured.") @Nullable String source,
      @ApiDoc("Whether it responded to the last request.") boolean reachable,
      @ApiDoc("The age of the list; absent until the first one is fetched.")
          @Nullable Long ageMillis,
      @ApiDoc("Why the request failed.") @Nullable String failure,
      @ApiDoc("The number of firing alerts that are not listed.") int more,
      @ApiDoc("The firing alerts, most severe first.") List<Alert> alerts) {}

  @Json
  @ResponseSchema(schemaName = "FiringAlert")
  public record Alert(
      @ApiDoc("The alert's name.") String name,
      @ApiDoc("Its severity label.") String severity,
      @ApiDoc("Its summary annotation.") String summary,
      @ApiDoc("Its description annotation.") String description,
      @ApiDoc("When it started firing.") String since,
      @ApiDoc("Its runbook_url annotation, if that is a web URL.") @Nullable String runbook,
      @ApiDoc("Its other labels, as name=value.") List<String> labels) {}

  @Json
  @ApiDoc
  public record Transfer(@ApiDoc("The node's name.") @FieldLimits(min = 1, max = NAME) String to) {}

  @Json
  @ResponseSchema
  public record Transferred(
      @ApiDoc("The shard.") String shard,
      @ApiDoc("The current leader; absent while none is known.") @Nullable String leader) {}

  @Json
  @ApiDoc
  public record Drain(
      @ApiDoc("true drains the node; false makes it accept work again.") boolean draining) {}

  @Json
  @ResponseSchema
  public record Drained(
      @ApiDoc("The node.") String node,
      @ApiDoc("Whether it is draining.") boolean draining,
      @ApiDoc("The shards that it still leads because no other replica had caught up.")
          List<String> leads) {}

  @Json
  @ResponseSchema
  public record ClusterCell(
      @ApiDoc("The cell's name.") String name,
      @ApiDoc("Whether it owns the data that all cells share.") boolean primary,
      @ApiDoc("Whether the responding node is in it.") boolean own,
      @ApiDoc("Whether the responding node can reach it.") boolean reachable,
      @ApiDoc("The regions of its nodes.") List<String> regions,
      @ApiDoc("The number of its nodes.") int nodes,
      @ApiDoc(
              "Its own report; absent while it is unreachable, has no leader or runs an older"
                  + " build.")
          @Nullable CellStatus status) {}

  @Json
  @ResponseSchema
  public record CellStatus(
      @ApiDoc("The cell's nodes, sorted by name.") List<CellNode> nodes,
      @ApiDoc("Problems found in the cell, most severe first.") List<Check> checks) {}

  @Json
  @ResponseSchema
  public record CellNode(
      @ApiDoc("The node's name, or its address if it has never responded.") String name,
      @ApiDoc("The node's region.") String region,
      @ApiDoc("Whether its cell heard from it in the last three seconds.") boolean alive,
      @ApiDoc("Whether it is ready.") boolean ready,
      @ApiDoc("Whether it is draining.") boolean draining,
      @ApiDoc("The shards of its cell that it leads.") List<String> leads,
      @ApiDoc("Its build version.") @Nullable String version,
      @ApiDoc("The highest feature version that its build supports.")
          @Nullable Integer behaviour) {}

  /** Findings are sorted in this order, so the most severe comes first. */
  @ApiEnum
  public enum Severity {
    CRITICAL,
    WARNING
  }
}
