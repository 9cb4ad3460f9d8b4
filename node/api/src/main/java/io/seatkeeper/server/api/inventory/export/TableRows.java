package io.seatkeeper.server.api.inventory.export;

/** The rows of a table, read lazily during its download. */
public interface TableRows extends Download {
  TableExport format();

  @Override
  default String type() {
    return format().type();
  }

  @Override
  default String disposition(String fileName) {
    return format().disposition(fileName);
  }
}
