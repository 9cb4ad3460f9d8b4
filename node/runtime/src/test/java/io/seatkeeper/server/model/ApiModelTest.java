package io.seatkeeper.server.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.model.Scenario.Operation;
import io.seatkeeper.server.model.Scenario.Step;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays seeded scenarios against a real node and holds it to an independent ledger. {@code
 * -Dseatkeeper.seed} names the first seed, {@code -Dseatkeeper.model.seeds} how many.
 */
@Order(1)
class ApiModelTest {
  private static final long FIRST_SEED = TestSeed.first();
  private static final int MAX_COVERING_SCENARIOS = 40;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration SHRINKING_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration SHRINKING = Duration.ofSeconds(90);

  @TempDir private static Path directory;
  @AutoClose private static @Nullable ModelNode node;
  private static int nodes;

  @Test
  void shouldAgreeWithTheLedger() {

    int seeds = Integer.getInteger("seatkeeper.model.seeds", 5);
    Map<String, String> broken = new LinkedHashMap<>();

    for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
      for (Fault fault : Scenario.of(seed).play(newRun(TIMEOUT))) {
        if (!broken.containsKey(fault.rule())) {
          broken.put(
              fault.rule(), "%nSeed %d: %s".formatted(seed, report(Scenario.of(seed), fault)));
        }
      }
    }

    assertThat(broken.values()).as("seeds from %d", FIRST_SEED).isEmpty();
  }

  @Test
  @Tag("integration")
  @Timeout(600)
  void shouldDriveEveryMutatingRouteThatIsNotExempt() {
    Set<String> all = new TreeSet<>();
    for (Route route : node().server().allRoutes()) {
      if (!route.method().equals(HttpMethod.GET)) {
        all.add(route.method() + " " + route.template());
      }
    }
    assertThat(all).containsAll(ExemptRoutes.ALL);
    Set<String> left = new TreeSet<>(all);
    left.removeAll(ExemptRoutes.ALL);

    for (int part = 0; part < MAX_COVERING_SCENARIOS && !left.isEmpty(); part++) {
      Run run = newRun(TIMEOUT);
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
    Fault fault = scenario.play(newRun(TIMEOUT)).getFirst();

    assertThat(report(scenario, fault)).containsOnlyOnce("/guest-lists").doesNotContain("rename");
  }

  /** The fault with the requests of the shortest scenario that breaks the same rule. */
  private static String report(Scenario failing, Fault fault) {
    long deadline = System.nanoTime() + SHRINKING.toNanos();
    List<String> shortest = new ArrayList<>();
    var _ =
        failing.shrunk(scenario -> {
          if (System.nanoTime() - deadline > 0) {
            return false;
          }
          Run run = newRun(SHRINKING_TIMEOUT);
          Optional<Fault> same =
              scenario.play(run).stream()
                  .filter(each -> each.rule().equals(fault.rule()))
                  .findFirst();
          if (same.isPresent()) {
            shortest.clear();
            shortest.addAll(run.log);
            shortest.add(String.valueOf(same.get().getMessage()));
          }
          return same.isPresent();
        });
    return fault.getMessage() + "\n" + String.join("\n", shortest);
  }

  private static Run newRun(Duration timeout) {
    if (node != null && node.isUsedUp()) {
      node.close();
      node = null;
    }
    return new Run(node(), timeout);
  }

  private static ModelNode node() {
    try {
      if (node == null) {
        // Only a cluster that is founded with one shard has events in its catalogue's log.
        int shards = 1 + Math.floorMod(FIRST_SEED + nodes, 2);
        node = new ModelNode(directory.resolve("node-" + ++nodes), shards);
      }
      return node;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
