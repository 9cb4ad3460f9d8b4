package io.seatkeeper.server.files.tables;

import java.util.Iterator;
import java.util.function.Consumer;

/** A table whose rows are written from items, a hundred items at a time. */
public final class StreamedRows<T> implements TableRows {
  private static final int ITEMS_PER_CHUNK = 100;

  private final TableExport table;
  private final Iterator<T> items;
  private final Consumer<T> writer;
  private boolean finished;

  /**
   * @param table has its header already
   * @param writer adds the rows of one item to it
   */
  public StreamedRows(TableExport table, Iterator<T> items, Consumer<T> writer) {
    this.table = table;
    this.items = items;
    this.writer = writer;
  }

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
    for (int count = 0; count < ITEMS_PER_CHUNK && items.hasNext(); count++) {
      writer.accept(items.next());
    }
    finished = !items.hasNext();
    return finished ? table.finish() : table.drainBytes();
  }
}
