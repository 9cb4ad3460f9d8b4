package io.seatkeeper.server.files.pdf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.apache.pdfbox.pdmodel.common.PDRectangle;

/**
 * The content stream of a page (ISO 32000-1, sections 8 and 9). Lengths are in points, from the
 * lower left corner. PDFBox's own writer would subset the font anew for each document.
 */
public final class PdfPage {
  static final String FONT = "F";
  static final String IMAGE = "I";

  /** Numbers have three decimals. */
  private static final int SCALE = 1000;

  private static final HexFormat HEX = HexFormat.of();

  private final PDRectangle size;
  private final BitSet codePoints;
  private final List<PdfImage> images = new ArrayList<>();
  private final StringBuilder content = new StringBuilder();

  /**
   * @param codePoints collects the characters of the document
   */
  PdfPage(PDRectangle size, BitSet codePoints) {
    this.size = size;
    this.codePoints = codePoints;
  }

  /**
   * A horizontal line of half a point.
   *
   * @param dash the length of the dashes and gaps; 0 for a solid line
   */
  public void drawRule(float left, float right, float y, float grey, int dash) {
    add("q").add("G", grey).add("w", 0.5f).add(dash == 0 ? "[] 0 d" : "[" + dash + "] 0 d");
    add("m", left, y).add("l", right, y).add("S").add("Q");
  }

  public void fillRectangle(int rgb, float x, float y, float width, float height) {
    add("q").add("rg", (rgb >> 16) / 255f, ((rgb >> 8) & 0xFF) / 255f, (rgb & 0xFF) / 255f);
    add("re", x, y, width, height).add("f").add("Q");
  }

  public void drawImage(PdfImage image, float x, float y, float width, float height) {
    if (!images.contains(image)) {
      images.add(image);
    }
    add("q").add("cm", width, 0, 0, height, x, y);
    add("/" + IMAGE + images.indexOf(image) + " Do").add("Q");
  }

  /** A run of cells in a row of a grid, counted from its upper left corner. */
  public record Bar(int x, int y, int length) {}

  /** Fills cells of a grid with black, as one path, so that no gaps show between its rows. */
  public void fillBars(List<Bar> bars, float left, float top, float cell) {
    add("q").add("g", 0).add("cm", cell, 0, 0, -cell, left, top);
    for (Bar bar : bars) {
      content.append(bar.x).append(' ').append(bar.y).append(' ');
      content.append(bar.length).append(" 1 re\n");
    }
    add("f").add("Q");
  }

  /** Shows a text whose characters the embedded font has. */
  void drawText(String text, float x, float y, float fontSize, boolean stroked) {
    add("BT /" + FONT).add("Tf", fontSize).add("Tr", stroked ? 2 : 0).add("Td", x, y);
    content.append('<');
    text.codePoints()
        .forEach(codePoint -> {
          codePoints.set(codePoint);
          content.append(HEX.toHexDigits((short) EmbeddedFont.INSTANCE.glyph(codePoint)));
        });
    add("> Tj ET");
  }

  /** Appends an operator after its operands. */
  PdfPage add(String operator, float... operands) {
    for (float operand : operands) {
      long value = Math.round((double) operand * SCALE);
      long magnitude = Math.abs(value);
      content.append(value < 0 ? "-" : "").append(magnitude / SCALE);
      if (magnitude % SCALE != 0) {
        // The leading 1 keeps the fraction's zeros, and becomes the point.
        int point = content.length();
        content.append(SCALE + magnitude % SCALE).setCharAt(point, '.');
      }
      content.append(' ');
    }
    content.append(operator).append('\n');
    return this;
  }

  PDRectangle size() {
    return size;
  }

  List<PdfImage> images() {
    return images;
  }

  byte[] content() {
    return content.toString().getBytes(ISO_8859_1);
  }
}
