package io.seatkeeper.replication.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.seatkeeper.replication.placement.PlacementStep.MoveVoter;
import io.seatkeeper.replication.placement.PlacementStep.TransferLeader;
import io.seatkeeper.replication.placement.Topology.Log;
import io.seatkeeper.replication.placement.Topology.Machine;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlacementPlannerTest {
  private static final int SEEDS = 60;
  private static final int MAX_STEPS = 200;

  /** Nodes n0, n1 and so on, in these regions. The first three vote everywhere, and n0 leads. */
  private static Topology founded(int shards, String... regions) {
    return new Topology(
        IntStream.range(0, regions.length)
            .mapToObj(at -> new Machine("n" + at, new Locality(regions[at], ""), true, true))
            .toList(),
        logs(shards, 3));
  }

  private static List<Log> logs(int shards, int voters) {
    List<String> first = IntStream.range(0, voters).mapToObj(at -> "n" + at).toList();
    List<Log> logs = new ArrayList<>(List.of(new Log("main", shards == 1, first, "n0")));
    for (int shard = 1; shards > 1 && shard <= shards; shard++) {
      logs.add(new Log("s" + shard, true, first, "n0"));
    }
    logs.add(new Log("people", false, first, "n0"));
    return logs;
  }

  private static Log log(Topology topology, String name) {
    return topology.logs().stream().filter(log -> log.name().equals(name)).findAny().orElseThrow();
  }

  /** Takes up to a number of steps, and checks each. */
  private static Topology run(Topology start, Map<String, String> preferred, int steps) {
    Topology topology = start;
    for (int taken = 0; taken < steps; taken++) {
      PlacementStep step = new PlacementPlanner(topology, preferred).next().orElse(null);
      if (step == null) {
        break;
      }
      Log before = log(topology, step.log());
      assertThat(topology.nodes()).extracting(Machine::id).containsAll(before.voters());
      String target =
          switch (step) {
            case MoveVoter move -> {
              assertThat(before.voters()).contains(move.from()).doesNotContain(move.to());
              assertThat(move.from()).isNotEqualTo(before.leader());
              yield move.to();
            }
            case TransferLeader transfer -> {
              assertThat(before.voters()).contains(transfer.to());
              yield transfer.to();
            }
          };
      assertThat(topology.nodes())
          .anyMatch(node -> node.id().equals(target) && node.mayVote() && node.available());
      topology = topology.after(step);
      assertThat(survives(topology, log(topology, step.log()).voters()))
          .isGreaterThanOrEqualTo(survives(topology, before.voters()));
    }
    return topology;
  }

  private static Topology converged(Topology start, Map<String, String> preferred) {
    Topology topology = run(start, preferred, MAX_STEPS);
    assertThat(new PlacementPlanner(topology, preferred).next()).isEmpty();
    return topology;
  }

  /** Tries every failure, independently of the code under test. */
  private static int survives(Topology topology, List<String> voters) {
    List<Machine> alive =
        topology.nodes().stream().filter(node -> voters.contains(node.id())).toList();
    int level = 0;
    for (Function<Machine, Object> domain :
        List.<Function<Machine, Object>>of(
            Machine::id, Machine::locality, node -> node.locality().region())) {
      for (Machine lost : topology.nodes()) {
        long left =
            alive.stream().filter(node -> !domain.apply(node).equals(domain.apply(lost))).count();
        if (2 * left <= voters.size()) {
          return level;
        }
      }
      level++;
    }
    return level;
  }

  private static int bestOfAllChoices(Topology topology, int voters) {
    List<String> ids = topology.nodes().stream().filter(Machine::mayVote).map(Machine::id).toList();
    return IntStream.range(0, 1 << ids.size())
        .filter(bits -> Integer.bitCount(bits) == voters)
        .mapToObj(bits -> ids.stream().filter(id -> (bits >> ids.indexOf(id) & 1) == 1).toList())
        .mapToInt(choice -> survives(topology, choice))
        .max()
        .orElseThrow();
  }

  @Test
  @Tag("integration")
  void shouldConvergeOnTheBestFaultToleranceAndNeverLowerIt() {
    long first = TestSeed.first();
    for (int run = 0; run < SEEDS; run++) {
      long seed = first + run;
      assertThatCode(() -> disturb(new SplittableRandom(seed)))
          .as("seed %d", seed)
          .doesNotThrowAnyException();
    }
  }

  private static void disturb(SplittableRandom random) {
    int voters = random.nextBoolean() ? 3 : random.nextInt(3, 8);
    int regions = random.nextInt(1, 5);
    int zones = random.nextInt(1, 4);
    Supplier<Locality> place =
        () -> new Locality("r" + random.nextInt(regions), "z" + random.nextInt(zones));
    List<Machine> nodes = new ArrayList<>();
    IntStream.range(0, voters)
        .forEach(at -> nodes.add(new Machine("n" + at, place.get(), true, true)));
    Map<String, String> preferred = new HashMap<>();
    List<Log> logs = logs(random.nextInt(1, 5), voters);
    for (int round = 0; round < 10; round++) {
      int at = random.nextInt(nodes.size());
      Machine node = nodes.get(at);
      switch (random.nextInt(5)) {
        case 0, 1 -> nodes.add(new Machine("j" + round, place.get(), random.nextInt(5) > 0, true));
        case 2 ->
            nodes.set(
                at, new Machine(node.id(), place.get(), node.mayVote(), random.nextBoolean()));
        case 3 -> preferred.put(logs.get(random.nextInt(logs.size())).name(), place.get().region());
        default -> {
          if (nodes.stream().filter(Machine::mayVote).count() > voters) {
            nodes.remove(at);
            Topology degraded = run(new Topology(nodes, logs), preferred, random.nextInt(3));
            logs = degraded.logs().stream().map(log -> repaired(degraded, log, node.id())).toList();
          }
        }
      }
      logs = run(new Topology(nodes, logs), preferred, random.nextInt(4)).logs();
    }
    logs = converged(new Topology(nodes, logs), preferred).logs();
    nodes.replaceAll(node -> new Machine(node.id(), node.locality(), node.mayVote(), true));
    Topology disturbed = new Topology(nodes, logs);
    int best = bestOfAllChoices(disturbed, voters);

    Topology end = converged(disturbed, preferred);

    assertThat(FaultTolerance.of(disturbed, voters).attainable().level()).isEqualTo(best);
    assertThat(end.logs()).allMatch(log -> survives(end, log.voters()) == best);
    assertThat(FaultTolerance.of(end, voters).current().level()).isEqualTo(best);
  }

  private static Log repaired(Topology topology, Log log, String lost) {
    if (!log.voters().contains(lost)) {
      return log;
    }
    String spare =
        topology.nodes().stream()
            .filter(node -> node.mayVote() && !log.voters().contains(node.id()))
            .map(Machine::id)
            .min(new PlacementPlanner(topology, Map.of()).replacementOrder(log.name(), lost))
            .orElseThrow();
    Log repaired = log.withVoteMoved(lost, spare);
    return log.leader().equals(lost)
        ? repaired.after(new TransferLeader(log.name(), spare))
        : repaired;
  }

  @ParameterizedTest
  @ValueSource(strings = {"aaaaaa", "aabbcc", "aaabbb"})
  void shouldGiveEachOfSixNodesOneLogToLeadAndThreeVotes(String regions) {
    Topology end = converged(founded(4, regions.split("")), Map.of());

    assertThat(end.logs()).extracting(Log::leader).doesNotHaveDuplicates();
    assertThat(end.nodes())
        .extracting(
            node -> end.logs().stream().filter(log -> log.voters().contains(node.id())).count())
        .containsOnly(3L);
  }

  @Test
  void shouldLeadThePersonalDataLogWhereTheOnlyShardIsLed() {
    assertThat(converged(founded(1, "a", "b", "c"), Map.of("main", "b")).logs())
        .extracting(Log::leader)
        .containsExactly("n1", "n1");
  }

  @Test
  void shouldLeadInThePreferredRegionAlthoughItHasNoVoterYet() {
    Topology end = converged(founded(2, "a", "b", "c", "d"), Map.of("s1", "d", "s2", "d"));

    assertThat(end.logs()).filteredOn(Log::hasEvents).extracting(Log::leader).containsOnly("n3");
  }

  @Test
  void shouldLeadWhereAMajorityIsInTheSameRegion() {
    assertThat(converged(founded(4, "a", "a", "a", "b"), Map.of()).logs())
        .extracting(Log::leader)
        .containsOnly("n0", "n1", "n2");
  }

  @Test
  void shouldReplaceALostVoterWithinItsRegion() {
    Topology all = founded(1, "a", "b", "c", "a", "c", "b");

    assertThat(repaired(all, log(all, "main"), "n2").voters()).containsExactly("n0", "n1", "n4");
  }

  @Test
  void shouldReportTwoVotersInOneOfThreeRegions() {
    assertThat(FaultTolerance.of(founded(1, "a", "a", "b", "c"), 3))
        .isEqualTo(new FaultTolerance(FailureDomain.NODE, FailureDomain.REGION));
  }

  @Test
  void shouldReportNoToleranceWhileOneOfThreeNodesIsDown() {
    assertThat(FaultTolerance.of(founded(1, "a", "b"), 3)).isEqualTo(FaultTolerance.NONE);
  }
}
