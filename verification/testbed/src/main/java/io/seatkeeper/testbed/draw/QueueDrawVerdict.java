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
  private record Finding(String check, Weight weight, String says) {

    boolean ok() {
      return weight == Weight.RIGHT || weight == Weight.NOTE;
    }
  }

  void right(String check, String says) {
    findings.add(new Finding(check, Weight.RIGHT, says));
  }

  /** Notes a limit of the proof. */
  void note(String check, String says) {
    findings.add(new Finding(check, Weight.NOTE, says));
  }

  /** Nothing is wrong, but somebody could have chosen the outcome. */
  void weak(String check, String says) {
    findings.add(new Finding(check, Weight.WEAK, says));
  }

  void wrong(String check, String says) {
    findings.add(new Finding(check, Weight.WRONG, says));
  }

  boolean ok() {
    return findings.stream().allMatch(Finding::ok);
  }

  String text() {
    StringBuilder text = new StringBuilder();
    findings.forEach(finding -> text.append(finding.weight.word).append(finding.says).append('\n'));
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
              .put("says", finding.says));
    }
    return new JsonObject().put("ok", ok()).put("checks", checks).encode();
  }
}
