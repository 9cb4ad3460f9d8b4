package io.seatkeeper.server.charts;

import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;

/**
 * Removes and reports the features that a cluster cannot store until its upgrade is finished.
 *
 * <p>A chart with any of them would be rejected entirely.
 */
final class UnsupportedChartFeatureFilter {
  private final boolean keepsDisplayed;
  private final boolean keepsViews;
  private boolean lostDisplayed;
  private boolean lostCompanions;
  private boolean lostViews;
  private boolean lostCorners;

  /**
   * @param behaviour the behaviour version that every shard has
   */
  UnsupportedChartFeatureFilter(int behaviour) {
    this.keepsDisplayed = VersionedFeature.DISPLAYED_LABELS.isEnabledAt(behaviour);
    this.keepsViews = VersionedFeature.RESTRICTED_VIEW.isEnabledAt(behaviour);
  }

  /** Returns the label shown to buyers; empty to show the label itself. */
  String filterDisplayedLabel(String label, String displayed) {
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

  void reportOmissions(ImportErrors errors) {
    if (lostDisplayed) {
      errors.addNote(
          "Displayed labels were left out because the cluster's upgrade is not finished: tickets"
              + " and pages show the labels that the API uses.");
    }
    if (lostCompanions) {
      errors.addNote(
          "Companion seats became ordinary seats because the cluster's upgrade is not finished:"
              + " import the drawing again afterwards.");
    }
    if (lostViews) {
      errors.addNote(
          "Restricted views are not shown to buyers because the cluster's upgrade is not finished:"
              + " import the drawing again afterwards.");
    }
    if (lostCorners) {
      errors.addNote(
          "Shapes became rectangles because the cluster's upgrade is not finished: import the"
              + " drawing again afterwards.");
    }
  }
}
