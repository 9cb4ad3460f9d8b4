package io.seatkeeper.server.tickets;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.NotFoundException;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;

/**
 * Printed tickets as people and scanners read them.
 *
 * @param text all that can be copied out of them
 * @param codes what the QR codes say, in the order of the tickets
 * @param pages the pictures of the pages
 */
public record ParsedPdf(String text, List<String> codes, List<BufferedImage> pages) {
  private static final int ON_A_SHEET = 3;
  private static final int SIDES = 4;

  /** A screen's resolution: paper has more. */
  private static final int DOTS_PER_INCH = 96;

  /** Reads a PDF. */
  public static ParsedPdf of(byte[] pdf) throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      PDFRenderer renderer = new PDFRenderer(document);
      List<String> codes = new ArrayList<>();
      List<BufferedImage> sheets = new ArrayList<>();
      for (int page = 0; page < document.getNumberOfPages(); page++) {
        BufferedImage sheet = renderer.renderImageWithDPI(page, DOTS_PER_INCH);
        sheets.add(sheet);
        int height = sheet.getHeight() / ON_A_SHEET;
        for (int strip = 0; strip < ON_A_SHEET; strip++) {
          codes.addAll(codes(sheet.getSubimage(0, strip * height, sheet.getWidth(), height)));
        }
      }
      return new ParsedPdf(new PDFTextStripper().getText(document), codes, sheets);
    }
  }

  /**
   * What the QR code in a picture says; none when a scanner finds none. In one code of a hundred
   * the library takes some dots for a corner: then the ticket is turned, as a person would do.
   */
  public static List<String> codes(BufferedImage ticket) {
    BufferedImage held = ticket;
    ReaderException unread = null;
    for (int side = 0; side < SIDES; side++) {
      try {
        return List.of(read(held));
      } catch (NotFoundException _) {
        held = turned(held);
      } catch (ReaderException e) {
        unread = e;
        held = turned(held);
      }
    }
    if (unread != null) {
      throw new AssertionError("a code cannot be read", unread);
    }
    return List.of();
  }

  private static String read(BufferedImage ticket) throws ReaderException {
    int width = ticket.getWidth();
    int height = ticket.getHeight();
    int[] pixels = ticket.getRGB(0, 0, width, height, null, 0, width);
    RGBLuminanceSource seen = new RGBLuminanceSource(width, height, pixels);
    return new QRCodeReader().decode(new BinaryBitmap(new HybridBinarizer(seen))).getText();
  }

  private static BufferedImage turned(BufferedImage picture) {
    int height = picture.getHeight();
    BufferedImage turned =
        new BufferedImage(height, picture.getWidth(), BufferedImage.TYPE_INT_RGB);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < picture.getWidth(); x++) {
        turned.setRGB(height - 1 - y, x, picture.getRGB(x, y));
      }
    }
    return turned;
  }
}
