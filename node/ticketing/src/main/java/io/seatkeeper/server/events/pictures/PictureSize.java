package io.seatkeeper.server.events.pictures;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A picture's size in pixels, read from its header. Browsers need memory for every pixel, however
 * small the file.
 */
public record PictureSize(int width, int height) {
  /** About a hundred megabytes in a phone's memory. */
  private static final long MAX_PIXELS = 25_000_000;

  private static final int VP8_BITS = 0x3FFF;

  boolean isTooLarge() {
    return (long) width * height > MAX_PIXELS;
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%,d × %,d", width, height);
  }

  /** Returns null if the header is truncated. */
  public static @Nullable PictureSize ofPng(byte[] bytes) {
    return bytes.length < 24
        ? null
        : new PictureSize(bigEndian(bytes).getInt(16), bigEndian(bytes).getInt(20));
  }

  /** Reads the first frame header; null if there is none. */
  public static @Nullable PictureSize ofJpeg(byte[] bytes) {
    int at = 2;
    while (at + 9 <= bytes.length) {
      int marker = bytes[at + 1] & 0xFF;
      if ((bytes[at] & 0xFF) != 0xFF) {
        return null;
      }
      if (marker == 0xFF) {
        at++;
      } else if (isFrameMarker(marker)) {
        return new PictureSize(
            bigEndian(bytes).getShort(at + 7) & 0xFFFF, bigEndian(bytes).getShort(at + 5) & 0xFFFF);
      } else {
        at += 2 + (isStandaloneMarker(marker) ? 0 : bigEndian(bytes).getShort(at + 2) & 0xFFFF);
      }
    }
    return null;
  }

  /** Returns null if the header is truncated. */
  static @Nullable PictureSize ofWebp(byte[] bytes) {
    if (bytes.length < 30) {
      return null;
    }
    ByteBuffer little = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    return switch (bytes[15]) {
      case 'X' ->
          new PictureSize(1 + (little.getInt(24) & 0xFFFFFF), 1 + (little.getInt(26) >>> 8));
      case 'L' -> {
        int sizes = little.getInt(21);
        yield new PictureSize(1 + (sizes & VP8_BITS), 1 + (sizes >>> 14 & VP8_BITS));
      }
      default -> new PictureSize(little.getShort(26) & VP8_BITS, little.getShort(28) & VP8_BITS);
    };
  }

  private static ByteBuffer bigEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes);
  }

  /** Whether a marker starts a frame. Three markers in that range mean something else. */
  private static boolean isFrameMarker(int marker) {
    return marker >= 0xC0 && marker <= 0xCF && marker != 0xC4 && marker != 0xC8 && marker != 0xCC;
  }

  /** Whether a marker has no length field. */
  private static boolean isStandaloneMarker(int marker) {
    return marker == 0x01 || (marker >= 0xD0 && marker <= 0xD8);
  }
}
