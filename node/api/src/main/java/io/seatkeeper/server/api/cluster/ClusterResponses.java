package io.seatkeeper.server.api.cluster;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies of the cluster's routes. */
public final class ClusterResponses {
  static final int NAME = 64;

  private ClusterResponses() {}

  /** The cluster as one node sees it; {@code alone} where that is no member of one. */
  @Json
  @ResponseSchema
  public record Cluster(
      @ApiDoc("The node that answers.") String node,
      @ApiDoc("Whether it is no member of a cluster.") boolean alone,
      @ApiDoc("When, in UTC.") String at,
      @ApiDoc("Every node, by name.") List<ClusterNode> nodes,
      @ApiDoc("Every shard.") List<ClusterShard> shards,
      @ApiDoc("What is wrong by what the nodes say, the worst first.") List<Check> checks) {}

  /**
   * A node; what only the node itself can say is left out until it has been heard. Where it is not
   * ready, {@code reason} says why.
   */
  @Json
  @ResponseSchema
  public record ClusterNode(
      @ApiDoc("Its id.") String id,
      @ApiDoc("Its name; its address where it was never heard.") String name,
      @ApiDoc("Where it stands.") String region,
      @ApiDoc("Where its peers reach it.") String address,
      @ApiDoc("Whether it may vote.") boolean mayVote,
      @ApiDoc("Whether it is the node that answers.") boolean self,
      @ApiDoc("Whether it was heard within three seconds.") boolean alive,
      @ApiDoc("How long ago it was heard.") long silentMillis,
      @ApiDoc("Whether others can be stopped, as far as it is up to it.") boolean ready,
      @ApiDoc("Whether it hands its work over.") boolean draining,
      @ApiDoc("The shards that it leads.") List<String> leads,
      @ApiDoc("The others' wall clocks as it measured them.") List<Clock> clocks,
      @ApiDoc("Its build.") @Nullable String version,
      @ApiDoc("The newest behaviour its build knows.") @Nullable Integer behaviour,
      @ApiDoc("How long its process had run when it was heard.") @Nullable Long upMillis,
      @ApiDoc("Whether a majority's clocks agree with its.") @Nullable Boolean clockTrusted,
      @ApiDoc("What is left on the disk of its data directory.") @Nullable Long diskFreeBytes,
      @ApiDoc("How large that is.") @Nullable Long diskSizeBytes,
      @ApiDoc("Who watches events there.") @Nullable Integer watchers,
      @ApiDoc("Why it is not ready, in a sentence; left out while it is.")
          @Nullable String reason) {}

  /** Another node's wall clock as a node measured it: how far ahead, and how wrong that may be. */
  @Json
  @ResponseSchema(as = "ClockOffset")
  public record Clock(
      @ApiDoc("The other node.") String node,
      @ApiDoc("How far its wall clock is ahead.") long offsetMillis,
      @ApiDoc("How wrong that may be, either way.") long errorMillis) {}

  /**
   * A shard with its copies; {@code leader} is left out while nobody leads. {@code lossesLeft} is
   * how many more voters can be lost before nobody can sell.
   */
  @Json
  @ResponseSchema
  public record ClusterShard(
      @ApiDoc("Its name.") String shard,
      @ApiDoc("The node that leads it; left out while nobody does.") @Nullable String leader,
      @ApiDoc("Its copies.") List<ClusterReplica> replicas,
      @ApiDoc("How many more voters can be lost before nobody can sell.")
          @Nullable Integer lossesLeft,
      @ApiDoc(
              "Who has a vote there and who follows, as its leader has it; empty where a node is"
                  + " alone.")
          List<ClusterMember> members) {}

  /**
   * A member of a shard's log, as its leader has it; {@code node} is its address while nobody has
   * heard its name.
   */
  @Json
  @ResponseSchema
  public record ClusterMember(
      @ApiDoc("Its name; its address where it was never heard.") String node,
      @ApiDoc("Its id. A node that lost its data comes back with another one.") String id,
      @ApiDoc("Whether it has a vote. Who has none follows.") boolean votes,
      @ApiDoc("Whether it was heard within three seconds.") boolean heard) {}

