package io.seatkeeper.server.events.search;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.readmodel.Database;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import io.seatkeeper.server.state.readmodel.DocumentProjection;
import io.seatkeeper.server.state.readmodel.Mirror;
import io.seatkeeper.server.state.readmodel.ReadModel;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.text.SearchText;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists and searches a workspace's events by key and by date. Not for event loops. */
public final class EventIndex implements Mirror {
  /** The start of an event without a date, which sorts after all others. */
  static final long UNDATED = Long.MAX_VALUE;

  private static final String DATES =
      """
      CREATE TABLE dates (
        document_id INTEGER PRIMARY KEY REFERENCES documents ON DELETE CASCADE,
        workspace TEXT, key TEXT, starts_at INTEGER, past_at INTEGER, UNIQUE (workspace, key));
      """;

  private static final String EVENTS =
      """
      CREATE TABLE events (
        shard TEXT, number INTEGER, workspace TEXT, key TEXT, name TEXT,
        plain TEXT, shortened TEXT, starts_at INTEGER, past_at INTEGER, run TEXT,
        PRIMARY KEY (shard, number));
      CREATE INDEX by_key ON events (workspace, key);
      CREATE INDEX by_start ON events (workspace, starts_at, key);
      CREATE INDEX by_run ON events (workspace, run, starts_at, key);
      CREATE INDEX by_end ON events (workspace, past_at, starts_at);
      CREATE TRIGGER dated AFTER INSERT ON dates BEGIN
        UPDATE events SET starts_at = new.starts_at, past_at = new.past_at
        WHERE workspace = new.workspace AND key = new.key;
      END;
      CREATE TRIGGER undated AFTER DELETE ON dates BEGIN
        UPDATE events SET starts_at = %1$d, past_at = %1$d
        WHERE workspace = old.workspace AND key = old.key;
      END;
      """
          .formatted(UNDATED);

  /** Staff work on an event until it ends, and at least this long after it has begun. */
  private static final Duration CURRENT = Duration.ofHours(12);

  private static final String BY_START =
      """
      SELECT starts_at, key, plain, shortened FROM events INDEXED BY by_start
      WHERE workspace = ? AND (starts_at, key) %1$s (?, ?) AND (past_at < ?) = ?
      ORDER BY starts_at %2$s, key %2$s
      """;

  /** A run's first date that is not past. None of those starts before the fourth parameter. */
  private static final String NEXT_DATE =
      """
      SELECT key FROM events INDEXED BY by_run
      WHERE workspace = ?1 AND run = listed.run AND starts_at >= ?4 AND past_at >= ?5
      ORDER BY starts_at, key LIMIT 1
      """;

  private static final String UPCOMING_RUNS =
      """
      SELECT DISTINCT starts_at, key FROM events AS listed INDEXED BY by_start
      WHERE workspace = ?1 AND (starts_at, key) > (?2, ?3) AND key = (%s)
      ORDER BY starts_at, key LIMIT ?6
      """
          .formatted(NEXT_DATE);

  private static final String PAST_RUNS =
      """
      SELECT DISTINCT starts_at, key FROM events AS listed INDEXED BY by_start
      WHERE workspace = ?1 AND (starts_at, key) < (?2, ?3) AND key = (
        SELECT key FROM events INDEXED BY by_run WHERE workspace = ?1 AND run = listed.run
        ORDER BY starts_at DESC, key DESC LIMIT 1) AND NOT EXISTS (%s)
      ORDER BY starts_at DESC, key DESC LIMIT ?6
      """
          .formatted(NEXT_DATE);

  private final ShardRouter shards;
  private final Database database;
  private final Map<Shard, Cursor> cursors = new HashMap<>();

  /** An event's place in the list by date. */
  public record Position(long startsAtMillis, String key) implements Comparable<Position> {
    /** The order of cursors. */
    public static final Comparator<String> BY_DATE =
        Comparator.comparing(cursor -> Objects.requireNonNull(parseCursor(cursor)));

