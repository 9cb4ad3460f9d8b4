package io.seatkeeper.core.codec;

import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.StoredChart;

/** The chart and version that an event is pinned to. */
record VersionedChart(String workspace, String chart, int version) {
  static VersionedChart of(EventStateSnapshot event) {
    return new VersionedChart(event.origin().workspace(), event.chart(), event.chartVersion());
  }

  static VersionedChart of(StoredChart chart) {
    return new VersionedChart(chart.workspace(), chart.chart(), chart.version());
  }

  static VersionedChart of(ChartView chart) {
    return new VersionedChart(chart.workspace(), chart.chart(), chart.version());
  }
}
