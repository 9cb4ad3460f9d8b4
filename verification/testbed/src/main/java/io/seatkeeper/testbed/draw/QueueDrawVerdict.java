package io.seatkeeper.testbed.draw;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The results of a draw's checks, in the order in which they ran. */
final class QueueDrawVerdict {

  private final List<Finding> findings = new ArrayList<>();

  private enum Weight {
    RIGHT("right  "),
    NOTE("note   "),
    WEAK("WEAK   "),
    WRONG("WRONG  ");

    private final String word;

    Weight(String word) {
      this.word = word;
    }
  }

  /** The result of one check, with a one-word name and a message. */
  private record Finding(String check, Weight weight, String message) {

    boolean ok() {
      return weight == Weight.RIGHT || weight == Weight.NOTE;
    }
  }

  void addPass(String check, String message) {
    findings.add(new Finding(check, Weight.RIGHT, message));
  }

  /** Notes a limit of the proof. */
  void addNote(String check, String message) {
    findings.add(new Finding(check, Weight.NOTE, message));
  }

  /** Nothing is wrong, but somebody could have chosen the outcome. */
  void addWeakness(String check, String message) {
    findings.add(new Finding(check, Weight.WEAK, message));
  }

  void addFailure(String check, String message) {
    findings.add(new Finding(check, Weight.WRONG, message));
  }

  boolean ok() {
    return findings.stream().allMatch(Finding::ok);
  }

  String text() {
    StringBuilder text = new StringBuilder();
    findings.forEach(
        finding -> text.append(finding.weight.word).append(finding.message).append('\n'));
    boolean wrong = findings.stream().anyMatch(finding -> finding.weight == Weight.WRONG);
    return text.append(
            wrong
                ? "The draw is NOT RIGHT."
                : ok() ? "The draw is right." : "The draw is NOT PROVED.")
        .toString();
  }

  String json() {
    JsonArray checks = new JsonArray();
    for (Finding finding : findings) {
      checks.add(
          new JsonObject()
              .put("check", finding.check)
              .put("ok", finding.ok())
              .put("weight", finding.weight.name().toLowerCase(Locale.ROOT))
              .put("says", finding.message));
    }
    return new JsonObject().put("ok", ok()).put("checks", checks).encode();
  }
}
