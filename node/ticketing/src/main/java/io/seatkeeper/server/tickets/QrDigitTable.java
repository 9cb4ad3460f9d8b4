package io.seatkeeper.server.tickets;

import com.google.zxing.WriterException;
import java.util.Locale;

/**
 * Encodes digit strings of one length as QR codes with mask 0, by table lookup. Each group of three
 * digits is stored as ten bits, and error correction is linear. So a code is the code of all zeros,
 * XORed with one fixed pattern for each set bit. The patterns come from ZXing.
 */
final class QrDigitTable {
  private static final int GROUP_DIGITS = 3;
  private static final int GROUP_BITS = 10;

  private final long[] zeros;
  private final long[][] patterns;

  /**
   * @param length a multiple of three
   */
  QrDigitTable(int length) throws WriterException {
    String text = "0".repeat(length);
    zeros = QrMasks.linesWithFirstMask(text);
    patterns = new long[length / GROUP_DIGITS * GROUP_BITS][];
    for (int bit = 0; bit < patterns.length; bit++) {
      int at = bit / GROUP_BITS * GROUP_DIGITS;
      String group = String.format(Locale.ROOT, "%03d", 1 << (bit % GROUP_BITS));
      String withBit = new StringBuilder(text).replace(at, at + GROUP_DIGITS, group).toString();
      patterns[bit] = QrMasks.xor(zeros, QrMasks.linesWithFirstMask(withBit));
    }
  }

  /** The same as {@link QrMasks#linesWithFirstMask}. */
  long[] encode(String digits) {
    long[] lines = zeros.clone();
    for (int i = 0; i < digits.length(); i += GROUP_DIGITS) {
      int first = i / GROUP_DIGITS * GROUP_BITS;
      int group = Integer.parseInt(digits, i, i + GROUP_DIGITS, 10);
      for (int bits = group; bits != 0; bits &= bits - 1) {
        long[] pattern = patterns[first + Integer.numberOfTrailingZeros(bits)];
        for (int line = 0; line < lines.length; line++) {
          lines[line] ^= pattern[line];
        }
      }
    }
    return lines;
  }
}
