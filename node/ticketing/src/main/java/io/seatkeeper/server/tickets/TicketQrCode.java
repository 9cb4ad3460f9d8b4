package io.seatkeeper.server.tickets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.files.pdf.PdfPage.Bar;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/** A ticket's code as a QR code, without the white border that it needs. */
public final class TicketQrCode {
  /** The width of the white border, in modules. */
  static final int BORDER = 4;

  private static final long PNG_SIGNATURE = 0x89504E470D0A1A0AL;

  /**
   * An email shows each code in its PDF, and right afterwards as an image. As in {@link
   * TicketSigner}, a cache that evicts by frequency would drop codes before their second use.
   */
  private static final Map<String, TicketQrCode> RECENT =
      Collections.synchronizedMap(BoundedMap.lru(64));

  private final ByteMatrix modules;

  private TicketQrCode(ByteMatrix modules) {
    this.modules = modules;
  }

  /** The picture of some digits; those of a ticket make 37 by 37 modules. */
  public static TicketQrCode of(String digits) {
    TicketQrCode code = RECENT.get(digits);
    if (code == null) {
      // Outside the cache's lock, so that several threads can encode at once.
      code = encode(digits);
      RECENT.put(digits, code);
    }
    return code;
  }

  private static TicketQrCode encode(String digits) {
    try {
      return new TicketQrCode(QrMasks.encode(digits));
    } catch (WriterException e) {
      throw new IllegalArgumentException("cannot encode as a QR code: " + digits, e);
    }
  }

  /** The number of modules per side. */
  public int size() {
    return modules.getWidth();
  }

  /** The runs of dark modules in each row. */
  List<Bar> darkRuns() {
    List<Bar> bars = new ArrayList<>();
    for (int y = 0; y < size(); y++) {
      int start = 0;
      for (int x = 0; x <= size(); x++) {
        if (x == size() || modules.get(x, y) == 0) {
          if (x > start) {
            bars.add(new Bar(start, y, x - start));
          }
          start = x + 1;
        }
      }
    }
    return bars;
  }

  /** The dark modules as an SVG path to fill, in which a module is 1 by 1. */
  public String svgPath() {
    StringBuilder path = new StringBuilder();
    for (Bar bar : darkRuns()) {
      path.append('M').append(bar.x()).append(' ').append(bar.y());
      path.append('h').append(bar.length()).append("v1h-").append(bar.length()).append('z');
    }
    return path.toString();
  }

  /**
   * The code with its border as a PNG of one bit per pixel, in which a module is one byte wide.
   * Written directly, because every ticket email needs several.
   */
  public byte[] png() {
    int side = size() + 2 * BORDER;
    ByteBuffer pixels = ByteBuffer.allocate((1 + side) * side * Byte.SIZE);
    for (int y = -BORDER; y < size() + BORDER; y++) {
      // The first byte selects no filter.
      byte[] row = new byte[1 + side];
      Arrays.fill(row, 1, row.length, (byte) 0xFF);
      for (int x = 0; y >= 0 && y < size() && x < size(); x++) {
        row[1 + BORDER + x] = (byte) (modules.get(x, y) == 0 ? 0xFF : 0);
      }
      for (int line = 0; line < Byte.SIZE; line++) {
        pixels.put(row);
      }
    }
    ByteBuffer output = ByteBuffer.allocate(pixels.capacity());
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
      deflater.setInput(pixels.flip());
      deflater.finish();
      while (!deflater.finished()) {
        deflater.deflate(output);
      }
    }
    ByteBuffer header =
        ByteBuffer.allocate(13).putInt(side * Byte.SIZE).putInt(side * Byte.SIZE).put((byte) 1);
    ByteBuffer png = ByteBuffer.allocate(pixels.capacity());
    png.putLong(PNG_SIGNATURE);
    putChunk(png, "IHDR", header.rewind());
    putChunk(png, "IDAT", output.flip());
    putChunk(png, "IEND", ByteBuffer.allocate(0));
    byte[] file = new byte[png.position()];
    png.get(0, file);
    return file;
  }

  private static void putChunk(ByteBuffer png, String type, ByteBuffer data) {
    int start = png.putInt(data.remaining()).position();
    png.put(type.getBytes(UTF_8)).put(data);
    CRC32 checksum = new CRC32();
    checksum.update(png.slice(start, png.position() - start));
    png.putInt((int) checksum.getValue());
  }
}
