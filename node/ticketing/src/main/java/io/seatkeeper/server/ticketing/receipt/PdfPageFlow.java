package io.seatkeeper.server.ticketing.receipt;

import io.seatkeeper.server.ticketing.ticket.PdfFonts;
import io.seatkeeper.server.ticketing.ticket.PdfTextWriter;
import io.seatkeeper.server.ticketing.ticket.PdfTextWriter.Style;
import java.io.IOException;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;

/** Fills PDF pages from the top, starting a new page when one is full. Lengths are in points. */
final class PdfPageFlow implements AutoCloseable {
  private static final float LEFT = 56;
  private static final float RIGHT = PDRectangle.A4.getWidth() - 56;
  private static final float TOP = PDRectangle.A4.getHeight() - 56;
  private static final float BOTTOM = 56;

  /** Where the columns of a row end. */
  private static final float RATE = RIGHT - 150;

  private static final float PRICE = RIGHT - 80;
  private static final float NUMBER = 70;

  private final PDDocument document;
  private final PdfFonts fonts;
  private PDPageContentStream page;
  private PdfTextWriter writer;
  private float y = TOP;

  PdfPageFlow(PDDocument document, PdfFonts fonts) throws IOException {
    this.document = document;
    this.fonts = fonts;
    this.page = sheet(document);
    this.writer = new PdfTextWriter(page, fonts);
  }

  private static PDPageContentStream sheet(PDDocument document) throws IOException {
    PDPage sheet = new PDPage(PDRectangle.A4);
    document.addPage(sheet);
    return new PDPageContentStream(document, sheet);
  }

  private void need(float height) throws IOException {
    if (y - height < BOTTOM) {
      page.close();
      page = sheet(document);
      writer = new PdfTextWriter(page, fonts);
      y = TOP;
    }
  }

  /** Texts at the right edge, beside what comes next. */
  void beside(List<String> lines, Style style) throws IOException {
    float at = y;
    for (String line : lines) {
      at -= style.size() * 1.4f;
      writer.writeTo(line, RIGHT, at, style, (RIGHT - LEFT) / 2);
    }
  }

  /** A text with its own line breaks; nothing for an empty one. */
  void text(String text, Style style, int mostLines) throws IOException {
    for (String line : text.lines().filter(each -> !each.isBlank()).limit(mostLines).toList()) {
      need(2 * style.size() * 1.4f);
      y = writer.wrap(line, LEFT, y, style, width(), 2) - style.size() * 0.15f;
    }
  }

  /** What is beside the date on the first sheet must not run into it. */
  private float width() {
    return y > TOP - 60 ? (RIGHT - LEFT) / 2 - 10 : RIGHT - LEFT;
  }

  void space(float height) {
    y -= height;
  }

  void rule() throws IOException {
    y -= 5;
    page.setStrokingColor(0.7f);
    page.setLineWidth(0.5f);
    page.moveTo(LEFT, y);
    page.lineTo(RIGHT, y);
    page.stroke();
    y -= 3;
  }

  /** A name with up to three columns of figures. */
  void row(String name, String rate, String price, String amount, Style style) throws IOException {
    need(style.size() * 1.6f);
    y -= style.size() * 1.5f;
    writer.write(name, LEFT, y, style, RATE - NUMBER - LEFT);
    writer.writeTo(rate, RATE, y, style, NUMBER);
    writer.writeTo(price, PRICE, y, style, NUMBER);
    writer.writeTo(amount, RIGHT, y, style, NUMBER);
  }

  /** A sum at the right edge, with what it is. */
  void sum(String name, String amount, Style style) throws IOException {
    need(style.size() * 1.6f);
    y -= style.size() * 1.5f;
    writer.writeTo(name, PRICE - 10, y, style, PRICE - 10 - LEFT);
    writer.writeTo(amount, RIGHT, y, style, 90);
  }

  @Override
  public void close() throws IOException {
    page.close();
  }
}
