package io.seatkeeper.server.payment.pacing;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other nodes and cells how much of the payment providers' rate limits they need, so that
 * this node takes only its share. No payment waits for it.
 */
public final class ProviderLimitExchange implements AutoCloseable {
  public static final String SUBJECT = "provider-demand";

  private static final long EVERY_MILLIS = 500;
  private static final long DEADLINE_MILLIS = 1_000;

  /** An idle node only needs a sensible share for its first calls. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A node that is silent for this long loses its share: it cannot book seats either. */
  private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final JsonType<NodeDemand> DEMAND = Json.lenientType(NodeDemand.class);

  private final LimitSharing sharing;
  private final @Nullable ClusterAdminClient peers;
  private final Cells cells;
  private final TimeSource time;
  private final CellCall<Empty, CellDemand> call;
  private final Map<String, Heard> heard = new ConcurrentHashMap<>();
  private final List<ScheduledTask> tasks = new ArrayList<>();
  private volatile Map<Integer, CellDemand> otherCells = Map.of();

  @io.avaje.jsonb.Json
  record NodeDemand(Map<String, Double> calls) {}

  @io.avaje.jsonb.Json
  record CellDemand(List<NodeDemand> nodes) {}

  private record Heard(NodeDemand demand, long nanos) {}

  /**
   * @param peers null on a standalone node, which has the whole limit
   */
  public ProviderLimitExchange(
      LimitSharing sharing, @Nullable ClusterAdminClient peers, Cells cells, TimeSource time) {
    this.sharing = sharing;
    this.peers = peers;
    this.cells = cells;
    this.time = time;
    this.call = cells.define(SUBJECT, Empty.class, CellDemand.class, _ -> cellDemand());
  }

  /** Other cells have their own task, because a call to a distant one may take seconds to fail. */
  public void start(Scheduler scheduler) {
    if (peers == null) {
      return;
    }
    Cadence nodes = new Cadence();
    Cadence distant = new Cadence();
    tasks.add(
        PeriodicTask.every(
            scheduler,
            EVERY_MILLIS,
            "provider-limit",
            () -> {
              sharing.measure();
              if (nodes.isDue()) {
                divide();
              }
            }));
    tasks.add(
        PeriodicTask.every(
            scheduler,
            EVERY_MILLIS,
            "provider-limit-cells",
            () -> {
              if (distant.isDue()) {
                otherCells = call.onOtherHomes(new Empty());
              }
            }));
  }

  /** Has a task run every time while this node calls a provider, and seldom otherwise. */
  private final class Cadence {
    private long nextNanos = time.nanos();

    boolean isDue() {
      Map<String, Double> demand = sharing.demand();
      boolean busy = demand.values().stream().anyMatch(amount -> amount > 0);
      if (demand.isEmpty() || (!busy && time.nanos() - nextNanos < 0)) {
        return false;
      }
      nextNanos = time.nanos() + (busy ? 0 : IDLE_NANOS);
      return true;
    }
  }

  /** A cell that cannot be reached may still be selling, so an equal part is left for it. */
  private void divide() {
    List<NodeDemand> others = askPeers();
    List<Integer> expected = cells.otherHomes();
    Map<Integer, CellDemand> demands = new TreeMap<>(otherCells);
    demands.keySet().retainAll(expected);
    demands.values().forEach(cell -> others.addAll(cell.nodes));
    sharing.divide(
        others.stream().map(NodeDemand::calls).toList(),
        (demands.size() + 1.0) / (expected.size() + 1));
  }

  private CellDemand cellDemand() {
    List<NodeDemand> nodes = askPeers();
    nodes.add(new NodeDemand(sharing.demand()));
    return new CellDemand(nodes);
  }

  /** Returns a mutable list with the latest demand of each other node in this cell. */
  private List<NodeDemand> askPeers() {
    Objects.requireNonNull(peers).fetchReports(SUBJECT, 0, DEADLINE_MILLIS).forEach(this::remember);
    heard.values().removeIf(report -> time.nanos() - report.nanos > SILENT_NANOS);
    return new ArrayList<>(heard.values().stream().map(Heard::demand).toList());
  }

  private void remember(String node, byte[] report) {
    try {
      heard.put(node, new Heard(DEMAND.fromJson(report), time.nanos()));
    } catch (JsonException | IllegalStateException _) {
      // A build with another format counts as silent, and Stripe's rejections slow both down.
    }
  }

  public byte[] localReport() {
    return DEMAND.toJsonBytes(new NodeDemand(sharing.demand()));
  }

  @Override
  public void close() {
    tasks.forEach(ScheduledTask::close);
  }
}
