package io.seatkeeper.server.files.pdf;

import io.seatkeeper.server.cache.BoundedCache;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.Map;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/**
 * The font of all PDFs, which covers Latin, Greek and Cyrillic. These scripts need no shaping, so
 * each character has one glyph. Thread-safe.
 */
final class EmbeddedFont {
  private static final String FILE = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";

  /** In every subset, so that the tickets of an event share one despite their numbers and seats. */
  private static final String COMMON =
      " ,-.0123456789:ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  private static final int CACHED_SUBSETS = 64;

  /** PDF gives widths in thousandths of the font size. */
  private static final float UNITS = 1000;

  static final EmbeddedFont INSTANCE = load();

  private final TrueTypeFont font;
  private final CmapLookup glyphs;
  private final int[] widths;
  private final Map<BitSet, PdfResource> subsets = BoundedCache.of(CACHED_SUBSETS);

  private EmbeddedFont(TrueTypeFont font) throws IOException {
    font.setEnableGsub(false);
    this.font = font;
    this.glyphs = font.getUnicodeCmapLookup();
    this.widths = new int[font.getNumberOfGlyphs()];
    for (int glyph = 0; glyph < widths.length; glyph++) {
      widths[glyph] = Math.round(font.getAdvanceWidth(glyph) * UNITS / font.getUnitsPerEm());
    }
  }

  private static EmbeddedFont load() {
    try (InputStream file = PDDocument.class.getResourceAsStream(FILE)) {
      if (file == null) {
        throw new IllegalStateException("PDFBox has no " + FILE);
      }
      return new EmbeddedFont(new TTFParser().parse(new RandomAccessReadBuffer(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean hasGlyph(int codePoint) {
    return glyph(codePoint) != 0;
  }

  /** The code of a character in a page's content, which is the same in every subset. */
  int glyph(int codePoint) {
    return glyphs.getGlyphId(codePoint);
  }

  /** The width of a text in size 1. */
  float width(String text) {
    return text.codePoints().map(codePoint -> widths[glyph(codePoint)]).sum() / UNITS;
  }

  /** A font with at least these code points. */
  synchronized PdfResource subset(BitSet codePoints) throws IOException {
    BitSet wanted = new BitSet();
    wanted.or(codePoints);
    COMMON.chars().forEach(wanted::set);
    PdfResource subset = subsets.get(wanted);
    if (subset == null) {
      try (PDDocument scratch = new PDDocument()) {
        PDType0Font subsetFont = PDType0Font.load(scratch, font, true);
        wanted.stream().forEach(subsetFont::addToSubset);
        subsetFont.subset();
        subset = PdfResource.of(subsetFont.getCOSObject());
      }
      subsets.put(wanted, subset);
    }
    return subset;
  }
}
