package io.seatkeeper.server.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The API model for payments at banks and wallets. Each seed has its own event, and a batch of
 * seeds takes turns on one cluster, so that they share the cost of leader changes and restores.
 * Those follow from the batch's number, so a seed that is played alone meets them at the same
 * steps.
 */
@Tag("integration")
class PaymentModelTest {
  private static final int BATCH = 100;
  private static final int ROUNDS = 18;
  private static final Duration EXPIRY = Duration.ofMinutes(16);

  /** Well within the day for which an ended order is checked. */
  private static final int MAX_FINAL_WAITS = 30;

  private final Map<String, PaymentScenario> playing = new ConcurrentSkipListMap<>();
  private final Map<Long, String> faults = new TreeMap<>();
  private final Map<String, Integer> outcomes = new TreeMap<>();

  private enum Disturbance {
    SECONDS,
    EXPIRY,
    LEADER_CHANGE,
    RESTORE
  }

  @Test
  @Timeout(3600)
  void shouldEndEveryCapturedPaymentInTicketsOrARefund(@TempDir Path directory)
      throws IOException, InterruptedException {
    long first = TestSeed.first();
    long end = first + Integer.getInteger("seatkeeper.model.seeds", 20);
    for (long batch = Math.floorDiv(first, BATCH); batch * BATCH < end; batch++) {
      try (PaymentCluster cluster = new PaymentCluster(directory.resolve("batch-" + batch))) {
        for (long seed = Math.max(first, batch * BATCH);
            seed < Math.min(end, (batch + 1) * BATCH);
            seed++) {
          PaymentScenario scenario = new PaymentScenario(cluster, seed, ROUNDS);
          playing.put(scenario.event, scenario);
        }
        routeNotifications(cluster);
        play(cluster, new Random(new SplittableRandom(~batch).nextLong()));
        settle(cluster);
      } catch (AssertionError | RuntimeException e) {
        playing.clear();
        faults.put(Math.max(first, batch * BATCH), "its whole batch of " + BATCH + " failed: " + e);
        e.printStackTrace(System.out);
      }
    }
    System.out.printf("Orders of seeds %d to %d:%n", first, end - 1);
    outcomes.forEach((outcome, count) -> System.out.printf("%6d %s%n", count, outcome));
    assertThat(faults)
        .as("faults by seed; replay with -Dseatkeeper.seed=SEED -Dseatkeeper.model.seeds=1")
        .isEmpty();
  }

  /** A refund names only its payment, whose earlier notifications have named the event. */
  private void routeNotifications(PaymentCluster cluster) {
    Map<String, String> events = new ConcurrentHashMap<>();
    cluster.interceptNotifications((_, bytes) -> {
      String body = new String(bytes, UTF_8);
      JsonObject object = new JsonObject(body).getJsonObject("data").getJsonObject("object");
      String event =
          events.computeIfAbsent(
              object.getString("payment_intent", object.getString("id")),
              _ ->
                  object.getJsonObject("metadata", new JsonObject()).getString("seatkeeper_event"));
      PaymentScenario scenario = event == null ? null : playing.get(event);
      return scenario == null ? 200 : scenario.receive(body);
    });
  }

  private void play(PaymentCluster cluster, Random random)
      throws IOException, InterruptedException {
    List<Disturbance> plan = new ArrayList<>(Collections.nCopies(3, Disturbance.EXPIRY));
    plan.addAll(Collections.nCopies(3, Disturbance.LEADER_CHANGE));
    plan.add(random.nextInt(3) == 0 ? Disturbance.RESTORE : Disturbance.SECONDS);
    plan.addAll(Collections.nCopies(ROUNDS - 1 - plan.size(), Disturbance.SECONDS));
    Collections.shuffle(plan, random);
    plan.add(random.nextInt(ROUNDS / 3, ROUNDS), Disturbance.RESTORE);
    List<Long> points = new ArrayList<>();
    for (int next = 0; next < ROUNDS; next++) {
      int round = next;
      points.add(cluster.leader().restorePoint());
      forEach(scenario -> {
        scenario.play(round);
        scenario.log.add("-- " + plan.get(round));
      });
      switch (plan.get(round)) {
        case SECONDS -> cluster.pass(Duration.ofSeconds(3 + random.nextInt(20)));
        case EXPIRY -> cluster.pass(EXPIRY);
        case LEADER_CHANGE -> {
          cluster.changeLeader();
          forEach(PaymentScenario::onLeaderChange);
        }
        case RESTORE -> {
          int back = 1 + random.nextInt(Math.min(6, points.size()));
          forEach(scenario -> {
            scenario.ledger.checkSeats();
            scenario.log.add("   to " + back + " rounds before");
          });
          cluster.restore(points.get(points.size() - back));
          points.clear();
          endQuarantine(cluster, random);
        }
      }
    }
  }

  private void endQuarantine(PaymentCluster cluster, Random random) {
    int calls = cluster.stripe.calls().size();
    forEach(PaymentScenario::onRestore);
    cluster.pass(random.nextInt(3) == 0 ? EXPIRY : Duration.ofSeconds(20));
    Fault.requireEqual(
        "a quarantined node does not call Stripe", cluster.stripe.calls().size(), calls);
    if (random.nextBoolean()) {
      // Payments and cancelled events are processed while later sales are still pending.
      cluster.promote();
      forEach(PaymentScenario::repeatCancellation);
      for (int step = 0; step < 3; step++) {
        cluster.pass(Duration.ofSeconds(10));
      }
    }
    cluster.decideLaterSales("apply");
    cluster.promote();
    forEach(PaymentScenario::onPromotion);
  }

  /** From here on no buyer returns, and no notification arrives. */
  private void settle(PaymentCluster cluster) {
    cluster.pass(EXPIRY);
    forEach(PaymentScenario::finish);
    for (int waits = 1; !playing.isEmpty(); waits++) {
      cluster.pass(EXPIRY);
      cluster.awaitPaymentChecks();
      for (PaymentScenario scenario : List.copyOf(playing.values())) {
        try {
          scenario.ledger.checkSettled();
          scenario.ledger.outcomes().forEach(outcome -> outcomes.merge(outcome, 1, Integer::sum));
          playing.remove(scenario.event);
        } catch (Fault fault) {
          if (waits == MAX_FINAL_WAITS) {
            fail(scenario, fault);
          }
        }
      }
    }
  }

  private void forEach(Consumer<PaymentScenario> action) {
    for (PaymentScenario scenario : playing.values()) {
      try {
        action.accept(scenario);
      } catch (AssertionError e) {
        fail(scenario, e);
      }
    }
  }

  private void fail(PaymentScenario scenario, AssertionError fault) {
    playing.remove(scenario.event);
    faults.put(scenario.seed, String.valueOf(fault.getMessage()));
    System.out.printf(
        "Seed %d: %s%n  %s%n",
        scenario.seed, fault.getMessage(), String.join("\n  ", scenario.log));
  }
}
