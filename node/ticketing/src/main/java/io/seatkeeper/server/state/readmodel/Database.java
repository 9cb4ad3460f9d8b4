package io.seatkeeper.server.state.readmodel;

import static org.sqlite.SQLiteErrorCode.SQLITE_CONSTRAINT;
import static org.sqlite.SQLiteErrorCode.SQLITE_CORRUPT;
import static org.sqlite.SQLiteErrorCode.SQLITE_ERROR;
import static org.sqlite.SQLiteErrorCode.SQLITE_NOTADB;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.BackgroundBudget.SlicedWork;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteException;

/**
 * One SQLite file with its own thread. A query first applies the changes that are still missing, so
 * it sees everything that the node's state showed when it was called.
 */
public final class Database {
  private static final Logger LOG = LoggerFactory.getLogger(Database.class);

  /** Less than the box office waits for a response. */
  static final Duration QUERY_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /** A rebuild on a full disk would compete with the log for the remaining space. */
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);

  /** Keeps a defective query from causing one rebuild after another. */
  private static final Duration TRUST_AFTER_REBUILD = Duration.ofHours(1);

  /** Even an endless rush must not keep erased data in the file. */
  private static final Duration MAX_REFRESH_PAUSE = Duration.ofMinutes(30);

  private static final Duration MAX_FIRST_PAUSE = Duration.ofMinutes(1);
  private static final int RETRY_SECONDS = 5;
  private static final int PRIMARY_CODE_MASK = 0xFF;

  private final String name;
  private final DatabaseFile file;
  private final Supplier<String> stamp;
  private final TimeSource time;
  private final Duration queryTimeout;
  private final List<Mirror> mirrors = new CopyOnWriteArrayList<>();
  private final ExecutorService thread;
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final AtomicInteger queries = new AtomicInteger();
  private volatile boolean closed;
  private volatile boolean current;
  private volatile long caughtUpNanos;
  private volatile long committedNanos;

  /** Whether a query has timed out since the last catch-up. Its caller will be back. */
  private volatile boolean overdue;

  private @Nullable Sql connection;
  private long pausedUntilNanos;
  private long trustedUntilNanos;

  /** Reads from the database. It runs on the database's thread, so it should only read rows. */
  @FunctionalInterface
  public interface Query<T> {
    T run(Sql sql) throws SQLException;
  }

  Database(
      Path folder, String name, Supplier<String> stamp, TimeSource time, Duration queryTimeout) {
    this.name = name;
    this.file = new DatabaseFile(folder.resolve(name + ".db"), () -> closed);
    this.stamp = stamp;
    this.time = time;
    this.queryTimeout = queryTimeout;
    this.pausedUntilNanos = time.nanos();
    this.trustedUntilNanos = time.nanos();
    this.caughtUpNanos = time.nanos();
    this.committedNanos = time.nanos();
    // A native call would occupy one of the few carriers of virtual threads.
    this.thread =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("read-model-" + name).factory());
  }

  /** Adds tables. Call it before the first query. */
  public void addMirror(Mirror mirror) {
    mirrors.add(mirror);
  }

  /**
   * Runs a query. Not for event loops.
   *
   * @throws ProblemException with status 503 while the database is rebuilt or cannot be written
   */
  public <T> T query(Query<T> query) {
    FutureTask<T> result = new FutureTask<>(() -> runWithRecovery(query, false, () -> {}));
    queries.incrementAndGet();
    try {
      thread.execute(result);
      return result.get(queryTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof CancellationException
          ? stoppingProblem()
          : Problems.of(e).toException();
    } catch (TimeoutException _) {
      overdue = true;
      result.cancel(false);
      throw unavailableProblem("The node is building its search index. Sales are not affected.");
    } catch (RejectedExecutionException _) {
      throw stoppingProblem();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw stoppingProblem();
    } finally {
      queries.decrementAndGet();
    }
  }

  /** Applies and commits the missing changes in the background. */
  void refresh(BackgroundBudget.Share budget) {
    if (!closed && refreshing.compareAndSet(false, true)) {
      thread.execute(() -> {
        try {
          PeriodicTask.runLoggingFailure("read-model", () -> catchUpAndCommit(budget));
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
        } finally {
          refreshing.set(false);
        }
      });
    }
  }

  private void catchUpAndCommit(BackgroundBudget.Share budget) {
    BooleanSupplier urgent = () -> closed || overdue || queries.get() > 0;
    // Until the first catch-up, the node reports that it cannot search.
    try (SlicedWork work =
        current
            ? budget.beginPostponable(MAX_REFRESH_PAUSE, urgent)
            : budget.beginSliced(MAX_FIRST_PAUSE, urgent)) {
      runWithRecovery(_ -> true, true, work::checkpoint);
    } catch (CancellationException _) {
      LOG.debug("The node stopped while updating the read model {}", name);
    }
  }

  private <T> T runWithRecovery(Query<T> query, boolean commit, Runnable checkpoint) {
    for (boolean first = true; ; first = false) {
      if (time.nanos() - pausedUntilNanos < 0) {
        throw unavailableProblem("The node cannot write its search index. Tell the operator.");
      }
      try {
        Sql sql = catchUp(checkpoint);
        T result = query.run(sql);
        if (commit) {
          commit(sql);
        }
        return result;
      } catch (CancellationException | ProblemException | ShardException e) {
        // These come from the node or the request, not from the file.
        throw e;
      } catch (IOException | SQLException | RuntimeException e) {
        if (!isAmbiguousFailure(e)) {
          discardFile(e, first && isDamage(e));
        } else if (time.nanos() - trustedUntilNanos >= 0) {
          trustedUntilNanos = time.nanos() + TRUST_AFTER_REBUILD.toNanos();
          discardFile(e, true);
        } else {
          disconnect();
          throw new IllegalStateException("the read model " + name + " fails after a rebuild", e);
        }
      }
    }
  }

  /** Whether a failure may be a defect as well as damage, such as to FTS5's settings or a value. */
  private static boolean isAmbiguousFailure(Exception failure) {
    return failure instanceof RuntimeException
        || (failure instanceof SQLiteException e && codeOf(e) == SQLITE_ERROR.code);
  }

  private Sql catchUp(Runnable checkpoint) throws IOException, SQLException {
    if (connection == null) {
      mirrors.forEach(Mirror::reset);
      String schema = mirrors.stream().map(Mirror::schema).collect(Collectors.joining());
      connection = file.open(schema, stamp.get());
    }
    Sql sql = connection;
    sql.setCheckpoint(checkpoint);
    long beganNanos = time.nanos();
    for (Mirror mirror : mirrors) {
      mirror.catchUp(sql);
    }
    current = true;
    overdue = false;
    caughtUpNanos = beganNanos;
    return sql;
  }

  private void commit(Sql sql) throws IOException, SQLException {
    sql.commit();
    committedNanos = time.nanos();
    if (sql.isRewriteRequested()) {
      file.rewrite(sql);
      connection = file.connect();
      connection.clearRewriteRequest();
      connection.commit();
    }
  }

  private static boolean isDamage(Exception failure) {
    return failure instanceof SQLiteException e
        && Stream.of(SQLITE_CORRUPT, SQLITE_NOTADB, SQLITE_CONSTRAINT)
            .anyMatch(damage -> damage.code == codeOf(e));
  }

  private static int codeOf(SQLiteException e) {
    return e.getResultCode().code & PRIMARY_CODE_MASK;
  }

  /** Deletes the file, which also frees its space and leaves no erased data behind. */
  private void discardFile(Exception cause, boolean rebuildNow) {
    LOG.warn(
        "The read model {} failed and will be rebuilt: {}",
        name,
        // An unchecked exception may quote personal data.
        cause instanceof RuntimeException ? cause.getClass().getName() : cause.toString());
    disconnect();
    try {
      file.delete();
    } catch (IOException e) {
      LOG.warn("Could not delete the read model {}: {}", name, e.toString());
    }
    if (!rebuildNow) {
      pausedUntilNanos = time.nanos() + PAUSE_AFTER_FAILURE.toNanos();
    }
  }

  private void disconnect() {
    current = false;
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException e) {
      LOG.debug("Could not close the read model {}", name, e);
    }
    connection = null;
  }

  private static ProblemException stoppingProblem() {
    return unavailableProblem("The node is stopping.");
  }

  private static ProblemException unavailableProblem(String cause) {
    return Problem.of(ProblemCode.UNAVAILABLE, cause).retryAfter(RETRY_SECONDS).toException();
  }

  /** Whether it has caught up since it was opened. */
  boolean isCurrent() {
    return current;
  }

  long lagSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(time.nanos() - caughtUpNanos);
  }

  /** Queries catch up, but only a commit makes that durable and removes erased data. */
  long uncommittedSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(time.nanos() - committedNanos);
  }

  long sizeBytes() {
    return file.sizeBytes();
  }

  /** Cancels the work in progress. Uncommitted changes are applied again at the next start. */
  void close() {
    closed = true;
    thread.execute(this::disconnect);
    thread.shutdown();
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("The read model {} did not close in time", name);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
