package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.RunningCluster.Log;
import io.seatkeeper.systemtests.RunningCluster.Place;
import io.seatkeeper.systemtests.lab.Labs;
import io.seatkeeper.testbed.faults.NetworkFaultInjector;
import io.seatkeeper.testbed.faults.PausedProcess;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Three nodes, each on a machine of its own as far as the network goes, sell while cables are cut
 * between them and from them to their buyers.
 */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Timeout(180)
class NetworkCutTest {
  /** A request whose fate is not known is given up sooner than usual: the test waits for it. */
  private static final String SETTINGS = "log:\n  answer-millis: 2000\n";

  private static final GeneratedVenue VENUE = new GeneratedVenue(60, 50, 0, 0, 0);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Twice the longest that a follower waits for its leader. */
  private static final Duration CUT = Duration.ofSeconds(2);

  /** Less than the Raft library keeps a former leader from standing unless it is told otherwise. */
  private static final Duration TWO_LEADERS_LOST = Duration.ofSeconds(6);

  /** By then the system waits for ten seconds or more before it sends again over a connection. */
  private static final Duration LONG_CUT = Duration.ofSeconds(40);

  private static final Duration SOON = Duration.ofSeconds(6);
  private static final Duration BUYERS_WAIT = Duration.ofSeconds(1);
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final int ENOUGH = 10;
  private static final Pattern SHARD_LINE =
      Pattern.compile("^main +n\\d +\\w+ +\\d+ +(\\d+) +([0-9a-f]{16})$", Pattern.MULTILINE);
  private static final int STUBBORN = 4;

