package io.seatkeeper.server.accounting.sqlsnapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.files.tables.Download;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.readmodel.Sql;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes an SQLite file on a thread of its own, sends it and deletes it. */
final class SqliteDownload implements Download {
  private static final Logger LOG = LoggerFactory.getLogger(SqliteDownload.class);

  /**
   * Every SQLite file begins with these bytes. While the file is being written they are sent one by
   * one, so that no proxy closes the idle connection.
   */
  private static final byte[] MAGIC = "SQLite format 3\0".getBytes(US_ASCII);

  private static final long KEEP_ALIVE_SECONDS = 10;
  private static final int PART_BYTES = 256 << 10;

  /** Left to the log, which shares the disk. */
  private static final long RESERVED_DISK_BYTES = 256L << 20;

  /** A database in memory is copied to the heap, which the sale needs too. */
  private static final long MAX_MEMORY_BYTES =
      Math.min(1L << 30, Runtime.getRuntime().maxMemory() / 8);

  private final Path folder;
  private final boolean inMemory;
  private final CompletableFuture<Database> written = new CompletableFuture<>();
  private final Runnable onEnd;
  private volatile boolean cancelled;
  private long sentBytes;
  private boolean finished;

  /** Fills the database. */
  @FunctionalInterface
  interface Content {
    void write(Sql sql) throws SQLException, InterruptedException;
  }

  /** The finished database. */
  private record Database(InputStream bytes, long size) {}

  private SqliteDownload(Path folder, boolean inMemory, Runnable onEnd) {
    this.inMemory = inMemory;
    this.folder = folder;
    this.onEnd = onEnd;
  }

  /**
   * Begins to write.
   *
   * @param folder for this download alone; what a killed node left there is deleted
   * @param inMemory whether the content must stay off the disk
   * @param onEnd runs once, when the folder is free again
   */
  static SqliteDownload start(Path folder, boolean inMemory, Content content, Runnable onEnd) {
    SqliteDownload download = new SqliteDownload(folder, inMemory, onEnd);
    Thread.ofPlatform().daemon().name("sql-snapshot").start(() -> download.write(content));
    return download;
  }

  private void write(Content content) {
    Path file = folder.resolve("download.db");
    try {
      DurableFiles.deleteTree(folder);
      Files.createDirectories(folder);
      long pages =
          (inMemory ? MAX_MEMORY_BYTES : folder.toFile().getUsableSpace() - RESERVED_DISK_BYTES)
              / 4096;
      List<String> pragmas =
          List.of(
              "page_size = 4096",
              "max_page_count = " + Math.clamp(pages, 1, Integer.MAX_VALUE),
              "journal_mode = OFF",
              "synchronous = OFF");
      byte[] image;
      try (Sql sql =
          inMemory
              ? Sql.openInMemory(folder, pragmas, () -> cancelled)
              : Sql.open(file, pragmas, () -> cancelled)) {
        content.write(sql);
        sql.commit();
        image = inMemory ? sql.serialise() : null;
      }
      long size = image == null ? Files.size(file) : image.length;
      written.complete(
          new Database(
              image == null ? Files.newInputStream(file) : new ByteArrayInputStream(image), size));
    } catch (IOException | InterruptedException | SQLException | RuntimeException e) {
      written.completeExceptionally(e);
    }
  }

  /**
   * Waits briefly for the file, so that most failures can still get an error response.
   *
   * @throws ProblemException if the file cannot be written
   */
  SqliteDownload requireNoFailure() {
    try {
      var _ = awaitFile();
      return this;
    } catch (ProblemException e) {
      cancel();
      throw e;
    }
  }

  /** The file; null if it is still being written. */
  private @Nullable Database awaitFile() {
    try {
      return written.get(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException _) {
      return null;
    } catch (ExecutionException | InterruptedException e) {
      if (e.getCause() instanceof IOException || e.getCause() instanceof SQLException) {
        LOG.warn("Could not write the SQL snapshot: {}", e.getCause().toString());
        throw Problem.of(
                ProblemCode.UNAVAILABLE,
                inMemory
                    ? "A snapshot of several cells must fit into an eighth of the heap, and into 1"
                        + " GiB. Use a node with a larger heap, or export each event's orders."
                    : "The node cannot write the snapshot. Check the free space on its disk.")
            .toException();
      }
      throw Problems.of(e).toException();
    }
  }

  @Override
  public byte[] nextChunk() {
    Database file = sentBytes == 0 && !written.isDone() ? null : awaitFile();
    if (file == null) {
      return sentBytes < MAGIC.length ? new byte[] {MAGIC[(int) sentBytes++]} : new byte[0];
    }
    try {
      if (sentBytes <= MAGIC.length) {
        file.bytes.skipNBytes(sentBytes);
      }
      byte[] part = file.bytes.readNBytes(PART_BYTES);
      sentBytes += part.length;
      finished = sentBytes >= file.size();
      return part;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isFinished() {
    return finished;
  }

  @Override
  public String contentType() {
    return "application/vnd.sqlite3";
  }

  @Override
  public String contentDisposition(String fileName) {
    return "attachment; filename=\"" + fileName + ".sqlite\"";
  }

  /** Stops writing, and deletes the file in the background. Call it once, also after success. */
  void cancel() {
    cancelled = true;
    var _ = written.whenCompleteAsync((file, _) -> delete(file), Thread::startVirtualThread);
  }

  private void delete(@Nullable Database file) {
    try {
      if (file != null) {
        file.bytes.close();
      }
      DurableFiles.deleteTree(folder);
    } catch (IOException e) {
      LOG.warn("Could not delete {}: {}", folder, e.toString());
    } finally {
      onEnd.run();
    }
  }
}
