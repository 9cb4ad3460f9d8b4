package io.seatkeeper.server.files.tables;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The rows of an export, read lazily.
 *
 * @param columns those that depend on the data, in any order and with duplicates
 * @param batches each takes little time to read, and may be empty
 * @param onClose must not block
 */
public record RowBatches<T>(List<String> columns, Iterator<List<T>> batches, Runnable onClose)
    implements AutoCloseable {
  /** The number of items that a batch should be read from. */
  public static final int BATCH_SIZE = 100;

  public RowBatches(List<String> columns, Iterator<List<T>> batches) {
    this(columns, batches, () -> {});
  }

  /**
   * Reads parts, such as events, one after the other. Each item of a part has any number of rows.
   */
  public static <P, T> RowBatches<T> ofParts(
      List<String> columns, Iterator<P> parts, Function<P, Iterator<List<T>>> opener) {
    return new RowBatches<>(
        columns,
        new Iterator<List<T>>() {
          private Iterator<List<T>> items = Collections.emptyIterator();

          @Override
          public boolean hasNext() {
            return items.hasNext() || parts.hasNext();
          }

          @Override
          public List<T> next() {
            if (!items.hasNext()) {
              items = opener.apply(parts.next());
            }
            List<T> rows = new ArrayList<>();
            for (int count = 0; count < BATCH_SIZE && items.hasNext(); count++) {
              rows.addAll(items.next());
            }
            return rows;
          }
        });
  }

  /**
   * Writes the rows to a table.
   *
   * @param table has its header already
   * @param writer adds one row to it
   */
  public Download toDownload(TableExport table, Consumer<T> writer) {
    return new TableRows() {
      private boolean finished;
      private boolean hasRows;

      @Override
      public TableExport format() {
        return table;
      }

      @Override
      public boolean isFinished() {
        return finished;
      }

      @Override
      public byte[] nextChunk() {
        if (!batches.hasNext()) {
          finished = true;
          return table.finish();
        }
        List<T> rows = batches.next();
        rows.forEach(writer);
        hasRows |= !rows.isEmpty();
        // A spreadsheet takes its column widths from the first chunk.
        return hasRows ? table.drainBytes() : new byte[0];
      }

      @Override
      public void release() {
        close();
      }
    };
  }

  @Override
  public void close() {
    onClose.run();
  }
}
