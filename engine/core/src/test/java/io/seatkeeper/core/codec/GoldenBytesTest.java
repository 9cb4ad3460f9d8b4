package io.seatkeeper.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Bytes of every kind that are in people's logs, snapshots and audit segments: each line of a file
 * has the bytes, then the text of what they must read as.
 */
class GoldenBytesTest {
  /** After so many, samples have had every value. */
  private static final int ROUNDS = 2000;

  @Test
  void shouldReadTheRequestsOfOldLogs() {
    List<Request> requests =
        check(
            "requests.txt",
            bytes -> CommandCodec.decode(bytes, 0, bytes.length),
            CommandCodec::encode);

    assertHasAll(
        "requests.txt",
        Samples.kinds(Command.class),
        requests,
        request -> Set.of(request.command().getClass()),
        random -> each(Samples.COMMANDS, random, command -> Samples.request(random, command)),
        CommandCodec::encode);
    assertThat(requests).anyMatch(request -> request.key() != null);
    assertThat(requests).anyMatch(request -> request.key() == null);
  }

  @Test
  void shouldReadTheOutcomesOfOldSnapshots() {
    List<Outcome> outcomes =
        check(
            "outcomes.txt",
            bytes -> OutcomeCodec.decode(bytes, 0, bytes.length),
            OutcomeCodec::encode);

    assertHasAll(
        "outcomes.txt",
        union(Samples.kinds(Outcome.class), List.of(Rejection.values())),
        outcomes,
        outcome ->
            outcome instanceof Rejected rejected
                ? Set.of(Rejected.class, rejected.rejection())
                : Set.of(outcome.getClass()),
        random -> each(Samples.OUTCOMES, random, outcome -> outcome),
        OutcomeCodec::encode);
  }

  @Test
  void shouldReadTheChangesOfOldSegments() {
    List<Change> changes =
        check(
            "changes.txt",
            bytes -> ChangeCodec.decode(bytes, 0, bytes.length),
            ChangeCodec::encode);

    Set<Object> all = union(Set.of(), List.of(Change.Reason.values()));
    all.addAll(List.of(Change.EventFact.values()));
    all.addAll(List.of(OrderState.values()));
    assertHasAll(
        "changes.txt",
        all,
        changes,
        change ->
            Set.of(
                switch (change) {
                  case Change.ObjectChanged object -> object.reason();
                  case Change.EventChanged event -> event.fact();
                  case Change.OrderChanged order -> order.state();
                }),
        random -> each(Samples.CHANGES, random, change -> change),
        ChangeCodec::encode);
  }

  private static <T> List<T> check(
      String file, Function<byte[], T> decode, Function<T, byte[]> encode) {
    List<T> read = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (String line : Golden.lines(file)) {
      byte[] bytes = HexFormat.of().parseHex(line.substring(0, line.indexOf(' ')));
      T object = decode.apply(bytes);
      read.add(object);
      lines.add(line(object, encode));
    }
    Golden.assertSame(file, lines);
    return read;
  }

  /** Fails with the lines to paste when a file has nothing of some kind. */
  private static <T> void assertHasAll(
      String file,
      Set<?> all,
      List<T> read,
      Function<T, Set<?>> kinds,
      Function<Random, List<T>> samples,
      Function<T, byte[]> encode) {
    Set<Object> missing = new LinkedHashSet<>(all);
    read.forEach(object -> missing.removeAll(kinds.apply(object)));
    Map<Object, String> lines = new LinkedHashMap<>();
    Random random = new Random(1);
    for (int round = 0; round < ROUNDS && !missing.isEmpty(); round++) {
      for (T sample : samples.apply(random)) {
        for (Object kind : kinds.apply(sample)) {
          if (missing.contains(kind)) {
            lines.merge(kind, line(sample, encode), GoldenBytesTest::shorter);
          }
        }
      }
    }
    assertThat(missing)
        .withFailMessage(() ->
            "%s has nothing of %s. Add to engine/core/src/test/resources/golden/behaviour-1/%s:%n%s"
                .formatted(file, missing, file, String.join("\n", lines.values())))
        .isEmpty();
  }

  private static <S, T> List<T> each(
      Map<Class<?>, Function<Random, S>> samples, Random random, Function<S, T> mapper) {
    return samples.values().stream().map(sample -> mapper.apply(sample.apply(random))).toList();
  }

  private static Set<Object> union(Set<?> kinds, List<?> values) {
    Set<Object> all = new LinkedHashSet<>(kinds);
    all.addAll(values);
    return all;
  }

  private static String shorter(String one, String other) {
    return other.length() < one.length() ? other : one;
  }

  private static <T> String line(T object, Function<T, byte[]> encode) {
    return HexFormat.of().formatHex(encode.apply(object)) + " " + Golden.printable(object);
  }
}
