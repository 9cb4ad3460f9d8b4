package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.Action;
import io.seatkeeper.testbed.history.HistoryEntry.Ending;
import io.seatkeeper.testbed.history.HistoryEntry.ObservedObject;
import io.seatkeeper.testbed.history.HistoryEntry.Part;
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
  static List<ObjectHistory> partition(HistoryFile file, TokenLifetimes lifetimes) {
    HistoryPartitioner historyPartitioner = new HistoryPartitioner(file, lifetimes);
    historyPartitioner.distribute();
    CausalDependencies causalDependencies = new CausalDependencies(file.entries());
    return historyPartitioner.places.values().stream()
        .map(place -> place.build(causalDependencies))
        .toList();
  }

  private void distribute() {
    for (HistoryEntry entry : file.entries()) {
      orders.add(entry.order());
      entry.requested().forEach(part -> builderFor(part.label()));
      entry.granted().forEach(part -> builderFor(part.label()));
      entry.observed().forEach(object -> builderFor(object.label()));
    }
    for (int i = 0; i < file.entries().size(); i++) {
      HistoryEntry entry = file.entries().get(i);
      if (i == 0 && entry.action() == Action.MAP) {
        entry.observed().forEach(object -> builderFor(object.label()).setInitialState(object));
      } else {
        distribute(entry);
      }
    }
  }

  private ObjectHistoryBuilder builderFor(String label) {
    return places.computeIfAbsent(
        label,
        name -> new ObjectHistoryBuilder(name, file.capacity(name), file.isArea(name), lifetimes));
  }

  private void distribute(HistoryEntry entry) {
    switch (entry.action()) {
      case TOKEN, END -> {
        // Tokens end for every object that they are known to; see ObjectHistoryBuilder.
      }
      case HOLD, BEST -> addHold(entry);
      case BOOK -> addBooking(entry);
      case RELEASE -> addRelease(entry);
      case LOOK, MAP -> addRead(entry);
      case OWNERS -> addOwnerListing(entry);
    }
  }

  private void addHold(HistoryEntry entry) {
    if (entry.ending() == Ending.REFUSED) {
      if (entry.code().equals("OBJECT_NOT_FREE") || entry.code().equals("AREA_FULL")) {
        addRejection(entry, Kind.NO_ROOM);
      }
    } else {
      // What a request for the best available asks for shows only in its answer.
      addChange(entry, Kind.HOLD);
    }
  }

  private void addBooking(HistoryEntry entry) {
    if (entry.ending() != Ending.REFUSED) {
      addChange(entry, Kind.BOOK);
      return;
    }
    switch (entry.code()) {
      case "OBJECT_NOT_FREE", "AREA_FULL" -> addRejection(entry, Kind.NO_ROOM);
      case "NOT_HELD_BY_TOKEN" -> addRejection(entry, Kind.NOT_HELD);
      case "TOKEN_EXPIRED" ->
          entry.requested().forEach(part -> addObservation(entry, part, Kind.NOT_HELD));
      default -> {
        // Says nothing about whose the objects are.
      }
    }
  }

  private void addRelease(HistoryEntry entry) {
    if (entry.ending() != Ending.REFUSED) {
      addChange(entry, entry.token().isEmpty() ? Kind.UNBOOK : Kind.GIVE_BACK);
    } else if (entry.code().equals("NOT_HELD_BY_TOKEN")) {
      addRejection(entry, Kind.NOT_HELD);
    } else if (entry.code().equals("NOT_BOOKED_BY_ORDER")) {
      addRejection(entry, Kind.NOT_BOOKED);
    }
  }

  private void addChange(HistoryEntry entry, Kind kind) {
    long doneMicros = inferredOperations.appliedByMicros(entry);
    for (Part part : entry.affectedParts()) {
      builderFor(part.label()).addOperation(entry, kind, part.quantity(), doneMicros);
    }
  }

  /** A rejection says something only about the object that it names. */
  private void addRejection(HistoryEntry entry, Kind kind) {
    for (Part part : entry.requested()) {
      if (part.label().equals(entry.rejectedLabel())
          || (entry.rejectedLabel().isEmpty() && entry.requested().size() == 1)) {
        addObservation(entry, part, kind);
      }
    }
  }

  private void addObservation(HistoryEntry entry, Part part, Kind kind) {
    builderFor(part.label()).addOperation(entry, kind, part.quantity(), entry.endMicros());
  }

  private void addRead(HistoryEntry entry) {
    if (!entry.ok()) {
      return;
    }
    Map<String, List<ObservedObject>> byLabel = groupByLabel(entry);
    byLabel.forEach(
        (label, objects) -> builderFor(label).addRead(entry, objects, false, file, orders));
  }

  /** The listing is complete: an object that it omits has no owner. */
  private void addOwnerListing(HistoryEntry entry) {
    if (!entry.ok()) {
      return;
    }
    Map<String, List<ObservedObject>> byLabel = groupByLabel(entry);
    places.forEach((label, place) ->
        place.addRead(entry, byLabel.getOrDefault(label, List.of()), true, file, orders));
  }

  private static Map<String, List<ObservedObject>> groupByLabel(HistoryEntry entry) {
    return entry.observed().stream()
        .collect(
            Collectors.groupingBy(ObservedObject::label, LinkedHashMap::new, Collectors.toList()));
  }
}
