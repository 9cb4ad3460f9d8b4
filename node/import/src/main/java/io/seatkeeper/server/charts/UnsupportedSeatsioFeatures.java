package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.ExampleCollector;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the features of a Seats.io drawing that a chart cannot store. */
final class UnsupportedSeatsioFeatures {
  /** Fields that may be true and say nothing to buyers. */
  private static final Set<String> OF_THE_EDITOR =
      Set.of(
          ("published categoryAccessible labelShown translucent foreground autoRadius smooth"
                  + " accessible disabledBySocialDistancingRules")
              .split(" ", -1));

  private static final int MAX_TOLD = 30;

  private final DrawingCursor cursor;
  private final Map<String, Integer> marks = new LinkedHashMap<>();
  private final Map<String, Integer> things = new LinkedHashMap<>();
  private boolean hasPictures;

  UnsupportedSeatsioFeatures(DrawingCursor cursor) {
    this.cursor = cursor;
  }

  /** Looks at a field of a place that nobody has read. */
  void ofPlace(String field) {
    if (cursor.isTrue() && !OF_THE_EDITOR.contains(field)) {
      count(marks, field);
    }
  }

  /** Looks at a field of a floor or a section that nobody has read. */
  void ofChart(String field) throws IOException {
    if (field.equals("backgroundImage")) {
      background();
    } else if (field.equals("imageObjects")) {
      cursor.array(() -> hasPictures = true);
    } else if (cursor.isArray()) {
      cursor.array(() -> count(things, field));
    }
  }

  private static void count(Map<String, Integer> counts, String field) {
    if (counts.size() < MAX_TOLD || counts.containsKey(field)) {
      counts.merge(field, 1, Integer::sum);
    }
  }

  private void background() throws IOException {
    boolean[] shown = {cursor.isObject()};
    if (shown[0]) {
      cursor.object(
          field -> {
            if (field.equals("showOnRenderedCharts")) {
              shown[0] = cursor.flag();
            }
          });
    }
    hasPictures |= shown[0];
  }

  void tell(ImportErrors errors) {
    if (hasPictures) {
      errors.note("Pictures were left out: the map shows what is for sale, shapes and texts.");
    }
    tell(errors, "Buyers do not see these seat markings", marks);
    tell(errors, "These elements of the drawing were left out", things);
  }

  private static void tell(ImportErrors errors, String what, Map<String, Integer> counts) {
    if (!counts.isEmpty()) {
      errors.note(
          counts.entrySet().stream()
              .map(count -> ExampleCollector.cut(count.getKey()) + " (" + count.getValue() + ")")
              .collect(Collectors.joining(", ", what + ": ", ".")));
    }
  }
}
