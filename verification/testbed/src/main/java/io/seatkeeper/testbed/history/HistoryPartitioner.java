package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.Action;
import io.seatkeeper.testbed.history.HistoryEntry.Ending;
import io.seatkeeper.testbed.history.HistoryEntry.Part;
import io.seatkeeper.testbed.history.HistoryEntry.Seen;
import io.seatkeeper.testbed.history.ObjectOperation.Kind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Partitions a history by object. */
final class HistoryPartitioner {
  private final HistoryFile file;
  private final TokenLifetimes lifetimes;
  private final InferredOperations inferredOperations;
  private final Set<String> orders = new HashSet<>();
  private final Map<String, ObjectHistoryBuilder> places = new LinkedHashMap<>();

  private HistoryPartitioner(HistoryFile file, TokenLifetimes lifetimes) {
    this.file = file;
    this.lifetimes = lifetimes;
    this.inferredOperations = new InferredOperations(file);
  }

  /** One history for each object that is named in a file. */
  static List<ObjectHistory> of(HistoryFile file, TokenLifetimes lifetimes) {
    HistoryPartitioner historyPartitioner = new HistoryPartitioner(file, lifetimes);
    historyPartitioner.unfold();
    CausalDependencies causalDependencies = new CausalDependencies(file.entries());
    return historyPartitioner.places.values().stream()
        .map(place -> place.build(causalDependencies))
        .toList();
  }

  private void unfold() {
    for (HistoryEntry entry : file.entries()) {
      orders.add(entry.order());
      entry.asked().forEach(part -> place(part.label()));
      entry.saw().forEach(part -> place(part.label()));
      entry.seen().forEach(seen -> place(seen.label()));
    }
    for (int at = 0; at < file.entries().size(); at++) {
      HistoryEntry entry = file.entries().get(at);
      if (at == 0 && entry.action() == Action.MAP) {
        entry.seen().forEach(seen -> place(seen.label()).before(seen));
      } else {
        unfold(entry);
      }
    }
  }

  private ObjectHistoryBuilder place(String label) {
    return places.computeIfAbsent(
        label,
        name -> new ObjectHistoryBuilder(name, file.capacity(name), file.isArea(name), lifetimes));
  }

  private void unfold(HistoryEntry entry) {
    switch (entry.action()) {
      case TOKEN, END -> {
        // Tokens end for every object that they are known to; see ObjectHistoryBuilder.
      }
      case HOLD, BEST -> hold(entry);
      case BOOK -> book(entry);
      case RELEASE -> release(entry);
      case LOOK, MAP -> look(entry);
      case OWNERS -> owners(entry);
    }
  }

  private void hold(HistoryEntry entry) {
    if (entry.ending() == Ending.REFUSED) {
      if (entry.code().equals("OBJECT_NOT_FREE") || entry.code().equals("AREA_FULL")) {
        refused(entry, Kind.NO_ROOM);
      }
    } else {
      // What a request for the best available asks for shows only in its answer.
      changed(entry, Kind.HOLD);
    }
  }

  private void book(HistoryEntry entry) {
    if (entry.ending() != Ending.REFUSED) {
      changed(entry, Kind.BOOK);
      return;
    }
    switch (entry.code()) {
      case "OBJECT_NOT_FREE", "AREA_FULL" -> refused(entry, Kind.NO_ROOM);
      case "NOT_HELD_BY_TOKEN" -> refused(entry, Kind.NOT_HELD);
      case "TOKEN_EXPIRED" -> entry.asked().forEach(part -> observed(entry, part, Kind.NOT_HELD));
      default -> {
        // Says nothing about whose the objects are.
      }
    }
  }

  private void release(HistoryEntry entry) {
    if (entry.ending() != Ending.REFUSED) {
      changed(entry, entry.token().isEmpty() ? Kind.UNBOOK : Kind.GIVE_BACK);
    } else if (entry.code().equals("NOT_HELD_BY_TOKEN")) {
      refused(entry, Kind.NOT_HELD);
    } else if (entry.code().equals("NOT_BOOKED_BY_ORDER")) {
      refused(entry, Kind.NOT_BOOKED);
    }
  }

  private void changed(HistoryEntry entry, Kind kind) {
    long doneMicros = inferredOperations.doneMicros(entry);
    for (Part part : entry.parts()) {
      place(part.label()).step(entry, kind, part.quantity(), doneMicros);
    }
  }

  /** A rejection says something only about the object that it names. */
  private void refused(HistoryEntry entry, Kind kind) {
    for (Part part : entry.asked()) {
      if (part.label().equals(entry.about())
          || (entry.about().isEmpty() && entry.asked().size() == 1)) {
        observed(entry, part, kind);
      }
    }
  }

  private void observed(HistoryEntry entry, Part part, Kind kind) {
    place(part.label()).step(entry, kind, part.quantity(), entry.endMicros());
  }

  private void look(HistoryEntry entry) {
    if (!entry.ok()) {
      return;
    }
    Map<String, List<Seen>> byLabel = byLabel(entry);
    byLabel.forEach((label, seen) -> place(label).see(entry, seen, false, file, orders));
  }

  /** The listing is complete: an object that it omits has no owner. */
  private void owners(HistoryEntry entry) {
    if (!entry.ok()) {
      return;
    }
    Map<String, List<Seen>> byLabel = byLabel(entry);
    places.forEach(
        (label, place) ->
            place.see(entry, byLabel.getOrDefault(label, List.of()), true, file, orders));
  }

  private static Map<String, List<Seen>> byLabel(HistoryEntry entry) {
    return entry.seen().stream()
        .collect(Collectors.groupingBy(Seen::label, LinkedHashMap::new, Collectors.toList()));
  }
}
