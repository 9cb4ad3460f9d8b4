package io.seatkeeper.server.state.readmodel;

import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Loads the driver's native library. The driver unpacks it into a folder, and would leave it there
 * whenever the process is killed.
 */
final class SqliteLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(SqliteLibrary.class);
  private static final String FOLDER_PROPERTY = "org.sqlite.tmpdir";

  private static boolean loaded;

  private SqliteLibrary() {}

  /**
   * Loads it, once per process.
   *
   * @param fallback used if the temporary folder is read-only or mounted {@code noexec}
   */
  static synchronized void load(Path fallback) throws SQLException {
    if (loaded) {
      return;
    }
    List<Path> parents = List.of(Path.of(System.getProperty("java.io.tmpdir")), fallback);
    loaded = parents.stream().anyMatch(SqliteLibrary::tryLoadFrom);
    if (!loaded) {
      throw new SQLException(
          "SQLite's native library cannot be loaded. One of these folders must be writable and not"
              + " mounted noexec: "
              + parents);
    }
  }

  private static boolean tryLoadFrom(Path parent) {
    try {
      Path folder = Files.createTempDirectory(parent, "sqlite");
      try {
        System.setProperty(FOLDER_PROPERTY, folder.toString());
        return SQLiteJDBCLoader.initialize();
      } finally {
        deleteFolder(folder);
      }
    } catch (Exception e) {
      LOG.debug("Could not load SQLite from {}", parent, e);
      return false;
    }
  }

  /** Windows does not delete a loaded library. */
  private static void deleteFolder(Path folder) {
    try {
      DurableFiles.deleteTree(folder);
    } catch (IOException e) {
      LOG.debug("Could not remove {}", folder, e);
    }
  }
}