  private final ExecutorService asides = Executors.newVirtualThreadPerTaskExecutor();
  private NetworkFaultInjector injector;
  private RunningCluster cluster;
  private ClusterClient client;
  private ClusterClient patientClient;
  private SteadyBuyers buyers;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    injector = Labs.network(3);
    List<Place> places =
        injector.nodes().stream()
            .map(name -> new Place(name, injector.address(name), Labs.on(injector, name)))
            .toList();
    cluster = RunningCluster.start(folder, SETTINGS, places);
    client = new ClusterClient(cluster.urls(), cluster.secretKey(), BUYERS_WAIT);
    patientClient = new ClusterClient(cluster.urls(), cluster.secretKey(), WAIT);
    cluster.putOnSale("night", VENUE);
    cluster.putOnSale("minority", new GeneratedVenue(1, 10, 0, 0, 0));
    buyers = SteadyBuyers.start(client, "night", seats());
    buyers.awaitMore(ENOUGH, TIMEOUT);
  }

  private static List<String> seats() {
    return IntStream.rangeClosed(1, VENUE.rows())
        .boxed()
        .flatMap(
            row -> IntStream.rangeClosed(1, VENUE.seats()).mapToObj(seat -> "R" + row + "-" + seat))
        .toList();
  }

  @AfterAll
  void end() {
    asides.shutdownNow();
    Stream.of(buyers, client, patientClient, cluster, injector)
        .filter(each -> each != null)
        .forEach(NetworkCutTest::close);
  }

  private static void close(AutoCloseable each) {
    try {
      each.close();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Whatever was cut: once it is healed all nodes are the same and have all that was promised. */
  @AfterEach
  void healAndCompare() {
    injector.heal();
    cluster.awaitReady();
    buyers.awaitMore(ENOUGH, TIMEOUT);
    cluster.assertAllRun();
    buyers.whileTheyWait(() -> {
      List<Log> logs = cluster.settled();
      assertThat(logs.stream().map(Log::stateHash).distinct())
          .as("state hashes at one index: %s", logs)
          .hasSize(1);
      cluster.urls().forEach(url -> buyers.assertShownBy(patientClient, url));
    });
  }

  @Test
  @Tag("long")
  void shouldKeepSellingWhileLeaderAndFollowerArePartitioned() {
    String leader = cluster.leader();
    String follower = cluster.others(leader).getFirst();

    injector.cutBothWays(leader, follower);

    assertSellsOnFor(CUT);
  }

  @Test
  @Tag("long")
  void shouldKeepSellingWhileFollowersArePartitioned() {
    List<String> followers = cluster.others(cluster.leader());

    injector.cutBothWays(followers.getFirst(), followers.getLast());

    assertSellsOnFor(CUT);
  }

  @Test
  @Tag("long")
  void shouldKeepSellingWhileAFollowerReceivesNothingFromTheLeader() {
    String leader = cluster.leader();

    injector.cutOneWay(leader, cluster.others(leader).getFirst());

    assertSellsOnFor(CUT);
  }

  @Test
  @Tag("long")
  void shouldKeepSellingWhileTheLeaderReceivesNothingFromAFollower() {
    String leader = cluster.leader();

    injector.cutOneWay(cluster.others(leader).getFirst(), leader);

    assertSellsOnFor(CUT);
  }

  @Test
  @Tag("long")
  void shouldKeepSellingWhileTheLeaderCanSendButNotReceive() {
    String leader = cluster.leader();

    cluster.others(leader).forEach(follower -> injector.cutOneWay(follower, leader));

    assertSellsOnFor(CUT);
  }

  @Test
  @Tag("long")
  void shouldKeepSellingWhileBuyersCannotReachTheLeader() {
    String leader = cluster.leader();
    List<String> others = cluster.others(leader);

    injector.cutClient(leader);

    assertSellsOnFor(CUT);
    for (String node : others) {
      Until.holds(node + " is ready", TIMEOUT, () -> cluster.isReady(node));
    }
  }

  @Test
  void shouldKeepSellingWithoutAnIsolatedLeaderThatAcknowledgesNothing() {
    String old = cluster.leader();
    List<String> majority = cluster.others(old);

    injector.isolate(old);
    List<Stubborn> asked = IntStream.rangeClosed(1, STUBBORN).mapToObj(Stubborn::new).toList();
    List<CompletableFuture<ClusterClient.Answer>> answers =
        asked.stream()
            .map(each -> CompletableFuture.supplyAsync(() -> each.askAt(old), asides))
            .toList();
    String leader = cluster.leaderAmong(majority);
    assertThat(leader).isNotEqualTo(old);
    buyers.awaitMore(ENOUGH, TIMEOUT);

    List<Integer> statuses = answers.stream().map(answer -> answer.join().status()).toList();
    assertThat(statuses).as("what %s answers, isolated", old).isSubsetOf(503, 504);
    assertThat(linearizableRead(old)).isEqualTo(503);
    for (Stubborn each : asked) {
      assertThat(each.statusAt(leader)).isEqualTo("free");
    }
    buyers.awaitMore(ENOUGH, TIMEOUT);

    injector.heal();
    for (Stubborn each : asked) {
      assertThat(each.askAgain().status()).as("%s again, with its key", each).isEqualTo(201);
      assertThat(each.askAgain().status()).as("and again").isEqualTo(201);
    }
  }

  /** Of the two that are left the one with the longer log led a moment ago: it must stand again. */
  @Test
  @Tag("long")
  void shouldResumeSellingSoonWhenTheNextLeaderIsLostToo() throws Exception {
    String first = cluster.leader();
    String second;
    try (PausedProcess _ = PausedProcess.pause(cluster.process(first).pid())) {
      second = cluster.leaderAmong(cluster.others(first));
      buyers.awaitMore(ENOUGH, TIMEOUT);
    }
    buyers.awaitMore(ENOUGH, TIMEOUT);

    injector.isolate(second);

    buyers.awaitMore(ENOUGH, TWO_LEADERS_LOST);
  }

  @Test
  @Tag("long")
  void shouldResumeSellingSoonAfterALongTotalPartition() throws Exception {
    injector.nodes().forEach(injector::isolate);
    Thread.sleep(LONG_CUT);
    injector.heal();

    buyers.awaitMore(ENOUGH, SOON);
  }

  @Test
  @Tag("long")
  void shouldShowOperatorsThatTheNodesAreTheSame() {
    buyers.whileTheyWait(() -> {
      String node = cluster.names().getFirst();
      Until.holds(
          "admin shards shows three nodes at one index, with one hash",
          TIMEOUT,
          () -> {
            Matcher shown = SHARD_LINE.matcher(cluster.admin("shards", node));
            List<MatchResult> lines = shown.results().toList();
            return lines.size() == 3
                && lines.stream().map(line -> line.group(1)).distinct().count() == 1
                && lines.stream().map(line -> line.group(2)).distinct().count() == 1;
          });
    });
  }

  /** For so long, and until enough was sold in spite of it. */
  private void assertSellsOnFor(Duration time) {
    long startNanos = System.nanoTime();
    buyers.awaitMore(ENOUGH, TIMEOUT);
    while (System.nanoTime() - startNanos < time.toNanos()) {
      buyers.awaitMore(1, TIMEOUT);
    }
  }

  private int linearizableRead(String node) {
    return patientClient
        .get(cluster.url(node), "/v1/events/minority/objects/R1-1?consistency=linearizable", "")
        .status();
  }

  /** Somebody who books a seat at an isolated node, and later elsewhere under the same key. */
  private final class Stubborn {
    private final String seat;
    private final String key = ClusterClient.freshKey();

    Stubborn(int number) {
      seat = "R1-" + number;
    }

    ClusterClient.Answer askAt(String node) {
      return patientClient.post(cluster.url(node), "/v1/events/minority/bookings", key, booking());
    }

    ClusterClient.Answer askAgain() {
      return patientClient.postUntilSettled(0, "/v1/events/minority/bookings", key, booking());
    }

    private String booking() {
      return "{'objects':['" + seat + "'],'order':'of-" + seat + "'}";
    }

    String statusAt(String node) {
      return patientClient
          .get(cluster.url(node), "/v1/events/minority/objects/" + seat, "")
          .json()
          .getString("status");
    }

    @Override
    public String toString() {
      return "the booking of " + seat;
    }
  }
}
