package io.seatkeeper.server.api.shop.changes;

import io.avaje.jsonb.Json;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.api.inventory.context.EventHomes;
import io.seatkeeper.server.api.shop.changes.ChangeBodies.ChangePage;
import io.seatkeeper.server.api.shop.changes.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.cell.CellCall;
import io.seatkeeper.server.cell.CellCall.Empty;
import io.seatkeeper.server.cell.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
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
final class MergedChangeFeed {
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
    boolean hasReached(Cell cell, ChangeFeedCursor needed) {
      // A restore may have ended the cell's history before that cursor.
      return (cell.incarnation() != needed.incarnation() && drained.contains(cell.number()))
          || cursors.stream()
              .map(ChangeFeedCursor::parse)
              .anyMatch(
                  cursor ->
                      cursor.incarnation() == cell.incarnation() && cursor.hasReached(needed));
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

  MergedChangeFeed(Cells cells, ChangeFeed local, EventHomes homes) {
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
        List<Cell> active = cells.directory().active();
        Map<Cell, Latest> known = latest.onReachable(active, new Empty());
        return active.stream()
            .map(cell -> known.getOrDefault(cell, new Latest(startOf(cell).encode())).cursor)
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
    Map<Long, String> reached = new LinkedHashMap<>();
    // Keeps the positions in cells that this node does not know yet.
    cursors.forEach(cursor -> reached.put(cursor.incarnation(), cursor.encode()));
    if (!cells.directory().isDivided()) {
      ChangePage page = local.read(filter, cursors.getFirst(), limit);
      reached.put(cursors.getFirst().incarnation(), page.cursor());
      return new ChangePage(page.items(), String.join(SEPARATOR, reached.values()), page.more());
    }
    List<WorkspaceChange> items = new ArrayList<>();
    Set<Integer> drained = new HashSet<>();
    Map<Cell, Boolean> unfinished = new HashMap<>();

    List<Cell> active =
        new ArrayList<>(
            filter.events().isEmpty()
                ? cells.directory().active()
                : List.of(cells.numbered(homes.findCommon(List.copyOf(filter.events())))));
    for (int at = 0; at < active.size(); at++) {
      Cell cell = active.get(at);
      // Equal shares, so that one cell's backlog does not starve the others.
      int share = Math.ceilDiv(limit - items.size(), active.size() - at);
      ChangeFeedCursor start = startOf(cell);
      String cursor = reached.getOrDefault(start.incarnation(), start.encode());
      Part page =
          read.on(
              cell,
              new Read(
                  filter.workspace(),
                  filter.events(),
                  filter.types().wanted(),
                  cursor,
                  share,
                  new Progress(List.copyOf(reached.values()), drained)));
      items.addAll(page.items());

      reached.put(start.incarnation(), page.cursor());
      Set<Integer> awaited = Objects.requireNonNullElse(page.awaited, Set.of());
      if (!awaited.isEmpty() && items.size() < limit && active.size() < MAX_READS) {
        awaited.stream().map(cells::numbered).forEach(active::add);
        active.add(cell);
      }
      if (!page.more) {
        drained.add(cell.number());
      }
      unfinished.put(cell, page.more || !awaited.isEmpty());
    }
    return new ChangePage(
        items, String.join(SEPARATOR, reached.values()), unfinished.containsValue(true));
  }

  private Part readLocal(Read request) {
    Set<Integer> awaited = new HashSet<>();
    Progress others = request.others;
    Predicate<ChangeFeedCursor> isUnread =
        needed -> {
          Optional<Cell> source =
              cells.directory().others().stream()
                  .filter(
                      cell ->
                          cell.incarnations().contains(needed.incarnation())
                              && others != null
                              && !others.hasReached(cell, needed))
                  .findFirst();
          source.ifPresent(cell -> awaited.add(cell.number()));
          return source.isPresent();
        };
    ChangePage page =
        local.read(
            new ChangeFilter(
                request.workspace, request.events, new ChangeTypeFilter(request.types)),
            ChangeFeedCursor.parse(request.after),
            request.limit,
            isUnread);
    return new Part(page.items(), page.cursor(), page.more(), awaited);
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
        .anyMatch(
            cell ->
                cell.formerIncarnations().contains(cursor.incarnation())
                    || (cell.incarnation() == cursor.incarnation()
                        && startOf(cell).incarnation() != cursor.incarnation()));
  }
}
