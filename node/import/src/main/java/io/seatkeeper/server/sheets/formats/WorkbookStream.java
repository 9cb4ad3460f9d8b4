package io.seatkeeper.server.sheets.formats;

import java.io.IOException;
import java.io.InputStream;

/**
 * The XML stream of a workbook. Throws when the stream or a single string in it is too long,
 * because an XML parser holds several copies of a whole string in memory.
 *
 * <p>It also counts the rows and cells of an Excel sheet by their tags, which takes a tenth of the
 * time needed to parse them.
 */
final class WorkbookStream extends BoundedStream {
  private static final int MAX_TEXT_LENGTH = 1 << 20;

  /** The bytes of {@code <row} as a number, and those of {@code <v>}. */
  private static final int ROW = 0x3C726F77;

  private static final int VALUE = 0x3C763E;
  private static final int THREE_BYTES = 0xFFFFFF;

  private int text;
  private int last;
  private int rows;
  private int lines;
  private long cells;
  private boolean isFilled;

  WorkbookStream(InputStream xml, long maxBytes) {
    super(xml, maxBytes);
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    int count = super.read(bytes, from, length);
    for (int i = from; i < from + count; i++) {
      boolean isTag = bytes[i] == '<';
      if (!isTag && (last & THREE_BYTES) == VALUE) {
        cells++;
        lines += isFilled ? 0 : 1;
        isFilled = true;
        RowCollector.checkSizeLimits(lines, cells, rows);
      }
      last = last << Byte.SIZE | (bytes[i] & 0xFF);
      if (last == ROW) {
        rows++;
        isFilled = false;
      }
      text = isTag ? 0 : text + 1;
      if (text > MAX_TEXT_LENGTH) {
        throw new RowCollector.TooMuchException(
            "The workbook has a text of more than "
                + MAX_TEXT_LENGTH
                + " characters. Keep only the columns that describe the seats.");
      }
    }
    return count;
  }
}
