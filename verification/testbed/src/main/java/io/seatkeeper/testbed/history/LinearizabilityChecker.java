package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.ObjectHistoryCheck.Finding;
import io.seatkeeper.testbed.history.ObjectHistoryCheck.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether histories are linearizable: whether every change could have taken effect at a
 * single moment, one after another. {@code docs/internals/testing.md} describes what is and is not
 * checked.
 */
public final class LinearizabilityChecker {
  private static final int MAX_CLASHES = 100;

  private final LinearizationSearch.Bounds bounds;
  private final List<String> clashes = new ArrayList<>();
  private long clashCount;
  private boolean linearizable = true;
  private boolean sessionsHold = true;
  private long operations;
  private long objects;
  private long undecided;

  private LinearizabilityChecker(LinearizationSearch.Bounds bounds) {
    this.bounds = bounds;
  }

  /**
   * Checks histories, each by itself.
   *
   * @throws HistoryException when one cannot be read, or is incomplete
   */
  public static LinearizabilityResult check(List<Path> files) throws HistoryException {
    return check(files, LinearizationSearch.Bounds.DEFAULT);
  }

  static LinearizabilityResult check(List<Path> files, LinearizationSearch.Bounds bounds)
      throws HistoryException {
    LinearizabilityChecker checker = new LinearizabilityChecker(bounds);
    for (Path file : files) {
      checker.check(HistoryFile.read(file), files.size() > 1);
    }
    return checker.verdict();
  }

  private void check(HistoryFile file, boolean naming) {
    ViolationFormatter violationFormatter = new ViolationFormatter(file, naming);
    TokenLifetimes lifetimes = new TokenLifetimes(file);
    List<ObjectHistory> places = HistoryPartitioner.partition(file, lifetimes);
    operations += file.entries().size();
    objects += places.size();
    for (String clash : TokenExpiryCheck.findViolations(lifetimes, violationFormatter)) {
      linearizable = false;
      reportViolation(clash);
    }
    List<Finding> findings =
        places.parallelStream()
            .map(place -> new ObjectHistoryCheck(place, bounds, violationFormatter).findViolation())
            .toList();
    findings.stream().filter(finding -> finding.kind() != Kind.WELL).forEach(this::addFinding);
  }

  private void addFinding(Finding finding) {
    switch (finding.kind()) {
      case WELL -> {
        // Nothing to say.
      }
      case NOT_LINEARIZABLE -> linearizable = false;
      case SESSION_BROKEN -> sessionsHold = false;
      case UNDECIDED -> {
        undecided++;
        linearizable = false;
        sessionsHold = false;
      }
    }
    reportViolation(finding.sentence());
  }

  private void reportViolation(String clash) {
    clashCount++;
    if (clashes.size() < MAX_CLASHES) {
      clashes.add(clash);
    }
  }

  private LinearizabilityResult verdict() {
    if (clashCount > clashes.size()) {
      clashes.add("and " + (clashCount - clashes.size()) + " more");
    }
    return new LinearizabilityResult(
        linearizable, sessionsHold, operations, objects, undecided, clashes);
  }
}
