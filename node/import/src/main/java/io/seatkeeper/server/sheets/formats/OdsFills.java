package io.seatkeeper.server.sheets.formats;

import static io.seatkeeper.server.sheets.formats.WorkbookXml.attribute;
import static io.seatkeeper.server.sheets.formats.WorkbookXml.endsWith;
import static io.seatkeeper.server.sheets.formats.WorkbookXml.intAttribute;

import io.seatkeeper.server.sheets.values.CellFills;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Cell colours in LibreOffice workbooks: a cell has its own style or inherits its column's. */
final class OdsFills {
  private static final Pattern RGB = Pattern.compile("#\\p{XDigit}{6}");
  private static final int MAX_STYLES = 100_000;

  /** One line can stand for a million that look the same, and no plan has more than a few. */
  private static final int MAX_REPEATS = 200;

  private static final int MAX_SCANNED_CELLS = 2 * RowCollector.MAX_CELLS;

  private final CellFills cells;
  private final String sheet;
  private final Map<String, Integer> styles = new HashMap<>();
  private final List<String> stylesOfColumns = new ArrayList<>();
  private String style = "";
  private boolean isInSheet;
  private long line = 1;
  private int lines;
  private int column;
  private long scannedCells;

  OdsFills(CellFills cells, String sheet) {
    this.cells = cells;
    this.sheet = sheet;
  }

  void read(ZipFile book) throws IOException, XMLStreamException {
    WorkbookXml.walk(book, "styles.xml", this::readElement);
    WorkbookXml.walk(book, OdsReader.CONTENT, this::readElement);
  }

  private void readElement(List<String> path, XMLStreamReader element) {
    if (endsWith(path, "style") && styles.size() < MAX_STYLES) {
      style = attribute(element, "name");
      styles.put(style, colourOf(attribute(element, "parent-style-name")));
    } else if (endsWith(path, "style", "table-cell-properties")) {
      String colour = attribute(element, "background-color");
      if (!colour.isEmpty()) {
        boolean isOne = RGB.matcher(colour).matches();
        styles.put(style, isOne ? Integer.parseInt(colour.substring(1), 16) : CellFills.NONE);
      }
    } else if (endsWith(path, "spreadsheet", "table")) {
      isInSheet = attribute(element, "name").equals(sheet);
    } else if (isInSheet) {
      readSheetElement(path.getLast(), element);
    }
  }

  private void readSheetElement(String name, XMLStreamReader element) {
    int repeats =
        Math.min(intAttribute(element, "number-columns-repeated", 1), RowCollector.MAX_COLUMNS);
    switch (name) {
      case "table-column" ->
          stylesOfColumns.addAll(
              Collections.nCopies(
                  Math.min(repeats, RowCollector.MAX_COLUMNS - stylesOfColumns.size()),
                  attribute(element, "default-cell-style-name")));
      case "table-row" -> {
        line += lines;
        lines = intAttribute(element, "number-rows-repeated", 1);
        column = 0;
      }
      case "table-cell", "covered-table-cell" ->
          fillCells(attribute(element, "style-name"), repeats);
      default -> {}
    }
  }

  private void fillCells(String style, int repeats) {
    int end = Math.min(column + repeats, RowCollector.MAX_COLUMNS);
    for (; column < end && lines <= MAX_REPEATS && scannedCells < MAX_SCANNED_CELLS; column++) {
      boolean inherits = style.isEmpty() && column < stylesOfColumns.size();
      int colour = colourOf(inherits ? stylesOfColumns.get(column) : style);
      for (int i = 0; i < lines; i++) {
        cells.put(line + i, column, colour);
      }
      scannedCells += lines + 1;
    }
  }

  private int colourOf(String name) {
    return styles.getOrDefault(name, CellFills.NONE);
  }
}
