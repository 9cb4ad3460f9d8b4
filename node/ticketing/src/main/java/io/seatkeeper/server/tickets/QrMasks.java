package io.seatkeeper.server.tickets;

import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import com.google.zxing.qrcode.encoder.QRCode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a QR code's mask by the penalty rules of ISO/IEC 18004, with the same result as ZXing.
 * ZXing builds and rates the eight candidates module by module; here, a row or column is one long.
 */
final class QrMasks {
  private static final int BLOCK_PENALTY = 3;
  private static final int FINDER_PENALTY = 40;
  private static final int BALANCE_PENALTY = 10;

  /** By size and mask: the modules that differ from mask 0, which do not depend on the text. */
  private static final Map<Integer, long[][]> DIFFERENCES = new ConcurrentHashMap<>();

  /** The table costs as much as 670 codes, which the first buyer should not wait for. */
  static final int TICKETS_BEFORE_TABLE = 1_000;

  private static final AtomicLong TICKETS = new AtomicLong();
  private static volatile @Nullable QrDigitTable ticketTable;

  private QrMasks() {}

  static ByteMatrix encode(String text) throws WriterException {
    if (TicketCode.isWellFormed(text)) {
      return withBestMask(text, ticketLines(text));
    }
    ByteMatrix modules = encode(text, 0);
    return modules.getWidth() < Long.SIZE
        ? withBestMask(text, toRowsAndColumns(modules))
        : Encoder.encode(text, ErrorCorrectionLevel.M).getMatrix();
  }

  private static long[] ticketLines(String code) throws WriterException {
    if (TICKETS.incrementAndGet() == TICKETS_BEFORE_TABLE) {
      ticketTable = new QrDigitTable(code.length());
    }
    QrDigitTable table = ticketTable;
    return table == null ? linesWithFirstMask(code) : table.encode(code);
  }

  /** The rows, then the columns, of a code with mask 0. */
  static long[] linesWithFirstMask(String text) throws WriterException {
    return toRowsAndColumns(encode(text, 0));
  }

  private static ByteMatrix withBestMask(String text, long[] lines) throws WriterException {
    int size = lines.length / 2;
    long[] best = lines;
    int minPenalty = Integer.MAX_VALUE;
    for (long[] difference : maskDifferences(text, lines)) {
      long[] candidate = xor(lines, difference);
      int penalty = penalty(candidate, size);
      if (penalty < minPenalty) {
        minPenalty = penalty;
        best = candidate;
      }
    }
    ByteMatrix modules = new ByteMatrix(size, size);
    for (int y = 0; y < size; y++) {
      for (int x = 0; x < size; x++) {
        modules.set(x, y, (int) (best[y] >>> x) & 1);
      }
    }
    return modules;
  }

  private static ByteMatrix encode(String text, int mask) throws WriterException {
    return Encoder.encode(
            text, ErrorCorrectionLevel.M, Map.of(EncodeHintType.QR_MASK_PATTERN, mask))
        .getMatrix();
  }

  private static long[][] maskDifferences(String text, long[] lines) throws WriterException {
    long[][] differences = DIFFERENCES.get(lines.length);
    if (differences == null) {
      differences = new long[QRCode.NUM_MASK_PATTERNS][];
      for (int mask = 0; mask < differences.length; mask++) {
        differences[mask] = xor(lines, toRowsAndColumns(encode(text, mask)));
      }
      DIFFERENCES.put(lines.length, differences);
    }
    return differences;
  }

  /** The rows, then the columns; a set bit is a dark module. */
  private static long[] toRowsAndColumns(ByteMatrix modules) {
    int size = modules.getWidth();
    long[] lines = new long[2 * size];
    for (int y = 0; y < size; y++) {
      for (int x = 0; x < size; x++) {
        long bit = modules.get(x, y);
        lines[y] |= bit << x;
        lines[size + x] |= bit << y;
      }
    }
    return lines;
  }

  static long[] xor(long[] first, long[] second) {
    long[] result = new long[first.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = first[i] ^ second[i];
    }
    return result;
  }

  private static int penalty(long[] lines, int size) {
    int penalty = 0;
    for (long line : lines) {
      penalty +=
          runPenalty(sameColourAsNext(line, size)) + FINDER_PENALTY * countFinderPatterns(line);
    }
    int darkCount = Long.bitCount(lines[0]);
    for (int y = 1; y < size; y++) {
      long blocks =
          sameColourAsNext(lines[y], size)
              & sameColourAsNext(lines[y - 1], size)
              & ~(lines[y] ^ lines[y - 1]);
      penalty += BLOCK_PENALTY * Long.bitCount(blocks);
      darkCount += Long.bitCount(lines[y]);
    }
    int total = size * size;
    int stepsOfFivePercent = Math.abs(2 * darkCount - total) * 10 / total;
    return penalty + BALANCE_PENALTY * stepsOfFivePercent;
  }

  /** The modules that have the same colour as the next one. */
  private static long sameColourAsNext(long line, int size) {
    return ~(line ^ (line >>> 1)) & ((1L << (size - 1)) - 1);
  }

  /** A run of five modules costs 3, and each further module 1. */
  private static int runPenalty(long likeNext) {
    long fives = likeNext & (likeNext >>> 1) & (likeNext >>> 2) & (likeNext >>> 3);
    return Long.bitCount(fives) + 2 * Long.bitCount(fives & ~(fives << 1));
  }

  /** Counts the pattern 1011101 with four light modules before or after it. */
  private static int countFinderPatterns(long line) {
    long darkBits = line & (line >>> 2) & (line >>> 3) & (line >>> 4) & (line >>> 6);
    long patterns = darkBits & ~((line >>> 1) | (line >>> 5));
    long darkBefore = (line << 1) | (line << 2) | (line << 3) | (line << 4);
    long darkAfter = (line >>> 7) | (line >>> 8) | (line >>> 9) | (line >>> 10);
    return Long.bitCount(patterns & ~(darkBefore & darkAfter));
  }
}
