package io.seatkeeper.testbed.comparison;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.ComparisonLoadGenerator.Window;
import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the same workload on several systems in alternating short windows, so that variation over
 * time (the disk, other load on the machine) affects all of them.
 */
public final class ComparisonBench {
  private static final long ROUND_SECONDS = 6;

  /** The share of a core that a warm system's JIT compilers may take. */
  private static final long CALM_PERCENT = 10;

  /** The factor by which the warm-up may be extended while a system compiles. */
  private static final long MAX_WARM_FACTOR = 10;

  private final Options options;
  private final Consumer<String> progress;
  private long nextNumber = 1;

  /**
   * The benchmark's options.
   *
   * @param clients concurrency levels, each measured separately
   * @param seconds the duration of a window
   * @param windows per system and concurrency level
   * @param warmSeconds the minimum warm-up per system
   * @param earlier the other build to compare with
   */
  public record Options(
      List<BenchmarkedSystemKind> systems,
      List<Integer> clients,
      long seconds,
      int windows,
      long warmSeconds,
      ProgramClasspath earlier) {
    public Options {
      systems = List.copyOf(systems);
      clients = List.copyOf(clients);
    }
  }

  public ComparisonBench(Options options, Consumer<String> progress) {
    this.options = options;
    this.progress = progress;
  }

  public ComparisonReport measure(ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    List<BenchmarkedSystem> peers = new ArrayList<>();
    for (BenchmarkedSystemKind kind : options.systems()) {
      progress.accept("Starting " + kind + " ...");
      peers.add(startSystem(kind, cleanup));
    }
    int maxClients = options.clients().stream().mapToInt(Integer::intValue).max().orElseThrow();
    if (options.warmSeconds() > 0) {
      for (BenchmarkedSystem benchmarkedSystem : peers) {
        warmUp(benchmarkedSystem, maxClients);
      }
    }
    ComparisonReport report = new ComparisonReport();
    for (int clients : options.clients()) {
      progress.accept(clients + " clients ...");
      for (int window = 0; window < options.windows(); window++) {
        for (BenchmarkedSystem system : peers) {
          report.add(
              new ComparisonReport.Run(system.kind(), clients),
              measureWindow(system, clients, options.seconds()));
        }
      }
    }
    return report;
  }

  /** A JVM that still compiles would be measured with its compilers. */
  private void warmUp(BenchmarkedSystem benchmarkedSystem, int clients)
      throws IOException, InterruptedException {
    progress.accept("Warming up " + benchmarkedSystem.kind() + " ...");
    long roundSeconds = Math.min(ROUND_SECONDS, options.warmSeconds());
    long seconds = 0;
    long compilingPercent;
    do {
      CpuMeter meter = new CpuMeter(benchmarkedSystem.processes());
      measureWindow(benchmarkedSystem, clients, roundSeconds);
      seconds += roundSeconds;
      compilingPercent = (long) (100 * meter.compilingShare());
    } while (seconds < options.warmSeconds()
        || (compilingPercent > CALM_PERCENT && seconds < MAX_WARM_FACTOR * options.warmSeconds()));
    if (compilingPercent > CALM_PERCENT) {
      progress.accept(
          "After %d s %s still compiles with %d %% of a core: a longer --warm is fairer."
              .formatted(seconds, benchmarkedSystem.kind(), compilingPercent));
    }
  }

  private Window measureWindow(BenchmarkedSystem benchmarkedSystem, int clients, long seconds)
      throws IOException, InterruptedException {
    long firstNumber = nextNumber;
    nextNumber += clients;
    try {
      return ComparisonLoadGenerator.measure(benchmarkedSystem, clients, firstNumber, seconds);
    } catch (IOException e) {
      throw new IOException(
          benchmarkedSystem.kind() + " could not be measured: " + e.getMessage(), e);
    }
  }

  private BenchmarkedSystem startSystem(BenchmarkedSystemKind kind, ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    return switch (kind) {
      case POSTGRES -> PostgresBenchProtocol.startServer(kind, 0, cleanup);
      case POSTGRES3 -> PostgresBenchProtocol.startServer(kind, 2, cleanup);
      case REDIS -> RedisServer.start(FreePort.any(), cleanup);
      case SEATKEEPER1 ->
          SeatkeeperBenchProtocol.startNodes(kind, 1, options.earlier().counterpart(), cleanup);
      case SEATKEEPER3 ->
          SeatkeeperBenchProtocol.startNodes(kind, 3, options.earlier().counterpart(), cleanup);
      case EARLIER -> SeatkeeperBenchProtocol.startNodes(kind, 1, options.earlier(), cleanup);
      case EARLIER3 -> SeatkeeperBenchProtocol.startNodes(kind, 3, options.earlier(), cleanup);
    };
  }
}
