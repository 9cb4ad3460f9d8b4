package io.seatkeeper.server.files.pdf;

import java.awt.Font;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.font.TextLayout;
import java.awt.geom.AffineTransform;
import java.text.Bidi;
import java.text.Normalizer;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One line of user-supplied text. Scripts that the embedded font lacks are shaped with this
 * machine's fonts, if it has suitable ones. Everything else is omitted.
 *
 * @param text in the embedded font
 * @param outline its outlines in size 1 instead, from a font of this machine; null for none
 * @param width in size 1
 */
record PdfLine(String text, @Nullable Shape outline, float width) {
  private static final Logger LOG = LoggerFactory.getLogger(PdfLine.class);

  private static final Pattern WHITE_SPACE = Pattern.compile("[\\s\\p{Cntrl}]+");
  private static final Pattern SPACES = Pattern.compile(" +");

  static {
    // Fonts need no screen, which Java would look for on a desktop.
    System.setProperty("java.awt.headless", "true");
  }

  /** Lays out a text, omitting the characters that no font has. */
  static PdfLine of(String text) {
    EmbeddedFont font = EmbeddedFont.INSTANCE;
    if (isPlainAscii(text)) {
      return new PdfLine(text.strip(), null, font.width(text.strip()));
    }
    String clean =
        WHITE_SPACE
            .matcher(Normalizer.normalize(text, Normalizer.Form.NFC))
            .replaceAll(" ")
            .strip();
    boolean otherScript =
        clean
                .codePoints()
                .anyMatch(
                    codePoint -> Character.isLetterOrDigit(codePoint) && !font.hasGlyph(codePoint))
            || Bidi.requiresBidi(clean.toCharArray(), 0, clean.length());
    PdfLine outline = otherScript ? outlineWithSystemFont(clean) : null;
    if (outline != null) {
      return outline;
    }
    String printableText =
        SPACES.matcher(filterCodePoints(clean, font::hasGlyph)).replaceAll(" ").strip();
    return new PdfLine(printableText, null, font.width(printableText));
  }

  private static boolean isPlainAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return !text.contains("  ");
  }

  boolean isEmpty() {
    return outline == null && text.isEmpty();
  }

  private static String filterCodePoints(String text, IntPredicate filter) {
    return text.codePoints()
        .filter(filter)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  /** The outlines of a text, with the shapes and directions of its script. */
  private static @Nullable PdfLine outlineWithSystemFont(String text) {
    try {
      Font systemFont = new Font(Font.SANS_SERIF, Font.PLAIN, 1);
      String printableText = filterCodePoints(text, systemFont::canDisplay);
      if (printableText.codePoints().noneMatch(Character::isLetterOrDigit)) {
        return null;
      }
      // A size of 1 would round the outlines.
      FontRenderContext smooth = new FontRenderContext(null, true, true);
      TextLayout layout = new TextLayout(printableText, systemFont.deriveFont(100f), smooth);
      AffineTransform scale = AffineTransform.getScaleInstance(0.01, 0.01);
      return new PdfLine("", layout.getOutline(scale), layout.getAdvance() / 100);
    } catch (RuntimeException | LinkageError | InternalError e) {
      // Java on a server may have no fonts at all.
      LOG.debug("Cannot render text with this machine's fonts: {}", e.toString());
      return null;
    }
  }
}
