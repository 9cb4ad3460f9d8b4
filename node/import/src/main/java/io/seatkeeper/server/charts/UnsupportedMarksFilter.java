package io.seatkeeper.server.charts;

import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.command.VersionedFeature;
import java.util.List;

/**
 * Leaves out what a cluster cannot store before its upgrade is finished, and says so.
 *
 * <p>A chart with any of it would be refused as a whole.
 */
final class UnsupportedMarksFilter {
  private final boolean keepsDisplayed;
  private final boolean keepsViews;
  private boolean lostDisplayed;
  private boolean lostCompanions;
  private boolean lostViews;
  private boolean lostCorners;

  /**
   * @param behaviour the behaviour version that every shard has
   */
  UnsupportedMarksFilter(int behaviour) {
    this.keepsDisplayed = VersionedFeature.DISPLAYING.isIn(behaviour);
    this.keepsViews = VersionedFeature.RESTRICTED_VIEW.isIn(behaviour);
  }

  /** What buyers read instead of a label, empty for the label. */
  String displayed(String label, String displayed) {
    boolean other = !displayed.isEmpty() && !displayed.equals(label);
    lostDisplayed |= other && !keepsDisplayed;
    return other && keepsDisplayed ? displayed : "";
  }

  boolean companion(boolean drawn) {
    lostCompanions |= drawn && !keepsDisplayed;
    return drawn && keepsDisplayed;
  }

  boolean restrictedView(boolean drawn) {
    lostViews |= drawn && !keepsViews;
    return drawn && keepsViews;
  }

  List<Outline.Point> corners(List<Outline.Point> drawn) {
    lostCorners |= !drawn.isEmpty() && !keepsViews;
    return keepsViews ? drawn : List.of();
  }

  /** Says what was left out. */
  void note(ImportErrors errors) {
    if (lostDisplayed) {
      errors.note(
          "Displayed labels were left out, as they are until the cluster's upgrade is finished:"
              + " tickets and pages show the labels that the API uses.");
    }
    if (lostCompanions) {
      errors.note(
          "Companions' seats became ordinary seats, as they do until the cluster's upgrade is"
              + " finished: import the drawing again then.");
    }
    if (lostViews) {
      errors.note(
          "Buyers are not told of restricted views until the cluster's upgrade is finished: import"
              + " the drawing again then.");
    }
    if (lostCorners) {
      errors.note(
          "Shapes became rectangles, as they do until the cluster's upgrade is finished: import the"
              + " drawing again then.");
    }
  }
}
