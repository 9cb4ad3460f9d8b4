package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.LocalNode;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.RegionLinks;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SaleProgress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * A demo run on two cells: each region sells its dates of a tour, while the user cuts the link
 * between them. A cell has one node, so that two cores suffice.
 */
final class RegionsDemo extends ClusterDemo {
  static final List<String> REGIONS = List.of("europe", "america");

  /** The dates of the tour, which alternate between the regions. */
  static final List<String> CITIES = List.of("Berlin", "Chicago", "Lisbon", "Toronto");

  private static final Duration ROUND_TRIP = Duration.ofMillis(80);
  private static final String ROW = "  %-8s %-22s %9s %10s   %s";

  private final RegionLinks links;
  private final List<Region> regions = new ArrayList<>();
  private Link link = Link.UP;
  private long changedNanos;
  private List<Long> bookingsAtCut = List.of();
  private int nextToKill;

  /** A cut or a repair counts once reads across the link confirm it. */
  private enum Link {
    UP,
    CUTTING,
    CUT,
    HEALING
  }

  private record Region(String name, LocalNode node, List<String> events, RemoteReadProbe probe) {
    long bookings(MultiEventLoadRun sale) {
      return sale.progressOf(events).bookings();
    }
  }

  private RegionsDemo(
      byte[] drawing,
      Options options,
      LocalCluster cluster,
      TerminalDisplay display,
      RegionLinks links,
      HttpClient client)
      throws IOException {
    super(drawing, options, cluster, display);
    this.links = links;
    for (int i = 0; i < REGIONS.size(); i++) {
      List<String> events = new ArrayList<>();
      for (int date = i; date < CITIES.size(); date += REGIONS.size()) {
        events.add(eventKey(CITIES.get(date)));
      }
      URI remote = cluster.urls().get((i + 1) % REGIONS.size());
      RemoteReadProbe probe =
          new RemoteReadProbe(client, remote, events.getFirst(), cluster.secretKey());
      regions.add(new Region(REGIONS.get(i), cluster.nodes().get(i), events, probe));
    }
  }

  /** Starts the cells, runs the demo on them and returns the exit code. */
  static int runTour(byte[] drawing, Options options, NodeLauncher launcher, int port)
      throws OnSaleException, IOException, InterruptedException {
    TerminalDisplay display = new TerminalDisplay(System.out, TerminalKeyReader.onTerminal());
    display.println(
        "Starting cells in "
            + String.join(" and ", REGIONS)
            + ", a round trip of "
            + ROUND_TRIP.toMillis()
            + " ms apart ...");
    LocalCluster.Options layout =
        new LocalCluster.Options(REGIONS.size(), 1, false, port, launcher.folder());
    LocalCluster cluster = launcher.cleanup().add(LocalCluster.prepare(layout, display::println));
    RegionLinks links = launcher.cleanup().add(new RegionLinks());
    links.connect(cluster.nodes(), REGIONS, ROUND_TRIP);
    cluster.start();

    try (HttpClient client = NodeReadiness.newHttpClient();
        TerminalKeyReader keys = TerminalKeyReader.start()) {
      return new RegionsDemo(drawing, options, cluster, display, links, client).sell(keys::pollKey);
    }
  }

  private static String eventKey(String city) {
    return city.toLowerCase(Locale.ROOT);
  }

  private Region homeOf(String event) {
    return regions.stream()
        .filter(region -> region.events.contains(event))
        .findFirst()
        .orElseThrow();
  }

  @Override
  String createEvent(EventSetup setup, int number) throws OnSaleException, InterruptedException {
    String city = CITIES.get(number - 1);
    String event = eventKey(city);
    setup.createEventIn(homeOf(event).name, event, CHART, TITLE + ": " + city);
    setup.setPrices(event);
    return event;
  }

  /** The region that sets the demo up, so that the sample orders do not cross the slow link. */
  @Override
  String venueRegion() {
    return REGIONS.getFirst();
  }

  @Override
  List<URI> urlsFor(String event, List<URI> allUrls) {
    return List.of(homeOf(event).node.url());
  }

  @Override
  List<String> statusLines(MultiEventLoadRun sale) {
    List<String> lines = new ArrayList<>();
    lines.add(ROW.formatted("region", "dates", "sold", "hold p50", "from the other region"));
    for (Region region : regions) {
      SaleProgress progress = sale.progressOf(region.events);
      lines.add(
          ROW.formatted(
              region.name,
              String.join(", ", region.events),
              String.format(Locale.ROOT, "%,d", progress.booked()),
              String.format(Locale.ROOT, "%.1f ms", progress.holdP50Millis()),
              region.probe.poll().text()));
    }
    lines.add("  " + String.join(isCut() ? " ───╴ CUT ╶─── " : " ───────────── ", REGIONS));
    return lines;
  }

  @Override
  List<String> keyHelp() {
    return List.of(isCut() ? "c heals the link" : "c cuts the link", "k kills a node", "q quits");
  }

  private boolean isCut() {
    return link == Link.CUTTING || link == Link.CUT;
  }

  @Override
  void handleKey(char key, MultiEventLoadRun sale) {
    if (key != 'c') {
      return;
    }
    if (isCut()) {
      StringJoiner counts =
          new StringJoiner(", ", "Healed the link. Bookings while it was cut: ", ".");
      for (int i = 0; i < regions.size(); i++) {
        Region region = regions.get(i);
        counts.add(
            String.format(
                Locale.ROOT,
                "%,d in %s",
                region.bookings(sale) - bookingsAtCut.get(i),
                region.name));
      }
      links.heal();
      link = Link.HEALING;
      display.println(counts.toString());
    } else {
      links.cut();
      link = Link.CUTTING;
      bookingsAtCut = regions.stream().map(region -> region.bookings(sale)).toList();
      display.println("Cut the link between the regions.");
    }
    changedNanos = System.nanoTime();
  }

  @Override
  void checkNodes(MultiEventLoadRun sale) throws OnSaleException, InterruptedException {
    super.checkNodes(sale);
    if (link == Link.CUTTING && readsConfirmChange()) {
      link = Link.CUT;
      display.println("Neither region reaches the other's events.");
    } else if (link == Link.HEALING && readsConfirmChange()) {
      link = Link.UP;
      reportRecovery("The regions are connected", changedNanos, sale);
    }
  }

  private boolean readsConfirmChange() {
    List<RemoteReadProbe.Result> reads =
        regions.stream().map(region -> region.probe.poll()).toList();
    return reads.stream()
        .allMatch(read -> read.sentNanos() - changedNanos > 0 && read.ok() != isCut());
  }

  /** Kills each region's node in turn. */
  @Override
  void killNode(MultiEventLoadRun sale) {
    Region region = regions.get(nextToKill++ % regions.size());
    cluster
        .status()
        .member(region.node.name())
        .ifPresent(member -> kill(member, ", the only node in " + region.name + ","));
  }
}
