package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.CommandException;
import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.testbed.cluster.ClusterStatusFormatter;
import io.seatkeeper.testbed.cluster.FsyncProbe;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.LocalClusterStatus;
import io.seatkeeper.testbed.cluster.NodeKillSchedule;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleOptions;
import io.seatkeeper.testbed.load.SaleConsistencyCount;
import io.seatkeeper.testbed.load.SaleProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A demo run on a cluster: sells one event per shard concurrently while nodes are killed. */
final class ClusterDemo {
  private static final String CHART = "demo";
  private static final int EVENTS_TRIED = 1_000;
  private static final long REDRAW_MILLIS = 200;
  private static final long SLACK_SECONDS = 3_600;

  private final byte[] drawing;
  private final Options options;
  private final LocalCluster cluster;
  private final NodeKillSchedule schedule;
  private final TerminalDisplay terminalDisplay;
  private @Nullable Killed killed;
  private int turn;
  private long kills;
  private boolean quit;

  /**
   * What to show.
   *
   * @param seconds how long selling out should take, or the most it may take when it exits then
   * @param exitWhenSoldOut whether to sell as fast as possible and then end
   * @param killEverySeconds how often a node is killed; 0 for never
   * @param seed of which one
   * @param history the file for what the fans asked and saw; null for none
   * @param waitingRoom whether everybody comes through one
   */
  record Options(
      int fans,
      int shards,
      long seconds,
      boolean exitWhenSoldOut,
      long killEverySeconds,
      long seed,
      @Nullable Path history,
      boolean waitingRoom) {}

  /**
   * Where to show it.
   *
   * @param port where HAProxy answers, the nodes behind it
   * @param data where the cluster keeps everything; null for a temporary folder
   */
  record Place(int nodes, int port, @Nullable Path data) {}

  /** A node that was killed and is not back yet. */
  private record Killed(String name, long pid, long nanos) {}

  /** Keys somebody types. */
  @FunctionalInterface
  interface Keys {
    /** Waits for the next one, in lower case; 0 when the time passes without one. */
    char next(long millis) throws InterruptedException;
  }

  /** A demonstration on a cluster that was started. */
  ClusterDemo(
      byte[] drawing, Options options, LocalCluster cluster, TerminalDisplay terminalDisplay) {
    this.drawing = drawing;
    this.options = options;
    this.cluster = cluster;
    this.terminalDisplay = terminalDisplay;
    this.schedule =
        new NodeKillSchedule(TimeUnit.SECONDS.toMillis(options.killEverySeconds()), options.seed());
  }

  /**
   * Starts a cluster and runs a demonstration on it to its end.
   *
   * @param drawing the house
   * @return the exit code
   */
  static int run(byte[] drawing, Options options, Place place) throws InterruptedException {
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      TemporaryFolder temporary = cleanup.add(TemporaryFolder.create("seatkeeper-demo-"));
      Path folder = place.data() == null ? temporary.path() : place.data().toAbsolutePath();
      LocalCluster cluster =
          cleanup.add(
              LocalCluster.in(
                  new LocalCluster.Options(
                      place.nodes(), options.shards(), true, place.port(), folder),
                  System.out::println));
      TerminalDisplay terminalDisplay =
          new TerminalDisplay(System.out, TerminalKeyReader.onTerminal());
      terminalDisplay.say(
          String.format(
              Locale.ROOT,
              "Starting %d nodes ... (their disk makes %,d small writes a second durable)",
              place.nodes(),
              FsyncProbe.durableWritesPerSecond(temporary.path())));
      cluster.start();
      try (TerminalKeyReader keys = TerminalKeyReader.read()) {
        return new ClusterDemo(drawing, options, cluster, terminalDisplay).sell(keys::next);
      }
    } catch (OnSaleException | IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Creates the events and sells them.
   *
   * @return the exit code
   * @throws OnSaleException when the events cannot be created, sold or counted
   */
  int sell(Keys keys) throws OnSaleException, IOException, InterruptedException {
    String key = cluster.secretKey();
    List<String> events = createEvents(key);
    OnSaleOptions sale =
        new OnSaleOptions(
            cluster.urls(),
            events.getFirst(),
            key,
            options.fans(),
            options.exitWhenSoldOut() ? options.seconds() : options.seconds() + SLACK_SECONDS,
            options.exitWhenSoldOut() ? 0 : options.seconds(),
            options.waitingRoom() ? DemoWaitingRoom.CONNECTIONS : OnSaleOptions.ONE_EACH,
            1,
            options.history());
    try (MultiEventLoadRun multiEventLoadRun = MultiEventLoadRun.open(sale, events)) {
      for (String event : events) {
        terminalDisplay.say(
            "Watch it sell out: "
                + cluster.front()
                + "/e/"
                + event
                + "#fans="
                + options.fans() / events.size());
      }
      if (options.waitingRoom()) {
        terminalDisplay.say(DemoWaitingRoom.invitation(options.fans()));
      }
      MultiEventLoadRun.Result result = watch(multiEventLoadRun, keys);
      LoadReport report = result.total();
      if (options.exitWhenSoldOut()) {
        report = report.demandingAll();
      }
      terminalDisplay.say(LoadReportFormatter.of(report));
      if (events.size() > 1) {
        terminalDisplay.say(LoadReportFormatter.byEvent(result.byEvent()));
      }
      terminalDisplay.say("  nodes killed: " + kills);
      if (options.exitWhenSoldOut()) {
        terminalDisplay.say(report.jsonWith("kills", kills));
      } else if (!quit) {
        terminalDisplay.say(
            "The cluster keeps serving " + cluster.front() + "/e/" + events.getFirst());
        terminalDisplay.say("k kills the leader of a shard, q quits.");
        keepServing(multiEventLoadRun, keys);
      }
      return report.ok() ? ExitCode.WELL : ExitCode.NOT_VERIFIED;
    }
  }

  /** An event a shard: {@code demo-1} and so on, or the next free names in used data. */
  private List<String> createEvents(String key) throws OnSaleException, InterruptedException {
    List<String> events = new ArrayList<>();
    try (EventSetup setup = new EventSetup(cluster.urls(), key)) {
      setup.importDrawing(CHART, drawing);
      for (int number = 1; number <= EVENTS_TRIED && events.size() < options.shards(); number++) {
        String event = CHART + "-" + number;
        if (setup.createEvent(event, CHART, "Demo night " + number, options.waitingRoom())) {
          events.add(event);
        }
      }
      if (events.size() < options.shards()) {
        throw new OnSaleException("The folder holds too many demo events. Use another one.");
      }
      for (String event : events) {
        setup.awaitEverywhere(event);
        if (options.waitingRoom()) {
          DemoWaitingRoom.open(setup, event, options.exitWhenSoldOut());
        }
      }
    }
    return events;
  }

  /** Shows the sales until they have been counted, doing what keys and the plan say. */
  private MultiEventLoadRun.Result watch(MultiEventLoadRun multiEventLoadRun, Keys keys)
      throws OnSaleException, InterruptedException {
    CompletableFuture<MultiEventLoadRun.Result> result = multiEventLoadRun.start();
    String help = "k kills the leader of a shard   q quits";
    while (!result.isDone()) {
      SaleProgress progress = multiEventLoadRun.progress();
      terminalDisplay.show(
          progress, options.fans(), ClusterStatusFormatter.lines(cluster.view()), help);
      boolean selling = progress.free() + progress.held() > 0;
      act(keys.next(REDRAW_MILLIS), multiEventLoadRun);
      int due =
          selling && !quit ? schedule.due(progress.elapsedMillis(), cluster.urls().size()) : -1;
      if (due >= 0) {
        kill(cluster.view().members().get(due), "");
      }
      if (quit) {
        multiEventLoadRun.stop();
      }
    }
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw new OnSaleException("The sale broke off: " + e.getCause(), e);
    }
  }

