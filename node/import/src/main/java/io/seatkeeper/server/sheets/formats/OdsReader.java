package io.seatkeeper.server.sheets.formats;

import com.fasterxml.aalto.UncheckedStreamException;
import io.seatkeeper.server.sheets.values.DateCorruptedRange;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the sheets of an OpenDocument workbook, as LibreOffice saves it. */
final class OdsReader {
  /** The file in the workbook that has the sheets. */
  static final String CONTENT = "content.xml";

  private static final String TABLE = "urn:oasis:names:tc:opendocument:xmlns:table:1.0";
  private static final String OFFICE = "urn:oasis:names:tc:opendocument:xmlns:office:1.0";
  private static final String STYLE = "urn:oasis:names:tc:opendocument:xmlns:style:1.0";
  private static final String TEXT = "urn:oasis:names:tc:opendocument:xmlns:text:1.0";
  private static final String EXTENSION =
      "urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0";

  /** Elements whose text is not a cell's content. */
  private static final Set<String> IGNORED_ELEMENTS =
      Set.of("tracked-changes", "shapes", "annotation", "frame", "custom-shape", "forms");

  private static final Pattern PADDED = Pattern.compile("\\d{4,20}");
  private static final Set<String> INLINE = Set.of("span", "a");

  private final XMLStreamReader xml;
  private final Set<String> hidden = new HashSet<>();
  private final List<NamedSheet> sheets = new ArrayList<>();
  private final Function<String, RowInspector> inspectors;
  private final RowCollector collector;

  private OdsReader(
      XMLStreamReader xml, Function<String, RowInspector> inspectors, RowCollector collector) {
    this.xml = xml;
    this.inspectors = inspectors;
    this.collector = collector;
  }

  /**
   * Returns the visible, non-empty sheets.
   *
   * @throws IOException if the workbook is damaged or has a password
   * @throws RowCollector.TooMuchException if it is larger than any venue needs
   */
  static List<NamedSheet> sheets(
      InputStream content, Function<String, RowInspector> watches, RowCollector collector)
      throws IOException {
    try {
      OdsReader reader = new OdsReader(WorkbookXml.reader(content), watches, collector);
      reader.read();
      return reader.sheets;
    } catch (XMLStreamException | UncheckedStreamException e) {
      throw toIoException(e);
    }
  }

