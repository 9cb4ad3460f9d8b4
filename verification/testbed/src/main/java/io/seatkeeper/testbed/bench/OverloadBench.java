package io.seatkeeper.testbed.bench;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.bench.OverloadReport.Phase;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.faults.SystemCommand;
import io.seatkeeper.testbed.harness.BenchNode;
import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.harness.NodeMemoryProbe;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OpenLoopLoadGenerator;
import io.seatkeeper.testbed.load.OpenLoopStatistics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Overloads a node. It first sends as many buyers as the node can serve, to find the peak rate of
 * seats sold per second, then three and ten times as many. The peak is measured again around each
 * overload phase. The node and this process each have their own core.
 */
public final class OverloadBench {
  private static final String NODE_CORE = "0";
  private static final String LOAD_CORE = "1";
  private static final String CHART = "house";
  private static final int PLACES = 20_000;

  private static final int SEATS_EACH = 2;

  /** Concurrent buyers. Up to a point, more of them share each log write. */
  private static final int[] AT_ONCE = {64, 256, 1024};

  private static final int WARM_AT_ONCE = 256;
  private static final int FEW_AT_ONCE = 4;
  private static final int WARM_SECONDS = 4;

  /** The node is warm when its JIT compilers take less than this share of its core. */
  private static final double WARM_SHARE = 0.05;

  private static final int BEST_SECONDS = 5;
  private static final int CALM_SECONDS = 10;
  private static final double CALM = 0.25;

  private final Options options;
  private final NodeLauncher launcher;
  private final Consumer<String> progress;

  /**
   * The benchmark's options.
   *
   * @param warmSeconds the longest warm-up
   * @param seconds the duration of an overload phase
   * @param turns measurements at three times the peak, and at ten times
   */
  public record Options(int warmSeconds, int seconds, int turns, int connections) {}

  /** Every overload phase of a run, at three and at ten times the peak. */
  public record Turns(int cores, List<Phase> three, List<Phase> ten) {
    OverloadReport first() {
      return new OverloadReport(cores, three.getFirst(), ten.getFirst());
    }
  }

  public OverloadBench(Options options, NodeLauncher launcher, Consumer<String> progress) {
    this.options = options;
    this.launcher = launcher;
    this.progress = progress;
  }

  /** Leaves this process pinned to one core. */
  public Turns measure() throws OnSaleException, IOException, InterruptedException {
    int cores = Runtime.getRuntime().availableProcessors();
    String pid = String.valueOf(ProcessHandle.current().pid());
    // With -a, this pins all current threads, and future ones inherit their core.
    SystemCommand.output(List.of("taskset", "-a", "-p", "-c", LOAD_CORE, pid));
    List<String> onNodeCore = List.of("taskset", "-c", NODE_CORE);
    BenchNode node = launcher.startNode(onNodeCore, "-Xmx4096m", "");
    return measure(cores, node.process(), node.secretKey());
  }

  private Turns measure(int cores, NodeProcess node, String key)
      throws OnSaleException, IOException, InterruptedException {
    try (EventSetup setup = new EventSetup(node.url(), key)) {
      setup.importDrawing(CHART, BenchmarkVenue.drawing("House", PLACES));
    }
    try (OpenLoopLoadGenerator generator =
        OpenLoopLoadGenerator.open(
            node.url(),
            CHART,
            key,
            KeysFile.publicKey(launcher.keysFile()),
            options.connections())) {
      warmUp(node, generator);
      int atOnce = 0;
      double best = 0;
      for (int people : AT_ONCE) {
        double seats = measurePeakRate(generator, people);
        progress.accept(
            String.format(Locale.ROOT, "%,d people at once: %,.0f seats/s", people, seats));
        atOnce = seats > best ? people : atOnce;
        best = Math.max(best, seats);
      }
      List<Phase> phases = new ArrayList<>();

      for (int turn = 0; turn < options.turns(); turn++) {
        phases.add(measureOverload(node, generator, atOnce, 3));
      }
      List<Phase> ten = new ArrayList<>();
      for (int turn = 0; turn < options.turns(); turn++) {
        ten.add(measureOverload(node, generator, atOnce, 10));
      }
      return new Turns(cores, phases, ten);
    }
  }

  /** Includes overload: its first occurrence makes the JIT compilers redo much of their work. */
  private void warmUp(NodeProcess node, OpenLoopLoadGenerator generator)
      throws OnSaleException, IOException, InterruptedException {
    progress.accept("Warming up for at most " + options.warmSeconds() + " s ...");
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.warmSeconds());
    double compiling = 1;
    while (compiling > WARM_SHARE && System.nanoTime() - endNanos < 0) {
      CpuMeter meter = new CpuMeter(List.of(node.pid()));
      generator.runClosedLoop(FEW_AT_ONCE, WARM_SECONDS);
      double best = generator.runClosedLoop(WARM_AT_ONCE, WARM_SECONDS).seatsPerSecond();
      generator.runAtRate(3 * best / SEATS_EACH, WARM_SECONDS, expectedSeats(best, WARM_SECONDS));
      generator.drain();
      generator.deleteUsedEvents();
      compiling = meter.compilingShare();
    }
    progress.accept(
        "The JIT compilers last took " + Math.round(100 * compiling) + " % of the node's core.");
  }

  private static double measurePeakRate(OpenLoopLoadGenerator generator, int atOnce)
      throws IOException {
    return generator.runClosedLoop(atOnce, BEST_SECONDS).seatsPerSecond();
  }

  /** The peak is measured before and after, because the machine's speed varies. */
  private Phase measureOverload(
      NodeProcess node, OpenLoopLoadGenerator generator, int atOnce, int times)
      throws OnSaleException, IOException, InterruptedException {
    reset(node, generator);
    double best = measurePeakRate(generator, atOnce);
    double people = best / SEATS_EACH;
    OpenLoopStatistics before =
        generator.runAtRate(people * CALM, CALM_SECONDS, expectedSeats(best * CALM, CALM_SECONDS));
    reset(node, generator);
    long heapBefore = NodeMemoryProbe.liveHeapBytes(node.pid());
    long rssBefore = NodeMemoryProbe.residentBytes(node.pid());
    progress.accept(
        String.format(Locale.ROOT, "%d times as many people: %,.0f/s ...", times, people * times));
    OpenLoopStatistics during =
        generator.runAtRate(
            people * times, options.seconds(), expectedSeats(best, options.seconds()));
    long rssAfter = NodeMemoryProbe.residentBytes(node.pid());
    OpenLoopStatistics after = generator.runAtRate(people * CALM, CALM_SECONDS, 0);
    reset(node, generator);
    long heapAfter = NodeMemoryProbe.liveHeapBytes(node.pid());
    Phase storm =
        new Phase(
            (best + measurePeakRate(generator, atOnce)) / 2,
            before,
            during,
            after,
            new OverloadReport.Memory(heapBefore, heapAfter, rssBefore, rssAfter));
    progress.accept(storm.summary());
    return storm;
  }

  /** The peak and the overload both start on an idle node, without a backlog of indexing. */
  private void reset(NodeProcess node, OpenLoopLoadGenerator generator)
      throws IOException, OnSaleException, InterruptedException {
    generator.drain();
    generator.deleteUsedEvents();
    if (!CpuMeter.awaitIdle(List.of(node.pid()))) {
      progress.accept("The node is still busy, which slows the next measurement.");
    }
  }

  private static long expectedSeats(double perSecond, int seconds) {
    return (long) (perSecond * seconds);
  }
}