  private void keepServing(MultiEventLoadRun multiEventLoadRun, Keys keys)
      throws OnSaleException, InterruptedException {
    while (!quit) {
      act(keys.next(REDRAW_MILLIS), multiEventLoadRun);
    }
  }

  private void act(char key, MultiEventLoadRun multiEventLoadRun)
      throws OnSaleException, InterruptedException {
    if (key == 'q') {
      quit = true;
    } else if (key == 'k') {
      killLeader();
    }
    Killed gone = killed;
    if (gone == null) {
      return;
    }
    Optional<LocalClusterStatus.Member> member = cluster.view().member(gone.name());
    boolean back =
        member.filter(m -> m.health().ready() && m.process().pid() != gone.pid()).isPresent();
    if (back) {
      killed = null;
      tellBack(gone, multiEventLoadRun);
    }
  }

  /** Kills whoever leads a shard, of each shard in turn. */
  private void killLeader() {
    List<String> shards = cluster.view().shards();
    for (int tried = 0; tried < shards.size(); tried++) {
      String shard = shards.get(turn++ % shards.size());
      Optional<LocalClusterStatus.Member> leader = cluster.view().leader(shard);
      if (leader.isPresent() && kill(leader.get(), ", which led " + shard + ",")) {
        return;
      }
    }
  }

  private boolean kill(LocalClusterStatus.Member member, String which) {
    long pid = cluster.supervisor(member.name()).kill();
    if (pid == 0) {
      return false;
    }
    kills++;
    killed = new Killed(member.name(), pid, System.nanoTime());
    terminalDisplay.say(
        "Killed " + member.name() + which + " process " + pid + ", with SIGKILL. It starts again.");
    return true;
  }

  private void tellBack(Killed gone, MultiEventLoadRun multiEventLoadRun)
      throws OnSaleException, InterruptedException {
    double seconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - gone.nanos()) / 1000.0;
    if (options.killEverySeconds() > 0) {
      terminalDisplay.say(
          String.format(Locale.ROOT, "%s is back after %.1f s.", gone.name(), seconds));
      return;
    }
    SaleConsistencyCount count = multiEventLoadRun.check();
    terminalDisplay.say(
        String.format(
            Locale.ROOT,
            "%s is back after %.1f s: %,d orders acknowledged so far, %,d of them lost, %,d seats"
                + " sold twice: %s.",
            gone.name(),
            seconds,
            count.acknowledged(),
            count.lostAcks(),
            count.doubleSold(),
            count.ok() ? "every sale is still there" : "NOT WELL"));
    count.faults().forEach(fault -> terminalDisplay.say("  - " + fault));
  }
}
