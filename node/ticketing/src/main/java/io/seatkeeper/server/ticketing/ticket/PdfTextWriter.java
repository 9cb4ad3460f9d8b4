package io.seatkeeper.server.ticketing.ticket;

import io.seatkeeper.server.ticketing.ticket.PdfFonts.Line;
import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;

/** Writes user-supplied text on a page, in lines that fit. Lengths are in points. */
public final class PdfTextWriter {
  private static final String MORE = "…";

  /** A bold letter is one with an edge of this part of its size. */
  private static final float BOLD = 0.035f;

  private final PDPageContentStream page;
  private final PdfFonts fonts;

  public PdfTextWriter(PDPageContentStream page, PdfFonts fonts) {
    this.page = page;
    this.fonts = fonts;
  }

  /** Whether anything of a text would be there. */
  boolean canWrite(String text) throws IOException {
    return !fonts.line(text).isEmpty();
  }

  /** How a text is written. */
  public record Style(float size, boolean bold, float grey) {}

  /** Writes one line that ends at a place. */
  public void writeTo(String text, float right, float y, Style style, float width)
      throws IOException {
    float needed = Math.min(width, fonts.line(text).width() * style.size);
    write(text, right - needed, y, style, width);
  }

  /** Writes one line, smaller where it would be too wide; answers its width. */
  public float write(String text, float x, float y, Style style, float width) throws IOException {
    Line line = fonts.line(text);
    float size = style.size;
    if (line.width() * size > width) {
      size = Math.max(size / 2, width / line.width());
      line = line.width() * size > width ? cut(text, width / size) : line;
    }
    write(line, x, y, new Style(size, style.bold, style.grey));
    return line.width() * size;
  }

  /**
   * Writes a text on as many lines as it needs and may have; the last one says if more was to come.
   *
   * @return where the next text may begin
   */
  public float wrap(String text, float x, float y, Style style, float width, int most)
      throws IOException {
    float below = y;
    for (Line line : lines(text, width / style.size, most)) {
      below -= style.size;
      write(line, x, below, style);
      below -= style.size * 0.25f;
    }
    return below;
  }

  private List<Line> lines(String text, float width, int most) throws IOException {
    List<Line> lines = new ArrayList<>();
    String rest = text.strip();
    while (!rest.isEmpty() && lines.size() < most) {
      int end = lines.size() == most - 1 ? rest.length() : end(rest, width);
      Line line = fonts.line(rest.substring(0, end));
      if (line.width() > width) {
        line = cut(rest, width);
      }
      if (!line.isEmpty()) {
        lines.add(line);
      }
      rest = rest.substring(end).strip();
    }
    return lines;
  }

  /** Where the words end that fit on a line; a word that is too long is broken. */
  private int end(String text, float width) throws IOException {
    int fits = 0;
    int at = 0;
    while (at < text.length()) {
      int next = at + 1;
      while (next < text.length() && !Character.isWhitespace(text.charAt(next))) {
        next++;
      }
      if (fonts.line(text.substring(0, next)).width() > width) {
        return fits > 0 ? fits : longest(text, width);
      }
      fits = next;
      at = next;
    }
    return text.length();
  }

  private Line cut(String text, float width) throws IOException {
    int end = longest(text, width - fonts.line(MORE).width());
    return fonts.line(text.substring(0, end).strip() + MORE);
  }

  /** How much of a text fits, whole letters only and at least one. */
  private int longest(String text, float width) throws IOException {
    int low = 1;
    int high = text.length();
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (fonts.line(text.substring(0, middle)).width() <= width) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    boolean torn = low < text.length() && Character.isLowSurrogate(text.charAt(low));
    return torn ? low + 1 : low;
  }

  private void write(Line line, float x, float y, Style style) throws IOException {
    if (line.isEmpty()) {
      return;
    }
    page.setNonStrokingColor(style.grey);
    page.setStrokingColor(style.grey);
    page.setLineWidth(style.size * BOLD);
    Shape drawn = line.drawn();
    if (drawn != null) {
      draw(drawn, x, y, style);
      return;
    }
    page.beginText();
    page.setFont(fonts.font(), style.size);
    page.setRenderingMode(style.bold ? RenderingMode.FILL_STROKE : RenderingMode.FILL);
    page.newLineAtOffset(x, y);
    page.showText(line.text());
    page.endText();
  }

  private void draw(Shape shape, float x, float y, Style style) throws IOException {
    float[] to = new float[6];
    float lastX = 0;
    float lastY = 0;
    for (PathIterator path = shape.getPathIterator(null); !path.isDone(); path.next()) {
      int kind = path.currentSegment(to);
      for (int at = 0; at < to.length; at += 2) {
        to[at] = x + to[at] * style.size;
        to[at + 1] = y - to[at + 1] * style.size;
      }
      switch (kind) {
        case PathIterator.SEG_MOVETO -> page.moveTo(to[0], to[1]);
        case PathIterator.SEG_LINETO -> page.lineTo(to[0], to[1]);
        case PathIterator.SEG_QUADTO ->
            page.curveTo(
                lastX + (to[0] - lastX) * 2 / 3,
                lastY + (to[1] - lastY) * 2 / 3,
                to[2] + (to[0] - to[2]) * 2 / 3,
                to[3] + (to[1] - to[3]) * 2 / 3,
                to[2],
                to[3]);
        case PathIterator.SEG_CUBICTO -> page.curveTo(to[0], to[1], to[2], to[3], to[4], to[5]);
        default -> page.closePath();
      }
      int last = kind == PathIterator.SEG_QUADTO ? 2 : kind == PathIterator.SEG_CUBICTO ? 4 : 0;
      if (kind != PathIterator.SEG_CLOSE) {
        lastX = to[last];
        lastY = to[last + 1];
      }
    }
    if (style.bold) {
      page.fillAndStroke();
    } else {
      page.fill();
    }
  }
}
