package io.seatkeeper.server.files.tables;

/** The rows of a table, read lazily during its download. */
public interface TableRows extends Download {
  TableExport format();

  @Override
  default String contentType() {
    return format().contentType();
  }

  @Override
  default String contentDisposition(String fileName) {
    return format().contentDisposition(fileName);
  }
}