    private static final Pattern CURSOR = Pattern.compile("(-?\\d{1,19})/(.+)");

    public static @Nullable Position parseCursor(@Nullable String cursor) {
      if (cursor == null) {
        return null;
      }
      Matcher parts = CURSOR.matcher(cursor);
      if (!parts.matches() || new BigInteger(parts.group(1)).bitLength() >= Long.SIZE) {
        throw Problems.invalidQuery(
            Route.AFTER, "Invalid cursor. Send the value of next from the previous page.");
      }
      return new Position(Long.parseLong(parts.group(1)), parts.group(2));
    }

    public String toCursor() {
      return startsAtMillis + "/" + key;
    }

    @Override
    public int compareTo(Position other) {
      int byStart = Long.compare(startsAtMillis, other.startsAtMillis);
      return byStart == 0 ? key.compareTo(other.key) : byStart;
    }
  }

  private record Row(int number, String workspace, String key, String name) {
    static @Nullable Row of(@Nullable EventView event) {
      return event == null || event.deleted()
          ? null
          : new Row(event.event(), event.workspace(), event.key(), event.name());
    }
  }

  public EventIndex(ShardRouter shards, ReadModel readModel, EventDetailsStore eventDetails) {
    this.shards = shards;
    this.database = readModel.addDatabase("events");
    DocumentMirror documents = new DocumentMirror(shards.catalogue());
    documents.addProjection(
        new DocumentProjection(
            EventDetailsStore.KIND.prefix(),
            DATES,
            (sql, id, key, document) -> {
              Show show = eventDetails.documents().parse(document);
              sql.update(
                  "INSERT INTO dates VALUES (?, ?, ?, ?, ?)",
                  id,
                  document.workspace(),
                  key,
                  show.startsAt() == null ? UNDATED : Instant.parse(show.startsAt()).toEpochMilli(),
                  pastAtMillis(show));
            }));
    database.addMirror(documents);
    database.addMirror(this);
  }

  private static long pastAtMillis(Show show) {
    if (show.startsAt() == null) {
      return UNDATED;
    }
    long earliest = Instant.parse(show.startsAt()).plus(CURRENT).toEpochMilli();
    return show.endsAt() == null
        ? earliest
        : Math.max(earliest, Instant.parse(show.endsAt()).toEpochMilli());
  }

  /** Returns a page of distinct keys: a moving event is briefly on two shards. */
  List<String> keysAfter(String workspace, String after, int limit) {
    return database.query(sql ->
        sql.list(
            "SELECT DISTINCT key FROM events WHERE workspace = ? AND key > ?"
                + " ORDER BY key LIMIT ?",
            row -> row.getString(1),
            workspace,
            after,
            limit));
  }

  /**
   * A search by date.
   *
   * @param past whether it is for past events, the latest first, or for the others, the next first
   * @param text words that the name or key must have
   * @param after null for the first page
   */
  record Search(String workspace, boolean past, String text, @Nullable Position after) {}

  List<Position> find(Search search, Instant now, int limit) {
    List<SearchText> words = SearchText.words(search.text);
    return database.query(sql -> {
      Position from =
          startOfPage(
              search.past, search.after, now, firstCurrentStart(sql, search.workspace, now));
      Set<Position> positions = new LinkedHashSet<>();
      sql.scan(
          search.past ? BY_START.formatted("<", "DESC") : BY_START.formatted(">", "ASC"),
          row -> {
            if (words.stream()
                .allMatch(new SearchText(row.getString(3), row.getString(4))::contains)) {
              positions.add(new Position(row.getLong(1), row.getString(2)));
            }
            return positions.size() < limit;
          },
          search.workspace,
          from.startsAtMillis,
          from.key,
          now.toEpochMilli(),
          search.past ? 1 : 0);
      return List.copyOf(positions);
    });
  }

