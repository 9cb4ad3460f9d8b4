package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.server.problem.Problems;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A consumer's position in a workspace's change feed: one position in the catalogue's documents,
 * then one per event shard. Its size does not grow with the number of events.
 *
 * @param incarnation the history that it belongs to; a restored backup begins another
 */
public record ChangeFeedCursor(long incarnation, List<Position> positions) {
  private static final int RADIX = 36;

  public ChangeFeedCursor {
    positions = List.copyOf(positions);
  }

  /**
   * A position in one change source. All changes up to it have been read.
   *
   * @param index of a log entry, or the revision of a document
   * @param event the number of an event that the entry changed; 0 for documents
   * @param version of that event, or the number of a scan
   */
  record Position(long index, int event, long version) implements Comparable<Position> {
    static final Position START = before(0);

    private static final Comparator<Position> ORDER =
        Comparator.comparingLong(Position::index)
            .thenComparingInt(Position::event)
            .thenComparingLong(Position::version);

    /** Returns the position just before the changes at an index. */
    static Position before(long index) {
      return new Position(index, 0, 0);
    }

    boolean isAfter(Position other) {
      return compareTo(other) > 0;
    }

    Position max(Position other) {
      return isAfter(other) ? this : other;
    }

    @Override
    public int compareTo(Position other) {
      return ORDER.compare(this, other);
    }
  }

  Position positionOfSource(int source) {
    return source < positions.size() ? positions.get(source) : Position.START;
  }

  /** Keeps its positions in added shards that this node has not opened yet. */
  ChangeFeedCursor advancedTo(List<Position> newPositions) {
    return new ChangeFeedCursor(
        incarnation,
        Stream.concat(newPositions.stream(), positions.stream().skip(newPositions.size()))
            .toList());
  }

  /** Encodes the cursor with letters, digits, dots and dashes. */
  public String encode() {
    StringBuilder text = new StringBuilder(Long.toUnsignedString(incarnation, RADIX));
    for (Position position : positions) {
      text.append('.').append(Long.toString(position.index, RADIX));
      if (position.event != 0 || position.version != 0) {
        text.append('-').append(Long.toString(position.event, RADIX));
        text.append('-').append(Long.toString(position.version, RADIX));
      }
    }
    return text.toString();
  }

  /**
   * Parses the output of {@link #encode}.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is malformed
   */
  public static ChangeFeedCursor parse(String text) {
    String[] parts = text.split("\\.", -1);
    try {
      List<Position> positions =
          Stream.of(parts).skip(1).map(ChangeFeedCursor::parsePosition).toList();
      if (positions.size() >= 2) {
        return new ChangeFeedCursor(Long.parseUnsignedLong(parts[0], RADIX), positions);
      }
    } catch (NumberFormatException _) {
      // Rejected like a text without positions.
    }
    throw Problems.invalidQuery(
        "after",
        "Invalid cursor. Send the unmodified cursor from an earlier response, the word now, or"
            + " no cursor.");
  }

  private static Position parsePosition(String text) {
    String[] numbers = text.split("-", 3);
    long index = Long.parseLong(numbers[0], RADIX);
    if (numbers.length == 1) {
      return Position.before(index);
    }
    long version = numbers.length == 2 ? -1 : Long.parseLong(numbers[2], RADIX);
    if (version < 0) {
      throw new NumberFormatException(text);
    }
    return new Position(index, Integer.parseInt(numbers[1], RADIX), version);
  }

  boolean hasReached(ChangeFeedCursor other) {
    return IntStream.range(0, other.positions.size())
        .noneMatch(source -> other.positions.get(source).isAfter(positionOfSource(source)));
  }
}
