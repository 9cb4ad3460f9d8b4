package io.seatkeeper.server.moves.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.moves.shards.GroupBalancePlan.Group;
import io.seatkeeper.server.moves.shards.GroupBalancePlan.Move;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupBalancePlanTest {
  @Test
  void shouldSpreadTheGroupsOfOneShardToWithinTheLargestGroup() {
    long first = TestSeed.first();
    for (long seed = first; seed < first + 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int shards = random.nextInt(2, 9);
      int largest = random.nextInt(1, 10);
      List<Group> groups = new ArrayList<>();
      for (int count = random.nextInt(60); count > 0; count--) {
        groups.add(new Group("g" + count, 0, 1 + random.nextInt(largest)));
      }

      GroupBalancePlan plan = new GroupBalancePlan(shards, groups);
      while (!plan.candidateMoves().isEmpty()) {
        Move move = plan.candidateMoves().getFirst();
        groups.set(
            groups.indexOf(move.group()),
            new Group(move.group().name(), move.to(), move.group().events()));
      }

      int[] load = new int[shards];
      groups.forEach(group -> load[group.shard()] += group.events());
      var range = IntStream.of(load).summaryStatistics();
      assertThat(range.getMax() - range.getMin()).as("seed %d", seed).isLessThanOrEqualTo(largest);
    }
  }

  @Test
  void shouldNotMoveAShardsOnlyGroup() {
    assertThat(new GroupBalancePlan(3, List.of(new Group("tour", 0, 52))).candidateMoves())
        .isEmpty();
  }

  @Test
  void shouldNotMoveToAnEarlierShard() {
    List<Group> groups = List.of(new Group("a", 1, 1), new Group("b", 1, 1));

    assertThat(new GroupBalancePlan(2, groups).candidateMoves()).isEmpty();
  }
}
