package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.simulation.workload.SimulationStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The trace of one simulation run across all its shards, including the first failure. */
final class SimulationTrace {
  private static final int NOTES = 12;

  final boolean fullChecks;
  private final Map<String, ReplicaAgreementCheck> agreementChecks = new LinkedHashMap<>();
  private final List<LoggedStep> steps = new ArrayList<>();
  private final Deque<String> notes = new ArrayDeque<>();
  private final Map<Booking, Integer> releasedAtStep = new HashMap<>();
  private final Set<Integer> deleted = new HashSet<>();
  private final Set<String> arrivals = new HashSet<>();
  private final Map<SimulationEvent, Integer> eventCounts = new EnumMap<>(SimulationEvent.class);
  private List<String> faults = List.of();

  /** A place that an order had. */
  private record Booking(int event, int object, String order) {}

  /**
   * Creates an empty trace.
   *
   * @param fullChecks whether everything is checked after every step
   */
  SimulationTrace(boolean fullChecks) {
    this.fullChecks = fullChecks;
  }

  void addAgreementCheck(ReplicaAgreementCheck agreementCheck) {
    agreementChecks.put(agreementCheck.shard, agreementCheck);
  }

  @Nullable ReplicaAgreementCheck agreementCheckOf(String shard) {
    return agreementChecks.get(shard);
  }

  /** A command was applied for the first time. */
  void recordStep(String shard, SimulationStep step, List<Change> changes) {
    steps.add(new LoggedStep(shard, step));
    for (Change change : changes) {
      if (change instanceof ObjectChanged object
          && !object.order().isEmpty()
          && (object.reason() == Reason.RELEASED || object.reason() == Reason.STATUS_CHANGED)) {
        releasedAtStep.put(
            new Booking(object.event(), object.object(), object.order()), steps.size());
      } else if (change instanceof EventChanged event && event.fact() == Change.EventFact.DELETED) {
        deleted.add(event.event());
      }
    }
  }

  /** Whether an order's place was given up by a command after a step, or with its whole event. */
  boolean wasReleased(int event, int object, String order, int afterStep) {
    return releasedAtStep.getOrDefault(new Booking(event, object, order), -1) > afterStep
        || deleted.contains(event);
  }

  /** Whether a group became active by this step, and not before. */
  boolean recordFirstArrival(String group, long epoch) {
    return arrivals.add(group + '@' + epoch);
  }

  /** Commands applied for the first time so far. */
  int size() {
    return steps.size();
  }

  List<LoggedStep> steps() {
    return steps;
  }

  /** Records an incident of a machine or log; only the latest are kept. */
  void addNote(String note) {
    if (notes.size() == NOTES) {
      notes.removeFirst();
    }
    notes.addLast("after step " + steps.size() + ": " + note);
  }

  void countEvent(SimulationEvent simulationEvent) {
    eventCounts.merge(simulationEvent, 1, Integer::sum);
  }

  Map<SimulationEvent, Integer> eventCounts() {
    return Map.copyOf(eventCounts);
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  void fail(List<String> messages) {
    if (faults.isEmpty()) {
      faults = List.copyOf(messages);
    }
  }

  boolean hasFailed() {
    return !faults.isEmpty();
  }

  List<String> faults() {
    return faults;
  }
}
