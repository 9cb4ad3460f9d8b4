package io.seatkeeper.testbed.years;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.http.BlockingApiClient;
import io.seatkeeper.testbed.load.Median;
import io.seatkeeper.testbed.years.PageRequests.PageRequest;
import io.seatkeeper.testbed.years.YearsReport.Cost;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes a history and a tenth of it, then measures the two nodes in turns, so that a change in the
 * machine's speed affects both.
 */
final class YearsBench {
  private static final int RESTARTS = 3;
  private static final int MIN_CALLS = 16;

  /** Also bounds the events that are created for the measurement. */
  private static final int MAX_CALLS = 400;

  private static final double UNCLEAR = 1.25;
  private static final int EXTRA_SERIES = 3;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final double MB = 1 << 20;
  private static final double NANOS_PER_MILLI = 1e6;

  private final Duration idle;
  private final ShutdownCleanup cleanup;
  private final Consumer<String> progress;

  private record History(
      HistoryPlan plan, Path folder, Duration offset, double heapMb, double diskMb) {}

  private record RunningNode(
      YearsNodeProcess process, BlockingApiClient client, double startMillis) {}

  /** Latencies of one request on one node. */
  private static final class Timings {
    private final PageRequest request;
    private final List<Double> millis = new ArrayList<>();
    private int characters;

    Timings(PageRequest request) {
      this.request = request;
    }

    void addOne() throws IOException, InterruptedException {
      request.preparation().send();
      long startNanos = System.nanoTime();
      characters = request.call().send().length();
      millis.add((System.nanoTime() - startNanos) / NANOS_PER_MILLI);
    }

    /** The first half of the calls is the warm-up. */
    double median() {
      return Median.of(millis.subList(millis.size() / 2, millis.size()));
    }
  }

  /** Measures idle CPU for the given time, and repeats each request for a tenth of it. */
  YearsBench(Duration idle, ShutdownCleanup cleanup, Consumer<String> progress) {
    this.idle = idle;
    this.cleanup = cleanup;
    this.progress = progress;
  }

  /**
   * @param folder an empty one for the two nodes
   * @throws IOException if a node fails, or does not show its history
   */
  YearsReport measure(HistoryPlan plan, Path folder) throws IOException, InterruptedException {
    History tenth = writeHistory(plan.tenth(), folder.resolve("tenth"));
    History fullHistory = writeHistory(plan, folder.resolve("whole"));
    progress.accept("Measuring ...");
    List<Cost> costs = new ArrayList<>();
    costs.add(restartTime(tenth, fullHistory));
    RunningNode smallNode = start(tenth);
    RunningNode largeNode = start(fullHistory);
    try (YearsNodeProcess _ = smallNode.process();
        YearsNodeProcess _ = largeNode.process()) {
      // A task's first run after a start is not idling.
      smallNode.process().advanceClock(MINUTE);
      largeNode.process().advanceClock(MINUTE);
      costs.add(measureHeap("live heap after a restart", smallNode, largeNode));
      costs.add(idleCpu(smallNode.process(), largeNode.process()));
      PageRequests ofTenth = new PageRequests(smallNode.client(), tenth.plan());
      PageRequests ofWhole = new PageRequests(largeNode.client(), fullHistory.plan());
      costs.addAll(latencies(ofTenth.all(), ofWhole.all()));
      ofTenth.verifyHistory();
      ofWhole.verifyHistory();
      costs.add(measureHeap("live heap after the requests", smallNode, largeNode));
    }
    List<Cost> others =
        List.of(
            new Cost("live heap before a restart", "MB", tenth.heapMb(), fullHistory.heapMb(), ""),
            new Cost("data directory", "MB", tenth.diskMb(), fullHistory.diskMb(), ""));
    OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
    return new YearsReport(
        plan, costs, others, machine.getSystemLoadAverage() / machine.getAvailableProcessors());
  }

