package io.seatkeeper.server.sheets.formats;

import static io.seatkeeper.server.sheets.formats.WorkbookXml.attribute;
import static io.seatkeeper.server.sheets.formats.WorkbookXml.endsWith;
import static io.seatkeeper.server.sheets.formats.WorkbookXml.intAttribute;

import io.seatkeeper.server.sheets.values.CellFills;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Cell colours in Excel workbooks: a cell has a style, which has a fill. */
final class ExcelFills {
  /** The colours of a theme, in the order in which cells count them. */
  private static final List<String> THEME =
      List.of("lt1 dk1 lt2 dk2 accent1 accent2 accent3 accent4 accent5 accent6".split(" ", -1));

  /** The 56 colours of older workbooks, from number 8 on; the first eight are also 0 to 7. */
  private static final String PALETTE =
      "000000ffffffff000000ff000000ffffff00ff00ff00ffff800000008000000080808000800080008080"
          + "c0c0c08080809999ff993366ffffccccffff660066ff80800066ccccccff000080ff00ffffff0000ffff"
          + "8000808000000080800000ff00ccffccffffccffccffff9999ccffff99cccc99ffffcc993366ff33cccc"
          + "99cc00ffcc00ff9900ff6600666699969696003366339966003300333300993300993366333399333333";

  private static final int DIGITS = 6;
  private static final int MAX_STYLES = 100_000;
  private static final Pattern RGB = Pattern.compile("(?:\\p{XDigit}{2})?(\\p{XDigit}{6})");
  private static final Pattern CELL = Pattern.compile("([A-Z]{1,3})\\d+");
  private static final Pattern TINT = Pattern.compile("-?(?:0|[1-9]\\.\\d+E-\\d)(?:\\.\\d+)?");

  private final CellFills cells;
  private final Map<String, Integer> theme = new HashMap<>();
  private final List<Integer> fills = new ArrayList<>();
  private final List<Integer> styles = new ArrayList<>();
  private boolean isPainted;

  private int line;
  private int column;

  ExcelFills(CellFills cells) {
    this.cells = cells;
  }

  void read(ZipFile book, String sheet) throws IOException, XMLStreamException {
    WorkbookXml.walk(book, "xl/theme/theme1.xml", this::readTheme);
    WorkbookXml.walk(book, "xl/styles.xml", this::readStyle);
    WorkbookXml.walk(book, WorkbookXml.sheetFileName(book, sheet), this::readCell);
  }

  private void readTheme(List<String> path, XMLStreamReader element) {
    String name = path.size() > 2 ? path.get(path.size() - 2) : "";
    if (THEME.contains(name)) {
      theme.putIfAbsent(
          name, rgb(attribute(element, endsWith(path, "sysClr") ? "lastClr" : "val")));
    }
  }

  private void readStyle(List<String> path, XMLStreamReader element) {
    if (fills.size() > MAX_STYLES || styles.size() > MAX_STYLES) {
      return;
    }
    if (endsWith(path, "fills", "fill")) {
      fills.add(CellFills.NONE);
    } else if (endsWith(path, "patternFill")) {
      isPainted = !List.of("", "none").contains(attribute(element, "patternType"));
    } else if (isPainted && endsWith(path, "fills", "fill", "patternFill", "fgColor")) {
      fills.set(fills.size() - 1, applyTint(colour(element), attribute(element, "tint")));
    } else if (endsWith(path, "cellXfs", "xf")) {
      styles.add(colourAt(fills, intAttribute(element, "fillId", 0)));
    }
  }

  private int colour(XMLStreamReader element) {
    int themeIndex = intAttribute(element, "theme", THEME.size());
    if (themeIndex < THEME.size()) {
      return theme.getOrDefault(THEME.get(themeIndex), CellFills.NONE);
    }
    int paletteIndex = intAttribute(element, "indexed", -1);
    int from = DIGITS * (paletteIndex < 8 ? paletteIndex : paletteIndex - 8);
    return rgb(
        paletteIndex >= 0 && paletteIndex < 64
            ? PALETTE.substring(from, from + DIGITS)
            : attribute(element, "rgb"));
  }

  private static int rgb(String text) {
    Matcher rgb = RGB.matcher(text);
    return rgb.matches() ? Integer.parseInt(rgb.group(1), 16) : CellFills.NONE;
  }

  /** Nearer to white by a part above 0, nearer to black by one below. */
  private static int applyTint(int colour, String text) {
    if (colour == CellFills.NONE || !TINT.matcher(text).matches()) {
      return colour;
    }
    double tint = Math.clamp(Double.parseDouble(text), -1, 1);
    int result = 0;
    for (int shift = 16; shift >= 0; shift -= 8) {
      int part = colour >> shift & 0xFF;
      result |= (int) Math.round(part + tint * (tint < 0 ? part : 0xFF - part)) << shift;
    }
    return result;
  }

  /** Lines and cells that do not say where they are follow the one before. */
  private void readCell(List<String> path, XMLStreamReader element) {
    if (endsWith(path, "row")) {
      line = intAttribute(element, "r", line + 1);
      column = -1;
    } else if (endsWith(path, "row", "c")) {
      Matcher match = CELL.matcher(attribute(element, "r"));
      column =
          match.matches()
              ? match.group(1).chars().reduce(0, (sum, letter) -> 26 * sum + letter - 'A' + 1) - 1
              : column + 1;
      cells.put(line, column, colourAt(styles, intAttribute(element, "s", 0)));
    }
  }

  private static int colourAt(List<Integer> colours, int at) {
    return at < colours.size() ? colours.get(at) : CellFills.NONE;
  }
}
