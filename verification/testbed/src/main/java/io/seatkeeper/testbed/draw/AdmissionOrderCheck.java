package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Verifies every admission from the queue. */
final class AdmissionOrderCheck {
  private static final int NAMED = 5;

  private final PublicQueueDraw draw;
  private final QueuePositions positions;
  private final Map<Fault, List<Integer>> faults = new EnumMap<>(Fault.class);
  private int guests;

  private enum Fault {
    PLACE("place", "Let in without a place in line"),
    ANOTHER("another", "Let in with a place that is not of their slip, but another's"),
    EARLY("early", "Let in before their place was called"),
    TWICE("twice", "Let in a second time with the same slip");

    private final String check;
    private final String words;

    Fault(String check, String words) {
      this.check = check;
      this.words = words;
    }
  }

  AdmissionOrderCheck(PublicQueueDraw draw, QueuePositions positions) {
    this.draw = draw;
    this.positions = positions;
  }

  void check(QueueDrawVerdict verdict) {
    Map<Bytes, Integer> batches = new HashMap<>();
    for (int number = 0; number < draw.entries().size(); number++) {
      switch (draw.entries().get(number)) {
        case PublicQueueDraw.Guest _ -> guests++;
        case PublicQueueDraw.Place place -> {
          Integer before = batches.put(place.slip(), place.batch());
          if (before != null && !hasJoinedAgain(before, place.batch())) {
            addFault(Fault.TWICE, number);
          }
          check(number, positions.position(place));
        }
      }
    }
    int arrivalCount = draw.entries().size() - guests;
    if (faults.isEmpty()) {
      verdict.addPass(
          "entries",
          String.format(
              Locale.ROOT,
              "%,d came in from the line, each once, with a place that was called.",
              arrivalCount));
    }
    faults.forEach(
        (fault, numbers) -> verdict.addFailure(fault.check, describeFault(fault, numbers)));
    verdict.addPass(
        "guests",
        String.format(
            Locale.ROOT,
            "%,d guests came in past the line: %.1f %% of all %,d who were let in.",
            guests,
            100.0 * guests / Math.max(1, draw.entries().size()),
            draw.entries().size()));
  }

  /** A visitor whose session has ended may rejoin at the back of the queue. */
  private boolean hasJoinedAgain(int before, int batch) {
    return batch > before && draw.drawOf(batch) == null;
  }

  private void check(int number, long position) {
    if (position == QueuePositions.NOWHERE) {
      addFault(Fault.PLACE, number);
    } else if (position == QueuePositions.OF_ANOTHER) {
      addFault(Fault.ANOTHER, number);
    } else if (position >= draw.called()) {
      addFault(Fault.EARLY, number);
    }
  }

  private void addFault(Fault fault, int number) {
    faults.computeIfAbsent(fault, _ -> new ArrayList<>()).add(number + 1);
  }

  private static String describeFault(Fault fault, List<Integer> numbers) {
    List<String> first = numbers.stream().limit(NAMED).map(String::valueOf).toList();
    return String.format(
        Locale.ROOT,
        "%s: %,d, by the order of entry no. %s%s.",
        fault.words,
        numbers.size(),
        String.join(", ", first),
        numbers.size() > NAMED ? " and others" : "");
  }
}