  /** Returns one date of each run. A run is past once all its dates are. */
  public List<Position> findRuns(
      String workspace, boolean past, @Nullable Position after, Instant now, int limit) {
    return database.query(sql -> {
      long firstCurrent = firstCurrentStart(sql, workspace, now);
      Position from = startOfPage(past, after, now, firstCurrent);
      return sql.list(
          past ? PAST_RUNS : UPCOMING_RUNS,
          row -> new Position(row.getLong(1), row.getString(2)),
          workspace,
          from.startsAtMillis,
          from.key,
          firstCurrent,
          now.toEpochMilli(),
          limit);
    });
  }

  public List<String> keysOfRun(String workspace, String run) {
    return database.query(sql ->
        sql.list(
            "SELECT DISTINCT key FROM events INDEXED BY by_run WHERE workspace = ? AND run = ?",
            row -> row.getString(1),
            workspace,
            run));
  }

  /** The earliest start of the events that are not past, so that searches can skip history. */
  private static long firstCurrentStart(Sql sql, String workspace, Instant now)
      throws SQLException {
    return sql.queryLong(
        "SELECT ifnull(min(starts_at), ?) FROM events INDEXED BY by_end"
            + " WHERE workspace = ? AND past_at >= ?",
        UNDATED,
        workspace,
        now.toEpochMilli());
  }

  private static Position startOfPage(
      boolean past, @Nullable Position after, Instant now, long firstCurrentStart) {
    Position border =
        new Position(past ? now.minus(CURRENT).toEpochMilli() : firstCurrentStart, "");
    return after != null && (after.compareTo(border) < 0) == past ? after : border;
  }

  @Override
  public String schema() {
    return EVENTS;
  }

  @Override
  public void reset() {
    cursors.clear();
  }

  @Override
  public void catchUp(Sql sql) throws SQLException {
    for (Shard shard : shards.eventShards()) {
      Changes<Integer> changes =
          shard.read(view -> view.indexes().changedEvents(cursors.get(shard)));
      List<Integer> numbers = changes.keys();
      for (int number : numbers == null ? findStaleEvents(sql, shard) : new TreeSet<>(numbers)) {
        update(sql, shard, number);
      }
      cursors.put(shard, changes.next());
    }
  }

  private static Set<Integer> findStaleEvents(Sql sql, Shard shard) throws SQLException {
    Set<Row> missingRows =
        new HashSet<>(
            shard.<List<Row>>read(view ->
                view.events().stream()
                    .flatMap(event -> Stream.ofNullable(Row.of(event)))
                    .toList()));
    Set<Integer> numbers = new TreeSet<>();
    for (Row storedRow :
        sql.list(
            "SELECT number, workspace, key, name FROM events WHERE shard = ?",
            row -> new Row(row.getInt(1), row.getString(2), row.getString(3), row.getString(4)),
            shard.name())) {
      if (!missingRows.remove(storedRow)) {
        numbers.add(storedRow.number);
      }
    }
    missingRows.forEach(row -> numbers.add(row.number));
    return numbers;
  }

  private static void update(Sql sql, Shard shard, int number) throws SQLException {
    Row row = shard.read(view -> Row.of(view.event(number)));
    sql.update("DELETE FROM events WHERE shard = ? AND number = ?", shard.name(), number);
    if (row != null) {
      SearchText text = SearchText.of(row.name + " " + row.key);
      sql.update(
          """
          INSERT INTO events VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7,
            ifnull((SELECT starts_at FROM dates WHERE workspace = ?3 AND key = ?4), ?8),
            ifnull((SELECT past_at FROM dates WHERE workspace = ?3 AND key = ?4), ?8), ?9)
          """,
          shard.name(),
          number,
          row.workspace,
          row.key,
          row.name,
          text.plain(),
          text.shortened(),
          UNDATED,
          RunKeys.of(row.key));
    }
  }
}
