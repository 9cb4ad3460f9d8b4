package io.seatkeeper.testbed.bench;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.charts.demo.DemoArena;
import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.AdminCommandResult;
import io.seatkeeper.testbed.cluster.KeysFile;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.harness.NodeMemoryProbe;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SimulatedMapWatchers;
import io.seatkeeper.testbed.load.SteadyHoldWorkload;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Streams an event's live map to many watchers through a gateway of the default size while the
 * event is on sale.
 */
final class WatchersBench {
  private static final String EVENT = "watched";

  /** The heap and the collector of a gateway in the Helm chart's container, which has 1 GiB. */
  private static final String GATEWAY_OPTIONS =
      "-XX:MaxRAM=1g -XX:MaxRAMPercentage=60 -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError";

  private static final String NODE_OPTIONS = "-Xmx2g";
  private static final int CLIENTS = 4;
  private static final int SECONDS = 20;
  private static final long PAUSE_MILLIS = 20;
  private static final long TIMEOUT_MILLIS = 120_000;
  private static final long POLL_MILLIS = 100;
  private static final long WARM_MILLIS = 3_000;

  private final NodeLauncher launcher;
  private final int watcherCount;
  private final Consumer<String> progress;

  WatchersBench(NodeLauncher launcher, int watcherCount, Consumer<String> progress) {
    this.launcher = launcher;
    this.watcherCount = watcherCount;
    this.progress = progress;
  }

  WatchersReport measure() throws OnSaleException, IOException, InterruptedException {
    Path folder = launcher.folder();
    int gatewayPort = FreePort.any();
    LocalNode node = new LocalNode("n1", folder.resolve("n1"), FreePort.any(), FreePort.any());
    node.configure(List.of(node), "  gateway-port: " + gatewayPort + "\n");
    AdminCommandResult founding =
        AdminCommandResult.run(
            folder,
            ProgramClasspath.STARTERS,
            List.of("init", "--config", node.config().toString()));
    if (!founding.ok()) {
      throw new IOException("The node could not be founded. " + founding.lastOutput());
    }
    Path keys = folder.resolve("keys");
    Path log = folder.resolve("gateway.log");
    List<String> arguments =
        List.of("--config", node.config().toString(), "--keys-file", keys.toString());
    launcher.serve(node.log(), List.of(), NODE_OPTIONS, arguments);
    NodeProcess gateway = launcher.startGateway(log, GATEWAY_OPTIONS, List.of(gatewayPort));
    String key = KeysFile.secretKey(keys);
    try (EventSetup setup = new EventSetup(gateway.url(), key)) {
      setup.importDrawing(EVENT, DemoArena.drawing());
      setup.createEvent(EVENT, EVENT, "Watched");
    }
    return measureWatchers(gateway, key, log);
  }

  private WatchersReport measureWatchers(NodeProcess gateway, String key, Path log)
      throws OnSaleException, IOException, InterruptedException {
    SteadyHoldWorkload.Options sale =
        new SteadyHoldWorkload.Options(List.of(gateway.url()), EVENT, key, CLIENTS, PAUSE_MILLIS);
    try (SteadyHoldWorkload _ = SteadyHoldWorkload.start(sale)) {
      Thread.sleep(WARM_MILLIS);
    }
    long heapBefore = NodeMemoryProbe.liveHeapBytes(gateway.pid());
    WatchersReport.Usage usage;
    long logBytes;
    try (SimulatedMapWatchers watchers =
        SimulatedMapWatchers.open(gateway.url(), EVENT, watcherCount)) {
      try (SteadyHoldWorkload _ = SteadyHoldWorkload.start(sale)) {
        int viewers = awaitAllWatchers(watchers, 0, SimulatedMapWatchers.Count::shown);
        progress.accept(viewers + " see the map; it sells for " + SECONDS + " s beside them ...");
        Thread.sleep(TimeUnit.SECONDS.toMillis(SECONDS));
      }
      int notifiedCount =
          awaitAllWatchers(
              watchers, fetchEventVersion(gateway.url()), SimulatedMapWatchers.Count::upToDate);
      usage =
          new WatchersReport.Usage(
              watcherCount,
              notifiedCount,
              NodeMemoryProbe.liveHeapBytes(gateway.pid()) - heapBefore,
              NodeMemoryProbe.residentBytes(gateway.pid()));
      logBytes = Files.size(log);
    }
    progress.accept("All leave at once ...");
    Thread.sleep(WARM_MILLIS);
    return new WatchersReport(usage, Files.size(log) - logBytes, gateway.alive());
  }

  /** Waits until the count includes every watcher, or times out. Returns the count. */
  private int awaitAllWatchers(
      SimulatedMapWatchers watchers, long version, ToIntFunction<SimulatedMapWatchers.Count> metric)
      throws InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
    int count = 0;
    watchers.setTargetVersion(version);
    while (count < watcherCount && System.nanoTime() - deadlineNanos < 0) {
      Thread.sleep(POLL_MILLIS);
      count = metric.applyAsInt(watchers.count());
    }
    return count;
  }

  private static long fetchEventVersion(URI url) throws OnSaleException, InterruptedException {
    try (EventSetup visitor = new EventSetup(url, "")) {
      return new JsonObject(visitor.read("/v1/events/" + EVENT + "/objects")).getLong("version");
    }
  }
}
