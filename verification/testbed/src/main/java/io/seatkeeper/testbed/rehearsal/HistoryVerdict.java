package io.seatkeeper.testbed.rehearsal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The result of checking a sale's histories.
 *
 * @param linearizable whether every object's history can have happened one request after another
 * @param sessionsHold whether everybody saw what they had written, and nothing older than before
 * @param operations how many requests were looked at
 * @param objects of how many objects
 * @param clashes what does not fit together, a sentence or two each
 */
public record HistoryVerdict(
    boolean linearizable,
    boolean sessionsHold,
    long operations,
    long objects,
    List<String> clashes) {
  public HistoryVerdict {
    clashes = List.copyOf(clashes);
  }

  boolean ok() {
    return linearizable && sessionsHold;
  }

  @FunctionalInterface
  public interface Check {
    HistoryVerdict check(List<Path> histories) throws IOException;
  }
}
