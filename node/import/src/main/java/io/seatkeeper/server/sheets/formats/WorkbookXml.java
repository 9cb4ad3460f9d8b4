package io.seatkeeper.server.sheets.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** The XML files in a workbook. */
final class WorkbookXml {
  private static final String STYLES_TYPE =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml";

  /** At most a byte order mark and an XML declaration. */
  private static final Pattern BLANK = Pattern.compile("\\x{FEFF}?(?:<\\?xml[^>]*>)?\\s*");

  private static final int MAX_BLANK_BYTES = 256;

  private WorkbookXml() {}

  /** Called at the start of each element. */
  @FunctionalInterface
  interface Visitor {
    /** The path has the names of all open elements, this one last. */
    void visit(List<String> path, XMLStreamReader element);
  }

  /** Creates a reader without DTDs and external entities. */
  static XMLStreamReader reader(InputStream file) throws XMLStreamException {
    XMLInputFactory factory = new InputFactoryImpl();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory.createXMLStreamReader(file);
  }

  /** Goes through a file of a workbook, unless it is missing or empty. */
  static void walk(ZipFile book, String name, Visitor visitor)
      throws IOException, XMLStreamException {
    ZipArchiveEntry entry = book.getEntry(name);
    if (entry == null || isBlank(book, entry)) {
      return;
    }
    try (InputStream file =
        new WorkbookStream(book.getInputStream(entry), TableFile.MAX_UNPACKED_BYTES)) {
      XMLStreamReader xml = reader(file);
      List<String> path = new ArrayList<>();
      while (xml.hasNext()) {
        int event = xml.next();
        if (event == XMLStreamConstants.START_ELEMENT) {
          path.add(xml.getLocalName());
          visitor.visit(path, xml);
        } else if (event == XMLStreamConstants.END_ELEMENT) {
          path.removeLast();
        }
      }
    }
  }

  private static boolean isBlank(ZipFile book, ZipArchiveEntry entry) throws IOException {
    try (InputStream file = book.getInputStream(entry)) {
      byte[] start = file.readNBytes(MAX_BLANK_BYTES);
      return start.length < MAX_BLANK_BYTES && BLANK.matcher(new String(start, UTF_8)).matches();
    }
  }

  /** Whether an Excel workbook has styles, which are optional. Part names ignore case. */
  static boolean hasStyles(ZipFile book) throws IOException, XMLStreamException {
    List<ZipArchiveEntry> entries = Collections.list(book.getEntries());
    String[] part = {""};
    for (ZipArchiveEntry entry : entries) {
      if (entry.getName().equalsIgnoreCase("[Content_Types].xml")) {
        walk(
            book,
            entry.getName(),
            (path, element) -> {
              if (endsWith(path, "Override")
                  && attribute(element, "ContentType").equals(STYLES_TYPE)) {
                part[0] = attribute(element, "PartName").replaceFirst("^/", "");
              }
            });
        break;
      }
    }
    for (ZipArchiveEntry entry : entries) {
      if (entry.getName().equalsIgnoreCase(part[0])) {
        return !isBlank(book, entry);
      }
    }
    return false;
  }

  /** Whether the innermost elements have these names. */
  static boolean endsWith(List<String> path, String... names) {
    return path.size() >= names.length
        && path.subList(path.size() - names.length, path.size()).equals(List.of(names));
  }

  /** An attribute in whatever namespace; empty for none. */
  static String attribute(XMLStreamReader element, String name) {
    for (int i = 0; i < element.getAttributeCount(); i++) {
      if (element.getAttributeLocalName(i).equals(name)) {
        return element.getAttributeValue(i);
      }
    }
    return "";
  }

  static int intAttribute(XMLStreamReader element, String name, int fallback) {
    String value = attribute(element, name);
    return SeatRangeCell.isNumber(value) && value.length() < 10
        ? Integer.parseInt(value)
        : fallback;
  }

  /** The name of the file with a sheet's cells, in an Excel workbook. */
  static String sheetFileName(ZipFile book, String sheet) throws IOException, XMLStreamException {
    String[] relation = {""};
    String[] file = {""};
    walk(
        book,
        "xl/workbook.xml",
        (path, element) -> {
          if (endsWith(path, "sheet") && attribute(element, "name").equals(sheet)) {
            relation[0] = attribute(element, "id");
          }
        });
    walk(
        book,
        "xl/_rels/workbook.xml.rels",
        (_, element) -> {
          if (attribute(element, "Id").equals(relation[0])) {
            file[0] = attribute(element, "Target");
          }
        });
    return file[0].startsWith("/") ? file[0].substring(1) : "xl/" + file[0];
  }

  /** The numbers of a sheet's hidden rows, in an Excel workbook. */
  static BitSet hiddenRows(ZipFile book, String sheet) throws IOException, XMLStreamException {
    BitSet rows = new BitSet();
    int[] line = {0};
    walk(
        book,
        sheetFileName(book, sheet),
        (path, element) -> {
          if (path.getLast().equals("row")) {
            line[0] = intAttribute(element, "r", line[0] + 1);
            if (line[0] <= NamedSheet.MAX_ROW
                && List.of("1", "true").contains(attribute(element, "hidden"))) {
              rows.set(line[0]);
            }
          }
        });
    return rows;
  }
}
