package io.seatkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of hold tokens with its heap of deadlines, against plain objects. {@code
 * -Dseatkeeper.seed} replays one seed.
 */
class TokenTableModelTest {
  private static final int SEEDS = 12;
  private static final int STEPS = 500;

  /** A token as the model keeps it; holdings are people by event and object. */
  private static final class Model {
    final long token;
    long deadline;
    boolean ended;
    TokenLifecycle use = TokenLifecycle.NONE;
    List<int[]> holdings = new ArrayList<>();

    Model(long token, long deadline) {
      this.token = token;
      this.deadline = deadline;
    }

    int[] flat() {
      return holdings.stream().flatMapToInt(Arrays::stream).toArray();
    }
  }

  private final StateHash hash = new StateHash();
  private final TokenTable table = new TokenTable(hash);
  private final Map<Long, Model> model = new TreeMap<>();
  private long nextToken = -40;

  static LongStream seeds() {
    return TestSeed.series(SEEDS);
  }

  @ParameterizedTest(name = "-Dseatkeeper.seed={0}")
  @MethodSource("seeds")
  void shouldAgreeWithAnObjectModel(long seed) {
    Random random = new Random(seed);
    learn(random);
    for (int step = 0; step < STEPS; step++) {
      Model token = new ArrayList<>(model.values()).get(random.nextInt(model.size()));
      int slot = table.slotOf(token.token);
      switch (random.nextInt(12)) {
        case 0, 1 -> learn(random);
        case 2, 3, 4 -> hold(token, slot, random);
        case 5 -> release(token, slot);
        case 6 -> prolong(token, slot, random);
        case 7 -> prolongSome(random);
        case 8 -> moveHoldings(token, slot, random);
        case 9 -> mergeOrEnd(token, slot, random);
        case 10 -> forgetEvent(random.nextInt(3));
        default -> forgetFirst(random);
      }
      assertSame();
    }
  }

  private void learn(Random random) {
    Model token = new Model(nextToken++, 100 + random.nextInt(60));
    model.put(token.token, token);
    table.register(token.token, "w", "b" + token.token, token.deadline);
  }

  private void hold(Model token, int slot, Random random) {
    int event = random.nextInt(3);
    int object = random.nextInt(4);
    int people = 1 + random.nextInt(3);
    table.hold(slot, event, object, people);
    for (int[] holding : token.holdings) {
      if (holding[0] == event && holding[1] == object) {
        holding[2] += people;
        return;
      }
    }
    token.holdings.add(new int[] {event, object, people});
  }

  private void release(Model token, int slot) {
    if (!token.holdings.isEmpty()) {
      int[] holding = token.holdings.get(token.holdings.size() / 2);
      table.release(slot, holding[0], holding[1], 1);
      holding[2]--;
      token.holdings.removeIf(held -> held[2] == 0);
    }
  }

  private void prolong(Model token, int slot, Random random) {
    token.deadline += random.nextInt(40);
    token.use =
        new TokenLifecycle(token.use.extensions() + 1, random.nextInt(9), token.use.orders());
    table.prolong(slot, token.deadline, token.use);
  }

  /** Some get a later deadline, some are offered an earlier one. */
  private void prolongSome(Random random) {
    List<Model> chosen = model.values().stream().filter(_ -> random.nextBoolean()).toList();
    long[] deadlines =
        chosen.stream().mapToLong(token -> token.deadline + random.nextInt(61) - 20).toArray();
    table.prolong(
        chosen.stream().mapToInt(token -> table.slotOf(token.token)).toArray(), deadlines);
    for (int at = 0; at < deadlines.length; at++) {
      chosen.get(at).deadline = Math.max(chosen.get(at).deadline, deadlines[at]);
    }
  }

  private void moveHoldings(Model token, int slot, Random random) {
    int event = random.nextInt(3);
    int[] taken = table.takeHoldings(slot, number -> number == event);
    List<int[]> expected = token.holdings.stream().filter(held -> held[0] == event).toList();
    assertThat(taken).isEqualTo(expected.stream().flatMapToInt(Arrays::stream).toArray());
    token.holdings.removeAll(expected);
    assertSame();
    table.appendHoldings(slot, taken);
    token.holdings.addAll(expected);
  }

  private void mergeOrEnd(Model token, int slot, Random random) {
    if (random.nextInt(4) == 0) {
      table.markEnded(slot);
      table.releaseAll(slot);
      token.ended = true;
      token.holdings.clear();
      return;
    }
    TokenLifecycle other =
        new TokenLifecycle(random.nextInt(5), random.nextInt(9), random.nextInt(5));
    table.mergeLifecycle(slot, other);
    token.use =
        new TokenLifecycle(
            Math.max(token.use.extensions(), other.extensions()),
            Math.max(token.use.extendedMillis(), other.extendedMillis()),
            Math.max(token.use.orders(), other.orders()));
  }

  private void forgetEvent(int event) {
    table.purgeEvent(event);
    model.values().forEach(token -> token.holdings.removeIf(held -> held[0] == event));
  }

  private void forgetFirst(Random random) {
    for (int count = random.nextInt(3); count > 0 && model.size() > 1; count--) {
      model.remove(table.token(table.nextToExpire()));
      table.removeNextToExpire();
    }
  }

  private void assertSame() {
    assertThat(table.size()).isEqualTo(model.size());
    assertThat(hash.value()).as("the hash that is carried along").isEqualTo(table.sumHashTerms());
    Model first =
        model.values().stream()
            .min(
                Comparator.<Model>comparingLong(token -> token.deadline)
                    .thenComparing((one, two) -> Long.compareUnsigned(one.token, two.token)))
            .orElseThrow();
    assertThat(table.token(table.nextToExpire())).as("the first to end").isEqualTo(first.token);
    assertThat(table.firstDeadline()).isEqualTo(first.deadline);
    for (Model token : model.values()) {
      int slot = table.slotOf(token.token);
      assertThat(table.deadline(slot)).isEqualTo(token.deadline);
      assertThat(table.isEnded(slot)).isEqualTo(token.ended);
      assertThat(table.lifecycle(slot)).isEqualTo(token.use);
      assertThat(table.buyer(slot)).isEqualTo("b" + token.token);
      assertThat(table.copyHoldings(slot)).isEqualTo(token.flat());
      assertThat(table.holdingCount(slot)).isEqualTo(token.holdings.size());
      assertThat(table.quantityIn(slot, 1))
          .isEqualTo(
              token.holdings.stream().filter(held -> held[0] == 1).mapToInt(held -> held[2]).sum());
      assertThat(table.holds(slot, 7, 0, 1)).isFalse();
      for (int[] held : token.holdings) {
        assertThat(table.holds(slot, held[0], held[1], held[2])).isTrue();
        assertThat(table.holds(slot, held[0], held[1], held[2] + 1)).isFalse();
      }
    }
    StateHash restoredHash = new StateHash();
    TokenTable restored = new TokenTable(restoredHash);
    restored.restore(table.snapshot());
    assertThat(restoredHash.value()).as("the hash of a restored table").isEqualTo(hash.value());
  }
}