  /** A shard's copy on a node; {@code heard} is false where this is what was heard last. */
  @Json
  @ResponseSchema
  public record ClusterReplica(
      @ApiDoc("The node it is on.") String node,
      @ApiDoc("Whether that was heard just now; otherwise this is what it said last.")
          boolean heard,
      @ApiDoc("leader, follower, candidate or listener.") String role,
      @ApiDoc("The term it is in.") long term,
      @ApiDoc("The log entry it applied last.") long appliedIndex,
      @ApiDoc("Of its state after that: copies at the same entry have the same.") String stateHash,
      @ApiDoc("How many entries of the leader's it lacks; left out while nobody leads.")
          @Nullable Long lagEntries,
      @ApiDoc("Whether it votes.") @Nullable Boolean voter,
      @ApiDoc("Whether it takes requests.") @Nullable Boolean ready,
      @ApiDoc("The behaviour that its log was switched to.") @Nullable Integer behaviour,
      @ApiDoc("The entry that it knows a majority to have.") @Nullable Long committedIndex,
      @ApiDoc("The last entry in its log.") @Nullable Long lastIndex,
      @ApiDoc("The entry its newest snapshot was taken after; 0 for none.")
          @Nullable Long snapshotIndex,
      @ApiDoc("How old that is.") @Nullable Long snapshotAgeMillis,
      @ApiDoc("Commands that wait for an entry there.") @Nullable Integer queuedCommands,
      @ApiDoc("Their bytes.") @Nullable Long queuedBytes,
      @ApiDoc("Entries handed to the log and not applied yet.") @Nullable Integer entriesInFlight,
      @ApiDoc("Events that have stopped themselves.") @Nullable Integer fencedEvents) {}

  /** Something an operator should see to. */
  @Json
  @ResponseSchema
  public record Check(
      @ApiDoc(
              "What was looked at: no-leader, replica-lags, state-differs, member-silent,"
                  + " node-not-ready, clock-not-trusted, disk-nearly-full, event-fenced.")
          String check,
      @ApiDoc("critical or warning.") String severity,
      @ApiDoc("The shard, node or event.") String subject,
      @ApiDoc("What is wrong, in a sentence.") String summary) {}

  /** What the cluster did, interval by interval, the oldest first. */
  @Json
  @ResponseSchema
  public record CommandSeries(
      @ApiDoc("How long each count is.") int everyMillis,
      @ApiDoc("The nodes that are in it.") List<String> nodes,
      @ApiDoc("Commands that became durable, the oldest first.") List<Integer> committed,
      @ApiDoc("Those of them that hold something.") List<Integer> holds,
      @ApiDoc("Commands that were refused or not answered.") List<Integer> refused,
      @ApiDoc(
              "From a command's submission to its durable reply: the median of the slowest node; 0"
                  + " for none.")
          List<Integer> medianMicros,
      @ApiDoc("What one of a hundred took longer than there.") List<Integer> slowMicros) {}

  /** What Alertmanager said; without {@code source} none is configured. */
  @Json
  @ResponseSchema
  public record Alerts(
      @ApiDoc("The Alertmanager; left out where none is configured.") @Nullable String source,
      @ApiDoc("Whether it answered when it was asked last.") boolean reachable,
      @ApiDoc("How old the list is; left out before there is one.") @Nullable Long ageMillis,
      @ApiDoc("Why it did not answer.") @Nullable String failure,
      @ApiDoc("How many more fire than are listed.") int more,
      @ApiDoc("What fires, the worst first.") List<Alert> alerts) {}

  /** An alert that fires. */
  @Json
  @ResponseSchema(as = "FiringAlert")
  public record Alert(
      @ApiDoc("The alert's name.") String name,
      @ApiDoc("Its label severity.") String severity,
      @ApiDoc("Its annotation summary.") String summary,
      @ApiDoc("Its annotation description.") String description,
      @ApiDoc("When it began to fire.") String since,
      @ApiDoc("Its annotation runbook_url, where that is a web address.") @Nullable String runbook,
      @ApiDoc("Its other labels, as name=value.") List<String> labels) {}

  /** To whom a leadership is to go. */
  @Json
  @ApiDoc
  public record Transfer(
      @ApiDoc("The node's name.") @FieldLimits(least = 1, most = NAME) String to) {}

  /** Who leads a shard now; left out while nobody is known to. */
  @Json
  @ResponseSchema
  public record Transferred(
      @ApiDoc("The shard.") String shard,
      @ApiDoc("Who leads it now; left out while nobody is known to.") @Nullable String leader) {}

  /** Whether a node is to hand its work over. */
  @Json
  @ApiDoc
  public record Drain(@ApiDoc("true: hand over; false: take work again.") boolean draining) {}

  /** How a node stands to that, and what it leads still. */
  @Json
  @ResponseSchema
  public record Drained(
      @ApiDoc("The node.") String node,
      @ApiDoc("Whether it drains.") boolean draining,
      @ApiDoc("The shards that it leads still: nobody else had caught up.") List<String> leads) {}
}
