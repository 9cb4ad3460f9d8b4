package io.seatkeeper.server.warmup;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.status.WarmUpControl;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.metrics.HeapUsage;
import java.io.File;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the warm-up of a node that owns its process. */
public final class WarmUpTask implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WarmUpTask.class);

  /** In the data directory: it has the real disk's latency, and its lock excludes other nodes. */
  static final String FOLDER = "warm-up";

  private static final long MIN_FREE_DISK_BYTES = 1L << 30;
  private static final Duration IDLE_TICK = Duration.ofSeconds(1);
  private static final Duration BUSY_TICK = Duration.ofMillis(50);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final TimeSource time;
  private final SaleActivity activity;
  private final WarmUp warmUp;
  private final ScheduledTask task;

  private WarmUpTask(SeatkeeperServer server, Path folder, boolean automatic) {
    Scheduler scheduler = server.node().scheduler();
    this.time = scheduler.time();
    this.activity = new SaleActivity(server.node().router(), server::writeCount);
    this.warmUp =
        new WarmUp(
            automatic, () -> plan(server, folder), WarmUpTask::compilationMillis, time::nanos);
    this.task =
        scheduler.newTask(
            () -> warmUp.state() == WarmUpControl.State.WARMING ? BUSY_TICK : IDLE_TICK,
            "warm-up",
            () -> warmUp.tick(activity.sample(time.millis()), server::isReady));
  }

  /**
   * Removes the files of an earlier warm-up, and starts to watch for sales.
   *
   * @param automatic false to warm up only on command
   */
  public static WarmUpTask start(SeatkeeperServer server, boolean automatic) {
    Path folder = server.config().node().dataDirectory().resolve(FOLDER);
    try {
      DurableFiles.deleteTree(folder);
    } catch (IOException e) {
      LOG.warn("Could not delete the files of an interrupted warm-up", e);
    }
    WarmUpTask task = new WarmUpTask(server, folder, automatic);
    server.attachWarmUp(task.warmUp);
    task.task.start();
    return task;
  }

  /** Measures the heap once: later, the garbage of earlier rounds would count as used. */
  private static Supplier<Round> plan(SeatkeeperServer server, Path folder) {
    ClusterShape shape = ClusterShape.of(server);
    HeapUsage heap = new HeapUsage(server.node().router());
    int purchases = shape.purchasesPerRound(heap.maxBytes() - heap.neededBytes());
    File disk = server.config().node().dataDirectory().toFile();
    return () -> {
      if (purchases == 0) {
        return new Round.Rejected("too little of the heap is free");
      }
      return disk.getUsableSpace() < MIN_FREE_DISK_BYTES
          ? new Round.Rejected("less than 1 GiB of disk space is free")
          : ScratchRound.start(shape, folder, purchases);
    };
  }

  private static long compilationMillis() {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return compiler != null && compiler.isCompilationTimeMonitoringSupported()
        ? compiler.getTotalCompilationTime()
        : 0;
  }

  /** Stops the purchases without waiting, so that the node can shut down meanwhile. */
  public void cancel() {
    warmUp.cancel();
    task.close();
  }

  /** Waits briefly for the scratch files to be deleted. The next start deletes any that remain. */
  @Override
  public void close() {
    cancel();
    activity.close();
    long beganNanos = time.nanos();
    try {
      while (warmUp.isRunning() && time.nanos() - beganNanos < CLOSE_TIMEOUT.toNanos()) {
        time.sleep(BUSY_TICK);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
