package io.seatkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.OrderCancelled;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.outcome.Outcome.WorkspaceCreated;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The request log, packed rows with an index that is split bucket by bucket, against a plain list.
 * {@code -Dseatkeeper.seed} replays one seed.
 */
class RequestLogModelTest {
  private static final int SEEDS = 12;
  private static final int STEPS = 400;
  private static final List<String> GROUPS = List.of("", "east", "west", "north");

  private StateHash hash = new StateHash();
  private OutcomeCache cache = new OutcomeCache(hash);

  /** By time. */
  private List<CachedOutcome> model = new ArrayList<>();

  private long nextKey = 1;
  private long now = 1000;

  static LongStream seeds() {
    return TestSeed.series(SEEDS);
  }

  @ParameterizedTest(name = "-Dseatkeeper.seed={0}")
  @MethodSource("seeds")
  void shouldAgreeWithAListModel(long seed) {
    Random random = new Random(seed);
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(20)) {
        case 0 -> forgetUntil(now - random.nextInt(120));
        case 1 -> forgetGroup(GROUPS.get(1 + random.nextInt(3)));
        case 2 -> merge(random);
        case 3 -> makeRoom(random.nextInt(100));
        case 4 -> goOnFromASnapshot();
        default -> remember(random);
      }
      assertSame();
    }
  }

  /** More than a chunk of each kind, and more than a bucket of the index takes. */
  @ParameterizedTest(name = "-Dseatkeeper.seed={0}")
  @MethodSource("seeds")
  void shouldAgreeWithAListModelForManyRequests(long seed) {
    Random random = new Random(seed);
    int many = 3 * IdempotencyEntryChunk.FULL;
    for (int count = 0; count < many; count++) {
      remember(random);
    }
    assertSame();

    forgetUntil(model.get(many / 3).logMillis());
    makeRoom(model.size() - 3);
    assertSame();

    forgetGroup("west");
    merge(random);
    remember(random);
    assertSame();
  }

  private void remember(Random random) {
    now += random.nextInt(3);
    String group = GROUPS.get(random.nextInt(GROUPS.size()));
    CachedOutcome cachedOutcome = request(key(nextKey++), now, group, random);
    cache.put(cachedOutcome);
    model.add(cachedOutcome);
  }

  private void forgetUntil(long lastLogMillis) {
    cache.evictUntil(lastLogMillis);
    model.removeIf(cachedOutcome -> cachedOutcome.logMillis() <= lastLogMillis);
  }

  private void makeRoom(int capacity) {
    cache.evictToFit(capacity);
    List<CachedOutcome> light = model.stream().filter(CachedOutcome::evictable).toList();
    int tooMany = Math.max(0, model.size() + 1 - capacity);
    int gone = Math.min(Math.min(tooMany, OutcomeCache.MAX_EVICTIONS_PER_PUT), light.size());
    model.removeAll(light.subList(0, gone));
  }

  /** A snapshot tells the order, and not what came with a group. */
  private void goOnFromASnapshot() {
    IdempotencyCacheSnapshot read = new IdempotencyCacheSnapshot();
    cache.snapshot().forEach(read::add);
    hash = new StateHash();
    cache = new OutcomeCache(hash);
    cache.restore(read);
  }

  private void forgetGroup(String group) {
    cache.evictGroup(group);
    model.removeIf(cachedOutcome -> cachedOutcome.group().equals(group));
  }

  /** Takes in what another log knows; some of it is known here, remembered earlier or later. */
  private void merge(Random random) {
    OutcomeCache other = new OutcomeCache(new StateHash());
    List<CachedOutcome> others = new ArrayList<>();
    long otherNow = 50_000;
    int firm = 0;
    for (int count = random.nextInt(40); count > 0; count--) {
      otherNow += random.nextInt(20);
      CachedOutcome known =
          random.nextBoolean() && !model.isEmpty() ? model.get(random.nextInt(model.size())) : null;
      RequestKey key = known == null ? key(nextKey++) : known.key();
      if (others.stream().noneMatch(cachedOutcome -> cachedOutcome.key().equals(key))) {
        CachedOutcome cachedOutcome = request(key, otherNow, GROUPS.get(random.nextInt(2)), random);
        firm += !cachedOutcome.evictable() && (known == null || known.evictable()) ? 1 : 0;
        other.put(cachedOutcome);
        others.add(cachedOutcome);
      }
    }
    IdempotencyCacheSnapshot exportedCache = other.exportGroup("east", otherNow);
    assertThat(exportedCache.size()).isEqualTo(others.size());
    assertThat(cache.countNewPinned(exportedCache)).isEqualTo(firm);

    boolean keepOwn = random.nextBoolean();
    cache.merge(exportedCache, now, keepOwn);

    mergeModel(others, now - otherNow, keepOwn);
  }

  private void mergeModel(List<CachedOutcome> others, long laterMillis, boolean keepOwn) {
    List<CachedOutcome> merged = new ArrayList<>();
    for (CachedOutcome cachedOutcome : others) {
      CachedOutcome incomingOutcome =
          new CachedOutcome(
              cachedOutcome.key(),
              cachedOutcome.logMillis() + laterMillis,
              cachedOutcome.group(),
              cachedOutcome.evictable(),
              later(cachedOutcome.outcome(), laterMillis));
      boolean yields = keepOwn && incomingOutcome.group().isEmpty();
      boolean outdated =
          model.stream()
              .filter(own -> own.key().equals(incomingOutcome.key()))
              .anyMatch(own -> yields || own.logMillis() >= incomingOutcome.logMillis());
      if (!outdated) {
        model.removeIf(own -> own.key().equals(incomingOutcome.key()));
        merged.add(incomingOutcome);
      }
    }
    merged.addAll(model);
    merged.sort(Comparator.comparingLong(CachedOutcome::logMillis));
    model = merged;
  }

  private void assertSame() {
    assertThat(cache.size()).isEqualTo(model.size());
    assertThat(cache.pinnedCount())
        .isEqualTo(
            (int) model.stream().filter(cachedOutcome -> !cachedOutcome.evictable()).count());
    assertThat(hash.value()).as("the hash that is carried along").isEqualTo(cache.sumHashTerms());
    IdempotencyCacheSnapshot image = cache.snapshot();
    List<CachedOutcome> firmFirst = new ArrayList<>(model);
    firmFirst.sort(Comparator.comparing(CachedOutcome::evictable));
    assertThat(requests(image)).isEqualTo(firmFirst);
    for (CachedOutcome cachedOutcome : model) {
      int number = cache.find(cachedOutcome.key());
      assertThat(cache.outcome(number)).isEqualTo(cachedOutcome.outcome());
      assertThat(cache.hasDigestOf(number, cachedOutcome.key())).isTrue();
    }
    assertThat(cache.find(key(nextKey))).isEqualTo(-1);
    assertThat(requests(cache.exportGroup("west", 0)))
        .extracting(CachedOutcome::key)
        .isEqualTo(
            firmFirst.stream()
                .filter(cachedOutcome ->
                    cachedOutcome.group().isEmpty() || cachedOutcome.group().equals("west"))
                .map(CachedOutcome::key)
                .toList());
    StateHash restoredHash = new StateHash();
    OutcomeCache restored = new OutcomeCache(restoredHash);
    restored.restore(image);
    assertThat(restoredHash.value()).as("the hash of a restored log").isEqualTo(hash.value());
    restored.put(new CachedOutcome(key(-1), now, "", true, new TokenExtended(1, 2)));
    assertThat(requests(image)).as("an image of which another log goes on").isEqualTo(firmFirst);
  }

  private static List<CachedOutcome> requests(IdempotencyCacheSnapshot image) {
    List<CachedOutcome> requests = new ArrayList<>();
    image.forEach(requests::add);
    return requests;
  }

  private static CachedOutcome request(
      RequestKey key, long logMillis, String group, Random random) {
    Outcome outcome =
        switch (random.nextInt(4)) {
          case 0 -> new TokenExtended(random.nextLong(), 900 + random.nextInt(500));
          case 1 ->
              new ObjectsHeld(
                  random.nextLong(), logMillis + 5, List.of(Selection.of(7, random.nextInt(), 3)));
          case 2 -> new OrderCancelled("o" + random.nextInt(), OrderState.REFUND_DUE, 2);
          default -> new WorkspaceCreated("w" + random.nextInt());
        };
    return new CachedOutcome(key, logMillis, group, random.nextBoolean(), outcome);
  }

  private static Outcome later(Outcome outcome, long millis) {
    return switch (outcome) {
      case TokenExtended extended ->
          new TokenExtended(extended.token(), extended.deadlineLogMillis() + millis);
      case ObjectsHeld held ->
          new ObjectsHeld(held.token(), held.deadlineLogMillis() + millis, held.selections());
      default -> outcome;
    };
  }

  private static RequestKey key(long number) {
    return new RequestKey(number * 31, number % 50, number, -number);
  }
}
