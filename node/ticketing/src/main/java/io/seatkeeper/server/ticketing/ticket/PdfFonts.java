package io.seatkeeper.server.ticketing.ticket;

import java.awt.Font;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.font.TextLayout;
import java.awt.geom.AffineTransform;
import java.io.IOException;
import java.io.InputStream;
import java.text.Bidi;
import java.text.Normalizer;
import java.util.function.IntPredicate;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the fonts for user-supplied text in a PDF. The embedded font covers Latin, Greek and
 * Cyrillic; other scripts use this machine's fonts, if it has suitable ones. Everything else is
 * omitted.
 */
public final class PdfFonts {
  private static final Logger LOG = LoggerFactory.getLogger(PdfFonts.class);

  private static final String FONT = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";

  static {
    // Fonts need no screen, which Java would look for on a desktop.
    System.setProperty("java.awt.headless", "true");
  }

  private final PDFont font;
  private final CmapLookup known;

  /** Letters for a document, which embeds those that are used. */
  public PdfFonts(PDDocument document) throws IOException {
    try (InputStream file = PDDocument.class.getResourceAsStream(FONT)) {
      if (file == null) {
        throw new IllegalStateException("PDFBox has no " + FONT);
      }
      TrueTypeFont parsed = new TTFParser().parse(new RandomAccessReadBuffer(file));
      known = parsed.getUnicodeCmapLookup();
      font = PDType0Font.load(document, parsed, true);
    }
  }

  PDFont font() {
    return font;
  }

  /**
   * A line that can be written.
   *
   * @param text in the embedded font
   * @param drawn its outlines in size 1 instead, from a font of this machine; null for none
   * @param width in size 1
   */
  record Line(String text, @Nullable Shape drawn, float width) {
    boolean isEmpty() {
      return drawn == null && text.isEmpty();
    }
  }

  /** What can be written of a text, on one line. */
  Line line(String text) throws IOException {
    String clean =
        Normalizer.normalize(text, Normalizer.Form.NFC).replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    boolean strange =
        clean.codePoints().anyMatch(letter -> Character.isLetterOrDigit(letter) && !has(letter))
            || Bidi.requiresBidi(clean.toCharArray(), 0, clean.length());
    Line drawn = strange ? drawn(clean) : null;
    if (drawn != null) {
      return drawn;
    }
    String written = only(clean, this::has).replaceAll(" +", " ").strip();
    return new Line(written, null, font.getStringWidth(written) / 1000);
  }

  private boolean has(int letter) {
    return known.getGlyphId(letter) != 0;
  }

  private static String only(String text, IntPredicate wanted) {
    return text.codePoints()
        .filter(wanted)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  /** The outlines of a text, with the shapes and directions of its script. */
  private static @Nullable Line drawn(String text) {
    try {
      Font here = new Font(Font.SANS_SERIF, Font.PLAIN, 1);
      String shown = only(text, here::canDisplay);
      if (shown.codePoints().noneMatch(Character::isLetterOrDigit)) {
        return null;
      }
      // A size of 1 would round the outlines.
      FontRenderContext smooth = new FontRenderContext(null, true, true);
      TextLayout layout = new TextLayout(shown, here.deriveFont(100f), smooth);
      AffineTransform small = AffineTransform.getScaleInstance(0.01, 0.01);
      return new Line("", layout.getOutline(small), layout.getAdvance() / 100);
    } catch (RuntimeException | LinkageError | InternalError e) {
      // Java on a server may have no fonts at all.
      LOG.debug("Cannot render text with this machine's fonts: {}", e.toString());
      return null;
    }
  }
}
