package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.seatkeeper.server.metrics.AdmissionStallDetector.Progress;
import io.seatkeeper.server.metrics.WaitingRoomMetrics.Room;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WaitingRoomMetricsTest {
  private static final long DRAW_MILLIS = 120_000;
  private static final Progress DUE = new Progress(true, 10, 20, true, DRAW_MILLIS);

  private final AtomicLong nanos = new AtomicLong();
  private final WaitingRoomMetrics waitingRoomMetrics = new WaitingRoomMetrics(nanos::get);

  private static Room room(String event, long people, Progress door) {
    return new Room(event, new WaitingRoomStatistics(people, 10, 8, 2, 5, 5, 100), door);
  }

  private Map<String, Double> show(String family, Room... rooms) {
    WaitingRoomMetrics.Scrape gathering = new WaitingRoomMetrics.Scrape();
    for (int event = 0; event < rooms.length; event++) {
      gathering.addRoom(event + 1, rooms[event]);
    }
    MetricFamilies families = new MetricFamilies();
    waitingRoomMetrics.export(gathering, families);
    Map<String, Double> shown = new TreeMap<>();
    families.snapshots().stream()
        .filter(known -> known.getMetadata().getName().equals("seatkeeper_room_" + family))
        .flatMap(known -> known.getDataPoints().stream())
        .forEach(point ->
            shown.merge(
                String.valueOf(point.getLabels().get("event")),
                ((GaugeDataPointSnapshot) point).getValue(),
                Double::sum));
    return shown;
  }

  /** How long the door of the only room has stood still, some time after the last look. */
  private double still(long afterSeconds, Progress door) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(afterSeconds));
    return show("door_still_seconds", room("show", 100, door)).getOrDefault("show", -1.0);
  }

  @Test
  void shouldShowNothingWhereNoRoomIsOn() {
    assertThat(show("people")).isEmpty();
  }

  @Test
  void shouldNameTheRoomsThatMostPeopleJoinedAndAddUpTheRest() {
    Room[] rooms = new Room[60];
    for (int number = 0; number < rooms.length; number++) {
      rooms[number] = room("e" + number, number, DUE);
    }

    Map<String, Double> people = show("people", rooms);

    assertThat(people)
        .hasSize(WaitingRoomMetrics.MAX_NAMED + 1)
        .containsEntry("e59", 59.0)
        .containsEntry("other", 45.0)
        .doesNotContainKey("e9");
  }

  @Test
  void shouldCountAnEventNamedLikeTheRestAmongTheRest() {
    assertThat(show("people", room("other", 7, DUE), room("show", 3, DUE)))
        .isEqualTo(Map.of("other", 7.0, "show", 3.0));
  }

  @Test
  void shouldCountTheSecondsSinceAdmissionAdvanced() {
    Progress moved = new Progress(true, 11, 20, true, DRAW_MILLIS);

    assertThat(List.of(still(0, DUE), still(40, DUE), still(30, DUE), still(5, moved)))
        .containsExactly(0.0, 40.0, 70.0, 0.0);
    assertThat(still(6, moved)).isEqualTo(6);
  }

  @Test
  void shouldNotCountWhileAdmissionNeedNotAdvance() {
    Progress idle = new Progress(false, 10, 20, true, DRAW_MILLIS);
    still(0, DUE);

    assertThat(List.of(still(50, idle), still(50, idle), still(50, DUE), still(9, DUE)))
        .containsExactly(0.0, 0.0, 0.0, 9.0);
  }

  @Test
  void shouldAllowTimeForTheDrawBeforeReportingAStall() {
    Progress drawing = new Progress(true, 0, 0, false, DRAW_MILLIS);
    still(0, drawing);

    assertThat(still(120, drawing)).isZero();
    assertThat(still(70, drawing)).isEqualTo(70);
  }
}