  /** Unwraps an exceeded limit, which the XML parser hides in its own exceptions. */
  private static IOException toIoException(Exception fault) {
    for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
      if (cause instanceof RowCollector.TooMuchException
          || cause instanceof BoundedStream.TooLongException) {
        return (IOException) cause;
      }
    }
    return new IOException("The workbook is damaged, or has a password", fault);
  }

  private void read() throws XMLStreamException, IOException {
    String style = "";
    while (xml.hasNext()) {
      if (xml.next() != XMLStreamConstants.START_ELEMENT) {
        continue;
      }
      if (isElement(STYLE, "style")) {
        style = attribute(STYLE, "name");
      } else if (isElement(STYLE, "table-properties")
          && attribute(TABLE, "display").equals("false")) {
        hidden.add(style);
      } else if (isElement(TABLE, "table")) {
        String name = attribute(TABLE, "name");
        boolean isHidden = hidden.contains(attribute(TABLE, "style-name"));
        BitSet hiddenRows = new BitSet();
        List<SheetRow> lines =
            lines(isHidden ? RowInspector.NONE : inspectors.apply(name), hiddenRows);
        if (!isHidden && !lines.isEmpty()) {
          sheets.add(new NamedSheet(name, lines, hiddenRows));
        }
      }
    }
  }

  private boolean isElement(String space, String name) {
    return xml.getLocalName().equals(name) && space.equals(xml.getNamespaceURI());
  }

  private String attribute(String space, String name) {
    String value = xml.getAttributeValue(space, name);
    return value == null ? "" : value;
  }

  private static int parseRepeatCount(String value) {
    try {
      return value.isEmpty() ? 1 : Math.max(1, Integer.parseInt(value));
    } catch (NumberFormatException _) {
      return 1;
    }
  }

  /** Goes to the next element in one that has begun; false at its end. */
  private boolean nextElementIn(String name) throws XMLStreamException {
    while (true) {
      int event = xml.next();
      if (event == XMLStreamConstants.END_ELEMENT && xml.getLocalName().equals(name)) {
        return false;
      }
      if (event == XMLStreamConstants.START_ELEMENT) {
        if (!IGNORED_ELEMENTS.contains(xml.getLocalName())) {
          return true;
        }
        skip();
      }
    }
  }

  private void skip() throws XMLStreamException {
    int depth = 1;
    while (depth > 0) {
      int event = xml.next();
      depth +=
          event == XMLStreamConstants.START_ELEMENT
              ? 1
              : event == XMLStreamConstants.END_ELEMENT ? -1 : 0;
    }
  }

  private List<SheetRow> lines(RowInspector places, BitSet hiddenRows)
      throws XMLStreamException, IOException {
    List<SheetRow> lines = new ArrayList<>();
    int number = 1;
    while (nextElementIn("table")) {
      if (isElement(TABLE, "table-row")) {
        int times = parseRepeatCount(attribute(TABLE, "number-rows-repeated"));
        boolean isHidden = List.of("collapse", "filter").contains(attribute(TABLE, "visibility"));
        List<String> cells = List.copyOf(cells(number));
        for (int time = 0; time < times && !cells.isEmpty(); time++) {
          collector.count(number + time, cells.size());
          lines.add(new SheetRow(number + time, cells));
          if (isHidden && number + time > 0 && number + time <= NamedSheet.MAX_ROW) {
            hiddenRows.set(number + time);
          }
          places.count(lines.getLast());
        }
        number += times;
      }
    }
    return lines;
  }

  /** A line's texts, without the empty cells behind the last one: there are often thousands. */
  private List<String> cells(int line) throws XMLStreamException, IOException {
    List<String> cells = new ArrayList<>();
    int emptyCount = 0;
    while (nextElementIn("table-row")) {
      if (isElement(TABLE, "table-cell") || isElement(TABLE, "covered-table-cell")) {
        CellAttributes head = CellAttributes.of(xml);
        int times = parseRepeatCount(head.repeated());
        String text = cell(xml.getLocalName(), head);
        if (text.isEmpty()) {
          emptyCount += times;
        } else {
          collector.checkColumnLimit(line, (long) cells.size() + emptyCount + times);
          cells.addAll(Collections.nCopies(emptyCount, ""));
          cells.addAll(Collections.nCopies(times, collector.intern(text)));
          emptyCount = 0;
        }
      }
    }
    return cells;
  }

  /** Returns the text that the same cell has in an Excel workbook. */
  private String cell(String element, CellAttributes head) throws XMLStreamException {
    String typedValue =
        switch (head.type()) {
          case "date", "time" -> DateCorruptedRange.markWorkbookDate(head.value());
          case "boolean" -> head.truth().equals("true") ? "1" : "0";
          case "float", "currency", "percentage" -> CellText.normaliseNumber(head.value());
          default -> head.isError() ? WorkbookReader.ERROR : null;
        };
    if (typedValue == null) {
      return CellText.normalise(text(element));
    }
    // The numbers of members often have zeros in front, which only the text has.
    String display = text(element);
    return display.startsWith("0") && PADDED.matcher(display).matches() ? display : typedValue;
  }

  /** A cell's attributes, scanned once: a list has a million cells. */
  private record CellAttributes(
      String repeated, String type, String value, String truth, boolean isError) {
    private static CellAttributes of(XMLStreamReader xml) {
      String repeats = "";
      String type = "";
      String value = "";
      String truth = "";
      boolean isError = false;
      for (int i = 0; i < xml.getAttributeCount(); i++) {
        String space = xml.getAttributeNamespace(i);
        switch (xml.getAttributeLocalName(i)) {
          case "number-columns-repeated" ->
              repeats = TABLE.equals(space) ? xml.getAttributeValue(i) : repeats;
          case "value-type" -> {
            type = OFFICE.equals(space) ? xml.getAttributeValue(i) : type;
            isError |= EXTENSION.equals(space) && xml.getAttributeValue(i).equals("error");
          }
          case "value", "date-value" ->
              value = OFFICE.equals(space) ? xml.getAttributeValue(i) : value;
          case "boolean-value" -> truth = OFFICE.equals(space) ? xml.getAttributeValue(i) : truth;
          default -> {}
        }
      }
      return new CellAttributes(repeats, type, value, truth, isError);
    }
  }

  /** Truncates an oversized text: its beginning is enough to reject it. */
  private void appendText(StringBuilder text) {
    int room = CellText.MAX_CELL_LENGTH - text.length();
    if (room > 0) {
      text.append(xml.getTextCharacters(), xml.getTextStart(), Math.min(room, xml.getTextLength()));
    }
  }

  private String text(String element) throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    while (true) {
      int event = xml.next();
      if (event == XMLStreamConstants.END_ELEMENT && xml.getLocalName().equals(element)) {
        return text.toString();
      }
      if (event == XMLStreamConstants.CHARACTERS) {
        appendText(text);
      } else if (event == XMLStreamConstants.START_ELEMENT) {
        if (IGNORED_ELEMENTS.contains(xml.getLocalName())) {
          skip();
        } else if (!text.isEmpty()
            && TEXT.equals(xml.getNamespaceURI())
            && !INLINE.contains(xml.getLocalName())) {
          // A paragraph, a line's end, a tab, or spaces that XML would lose.
          text.append(' ');
        }
      }
    }
  }
}
