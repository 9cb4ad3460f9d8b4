package io.seatkeeper.server.state.readmodel;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

/** One SQLite connection with cached statements. Not safe for concurrent use. */
public final class Sql implements AutoCloseable {
  private final Connection connection;
  private final BooleanSupplier cancelled;
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private Runnable checkpoint = () -> {};

  /** Converts the current row of a result. */
  @FunctionalInterface
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private Sql(Connection connection, BooleanSupplier cancelled) {
    this.connection = connection;
    this.cancelled = cancelled;
  }

  /**
   * Opens or creates a file, and begins a transaction.
   *
   * @param pragmas run before the transaction
   * @param cancelled once true, every statement throws {@link CancellationException}
   */
  public static Sql open(Path file, List<String> pragmas, BooleanSupplier cancelled)
      throws SQLException {
    SqliteLibrary.load(file.toAbsolutePath().resolveSibling(""));
    // As a URI, because the driver takes a question mark in a plain path for parameters.
    return connect(file.toUri().toString(), pragmas, cancelled);
  }

  /**
   * Opens a database that has no file.
   *
   * @param folder for the native library
   */
  public static Sql openInMemory(Path folder, List<String> pragmas, BooleanSupplier cancelled)
      throws SQLException {
    SqliteLibrary.load(folder.toAbsolutePath());
    return connect(":memory:", pragmas, cancelled);
  }

  /** The database in SQLite's file format. */
  public byte[] serialise() throws SQLException {
    return connection.unwrap(SQLiteConnection.class).serialize("main");
  }

  private static Sql connect(String location, List<String> pragmas, BooleanSupplier cancelled)
      throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.setGetGeneratedKeys(false);
    Sql sql = new Sql(config.createConnection("jdbc:sqlite:" + location), cancelled);
    try (Statement statement = sql.connection.createStatement()) {
      for (String pragma : pragmas) {
        statement.execute("PRAGMA " + pragma);
      }
      sql.connection.setAutoCommit(false);
      return sql;
    } catch (SQLException e) {
      sql.close();
      throw e;
    }
  }

  /**
   * Sets a hook that runs before each statement, such as a pause. Hold no lock during a statement.
   */
  public void setCheckpoint(Runnable beforeStatement) {
    checkpoint = beforeStatement;
  }

  /** Runs several statements that have no parameters. */
  public void runScript(String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(text);
    }
  }

  /** Runs a statement, and returns the number of rows that it changed. */
  public int update(String text, @Nullable Object... values) throws SQLException {
    return prepare(text, values).executeUpdate();
  }

  /** Inserts one row, and returns its id. */
  public long insert(String text, @Nullable Object... values) throws SQLException {
    update(text, values);
    return queryLong("SELECT last_insert_rowid()");
  }

  public <T> List<T> list(String text, RowReader<T> reader, @Nullable Object... values)
      throws SQLException {
    List<T> rows = new ArrayList<>();
    scan(text, row -> rows.add(reader.read(row)), values);
    return rows;
  }

  /** Passes the rows of a query to a reader, until it returns false. */
  public void scan(String text, RowReader<Boolean> reader, @Nullable Object... values)
      throws SQLException {
    try (ResultSet rows = prepare(text, values).executeQuery()) {
      boolean more = true;
      while (more && rows.next()) {
        more = reader.read(rows);
      }
    }
  }

  /** The first column of a query's first row; 0 if there is none. */
  public long queryLong(String text, @Nullable Object... values) throws SQLException {
    try (ResultSet rows = prepare(text, values).executeQuery()) {
      return rows.next() ? rows.getLong(1) : 0;
    }
  }

  /** Commits, and begins the next transaction. */
  public void commit() throws SQLException {
    connection.commit();
  }

  /**
   * Has the file rewritten after this transaction. Deleted rows can otherwise remain in the unused
   * parts of its pages. The request is stored in the file, so it survives a crash.
   */
  public void requestRewrite() throws SQLException {
    runScript("PRAGMA user_version = 1");
  }

  boolean isRewriteRequested() throws SQLException {
    return queryLong("PRAGMA user_version") != 0;
  }

  void clearRewriteRequest() throws SQLException {
    runScript("PRAGMA user_version = 0");
  }

  /** Commits, and writes the live rows to a new file. */
  void copyTo(Path file) throws SQLException {
    connection.setAutoCommit(true);
    update("VACUUM INTO ?", file.toUri().toString());
    connection.setAutoCommit(false);
  }

  private PreparedStatement prepare(String text, @Nullable Object[] values) throws SQLException {
    checkpoint.run();
    if (cancelled.getAsBoolean()) {
      throw new CancellationException();
    }
    PreparedStatement statement = statements.get(text);
    if (statement == null) {
      statement = connection.prepareStatement(text);
      statements.put(text, statement);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  /** Closes the connection, and rolls back what was not committed. */
  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
