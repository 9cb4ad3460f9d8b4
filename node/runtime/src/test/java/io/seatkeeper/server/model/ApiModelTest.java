package io.seatkeeper.server.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.model.Scenario.Operation;
import io.seatkeeper.server.model.Scenario.Step;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays seeded scenarios against a real node and holds it to an independent ledger. {@code
 * -Dseatkeeper.seed} names the first seed, {@code -Dseatkeeper.model.seeds} how many, and {@code
 * -Dseatkeeper.model.nodes} how many nodes play them at once.
 */
@Order(1)
class ApiModelTest {
  private static final long FIRST_SEED = TestSeed.first();
  private static final int MAX_COVERING_SCENARIOS = 40;

  @TempDir private static Path directory;
  @AutoClose private static ScenarioPlayer player;

  @BeforeAll
  static void createPlayer() {
    player = new ScenarioPlayer(directory.resolve("player-0"), FIRST_SEED);
  }

  @Test
  void shouldAgreeWithTheLedger() {
    int seeds = Integer.getInteger("seatkeeper.model.seeds", 5);
    int nodes = Integer.getInteger("seatkeeper.model.nodes", 1);
    Queue<Long> left =
        LongStream.range(FIRST_SEED, FIRST_SEED + seeds)
            .boxed()
            .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
    Map<String, String> broken = new ConcurrentHashMap<>();

    List<CompletableFuture<Void>> others = new ArrayList<>();
    for (int at = 1; at < nodes; at++) {
      ScenarioPlayer other = new ScenarioPlayer(directory.resolve("player-" + at), FIRST_SEED + at);
      others.add(
          CompletableFuture.runAsync(
              () -> {
                try (other) {
                  play(other, left, broken);
                }
              },
              Thread.ofPlatform().name("player-" + at)::start));
    }
    play(player, left, broken);
    others.forEach(CompletableFuture::join);

    assertThat(broken.values()).as("seeds from %d", FIRST_SEED).isEmpty();
  }

  /** Reports the first seed that breaks each rule, and prints every outcome for long runs. */
  private static void play(ScenarioPlayer player, Queue<Long> seeds, Map<String, String> broken) {
    for (Long seed = seeds.poll(); seed != null; seed = seeds.poll()) {
      Run run = player.newRun();
      List<Fault> faults = Scenario.of(seed).play(run);
      System.out.printf("Seed %d broke %s%n", seed, faults.stream().map(Fault::rule).toList());
      for (Fault fault : faults) {
        if (!broken.containsKey(fault.rule())) {
          String report = player.report(Scenario.of(seed), fault, run.log);
          System.out.printf("Seed %d: %s%n", seed, report);
          broken.put(fault.rule(), "%nSeed %d: %s".formatted(seed, report));
        }
      }
      if (!faults.isEmpty()) {
        // What the scenario left behind would fail the next ones too.
        player.close();
      }
    }
  }

  @Test
  @Tag("integration")
  @Timeout(600)
  void shouldDriveEveryMutatingRouteThatIsNotExempt() {
    Set<String> all = new TreeSet<>();
    for (Route route : player.node().server().allRoutes()) {
      if (!route.method().equals(HttpMethod.GET)) {
        all.add(route.method() + " " + route.template());
      }
    }
    assertThat(all).containsAll(ExemptRoutes.ALL);
    Set<String> left = new TreeSet<>(all);
    left.removeAll(ExemptRoutes.ALL);

    for (int part = 0; part < MAX_COVERING_SCENARIOS && !left.isEmpty(); part++) {
      Run run = player.newRun();
      assertThat(Scenario.covering(part).play(run)).as("part %d", part).isEmpty();
      assertThat(run.archived).as("groups archived in part %d", part).isPositive();
      assertThat(run.routes).doesNotContainAnyElementsOf(ExemptRoutes.ALL);
      run.routes.forEach(route -> left.remove(route.split("\\?", 2)[0]));
    }
    assertThat(left)
        .as("routes that no operation drives, and ExemptRoutes does not list")
        .isEmpty();
  }

  @Test
  void shouldReportTheShortestScenarioThatBreaksARule() {
    Step guest = new Step(new Operation("guest", 1, Sales::guest), 1);
    Step rename = new Step(new Operation("rename", 1, Organiser::rename), 1);
    Consumer<Run> noOrders =
        run -> Fault.require("there is no order", run.ledger.orders.isEmpty(), "");
    Scenario scenario =
        new Scenario(
            Fixture.PLAIN,
            List.of(rename, guest, guest, new Step(new Operation("check", 1, noOrders), 1)));
    Fault fault = scenario.play(player.newRun()).getFirst();

    assertThat(player.report(scenario, fault, List.of()))
        .containsOnlyOnce("/guest-lists")
        .doesNotContain("rename");
  }
}
