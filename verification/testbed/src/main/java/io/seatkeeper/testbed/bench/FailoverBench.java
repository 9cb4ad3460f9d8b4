package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.ProcessSupervisor;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.LocalClusterStatus;
import io.seatkeeper.testbed.faults.PausedProcess;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SteadyHoldWorkload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures what clients see when a shard's leader is killed, and during a planned leadership
 * transfer.
 *
 * <p>The cluster has one shard, so the event's leader is known. A killed node stays down until the
 * gap has been measured, which keeps the cost of its restart on a shared machine out of the result.
 */
public final class FailoverBench {
  private static final String SHARD = "main";
  private static final String NAME = "failover";
  private static final int CLIENTS = 6;
  private static final long PAUSE_MILLIS = 5;
  private static final long RECOVERY_MILLIS = 60_000;
  private static final long CALM_MILLIS = 1_000;
  private static final long FROZEN_MILLIS = 5_000;
  private static final long CAUGHT_UP_MILLIS = 120_000;

  private final LocalCluster cluster;
  private final Consumer<String> progress;

  /** The gaps of each kind of leader change, in milliseconds. */
  public record Gaps(List<Double> kills, List<Double> freezes, List<Double> transfers) {}

  private FailoverBench(LocalCluster cluster, Consumer<String> progress) {
    this.cluster = cluster;
    this.progress = progress;
  }

  /** Kills and transfers the leader of a running cluster, so many times each. */
  static FailoverReport measure(
      LocalCluster cluster,
      int runs,
      long warmSeconds,
      long diskWritesPerSecond,
      Consumer<String> progress)
      throws OnSaleException, IOException, InterruptedException {
    Gaps gaps = measureGaps(cluster, runs, /* freezes= */ 0, warmSeconds, progress);
    return new FailoverReport(
        cluster.urls().size(),
        Runtime.getRuntime().availableProcessors(),
        diskWritesPerSecond,
        gaps.kills(),
        gaps.transfers());
  }

  /** Kills and transfers the leader {@code runs} times each, and freezes it in between. */
  public static Gaps measureGaps(
      LocalCluster cluster, int runs, int freezes, long warmSeconds, Consumer<String> progress)
      throws OnSaleException, IOException, InterruptedException {
    FailoverBench bench = new FailoverBench(cluster, progress);
    String key = cluster.secretKey();
    try (EventSetup setup = new EventSetup(cluster.urls(), key)) {
      setup.importDrawing(NAME, BenchmarkVenue.small());
      setup.createEvent(NAME, NAME, NAME);
      setup.awaitEverywhere(NAME);
    }
    SteadyHoldWorkload.Options options =
        new SteadyHoldWorkload.Options(cluster.urls(), NAME, key, CLIENTS, PAUSE_MILLIS);
    try (SteadyHoldWorkload workload = SteadyHoldWorkload.start(options)) {
      progress.accept("Warming up for " + warmSeconds + " s ...");
      Thread.sleep(TimeUnit.SECONDS.toMillis(warmSeconds));
      Gaps gaps = new Gaps(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
      for (int run = 1; run <= runs; run++) {
        gaps.kills().add(bench.measureKill(workload, run, runs));
      }
      for (int run = 1; run <= freezes; run++) {
        gaps.freezes().add(bench.measureFreeze(workload, run, freezes));
      }
      for (int run = 1; run <= runs; run++) {
        gaps.transfers().add(bench.measureTransfer(workload, run, runs));
      }
      return gaps;
    }
  }

  private double measureKill(SteadyHoldWorkload workload, int run, int runs)
      throws OnSaleException, IOException, InterruptedException {
    String leader = awaitLeader();
    ProcessSupervisor supervisor = cluster.supervisor(leader);
    workload.mark();
    supervisor.killAndHold();
    double gapMillis = measureGapMillis(workload);
    supervisor.resume();
    awaitCaughtUp(leader);
    reportRun(run, runs, "killed " + leader, gapMillis);
    return gapMillis;
  }

  private double measureFreeze(SteadyHoldWorkload workload, int run, int runs)
      throws OnSaleException, IOException, InterruptedException {
    String leader = awaitLeader();
    workload.mark();
    try (var _ = PausedProcess.pause(cluster.supervisor(leader).status().pid())) {
      Thread.sleep(FROZEN_MILLIS);
    }
    double gapMillis = measureGapMillis(workload);
    awaitCaughtUp(leader);
    reportRun(run, runs, "froze " + leader, gapMillis);
    return gapMillis;
  }

  private double measureTransfer(SteadyHoldWorkload workload, int run, int runs)
      throws OnSaleException, IOException, InterruptedException {
    String from = awaitLeader();
    String to = nextNodeAfter(from);
    workload.mark();
    cluster.transferLeadership(SHARD, to);
    double gapMillis = measureGapMillis(workload);
    boolean moved =
        cluster.await(
            RECOVERY_MILLIS,
            status -> status.leader(SHARD).filter(m -> m.name().equals(to)).isPresent());
    if (!moved) {
      throw new IOException("The leadership of " + SHARD + " did not move to " + to + ".");
    }
    reportRun(run, runs, from + " gave up to " + to, gapMillis);
    return gapMillis;
  }

  /** Returns the longest gap between holds in milliseconds, once all clients have recovered. */
  private static double measureGapMillis(SteadyHoldWorkload workload)
      throws OnSaleException, InterruptedException {
    workload.awaitEveryClient(RECOVERY_MILLIS);
    Thread.sleep(CALM_MILLIS);
    workload.awaitEveryClient(RECOVERY_MILLIS);
    return workload.longestGapMillis();
  }

  private String awaitLeader() throws IOException, InterruptedException {
    if (!cluster.await(RECOVERY_MILLIS, status -> status.leader(SHARD).isPresent())) {
      throw new IOException("Nobody leads " + SHARD + ".");
    }
    return cluster.status().leader(SHARD).map(LocalClusterStatus.Member::name).orElseThrow();
  }

  private String nextNodeAfter(String name) {
    List<LocalClusterStatus.Member> members = cluster.status().members();
    for (int position = 0; position < members.size(); position++) {
      if (members.get(position).name().equals(name)) {
        return members.get((position + 1) % members.size()).name();
      }
    }
    throw new IllegalStateException("no node is called " + name);
  }

  /** Waits until a restarted node has reached the leader's current index. */
  private void awaitCaughtUp(String name) throws IOException, InterruptedException {
    long target =
        cluster
            .status()
            .leader(SHARD)
            .flatMap(member -> member.replica(SHARD))
            .map(NodeReadiness.ShardHealth::index)
            .orElse(0L);
    boolean caughtUp =
        cluster.await(
            CAUGHT_UP_MILLIS, status -> status.ready() && hasReachedIndex(status, name, target));
    if (!caughtUp) {
      throw new IOException(
          name + " did not catch up. " + cluster.supervisor(name).status().lastOutput());
    }
  }

  private static boolean hasReachedIndex(LocalClusterStatus status, String name, long index) {
    return status
        .member(name)
        .flatMap(member -> member.replica(SHARD))
        .filter(replica -> replica.ready() && replica.index() >= index)
        .isPresent();
  }

  private void reportRun(int run, int runs, String label, double gapMillis) {
    progress.accept(
        String.format(
            Locale.ROOT, "%2d of %d  %s: %.0f ms without a hold", run, runs, label, gapMillis));
  }
}
