package io.seatkeeper.server.webhooks.changefeed;

import io.avaje.jsonb.Json;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.placement.EventHomes;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangePage;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The change feed of all cells. Its cursor joins theirs, the primary cell's first, so a cursor from
 * before a cell was added stays valid. Each event's changes are in order.
 */
public final class MergedChangeFeed {
  private static final String SEPARATOR = "_";

  /** A page follows moved groups from cell to cell, up to this many calls. */
  private static final int MAX_READS = 2 * Cell.MAX_CELLS;

  private final Cells cells;
  private final EventHomes homes;
  private final ChangeFeed local;
  private final CellCall<Read, Part> read;
  private final CellCall<Empty, Latest> latest;

  @Json
  record Read(
      String workspace,
      Set<String> events,
      Set<String> types,
      String after,
      int limit,
      @Nullable Progress others) {}

  /**
   * How far the reader is in other cells.
   *
   * @param drained the numbers of those that have nothing more for it now
   */
  @Json
  record Progress(List<String> cursors, Set<Integer> drained) {
    boolean hasReached(Cell cell, ChangeFeedCursor target) {
      // A restore may have ended the cell's history before that cursor.
      return (cell.incarnation() != target.incarnation() && drained.contains(cell.number()))
          || cursors.stream()
              .map(ChangeFeedCursor::parse)
              .anyMatch(cursor ->
                  cursor.incarnation() == cell.incarnation() && cursor.hasReached(target));
    }
  }

  /**
   * One cell's page.
   *
   * @param awaited the numbers of cells whose earlier changes of a moved group must be read first
   */
  @Json
  record Part(
      List<WorkspaceChange> items, String cursor, boolean more, @Nullable Set<Integer> awaited) {}

  @Json
  record Latest(String cursor) {}

  public MergedChangeFeed(Cells cells, ChangeFeed local, EventHomes homes) {
    this.homes = homes;
    this.cells = cells;
    this.local = local;
    this.read = cells.define("changes", Read.class, Part.class, this::readLocal);
    this.latest =
        cells.define(
            "latest-change",
            Empty.class,
            Latest.class,
            _ -> new Latest(local.latestCursor().encode()));
  }

  /** Validates a consumer's position: a cursor, {@code now}, or null for the start. */
  String resolveCursor(@Nullable String after, boolean ofOneEvent) throws InterruptedException {
    if ("now".equals(after)) {
      if (ofOneEvent && cells.directory().isDivided()) {
        // The event's home, which is this cell, may be cut off.
        List<Cell> activeCells = cells.directory().active();
        Map<Cell, Latest> latestByCell = latest.onReachable(activeCells, new Empty());
        return activeCells.stream()
            .map(cell -> latestByCell.getOrDefault(cell, new Latest(startOf(cell).encode())).cursor)
            .collect(Collectors.joining(SEPARATOR));
      }
      return latest.onAll(new Empty()).stream()
          .map(Latest::cursor)
          .collect(Collectors.joining(SEPARATOR));
    }
    ChangeFeedCursor start =
        cells.directory().isPrimary() ? local.startCursor() : startOf(cells.directory().primary());
    if (after != null
        && (parse(after).getFirst().incarnation() != start.incarnation()
            || parse(after).stream().anyMatch(this::predatesRestore))) {
      throw Problem.of(
              ProblemCode.CURSOR_FOREIGN,
              "The cursor belongs to another cluster, or predates a restore from backup. Read from"
                  + " the start, without a cursor.")
          .withField("after")
          .toException();
    }
    return after == null ? start.encode() : after;
  }

  ChangePage read(ChangeFilter filter, String after, int limit) throws InterruptedException {
    List<ChangeFeedCursor> cursors = parse(after);
    Map<Long, String> positions = new LinkedHashMap<>();
    // Keeps the positions in cells that this node does not know yet.
    cursors.forEach(cursor -> positions.put(cursor.incarnation(), cursor.encode()));
    if (!cells.directory().isDivided()) {
      ChangePage page = local.read(filter, cursors.getFirst(), limit);
      positions.put(cursors.getFirst().incarnation(), page.cursor());
      return new ChangePage(page.items(), String.join(SEPARATOR, positions.values()), page.more());
    }
    List<WorkspaceChange> items = new ArrayList<>();
    Set<Integer> drainedCells = new HashSet<>();
    Map<Cell, Boolean> hasMore = new HashMap<>();

    List<Cell> activeCells =
        new ArrayList<>(
            filter.events().isEmpty()
                ? cells.directory().active()
                : List.of(cells.numbered(homes.findCommon(List.copyOf(filter.events())))));
    for (int i = 0; i < activeCells.size(); i++) {
      Cell cell = activeCells.get(i);
      // Equal shares, so that one cell's backlog does not starve the others.
      int share = Math.ceilDiv(limit - items.size(), activeCells.size() - i);
      ChangeFeedCursor start = startOf(cell);
      String cursor = positions.getOrDefault(start.incarnation(), start.encode());
      Part page =
          read.on(
              cell,
              new Read(
                  filter.workspace(),
                  filter.events(),
                  filter.types().wanted(),
                  cursor,
                  share,
                  new Progress(List.copyOf(positions.values()), drainedCells)));
      items.addAll(page.items());

      positions.put(start.incarnation(), page.cursor());
      Set<Integer> awaitedCells = Objects.requireNonNullElse(page.awaited, Set.of());
      if (!awaitedCells.isEmpty() && items.size() < limit && activeCells.size() < MAX_READS) {
        awaitedCells.stream().map(cells::numbered).forEach(activeCells::add);
        activeCells.add(cell);
      }
      if (!page.more) {
        drainedCells.add(cell.number());
      }
      hasMore.put(cell, page.more || !awaitedCells.isEmpty());
    }
    return new ChangePage(
        items, String.join(SEPARATOR, positions.values()), hasMore.containsValue(true));
  }

  private Part readLocal(Read request) {
    Set<Integer> awaitedCells = new HashSet<>();
    Progress others = request.others;
    Predicate<ChangeFeedCursor> isUnread =
        cursor -> {
          Optional<Cell> source =
              cells.directory().others().stream()
                  .filter(cell ->
                      cell.incarnations().contains(cursor.incarnation())
                          && others != null
                          && !others.hasReached(cell, cursor))
                  .findFirst();
          source.ifPresent(cell -> awaitedCells.add(cell.number()));
          return source.isPresent();
        };
    ChangePage page =
        local.read(
            new ChangeFilter(
                request.workspace, request.events, new ChangeTypeFilter(request.types)),
            ChangeFeedCursor.parse(request.after),
            request.limit,
            isUnread);
    return new Part(page.items(), page.cursor(), page.more(), awaitedCells);
  }

  private ChangeFeedCursor startOf(Cell cell) {
    return cell.number() == cells.directory().self()
        ? local.startCursor()
        : new ChangeFeedCursor(
            cell.incarnation(), Collections.nCopies(2, ChangeFeedCursor.Position.START));
  }

  private static List<ChangeFeedCursor> parse(String cursor) {
    return Stream.of(cursor.split(SEPARATOR, -1)).map(ChangeFeedCursor::parse).toList();
  }

  private boolean predatesRestore(ChangeFeedCursor cursor) {
    return cells.directory().all().stream()
        .anyMatch(cell ->
            cell.formerIncarnations().contains(cursor.incarnation())
                || (cell.incarnation() == cursor.incarnation()
                    && startOf(cell).incarnation() != cursor.incarnation()));
  }
}
