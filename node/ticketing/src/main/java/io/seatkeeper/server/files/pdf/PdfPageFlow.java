package io.seatkeeper.server.files.pdf;

import io.seatkeeper.server.files.pdf.PdfTextWriter.Style;
import java.util.List;
import org.apache.pdfbox.pdmodel.common.PDRectangle;

/** Fills PDF pages from the top, starting a new page when one is full. Lengths are in points. */
public final class PdfPageFlow {
  private static final float LEFT = 56;
  private static final float RIGHT = PDRectangle.A4.getWidth() - 56;
  private static final float TOP = PDRectangle.A4.getHeight() - 56;
  private static final float BOTTOM = 56;

  /** The right edges of a row's columns. */
  private static final float RATE = RIGHT - 150;

  private static final float PRICE = RIGHT - 80;
  private static final float NUMBER = 70;

  private final PdfDocument document;
  private PdfPage page;
  private PdfTextWriter writer;
  private float y = TOP;

  public PdfPageFlow(PdfDocument document) {
    this.document = document;
    this.page = document.addPage(PDRectangle.A4);
    this.writer = new PdfTextWriter(page);
  }

  private void ensureSpace(float height) {
    if (y - height < BOTTOM) {
      page = document.addPage(PDRectangle.A4);
      writer = new PdfTextWriter(page);
      y = TOP;
    }
  }

  /** Writes lines at the right edge, beside the content that follows. */
  public void writeAtRight(List<String> lines, Style style) {
    float at = y;
    for (String line : lines) {
      at -= style.size() * 1.4f;
      writer.writeRightAligned(line, RIGHT, at, style, (RIGHT - LEFT) / 2);
    }
  }

  /** A text with its own line breaks; nothing for an empty one. */
  public void writeText(String text, Style style, int maxLines) {
    for (String line :
        text.lines().filter(textLine -> !textLine.isBlank()).limit(maxLines).toList()) {
      ensureSpace(2 * style.size() * 1.4f);
      y = writer.wrap(line, LEFT, y, style, width(), 2) - style.size() * 0.15f;
    }
  }

  /** Narrower at the top, so that text does not run into the date on the first page. */
  private float width() {
    return y > TOP - 60 ? (RIGHT - LEFT) / 2 - 10 : RIGHT - LEFT;
  }

  public void addSpace(float height) {
    y -= height;
  }

  public void drawRule() {
    y -= 5;
    page.drawRule(LEFT, RIGHT, y, 0.7f, 0);
    y -= 3;
  }

  /** A name with up to three columns of figures. */
  public void writeRow(String name, String rate, String price, String amount, Style style) {
    ensureSpace(style.size() * 1.6f);
    y -= style.size() * 1.5f;
    writer.write(name, LEFT, y, style, RATE - NUMBER - LEFT);
    writer.writeRightAligned(rate, RATE, y, style, NUMBER);
    writer.writeRightAligned(price, PRICE, y, style, NUMBER);
    writer.writeRightAligned(amount, RIGHT, y, style, NUMBER);
  }

  public void writeTotal(String name, String amount, Style style) {
    ensureSpace(style.size() * 1.6f);
    y -= style.size() * 1.5f;
    writer.writeRightAligned(name, PRICE - 10, y, style, PRICE - 10 - LEFT);
    writer.writeRightAligned(amount, RIGHT, y, style, 90);
  }
}
