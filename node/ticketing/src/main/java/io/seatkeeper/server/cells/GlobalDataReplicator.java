package io.seatkeeper.server.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.cell.CellRegistry;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.cellcalls.Binary;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cells.GlobalData.Item;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.placement.WorkspacePropagation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a cell's copy of the global data equal to the primary cell's, by anti-entropy. The
 * catalogue's leader compares digests every second and copies what differs, so it needs no cursor,
 * and repairs whatever a former leader left.
 */
public final class GlobalDataReplicator implements WorkspacePropagation {
  private static final Logger LOG = LoggerFactory.getLogger(GlobalDataReplicator.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration CATCH_UP = Duration.ofSeconds(2);
  private static final Duration STARTUP_POLL = Duration.ofMillis(100);
  private static final int POLLS_PER_LOG_LINE = 50;

  private final Cells cells;
  private final CellCall<Type, Items> list;
  private final Shard catalogue;
  private final List<GlobalData> data;
  private final ApiKeyCache keys;
  private final TimeSource time;
  private final CellCall<Digests, Differences> compare;
  private final CellCall<Fetch, Content> fetch;
  private final CellCall<Empty, Empty> synchronise;

  private volatile long currentNanos;

  /**
   * @param cell the caller's entry for the directory
   */
  @Json
  record Digests(String cell, Map<String, Long> byType) {}

  /**
   * @param byType the primary cell's items of each type that differs
   * @param complete whether it could compare all requested types
   */
  @Json
  record Differences(String directory, Map<String, List<Item>> byType, boolean complete) {}

  @Json
  record Type(String name) {}

  @Json
  record Items(List<Item> items) {}

  @Json
  record Fetch(String type, Item item) {}

  @Json
  record Content(@Nullable Binary bytes) {}

  /**
   * @param data in the order of copying
   */
  GlobalDataReplicator(
      Cells cells, Shard catalogue, List<GlobalData> data, ApiKeyCache keys, TimeSource time) {
    this.cells = cells;
    this.catalogue = catalogue;
    this.data = data;
    this.keys = keys;
    this.time = time;
    this.currentNanos = time.nanos();
    this.compare = cells.define("compare", Digests.class, Differences.class, this::compare);
    this.fetch = cells.define("fetch", Fetch.class, Content.class, this::fetch);
    this.synchronise =
        cells.define(
            "synchronise",
            Empty.class,
            Empty.class,
            request -> {
              pull();
              return request;
            });
    this.list =
        cells.define(
            "list",
            Type.class,
            Items.class,
            type -> new Items(typeNamed(type.name).list().items()));
  }

  /** Blocks a node of a new cell until the cell has its copy: it must not accept revoked keys. */
  public void awaitFirstCopy() {
    try {
      for (int poll = 1; !cells.isStandalone() && !cells.registry().isInitialised(); poll++) {
        String status = "the leader is copying it";
        try {
          if (catalogue.isLedHere()) {
            cells.registry().prepareCell();
            pull();
          }
        } catch (ProblemException | PeerRejectedException | ShardException e) {
          status = String.valueOf(e.getMessage());
        }
        if (poll % POLLS_PER_LOG_LINE == 0) {
          LOG.info("Waiting for the global data of the primary cell: {}", status);
        }
        time.sleep(STARTUP_POLL);
        cells.registry().refresh();
        keys.refresh();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("The start was interrupted.", e);
    }
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(
        scheduler,
        INTERVAL.toMillis(),
        "global-data",
        () -> {
          if (isCopying()) {
            pull();
          } else {
            currentNanos = time.nanos();
          }
        });
  }

  /** Returns once this cell has the current global data. */
  public void catchUp() throws InterruptedException {
    if (!cells.directory().isPrimary()) {
      pull();
    }
  }

  private boolean isCopying() {
    return !cells.directory().isPrimary() && catalogue.isLedHere();
  }

  long lagSeconds() {
    return isCopying() ? Duration.ofNanos(time.nanos() - currentNanos).toSeconds() : 0;
  }

  /**
   * In the primary cell: if the digests have changed, returns once the reachable cells have caught
   * up.
   */
  @Override
  public void awaitPropagationSince(Map<String, Long> digests) throws InterruptedException {
    if (cells.hasEventsElsewhere() && !digests().equals(digests)) {
      var _ =
          synchronise.onReachable(
              cells.directory().active().stream()
                  .filter(cell -> cell.number() != Cell.PRIMARY)
                  .toList(),
              new Empty());
    }
  }

  /** In the primary cell: returns once a cell has all changes, or throws. */
  void awaitPropagation(Cell cell) throws InterruptedException {
    var _ = synchronise.on(cell, new Empty());
  }

  /** Omits a type whose log is unavailable, so that the others are still copied. */
  @Override
  public Map<String, Long> digests() throws InterruptedException {
    Map<String, Long> digests = new HashMap<>();
    for (GlobalData type : data) {
      PeriodicTask.runLoggingFailure(
          type.name(), () -> digests.put(type.name(), type.list().digest()));
    }
    return digests;
  }

  private Differences compare(Digests peerDigests) throws InterruptedException {
    CellDirectory directory = cells.registry().update(Cell.parse(peerDigests.cell));
    Map<String, Long> ownDigests = digests();
    Map<String, List<Item>> differences = new HashMap<>();
    for (GlobalData type : data) {
      Long digest = ownDigests.get(type.name());
      if (digest != null && !digest.equals(peerDigests.byType.getOrDefault(type.name(), digest))) {
        differences.put(type.name(), type.list().items());
      }
    }
    return new Differences(directory.toText(), differences, ownDigests.size() == data.size());
  }

  private Content fetch(Fetch request) {
    byte[] content = typeNamed(request.type).read(request.item);
    return new Content(content == null ? null : Binary.of(content));
  }

  private synchronized void pull() throws InterruptedException {
    long beganNanos = time.nanos();
    ShardReads.catchUp(List.of(catalogue), CATCH_UP);
    CellRegistry registry = cells.registry();
    Map<String, Long> digests = digests();
    Differences differences =
        compare.onPrimary(new Digests(registry.describeOwnCell().toLine(), digests));
    List<ProblemException> failures = new ArrayList<>();
    for (GlobalData type : data) {
      List<Item> items = differences.byType.get(type.name());
      if (items != null) {
        copy(type, items, failures);
      }
    }
    keys.refresh();
    boolean complete = differences.complete && digests.size() == data.size() && failures.isEmpty();
    if (complete || registry.isInitialised()) {
      registry.store(CellDirectory.parse(differences.directory));
    }
    if (complete) {
      currentNanos = beganNanos;
    } else if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  /** An item that fails does not keep the others from being copied. */
  private void copy(GlobalData type, List<Item> items, List<ProblemException> failures)
      throws InterruptedException {
    Map<String, Item> surplus = new HashMap<>();
    type.list().items().forEach(item -> surplus.put(item.path(), item));
    List<Item> changedItems = new ArrayList<>();
    for (Item item : items) {
      if (!item.equals(surplus.remove(item.path()))) {
        changedItems.add(item);
      }
    }
    changedItems.addAll(0, surplus.values());
    for (Item item : changedItems) {
      try {
        Binary content =
            surplus.containsKey(item.path())
                ? null
                : fetch.onPrimary(new Fetch(type.name(), item)).bytes;
        if (content == null) {
          type.remove(item);
        } else {
          type.store(item, content.toBytes());
        }
      } catch (RuntimeException e) {
        failures.add(Problems.of(e).toException());
      }
    }
  }

  /** In a restored primary cell: takes back the charts and pictures that only another cell has. */
  void recoverFrom(Cell other) throws InterruptedException {
    for (GlobalData type : data) {
      if (type instanceof GlobalRecords) {
        continue;
      }
      Set<Item> ownItems = Set.copyOf(type.list().items());
      for (Item item : list.on(other, new Type(type.name())).items) {
        if (type instanceof GlobalWorkspaces
            && ownItems.stream().noneMatch(ownItem -> ownItem.path().equals(item.path()))) {
          throw new PeerRejectedException(
              "The cell "
                  + other.name()
                  + " has gone live since the restore point. Restore this cell to a later time.");
        }
        if (item.hash() == 0 && !ownItems.contains(item)) {
          type.store(
              item,
              Objects.requireNonNull(fetch.on(other, new Fetch(type.name(), item)).bytes)
                  .toBytes());
        }
      }
    }
  }

  private GlobalData typeNamed(String name) {
    return data.stream().filter(type -> type.name().equals(name)).findFirst().orElseThrow();
  }
}
