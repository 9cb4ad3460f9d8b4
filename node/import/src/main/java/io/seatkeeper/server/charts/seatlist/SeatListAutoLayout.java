package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.Drawing.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Computes map positions for a venue of which only the names are known. Rows and sections go one
 * behind another; sections named left, middle and right go side by side.
 */
final class SeatListAutoLayout {
  /** Between neighbours, and between rows, on the grid of the layout. */
  static final int PITCH = 20;

  private static final int AISLE = 60;

  /** More sections than this do not stand behind each other, as those of a theatre do. */
  private static final int MAX_BEHIND = 6;

  private static final Pattern BETWEEN = Pattern.compile("[^\\p{L}\\p{N}]+");
  private static final Set<String> LEFT =
      Set.of("left", "links", "gauche", "izquierda", "sinistra", "l");
  private static final Set<String> MIDDLE =
      Set.of("middle", "center", "centre", "mitte", "milieu", "centro", "m", "c");
  private static final Set<String> RIGHT =
      Set.of("right", "rechts", "droite", "derecha", "destra", "r");

  /** Names as people count: 2 before 10, Z before AA. Names that differ at all are two. */
  static final Comparator<String> NATURAL_ORDER =
      ((Comparator<String>) SeatListAutoLayout::compareNaturally)
          .thenComparing(Comparator.naturalOrder());

  private SeatListAutoLayout() {}

  /**
   * A block of places.
   *
   * @param width of its longest row, in places
   * @param height in rows
   */
  record Block(String name, int width, int height) {}

  private static int compareNaturally(String first, String other) {
    if (isPlainNumber(first) && isPlainNumber(other)) {
      return first.length() == other.length()
          ? first.compareTo(other)
          : Integer.compare(first.length(), other.length());
    }
    if (first.isEmpty() || other.isEmpty()) {
      boolean isNumber = isNumber(first, 0) || isNumber(other, 0);
      return isNumber
          ? Boolean.compare(first.isEmpty(), other.isEmpty())
          : Boolean.compare(other.isEmpty(), first.isEmpty());
    }
    int at = 0;
    int otherAt = 0;
    while (at < first.length() && otherAt < other.length()) {
      int end = endOfPart(first, at);
      int otherEnd = endOfPart(other, otherAt);
      int order = compareNaturally(first, at, end, other, otherAt, otherEnd);
      if (order != 0) {
        return order;
      }
      at = end;
      otherAt = otherEnd;
    }
    return Boolean.compare(at < first.length(), otherAt < other.length());
  }

  /** Compares a part of a name, which is all digits or has none: numbers come first. */
  private static int compareNaturally(
      String first, int at, int end, String other, int otherAt, int otherEnd) {
    if (isNumber(first, at) != isNumber(other, otherAt)) {
      return isNumber(first, at) ? -1 : 1;
    }
    int from = isNumber(first, at) ? skipLeadingZeros(first, at, end) : at;
    int otherFrom = isNumber(other, otherAt) ? skipLeadingZeros(other, otherAt, otherEnd) : otherAt;
    int order = Integer.compare(end - from, otherEnd - otherFrom);
    return order != 0 || first.regionMatches(from, other, otherFrom, end - from)
        ? order
        : first.substring(from, end).compareToIgnoreCase(other.substring(otherFrom, otherEnd));
  }

  private static int endOfPart(String text, int start) {
    int end = start + 1;
    while (end < text.length() && isPlainDigit(text, end) == isPlainDigit(text, start)) {
      end++;
    }
    return end;
  }

  private static int skipLeadingZeros(String text, int start, int end) {
    int from = start;
    while (from < end - 1 && text.charAt(from) == '0') {
      from++;
    }
    return from;
  }

  private static boolean isPlainDigit(String text, int at) {
    return text.charAt(at) >= '0' && text.charAt(at) <= '9';
  }

  private static boolean isNumber(String text, int at) {
    return at < text.length() && Character.isDigit(text.charAt(at));
  }

  /** Most rows and seats are: digits, and no zero in front. */
  private static boolean isPlainNumber(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < (i == 0 ? '1' : '0') || text.charAt(i) > '9') {
        return false;
      }
    }
    return !text.isEmpty();
  }

  /** The upper left corner of each block, by name. */
  static Map<String, Position> placeBlocks(List<Block> blocks) {
    Map<String, Position> corners = new LinkedHashMap<>();
    int top = 0;
    for (List<Block> band : groupSideBySide(blocks)) {
      int width =
          band.stream().mapToInt(SeatListAutoLayout::blockWidth).sum() + AISLE * (band.size() - 1);
      int left = -width / 2;
      for (Block block : band) {
        corners.put(block.name(), new Position(left, top));
        left += blockWidth(block) + AISLE;
      }
      top += band.stream().mapToInt(Block::height).max().orElse(0) * PITCH + AISLE;
    }
    return corners;
  }

  private static int blockWidth(Block block) {
    return (block.width() - 1) * PITCH;
  }

  /** Blocks side by side, those nearest to the stage first. */
  private static List<List<Block>> groupSideBySide(List<Block> blocks) {
    Map<String, List<Block>> byName = new LinkedHashMap<>();
    for (Block block : blocks) {
      byName.computeIfAbsent(withoutSide(block.name()), _ -> new ArrayList<>()).add(block);
    }
    if (byName.size() <= MAX_BEHIND) {
      byName.values().forEach(band -> band.sort(Comparator.comparingInt(SeatListAutoLayout::side)));
      return List.copyOf(byName.values());
    }
    List<List<Block>> bands = new ArrayList<>();
    int perRow = (int) Math.ceil(Math.sqrt(blocks.size()));
    for (int from = 0; from < blocks.size(); from += perRow) {
      bands.add(blocks.subList(from, Math.min(blocks.size(), from + perRow)));
    }
    return bands;
  }

  private static String withoutSide(String name) {
    List<String> words = new ArrayList<>(words(name));
    words.removeIf(word -> sideOf(word) != 0);
    return String.join(" ", words);
  }

  private static int side(Block block) {
    int side = 0;
    for (String word : words(block.name())) {
      side = sideOf(word) == 0 ? side : sideOf(word);
    }
    return side;
  }

  private static List<String> words(String name) {
    return BETWEEN.splitAsStream(name.toLowerCase(Locale.ROOT)).toList();
  }

  /** 1 to 3 from left to right; 0 for a word that says no side. */
  private static int sideOf(String word) {
    return LEFT.contains(word) ? 1 : MIDDLE.contains(word) ? 2 : RIGHT.contains(word) ? 3 : 0;
  }
}
