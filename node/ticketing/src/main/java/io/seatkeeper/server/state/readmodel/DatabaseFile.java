package io.seatkeeper.server.state.readmodel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The file of one database, with SQLite's files beside it. */
final class DatabaseFile {
  /** A power failure can lose the last commits, which the next start repeats. */
  private static final List<String> PRAGMAS =
      List.of(
          "locking_mode = EXCLUSIVE",
          "journal_mode = WAL",
          "synchronous = NORMAL",
          "journal_size_limit = 8388608",
          "cache_size = -8192",
          "temp_store = MEMORY",
          "foreign_keys = ON");

  private static final String COPY = "-copy";
  private static final List<String> SUFFIXES =
      List.of("", "-wal", "-journal", COPY, COPY + "-journal");

  private final Path file;
  private final BooleanSupplier cancelled;

  DatabaseFile(Path file, BooleanSupplier cancelled) {
    this.file = file;
    this.cancelled = cancelled;
  }

  /**
   * Opens the file. One that was created with another schema or stamp is replaced by an empty one.
   *
   * @param stamp identifies what the rows are derived from, and how
   */
  Sql open(String schema, String stamp) throws IOException, SQLException {
    Files.createDirectories(file.resolveSibling(""));
    String origin = stamp + "\n" + schema;
    if (Files.exists(file) && !hasOrigin(origin)) {
      delete();
    }
    Sql sql = connect();
    try {
      if (isEmpty(sql)) {
        sql.runScript("CREATE TABLE origin (text TEXT);" + schema);
        sql.update("INSERT INTO origin VALUES (?)", origin);
      }
      return sql;
    } catch (SQLException | RuntimeException e) {
      sql.close();
      throw e;
    }
  }

  private boolean hasOrigin(String origin) throws SQLException {
    try (Sql sql = connect()) {
      return sql.queryLong("SELECT count(*) FROM sqlite_schema WHERE name = 'origin'") > 0
          && sql.queryLong("SELECT count(*) FROM origin WHERE text = ?", origin) > 0;
    }
  }

  private static boolean isEmpty(Sql sql) throws SQLException {
    return sql.queryLong("SELECT count(*) FROM sqlite_schema") == 0;
  }

  Sql connect() throws SQLException {
    return Sql.open(file, PRAGMAS, cancelled);
  }

  /** Replaces the file by one that has only its live rows. Closes the connection. */
  void rewrite(Sql sql) throws IOException, SQLException {
    Path copy = siblingPath(COPY);
    Files.deleteIfExists(copy);
    sql.copyTo(copy);
    sql.close();
    Files.deleteIfExists(siblingPath("-wal"));
    Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
  }

  void delete() throws IOException {
    for (String suffix : SUFFIXES) {
      Files.deleteIfExists(siblingPath(suffix));
    }
  }

  long sizeBytes() {
    return SUFFIXES.stream().mapToLong(suffix -> siblingPath(suffix).toFile().length()).sum();
  }

  private Path siblingPath(String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }
}
