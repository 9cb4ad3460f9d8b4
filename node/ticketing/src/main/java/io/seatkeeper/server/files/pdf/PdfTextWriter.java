package io.seatkeeper.server.files.pdf;

import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.util.ArrayList;
import java.util.List;

/** Writes user-supplied text on a page, in lines that fit. Lengths are in points. */
public final class PdfTextWriter {
  private static final String ELLIPSIS = "…";

  /** Bold text is stroked with this fraction of the font size. */
  private static final float BOLD = 0.035f;

  private final PdfPage page;

  public PdfTextWriter(PdfPage page) {
    this.page = page;
  }

  /** Whether any character of a text can be rendered. */
  public boolean canWrite(String text) {
    return !PdfLine.of(text).isEmpty();
  }

  public record Style(float size, boolean bold, float grey) {}

  public void writeRightAligned(String text, float right, float y, Style style, float width) {
    float textWidth = Math.min(width, PdfLine.of(text).width() * style.size);
    write(text, right - textWidth, y, style, width);
  }

  /** Writes one line, shrunk or truncated to fit, and returns its width. */
  public float write(String text, float x, float y, Style style, float width) {
    PdfLine line = PdfLine.of(text);
    float size = style.size;
    if (line.width() * size > width) {
      size = Math.max(size / 2, width / line.width());
      line = line.width() * size > width ? truncate(text, width / size) : line;
    }
    write(line, x, y, new Style(size, style.bold, style.grey));
    return line.width() * size;
  }

  /**
   * Wraps a text over a limited number of lines, ending with an ellipsis if it does not fit.
   *
   * @return the y coordinate for the next text
   */
  public float wrap(String text, float x, float y, Style style, float width, int maxLines) {
    float baseline = y;
    for (PdfLine line : breakIntoLines(text, width / style.size, maxLines)) {
      baseline -= style.size;
      write(line, x, baseline, style);
      baseline -= style.size * 0.25f;
    }
    return baseline;
  }

  private List<PdfLine> breakIntoLines(String text, float width, int maxLines) {
    List<PdfLine> lines = new ArrayList<>();
    String rest = text.strip();
    while (!rest.isEmpty() && lines.size() < maxLines) {
      int end = lines.size() == maxLines - 1 ? rest.length() : findLineEnd(rest, width);
      PdfLine line = PdfLine.of(rest.substring(0, end));
      if (line.width() > width) {
        line = truncate(rest, width);
      }
      if (!line.isEmpty()) {
        lines.add(line);
      }
      rest = rest.substring(end).strip();
    }
    return lines;
  }

  /** The end of the words that fit on a line. A word that is too long is broken. */
  private int findLineEnd(String text, float width) {
    int end = 0;
    int at = 0;
    while (at < text.length()) {
      int next = at + 1;
      while (next < text.length() && !Character.isWhitespace(text.charAt(next))) {
        next++;
      }
      if (PdfLine.of(text.substring(0, next)).width() > width) {
        return end > 0 ? end : fittingLength(text, width);
      }
      end = next;
      at = next;
    }
    return text.length();
  }

  private PdfLine truncate(String text, float width) {
    int end = fittingLength(text, width - PdfLine.of(ELLIPSIS).width());
    return PdfLine.of(text.substring(0, end).strip() + ELLIPSIS);
  }

  /** The length of the longest prefix that fits: whole code points, and at least one. */
  private int fittingLength(String text, float width) {
    int low = 1;
    int high = text.length();
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (PdfLine.of(text.substring(0, middle)).width() <= width) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    boolean torn = low < text.length() && Character.isLowSurrogate(text.charAt(low));
    return torn ? low + 1 : low;
  }

  private void write(PdfLine line, float x, float y, Style style) {
    if (line.isEmpty()) {
      return;
    }
    page.add("g", style.grey).add("G", style.grey).add("w", style.size * BOLD);
    Shape outline = line.outline();
    if (outline == null) {
      page.drawText(line.text(), x, y, style.size, style.bold);
    } else {
      drawOutline(outline, x, y, style);
    }
  }

  private void drawOutline(Shape shape, float x, float y, Style style) {
    float[] to = new float[6];
    float lastX = 0;
    float lastY = 0;
    for (PathIterator path = shape.getPathIterator(null); !path.isDone(); path.next()) {
      int kind = path.currentSegment(to);
      for (int i = 0; i < to.length; i += 2) {
        to[i] = x + to[i] * style.size;
        to[i + 1] = y - to[i + 1] * style.size;
      }
      switch (kind) {
        case PathIterator.SEG_MOVETO -> page.add("m", to[0], to[1]);
        case PathIterator.SEG_LINETO -> page.add("l", to[0], to[1]);
        case PathIterator.SEG_QUADTO ->
            page.add(
                "c",
                lastX + (to[0] - lastX) * 2 / 3,
                lastY + (to[1] - lastY) * 2 / 3,
                to[2] + (to[0] - to[2]) * 2 / 3,
                to[3] + (to[1] - to[3]) * 2 / 3,
                to[2],
                to[3]);
        case PathIterator.SEG_CUBICTO -> page.add("c", to[0], to[1], to[2], to[3], to[4], to[5]);
        default -> page.add("h");
      }
      int last = kind == PathIterator.SEG_QUADTO ? 2 : kind == PathIterator.SEG_CUBICTO ? 4 : 0;
      if (kind != PathIterator.SEG_CLOSE) {
        lastX = to[last];
        lastY = to[last + 1];
      }
    }
    page.add(style.bold ? "B" : "f");
  }
}
