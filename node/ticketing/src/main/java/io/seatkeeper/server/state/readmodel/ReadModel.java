package io.seatkeeper.server.state.readmodel;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A node's derived databases, in a folder of its data directory that can be deleted. */
public final class ReadModel implements AutoCloseable {
  public static final String FOLDER = "read-model";

  /** Raise it when rows are derived differently although no schema changes. */
  private static final int VERSION = 1;

  private static final long REFRESH_MILLIS = 1000;

  /** During a rush, only queries update a database until its last commit is this old. */
  private static final long RUSH_LAG_SECONDS = 30;

  private final Path folder;
  private final LongSupplier incarnation;
  private final BackgroundBudget.Share budget;
  private final TimeSource time;
  private final List<Database> databases = new CopyOnWriteArrayList<>();
  private @Nullable ScheduledTask refresh;

  /**
   * @param incarnation identifies the cluster's history, in which revisions do not repeat
   */
  public ReadModel(
      Path dataDirectory,
      LongSupplier incarnation,
      BackgroundBudget.Share budget,
      TimeSource time) {
    this.budget = budget;
    this.folder = dataDirectory.toAbsolutePath().resolve(FOLDER);
    this.incarnation = incarnation;
    this.time = time;
  }

  /** Declares a database. Its file is opened on first use. */
  public Database addDatabase(String name) {
    Database database =
        new Database(
            folder,
            name,
            () -> VERSION + " " + incarnation.getAsLong(),
            time,
            Database.QUERY_TIMEOUT);
    databases.add(database);
    return database;
  }

  /** A folder for temporary files on the same disk. */
  public Path temporaryFolder() {
    return folder.resolve("tmp");
  }

  /** Keeps the databases up to date between queries. Call it once they all have their tables. */
  public void start(Scheduler scheduler, MetricRegistry metrics) {
    metrics.gauge(
        "read.model.ready",
        "1 if the read model is ready to serve lists and searches",
        () -> databases.stream().allMatch(Database::isCurrent) ? 1 : 0);
    metrics.gauge(
        "read.model.bytes",
        "Size of the read model on disk",
        () -> databases.stream().mapToLong(Database::sizeBytes).sum());
    metrics.gauge(
        "read.model.lag.seconds",
        "Indexing lag of the slowest read model database",
        () -> databases.stream().mapToLong(Database::lagSeconds).max().orElse(0));
    refresh = PeriodicTask.every(scheduler, REFRESH_MILLIS, "read-model", this::refreshAll);
  }

  private void refreshAll() {
    if (!budget.isPaused()) {
      databases.stream()
          .filter(
              database -> !budget.isLimited() || database.uncommittedSeconds() >= RUSH_LAG_SECONDS)
          .forEach(database -> database.refresh(budget));
    }
  }

  @Override
  public void close() {
    if (refresh != null) {
      refresh.close();
    }
    databases.forEach(Database::close);
  }
}
