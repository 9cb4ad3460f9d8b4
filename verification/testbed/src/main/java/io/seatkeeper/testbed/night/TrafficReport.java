package io.seatkeeper.testbed.night;

import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The traffic from waiting visitors, and the machine that would have been overloaded first.
 *
 * @param gaveUp who closed the page before being called
 */
record TrafficReport(
    List<QueueTrafficModel.Second> seconds, long gaveUp, ClusterCapacityModel machines, int nodes) {

  long peakPerSecond(ToDoubleFunction<QueueTrafficModel.Second> what) {
    return Math.round(seconds.stream().mapToDouble(what).max().orElse(0));
  }

  private long total(ToDoubleFunction<QueueTrafficModel.Second> what) {
    return Math.round(seconds.stream().mapToDouble(what).sum());
  }

  /** Returns null if nothing is overloaded. */
  ClusterCapacityModel.@Nullable Load firstToBreak(boolean cdn) {
    return machines.resourceLoads(seconds, nodes, cdn).stream()
        .filter(load -> load.overSeconds() >= 0)
        .min(Comparator.comparingInt(ClusterCapacityModel.Load::overSeconds))
        .orElse(null);
  }

  String text() {
    return String.format(
        Locale.ROOT,
        """
        %,d looks and %,d pages, each page with a TLS handshake; %,d people gave up waiting
        at most in a second: %,d looks, %,d pages, %,d joins, %,d payments, %.1f Gbit
        without a CDN: %s
        behind a CDN: %s
        """,
        total(QueueTrafficModel.Second::polls),
        total(QueueTrafficModel.Second::pages),
        gaveUp,
        peakPerSecond(QueueTrafficModel.Second::polls),
        peakPerSecond(QueueTrafficModel.Second::pages),
        peakPerSecond(QueueTrafficModel.Second::joins),
        peakPerSecond(QueueTrafficModel.Second::payments),
        peakPerSecond(ClusterCapacityModel::bytesSent) * 8 / 1e9,
        verdict(false),
        verdict(true));
  }

  private String verdict(boolean cdn) {
    String shares =
        machines.resourceLoads(seconds, nodes, cdn).stream()
            .map(load -> String.format(Locale.ROOT, "%s %,.0f %%", load.what(), 100 * load.share()))
            .collect(Collectors.joining(", "));
    ClusterCapacityModel.Load first = firstToBreak(cdn);
    if (first == null) {
      return shares + "\n  nothing breaks";
    }
    long seconds = first.overSeconds() - SimulatedNightEvent.OPENS_BEFORE_MILLIS / 1000;
    return String.format(
        Locale.ROOT,
        "%s\n  first to break: %s, %d:%02d minutes %s the doors open",
        shares,
        first.what(),
        Math.abs(seconds) / 60,
        Math.abs(seconds) % 60,
        seconds < 0 ? "before" : "after");
  }

  private static @Nullable String nameOf(ClusterCapacityModel.@Nullable Load load) {
    return load == null ? null : load.what();
  }

  JsonObject json() {
    return new JsonObject()
        .put("looks", total(QueueTrafficModel.Second::polls))
        .put("pages", total(QueueTrafficModel.Second::pages))
        .put("gaveUp", gaveUp)
        .put("mostLooks", peakPerSecond(QueueTrafficModel.Second::polls))
        .put("mostPages", peakPerSecond(QueueTrafficModel.Second::pages))
        .put("mostJoins", peakPerSecond(QueueTrafficModel.Second::joins))
        .put("mostPayments", peakPerSecond(QueueTrafficModel.Second::payments))
        .put("breaksFirst", nameOf(firstToBreak(false)))
        .put("breaksFirstBehindCdn", nameOf(firstToBreak(true)));
  }
}
