package io.seatkeeper.replication.coordination;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.TopologyReader;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.placement.PlacementPlanner;
import io.seatkeeper.replication.placement.PlacementStep;
import io.seatkeeper.replication.placement.Topology;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the planner while this node leads the catalogue, and has its steps executed one by one. */
public final class PlacementController implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(PlacementController.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration AFTER_RUSH = Duration.ofSeconds(10);

  private final ClusterAdminClient cluster;
  private final Shard catalogue;
  private final RegionPreferences preferences;
  private final PlacementSchedule schedule;

  private final ScheduledTask task;
  private volatile Predicate<Duration> rushWithin = _ -> false;
  private @Nullable PlacementPlanner converged;

  public PlacementController(
      ClusterAdminClient cluster, Shard catalogue, PeerService service, Scheduler scheduler) {
    this.cluster = cluster;
    this.catalogue = catalogue;
    this.preferences = new RegionPreferences(catalogue, cluster);

    this.schedule = new PlacementSchedule(scheduler.time()::nanos);
    this.task = scheduler.newTask(() -> INTERVAL, "placement", this::run);
    service.registerBlocking(PeerMethod.PREFER_REGION, preferences::store);
  }

  public void start() {
    task.start();
  }

  /** Sets the test for whether there was a rush within a duration before now. */
  public void pauseDuringRush(Predicate<Duration> rush) {
    rushWithin = rush;
  }

  /** The region in which each log should be led, for those that have one. */
  public Map<String, String> preferredRegions() {
    return preferences.all();
  }

  private void run() {
    if (!catalogue.isLedHere()) {
      schedule.standBy();
      return;
    }
    List<PeerStatus> nodes = cluster.reachableNodes();
    Topology topology = TopologyReader.read(nodes);
    if (schedule.isDue(nodes, topology) && !rushWithin.test(AFTER_RUSH)) {
      try {
        executeNextStep(new PlacementPlanner(topology, preferences.all()));
      } catch (PeerRejectedException | PeerUnreachableException | ShardException e) {
        LOGGER.info("Rebalancing is postponed: {}", e.getMessage());
        schedule.onStepFailed();
      }
    }
  }

  private void executeNextStep(PlacementPlanner planner) {
    if (planner.equals(converged)) {
      return;
    }
    Optional<PlacementStep> step = planner.next();
    if (step.isEmpty()) {
      converged = planner;
    } else {
      cluster.executeStep(step.get());
      schedule.onStepDone(planner.topology().after(step.get()));
    }
  }

  /** Does not wait for a step that another node is executing. */
  @Override
  public void close() {
    task.cancel();
  }
}
