package io.seatkeeper.server.sheets.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Removes the style indexes that the library fails on from an Excel workbook. */
final class WorkbookRepair {
  /** A cell's tag up to a style index that is empty, negative or too large for an int. */
  private static final Pattern INVALID_STYLE =
      Pattern.compile(
          "(<(?:\\w++:)?c(?=\\s)[^<>]{0,200}?)\\ss=([\"'])(?!\\d{1,9}\\2)[^\"'<>]{0,40}+\\2");

  private static final int CHUNK_BYTES = 1 << 16;

  private WorkbookRepair() {}

  /** Copies a workbook, whose size has been checked, without its invalid style indexes. */
  static byte[] withoutInvalidStyles(ZipFile book) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream copy = new ZipOutputStream(bytes)) {
      for (ZipArchiveEntry entry : Collections.list(book.getEntries())) {
        copy.putNextEntry(new ZipEntry(entry.getName()));
        try (InputStream part = book.getInputStream(entry)) {
          if (entry.getName().endsWith(WorkbookReader.XML)) {
            copyXml(part, copy);
          } else {
            part.transferTo(copy);
          }
        }
      }
    }
    return bytes.toByteArray();
  }

  /** Works in chunks that end before a tag, because a sheet may not fit in memory. */
  private static void copyXml(InputStream xml, OutputStream copy) throws IOException {
    String rest = "";
    byte[] chunk;
    do {
      chunk = xml.readNBytes(CHUNK_BYTES);
      // ISO 8859-1 preserves the bytes of any encoding.
      String text = rest + new String(chunk, ISO_8859_1);
      int end = chunk.length == 0 ? text.length() : Math.max(0, text.lastIndexOf('<'));
      copy.write(
          INVALID_STYLE.matcher(text.substring(0, end)).replaceAll("$1").getBytes(ISO_8859_1));
      rest = text.substring(end);
    } while (chunk.length > 0);
  }
}
