package io.seatkeeper.testsupport.incremental;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Counts tests and summarises their failures. */
final class TestResults implements TestExecutionListener {
  private static final int FIRST_LINES = 15;
  private static final int LAST_LINES = 10;
  private static final int MAX_LETTERS = 2000;
  private static final int MAX_FRAMES = 3;
  private static final String OURS = "io.seatkeeper.";

  private final List<String> failures = new ArrayList<>();
  private final Set<String> reasons = new TreeSet<>();
  private @Nullable TestPlan plan;
  private int passed;
  private int skipped;

  @Override
  public void testPlanExecutionStarted(TestPlan newPlan) {
    plan = newPlan;
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    skipped++;
    reasons.add(reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
      case ABORTED -> {
        skipped++;
        reasons.add(result.getThrowable().map(Throwable::getMessage).orElse("no reason given"));
      }
      case FAILED ->
          failures.add(
              "FAILED "
                  + name(test)
                  + "\n"
                  + result.getThrowable().map(TestResults::describeFailure).orElse(""));
    }
  }

  /** The test's name after those of what is around it, but for the engine's. */
  private String name(TestIdentifier test) {
    List<String> names = new ArrayList<>();
    TestPlan currentPlan = plan;
    for (TestIdentifier current = test; current != null && current.getParentId().isPresent(); ) {
      names.add(current.getDisplayName());
      current = currentPlan == null ? null : currentPlan.getParent(current).orElse(null);
    }
    return String.join(" ", names.reversed());
  }

  private static String describeFailure(Throwable thrown) {
    List<String> lines = new ArrayList<>();
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      String message =
          cause instanceof AssertionError && cause.getMessage() != null
              ? cause.getMessage()
              : cause.toString();
      List<String> messageLines =
          (lines.isEmpty() ? message : "caused by " + message)
              .strip()
              .lines()
              .map(TestResults::truncate)
              .toList();
      int left = messageLines.size() - FIRST_LINES - LAST_LINES;
      if (left > 0) {
        // The reason is at the beginning or at the end.
        lines.addAll(messageLines.subList(0, FIRST_LINES));
        lines.add("… " + left + " more lines …");
        lines.addAll(messageLines.subList(messageLines.size() - LAST_LINES, messageLines.size()));
      } else {
        lines.addAll(messageLines);
      }
      Stream.of(cause.getStackTrace())
          .filter(frame -> frame.getClassName().startsWith(OURS))
          .map(frame -> "at " + frame.getFileName() + ":" + frame.getLineNumber())
          .distinct()
          .limit(MAX_FRAMES)
          .forEach(lines::add);
    }
    return String.join("\n", lines).indent(4).stripTrailing();
  }

  private static String truncate(String line) {
    return line.length() <= MAX_LETTERS ? line : line.substring(0, MAX_LETTERS) + "…";
  }

  boolean allPassed() {
    return failures.isEmpty() && passed > 0;
  }

  boolean isEmpty() {
    return failures.isEmpty() && passed + skipped == 0;
  }

  /** The failures, then the counts. */
  List<String> reportLines(String test, String time) {
    List<String> lines = new ArrayList<>(failures);
    String left =
        skipped == 0 ? "" : ", " + skipped + " skipped (" + String.join("; ", reasons) + ")";
    lines.add(
        test + ": " + passed + " passed, " + failures.size() + " failed" + left + ", in " + time);
    return lines;
  }
}
