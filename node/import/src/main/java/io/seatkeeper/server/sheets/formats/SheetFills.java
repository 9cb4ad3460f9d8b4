package io.seatkeeper.server.sheets.formats;

import com.fasterxml.aalto.UncheckedStreamException;
import io.seatkeeper.server.sheets.values.CellFills;
import java.io.IOException;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** Reads the colours of a sheet's cells. Only plans need them, so lists do not wait for this. */
public final class SheetFills {
  private SheetFills() {}

  /** Returns the fills of a sheet in a workbook that has been read; none if they are damaged. */
  public static CellFills read(byte[] workbook, String sheet) {
    CellFills fills = new CellFills();
    try (ZipFile book =
        ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(workbook)).get()) {
      if (book.getEntry(OdsReader.CONTENT) == null) {
        new ExcelFills(fills).read(book, sheet);
      } else {
        new OdsFills(fills, sheet).read(book);
      }
      return fills;
    } catch (IOException | XMLStreamException | UncheckedStreamException _) {
      return new CellFills();
    }
  }
}
