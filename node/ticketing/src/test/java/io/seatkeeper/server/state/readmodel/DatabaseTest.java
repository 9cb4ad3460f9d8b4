package io.seatkeeper.server.state.readmodel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseTest {
  private static final int ROWS = 5;

  private final AdjustableTime time = new AdjustableTime();
  private final MetricRegistry metrics = new MetricRegistry(time);
  private final AtomicBoolean spare = new AtomicBoolean(true);
  private final BackgroundBudget budget =
      new BackgroundBudget(time, 2, spare::get, Duration.ofHours(1), metrics);
  private final CompletableFuture<Thread> indexer = new CompletableFuture<>();
  private volatile CompletableFuture<Boolean> mayWrite = CompletableFuture.completedFuture(true);
  private volatile int written;
  private Database database;

  /** Each row takes two seconds. */
  private final class SlowMirror implements Mirror {
    @Override
    public String schema() {
      return "CREATE TABLE numbers (number INTEGER);";
    }

    @Override
    public void catchUp(Sql sql) throws SQLException {
      indexer.complete(Thread.currentThread());
      mayWrite.join();
      for (int row = written; row < ROWS; row++) {
        time.advance(Duration.ofSeconds(2));
        sql.update("INSERT INTO numbers VALUES (?)", row);
        written = row + 1;
      }
    }

    @Override
    public void reset() {}
  }

  @BeforeEach
  void open(@TempDir Path folder) {
    database = new Database(folder, "numbers", () -> "stamp", time, Database.QUERY_TIMEOUT);
    database.addMirror(new SlowMirror());
  }

  @AfterEach
  void close() {
    database.close();
    metrics.close();
  }

  @Test
  void shouldPauseIndexingDuringARush() {
    refreshDuringARush();

    assertThat(written).isLessThan(ROWS);
    assertThat(database.isCurrent()).isFalse();
  }

  @Test
  void shouldNotPostponeTheFirstCatchUp() {
    spare.set(false);
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);

    database.refresh(budget.newShare("index"));

    Until.holds("it begins", indexer::isDone);
  }

  @Test
  void shouldNotCountAQueryAsACommit() {
    time.advance(Duration.ofHours(1));

    database.query(_ -> true);

    assertThat(database.uncommittedSeconds()).isGreaterThanOrEqualTo(3600);
  }

  @Test
  void shouldEndThePauseForAQuery() {
    refreshDuringARush();

    long rows = database.query(sql -> sql.queryLong("SELECT count(*) FROM numbers"));

    assertThat(rows).isEqualTo(ROWS);
  }

  @Test
  void shouldNotPauseAgainAfterAQueryHasTimedOut(@TempDir Path folder) {
    database.close();
    database = new Database(folder, "impatient", () -> "stamp", time, Duration.ZERO);
    database.addMirror(new SlowMirror());
    mayWrite = new CompletableFuture<>();
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);
    database.refresh(budget.newShare("index"));
    assertThatThrownBy(this::count).hasMessageContaining("building its search index");

    mayWrite.complete(true);

    // Otherwise it would pause for ten seconds after each row.
    Until.holds("it catches up", Duration.ofSeconds(30), database::isCurrent);
  }

  @Test
  void shouldLagUntilItCatchesUp() {
    database.query(_ -> true);
    time.advance(Duration.ofHours(1));
    assertThat(database.lagSeconds()).isGreaterThanOrEqualTo(3600);

    database.query(_ -> true);

    assertThat(database.lagSeconds()).isLessThan(60);
  }

  @Test
  void shouldRebuildAfterAGenericError() {
    run("ALTER TABLE numbers RENAME TO numbfrs");
    written = 0;

    assertThat(count()).isEqualTo(ROWS);
  }

  @Test
  void shouldRebuildWhenAValueCannotBeDecoded() {
    run("INSERT INTO numbers VALUES (1 << 40)");

    int sum =
        database.query(
            sql -> Math.toIntExact(sql.queryLong("SELECT coalesce(sum(number), 0) FROM numbers")));

    assertThat(sum).isZero();
  }

  @Test
  void shouldRebuildOnlyOnceForADefectiveQuery() {
    assertThatThrownBy(() -> run("nonsense")).isInstanceOf(ProblemException.class);
    run("INSERT INTO numbers VALUES (7)");

    assertThatThrownBy(() -> run("nonsense")).isInstanceOf(ProblemException.class);

    assertThat(count()).isEqualTo(1);
  }

  private long count() {
    return database.query(sql -> sql.queryLong("SELECT count(*) FROM numbers"));
  }

  private void run(String statement) {
    database.query(sql -> {
      sql.update(statement);
      sql.commit();
      return true;
    });
  }

  private void refreshDuringARush() {
    budget.recordChanges(BackgroundBudget.RUSH_CHANGES);
    database.refresh(budget.newShare("index"));
    Until.holds("it pauses", () -> indexer.join().getState() == Thread.State.TIMED_WAITING);
  }
}
