package io.seatkeeper.server.state.placement;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.files.tables.RowBatches;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.placement.ExportCursors.Close;
import io.seatkeeper.server.state.placement.ExportCursors.Open;
import io.seatkeeper.server.state.placement.ExportCursors.Opened;
import io.seatkeeper.server.state.placement.ExportCursors.Page;
import io.seatkeeper.server.state.placement.ExportCursors.Read;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Streams a workspace's rows from all cells, merged in order and only through memory. Reading fails
 * if a cell is missing or a group moves meanwhile, so no row is left out or repeated.
 */
public final class CellExport<T> {
  private static final long RENEW_NANOS = ExportCursors.IDLE_TIMEOUT.dividedBy(3).toNanos();

  private final Factory services;
  private final Source<T> source;
  private final RowFormat<T> format;
  private final CellCall<Open, Opened> open;
  private final CellCall<Read, Page> read;
  private final CellCall<Close, Empty> close;

  /** Reads this cell's rows. It must select its events before it returns. */
  @FunctionalInterface
  public interface Source<T> {
    RowBatches<T> open(String workspace, String filter) throws InterruptedException;
  }

  /** The order of rows, and their encoding between cells. */
  public record RowFormat<T>(
      Comparator<T> order, BiConsumer<PeerWriter, T> writer, Function<PeerReader, T> reader) {
    public static <T extends Record> RowFormat<T> json(Class<T> type, Comparator<T> order) {
      JsonType<T> writer = Json.type(type);
      JsonType<T> reader = Json.lenientType(type);
      return new RowFormat<>(
          order,
          (to, row) -> to.bytes(writer.toJsonBytes(row)),
          from -> reader.fromJson(from.bytes()));
    }
  }

  /** The services that every export needs. */
  public record Factory(
      Cells cells,
      ShardRouter shards,
      CommandDispatcher dispatcher,
      BackgroundBudget budget,
      TimeSource time) {
    /**
     * Defines an export.
     *
     * @param name sent between nodes, so it never changes
     */
    public <T> CellExport<T> define(String name, RowFormat<T> format, Source<T> source) {
      return new CellExport<>(this, "export-" + name, format, source);
    }
  }

  private CellExport(Factory services, String name, RowFormat<T> format, Source<T> source) {
    this.services = services;
    this.source = source;
    this.format = format;
    ExportCursors<T> cursors =
        new ExportCursors<>(
            services.shards, services.budget.newShare(name), services.time, source, format.writer);
    this.open = services.cells.define(name + "-open", Open.class, Opened.class, cursors::open);
    this.read = services.cells.define(name + "-read", Read.class, Page.class, cursors::read);
    this.close = services.cells.define(name + "-close", Close.class, Empty.class, cursors::close);
  }

  /** Blocks for each cell's first page, so that most failures can still get an error response. */
  public RowBatches<T> open(String workspace, String filter) throws InterruptedException {
    if (!services.cells.directory().isDivided()) {
      return source.open(workspace, filter);
    }
    Open request = new Open(UUID.randomUUID().toString(), workspace, filter);
    try {
      List<Opened> parts = services.dispatcher.retryWhileMoving(() -> open.onAll(request));
      return new RowBatches<>(
          parts.stream().flatMap(part -> part.columns().stream()).toList(),
          new Merge(parts.stream().map(part -> new Part(request.id(), part)).toList()),
          () -> closeCursors(request.id()));
    } catch (RuntimeException e) {
      closeCursors(request.id());
      throw e;
    }
  }

  /** A cursor that this misses expires. */
  private void closeCursors(String id) {
    Thread.startVirtualThread(
        new FutureTask<>(
            () -> close.onReachable(services.cells.directory().active(), new Close(id))));
  }

  /** One cell's rows. */
  private final class Part {
    private final String id;
    private final Cell cell;
    private final Deque<T> rows = new ArrayDeque<>();
    private int page;
    private boolean last;
    private long readNanos;

    Part(String id, Opened export) {
      this.id = id;
      this.cell = services.cells.numbered(export.cell());
      accept(export.first());
    }

    private void accept(Page next) {
      rows.addAll(new PeerReader(next.rows().toBytes()).list(format.reader));
      last = next.last();
      readNanos = services.time.nanos();
    }

    boolean needsPage() {
      return rows.isEmpty() && !last;
    }

    void refill() throws InterruptedException {
      if (needsPage()) {
        accept(read.on(cell, new Read(id, ++page)));
      } else if (!last && services.time.nanos() - readNanos > RENEW_NANOS) {
        // Keeps the cursor open while other cells' rows come first.
        var _ = read.on(cell, new Read(id, page));
        readNanos = services.time.nanos();
      }
    }
  }

  private final class Merge implements Iterator<List<T>> {
    private final List<Part> parts;

    Merge(List<Part> parts) {
      this.parts = parts;
    }

    @Override
    public boolean hasNext() {
      return parts.stream().anyMatch(part -> !part.last || !part.rows.isEmpty());
    }

    @Override
    public List<T> next() {
      try {
        for (Part part : parts) {
          part.refill();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw Problems.of(e).toException();
      }
      List<T> batch = new ArrayList<>();
      while (batch.size() < RowBatches.BATCH_SIZE
          && hasNext()
          && parts.stream().noneMatch(Part::needsPage)) {
        batch.add(
            parts.stream()
                .map(part -> part.rows)
                .filter(rows -> !rows.isEmpty())
                .min(Comparator.comparing(Deque::getFirst, format.order))
                .orElseThrow()
                .removeFirst());
      }
      return batch;
    }
  }
}