  private History writeHistory(HistoryPlan plan, Path folder)
      throws IOException, InterruptedException {
    progress.accept("Writing " + plan.pastRounds() + " rounds of the " + plan.name() + " ...");
    Duration offset;
    long heapBytes;
    try (YearsNodeProcess node = cleanup.add(YearsNodeProcess.start(folder, Duration.ZERO))) {
      node.awaitReady();
      offset = node.writeHistory(plan, progress);
      heapBytes = node.liveHeapBytes();
    }
    try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
      long diskBytes = files.mapToLong(file -> file.toFile().length()).sum();
      return new History(plan, folder, offset, heapBytes / MB, diskBytes / MB);
    }
  }

  private RunningNode start(History history) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    YearsNodeProcess node = cleanup.add(YearsNodeProcess.start(history.folder(), history.offset()));
    BlockingApiClient client = node.awaitReady();
    client.awaitReadModel();
    return new RunningNode(node, client, (System.nanoTime() - startNanos) / NANOS_PER_MILLI);
  }

  private Cost restartTime(History tenth, History fullHistory)
      throws IOException, InterruptedException {
    List<Double> ofTenth = new ArrayList<>();
    List<Double> ofWhole = new ArrayList<>();
    for (int restart = 0; restart < RESTARTS; restart++) {
      ofTenth.add(restartMillis(tenth));
      ofWhole.add(restartMillis(fullHistory));
    }
    return new Cost("restart", "ms", Median.of(ofTenth), Median.of(ofWhole), "");
  }

  private double restartMillis(History history) throws IOException, InterruptedException {
    RunningNode node = start(history);
    node.process().close();
    return node.startMillis();
  }

  private static Cost measureHeap(String name, RunningNode smallNode, RunningNode largeNode)
      throws IOException, InterruptedException {
    return new Cost(
        name,
        "MB",
        smallNode.process().liveHeapBytes() / MB,
        largeNode.process().liveHeapBytes() / MB,
        "");
  }

  /** Both at once. Time advances by a minute, so that the tasks of every minute are included. */
  private Cost idleCpu(YearsNodeProcess smallNode, YearsNodeProcess largeNode)
      throws IOException, InterruptedException {
    CpuMeter ofTenth = new CpuMeter(List.of(smallNode.pid()));
    CpuMeter ofWhole = new CpuMeter(List.of(largeNode.pid()));
    smallNode.advanceClock(MINUTE);
    largeNode.advanceClock(MINUTE);
    Thread.sleep(idle);
    return new Cost("idle CPU", "%", ofTenth.percentOfCore(), ofWhole.percentOfCore(), "");
  }

  private List<Cost> latencies(List<PageRequest> ofTenth, List<PageRequest> ofWhole)
      throws IOException, InterruptedException {
    List<Cost> costs = new ArrayList<>();
    for (int i = 0; i < ofTenth.size(); i++) {
      costs.add(latency(new Timings(ofTenth.get(i)), new Timings(ofWhole.get(i))));
    }
    return costs;
  }

  private void callInTurns(Timings tenth, Timings whole) throws IOException, InterruptedException {
    long end = System.nanoTime() + idle.dividedBy(10).toNanos();
    for (int call = 0; call < MIN_CALLS || (call < MAX_CALLS && System.nanoTime() < end); call++) {
      // Neither is always the one that follows the other.
      (call % 2 == 0 ? tenth : whole).addOne();
      (call % 2 == 0 ? whole : tenth).addOne();
    }
  }

  private Cost latency(Timings tenth, Timings whole) throws IOException, InterruptedException {
    callInTurns(tenth, whole);
    // A difference in either direction may be noise. More calls decide, and their result stands.
    if (Math.max(whole.median() / tenth.median(), tenth.median() / whole.median()) > UNCLEAR) {
      for (int series = 0; series < EXTRA_SERIES; series++) {
        callInTurns(tenth, whole);
      }
    }
    String note =
        String.format(
            Locale.ROOT,
            "%d calls; first %.0f / %.0f ms; %,d / %,d characters",
            tenth.millis.size(),
            tenth.millis.getFirst(),
            whole.millis.getFirst(),
            tenth.characters,
            whole.characters);
    return new Cost(tenth.request.name(), "ms", tenth.median(), whole.median(), note);
  }
}
