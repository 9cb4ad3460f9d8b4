package io.seatkeeper.server.api.export;

/** The rows of a table, read lazily during its download. */
public interface TableRows {
  /** What the table is written in. */
  TableExport format();

  /** Whether {@link #next} has given the last bytes. */
  boolean isFinished();

  /** The file's next bytes, made in a moment; none can be ready yet. */
  byte[] next();
}
