package io.seatkeeper.testbed.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the search with trying every order, on small histories drawn at random: most are what a
 * correct server answers, with a lie here and there.
 *
 * <p>{@code -Dseatkeeper.histories=N} tries more of them, {@code -Dseatkeeper.seed=S} begins
 * elsewhere.
 */
@Tag("integration")
class SearchAgainstNaiveTest {
  private static final int HISTORIES = Integer.getInteger("seatkeeper.histories", 3_000);
  private static final long SEED = TestSeed.first();

  @TempDir private Path folder;

  @Test
  void shouldAgreeWithABruteForceSearch() throws Exception {
    Path path = folder.resolve("history");
    Map<ObjectHistoryCheck.Kind, Integer> kinds = new EnumMap<>(ObjectHistoryCheck.Kind.class);
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      RandomHistory drawn = new RandomHistory(seed);
      HistoryFile file = HistoryFile.read(drawn.told().writeTo(path));

      ObjectHistoryCheck.Kind decided = decide(file);

      boolean linearizable = Naive.explains(file, RandomHistory.LABEL, false);
      boolean all = linearizable && Naive.explains(file, RandomHistory.LABEL, true);
      ObjectHistoryCheck.Kind expected =
          all
              ? ObjectHistoryCheck.Kind.WELL
              : linearizable
                  ? ObjectHistoryCheck.Kind.SESSION_BROKEN
                  : ObjectHistoryCheck.Kind.NOT_LINEARIZABLE;
      assertThat(decided)
          .as(
              "seed %d (-Dtest=SearchAgainstNaiveTest -Dseatkeeper.seed=%d):%n%s",
              seed, seed, drawn.told().text())
          .isEqualTo(expected);
      kinds.merge(decided, 1, Integer::sum);
    }
    for (ObjectHistoryCheck.Kind kind : ObjectHistoryCheck.Kind.values()) {
      if (kind != ObjectHistoryCheck.Kind.UNDECIDED) {
        assertThat(kinds.getOrDefault(kind, 0))
            .as("histories that are " + kind)
            .isGreaterThan(HISTORIES / 200);
      }
    }
  }

  private static ObjectHistoryCheck.Kind decide(HistoryFile file) {
    List<ObjectHistory> places = HistoryPartitioner.partition(file, new TokenLifetimes(file));
    return places.stream()
        .map(place ->
            new ObjectHistoryCheck(
                    place, LinearizationSearch.Bounds.DEFAULT, new ViolationFormatter(file, false))
                .findViolation())
        .map(ObjectHistoryCheck.Finding::kind)
        .findFirst()
        .orElse(ObjectHistoryCheck.Kind.WELL);
  }

  /** Three fans and a reader at one object, each doing one thing after another. */
  private static final class RandomHistory {
    static final String LABEL = "X";

    private final SplittableRandom random;
    private final HistoryBuilder told = new HistoryBuilder();
    private final int capacity;
    private final int[] held = new int[4];
    private final int[] booked = new int[4];
    private final int lies;

    RandomHistory(long seed) {
      random = new SplittableRandom(seed);
      capacity = random.nextInt(3) == 0 ? 3 : 1;
      if (capacity > 1) {
        told.area(LABEL, capacity);
      }
      lies = random.nextInt(2) * 20;
      long[] freeFrom = new long[4];
      List<Long> moments = new ArrayList<>();
      int requests = 4 + random.nextInt(4);
      for (int request = 0; request < requests; request++) {
        moments.add(10L + 10L * request);
      }
      for (long moment : moments) {
        int fan = 1 + random.nextInt(3);
        long start = Math.max(freeFrom[fan], moment - random.nextInt(25));
        if (start <= moment) {
          long end = moment + 1 + random.nextInt(25);
          freeFrom[fan] = end + 1;
          request(fan, start, end);
        }
      }
    }

    HistoryBuilder told() {
      return told;
    }

    private void request(int fan, long start, long end) {
      String token = "t" + fan;
      String order = "o" + fan;
      boolean lie = random.nextInt(100) < lies;
      int quantity = capacity > 1 ? 1 + random.nextInt(2) : 1;
      Object place = HistoryBuilder.quantity(LABEL, quantity);
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> {
          boolean fits = total() + quantity <= capacity;
          if (random.nextInt(8) == 0) {
            held[fan] += fits && random.nextBoolean() ? quantity : 0;
            told.unknown(fan, "hold", token, start, end, place);
          } else if (fits != lie) {
            held[fan] += quantity;
            told.heldFor(fan, token, start, end, random.nextInt(3) * 20L, place);
          } else {
            told.rejected(fan, "hold", token, "OBJECT_NOT_FREE", start, end, place);
          }
        }
        case 3 -> {
          boolean has = held[fan] >= quantity || booked[fan] >= quantity;
          if (random.nextInt(8) == 0) {
            told.unknownBooking(fan, token, order, start, end, place);
          } else if (has != lie) {
            if (booked[fan] < quantity) {
              held[fan] -= quantity;
              booked[fan] += quantity;
            }
            told.booked(fan, token, order, start, end, place);
          } else {
            told.rejected(fan, "book", order, "NOT_HELD_BY_TOKEN", start, end, place)
                .with("holdToken", token);
          }
        }
        case 4 -> {
          if (held[fan] >= quantity != lie) {
            held[fan] -= quantity;
            told.released(fan, token, start, end, place);
          } else {
            told.rejected(fan, "release", token, "NOT_HELD_BY_TOKEN", start, end, place);
          }
        }
        case 5 -> {
          held[fan] = 0;
          told.ended(fan, token, start, end);
        }
        default -> read(fan, lie, start, end);
      }
    }

    private void read(int fan, boolean lie, long start, long end) {
      List<JsonObject> saw = new ArrayList<>();
      int others = 0;
      for (int owner = 1; owner <= 3; owner++) {
        int share = booked[owner];
        if (share > 0) {
          saw.add(HistoryBuilder.share(LABEL, "o" + owner, share));
        }
        others += held[owner];
      }
      if (others > 0 || (lie && saw.isEmpty())) {
        saw.add(HistoryBuilder.seat(LABEL, "held", "").put("quantity", Math.max(1, others)));
      } else if (lie || saw.isEmpty()) {
        saw.clear();
        saw.add(HistoryBuilder.seat(LABEL, "free", ""));
      }
      JsonObject[] seen = saw.toArray(JsonObject[]::new);
      switch (told.isEmpty() ? 0 : random.nextInt(3)) {
        // A map on the first line is what was before everything.
        case 0 -> told.lookedLinearizable(fan, start, end, seen);
        case 1 -> told.looked(fan, start, end, seen);
        default -> told.mapped(fan, start, end, seen);
      }
    }

    private int total() {
      int total = 0;
      for (int owner = 1; owner <= 3; owner++) {
        total += Math.max(0, held[owner]) + booked[owner];
      }
      return total;
    }
  }
}
