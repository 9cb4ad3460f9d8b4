package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.state.InventoryCounts;
import io.seatkeeper.server.metrics.EventMetrics.Inventory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventMetricsTest {
  private static final int MANY = 2_000;

  private final AtomicLong nanos = new AtomicLong();
  private final EventMetrics eventMetrics = new EventMetrics(nanos::get);
  private int events = 2;

  @Test
  void shouldCountPlacesByWhatHappenedToThem() {
    eventMetrics.onEntry(1, 1, 1, List.of(change(1, Reason.HELD, 2), change(1, Reason.BOOKED, 3)));
    eventMetrics.onEntry(
        2, 1, 1, List.of(change(1, Reason.EXPIRED, 1), change(2, Reason.RELEASED, 1)));
    eventMetrics.recordRejection(2);

    assertThat(counters("event_holds")).containsEntry("e1", 2.0).containsEntry("e2", 0.0);
    assertThat(counters("event_bookings")).containsEntry("e1", 3.0);
    assertThat(counters("event_expiries")).containsEntry("e1", 1.0);
    assertThat(counters("event_refusals")).containsEntry("e2", 1.0).containsEntry("other", 0.0);
  }

  @Test
  void shouldCountThrottledRequestsPerNodeAndPerKnownEvent() {
    eventMetrics.recordThrottled(2);
    eventMetrics.recordThrottled(EventMetrics.UNKNOWN);

    assertThat(counters("event_asked_to_wait"))
        .containsOnly(Map.entry("e1", 0.0), Map.entry("e2", 1.0), Map.entry("other", 0.0));
    assertThat(total("asked_to_wait")).isEqualTo(2);
  }

  @Test
  void shouldKeepTheTotalsOfEventsThatAreGone() {
    eventMetrics.onEntry(1, 1, 1, List.of(change(1, Reason.HELD, 2), change(9, Reason.HELD, 3)));
    eventMetrics.onEntry(
        2, 1, 1, List.of(change(9, Reason.BOOKED, 2), change(9, Reason.EXPIRED, 1)));

    assertThat(counters("event_holds")).doesNotContainKey("e9");
    assertThat(total("places_held")).isEqualTo(5);
    assertThat(total("places_booked")).isEqualTo(2);
    assertThat(total("places_expired")).isEqualTo(1);
  }

  @Test
  void shouldShowThePlacesLeftForThePublic() {
    events = 52;

    assertThat(onSale("e1", "free")).isEqualTo(1);
    assertThat(onSale("e1", "held")).isEqualTo(2);
    assertThat(onSale("other", "held")).isEqualTo(2 * 2);
  }

  private double onSale(String event, String status) {
    return points("event_on_sale").stream()
        .filter(point -> event.equals(point.getLabels().get("event")))
        .filter(point -> status.equals(point.getLabels().get("status")))
        .mapToDouble(point -> ((GaugeDataPointSnapshot) point).getValue())
        .sum();
  }

  private double total(String family) {
    return ((CounterDataPointSnapshot) points(family).getFirst()).getValue();
  }

  @Test
  void shouldKeepTheNumberOfSeriesBoundedWhateverHappens() {
    events = MANY;
    for (int round = 0; round < 5; round++) {
      for (int event = 1; event <= MANY; event++) {
        hold(event, 1 + event * round % 7);
        eventMetrics.recordRejection(event);
      }
      pass(60);
      Map<String, Double> holds = counters("event_holds");
      assertThat(holds).hasSize(EventMetrics.MAX_NAMED + 1).containsKey("other");
    }
    assertThat(points("event_objects")).hasSize(5 * (EventMetrics.MAX_NAMED + 1));
    assertThat(points("event_refusals")).hasSize(EventMetrics.MAX_NAMED + 1);
  }

  @Test
  void shouldGiveTheBusiestTheirOwnCountersAndCountNothingTwice() {
    events = 100;
    IntStream.rangeClosed(1, 100).forEach(event -> hold(event, 1));
    Map<String, Double> before = counters("event_holds");
    assertThat(before).containsEntry("other", 50.0).doesNotContainKey("e100");

    for (int times = 0; times < 50; times++) {
      hold(100, 1);
    }
    Map<String, Double> ranked = counters("event_holds");
    hold(100, 7);

    assertThat(ranked).containsEntry("e100", 0.0).containsEntry("other", 100.0);
    assertThat(counters("event_holds")).containsEntry("e100", 7.0).containsEntry("other", 100.0);
  }

  @Test
  void shouldNotSwapEventsThatAreAboutAsBusy() {
    events = 51;
    IntStream.rangeClosed(1, 51).forEach(event -> hold(event, 1));
    Map<String, Double> before = counters("event_holds");

    hold(51, 1);

    assertThat(counters("event_holds")).containsOnlyKeys(before.keySet());
  }

  @Test
  void shouldEvictEventsThatAreGone() {
    hold(1, 1);
    hold(9, 5);

    assertThat(counters("event_holds")).containsOnlyKeys("e1", "e2", "other");
  }

  @Test
  void shouldNotConfuseAnEventOfThatNameWithTheRest() {
    hold(1, 1);
    hold(7, 4);
    EventMetrics.Scrape gathering = new EventMetrics.Scrape();
    gathering.addEvent(1, "e1", places(new InventoryCounts(1, 0, 0, 0, 0)));
    gathering.addEvent(7, "other", places(new InventoryCounts(2, 0, 0, 0, 0)));
    MetricFamilies families = new MetricFamilies();

    eventMetrics.export(gathering, families);
    hold(7, 2);

    assertThat(counters(families, "event_holds"))
        .containsOnly(Map.entry("e1", 1.0), Map.entry("other", 4.0));
    MetricFamilies later = new MetricFamilies();
    eventMetrics.export(gathering, later);
    assertThat(counters(later, "event_holds")).containsEntry("other", 6.0);
  }

  @Test
  void shouldAddUpThePlacesOfTheRest() {
    events = 60;

    double free =
        points("event_objects").stream()
            .filter(point -> "other".equals(point.getLabels().get("event")))
            .filter(point -> "free".equals(point.getLabels().get("status")))
            .mapToDouble(point -> ((GaugeDataPointSnapshot) point).getValue())
            .sum();

    assertThat(free).isEqualTo(10 * 3);
  }

  private void pass(long seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  private void hold(int event, int places) {
    eventMetrics.onEntry(1, 1, 1, List.of(change(event, Reason.HELD, places)));
  }

  private static ObjectChanged change(int event, Reason reason, int places) {
    return new ObjectChanged(event, 1, 0, reason, "free", "held", true, false, places, 0, 0, 0, "");
  }

  /** Half of the free ones belong to a channel. */
  private static Inventory places(InventoryCounts counts) {
    return new Inventory(counts, new PublicSaleInventory(counts.free() / 2, counts.held()), 0);
  }

  private List<? extends DataPointSnapshot> points(String family) {
    EventMetrics.Scrape gathering = new EventMetrics.Scrape();
    for (int event = 1; event <= events; event++) {
      gathering.addEvent(event, "e" + event, places(new InventoryCounts(3, 2, 1, 0, 0)));
    }
    MetricFamilies families = new MetricFamilies();
    eventMetrics.export(gathering, families);
    return points(families, family);
  }

  private static List<? extends DataPointSnapshot> points(MetricFamilies families, String family) {
    return families.snapshots().stream()
        .filter(known -> known.getMetadata().getName().equals("seatkeeper_" + family))
        .map(MetricSnapshot::getDataPoints)
        .findFirst()
        .orElseThrow();
  }

  private Map<String, Double> counters(String family) {
    return byEvent(points(family));
  }

  private static Map<String, Double> counters(MetricFamilies families, String family) {
    return byEvent(points(families, family));
  }

  private static Map<String, Double> byEvent(List<? extends DataPointSnapshot> points) {
    Map<String, Double> counts = new TreeMap<>();
    for (DataPointSnapshot point : points) {
      counts.put(point.getLabels().get("event"), ((CounterDataPointSnapshot) point).getValue());
    }
    return counts;
  }
}
