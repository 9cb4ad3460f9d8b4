package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.LoadHttpResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;

/**
 * Records one live map watcher's reads in the history. Each map is recorded as a delta from the
 * previous one, and the first as a delta from an empty venue. The watcher sends the causal token of
 * its last map.
 */
final class SeatMapHistory {
  /** The watcher's number among the buyers. */
  static final int WATCHER = 0;

  private final ClientVenueModel venue;
  private final HistoryRecorder history;
  private final String[] statuses;
  private final SeatMapSnapshot.AreaCount[] areas;
  private String newest = "";

  SeatMapHistory(ClientVenueModel venue, HistoryRecorder history) {
    this.venue = venue;
    this.history = history;
    this.statuses = new String[venue.objectCount()];
    this.areas = new SeatMapSnapshot.AreaCount[venue.objectCount()];
    Arrays.fill(statuses, "free");
    Arrays.fill(areas, new SeatMapSnapshot.AreaCount(0, 0, 0, 0));
  }

  /** The token to bring; empty when there is no history. */
  String causalToken() {
    return newest;
  }

  void recordMap(
      SeatMapSnapshot snapshot, LoadHttpResponse response, long startNanos, long endNanos)
      throws InterruptedException {
    if (!history.isRecording()) {
      return;
    }
    JsonArray saw = new JsonArray();
    for (int object = 0; object < venue.objectCount(); object++) {
      SeatMapSnapshot.AreaCount area = snapshot.areas().get(object);
      String label = venue.label(object);
      if (area == null) {
        String status = snapshot.status(object);
        if (!status.equals(statuses[object])) {
          statuses[object] = status;
          saw.add(new JsonObject().put("label", label).put("status", status));
        }
      } else if (area.held() != areas[object].held() || area.booked() != areas[object].booked()) {
        areas[object] = area;
        saw.add(
            new JsonObject()
                .put("label", label)
                .put("held", area.held())
                .put("booked", area.booked()));
      }
    }
    FinalReply reply =
        new FinalReply(
            FinalReply.Verdict.OK,
            response.status(),
            "",
            "",
            response.causalToken(),
            1,
            startNanos,
            endNanos,
            endNanos - startNanos,
            false);
    history.recordRead(WATCHER, "map", "session", newest, response.causalToken(), saw, reply);
    newest = response.causalToken();
  }
}
