package io.seatkeeper.simulation.cluster;

import static java.util.Objects.requireNonNull;

import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.GroupActivated;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.check.InvariantChecker;
import io.seatkeeper.simulation.check.ViewComparison;
import io.seatkeeper.simulation.model.NaiveShard;
import io.seatkeeper.simulation.modelcheck.ArchiveFiles;
import io.seatkeeper.simulation.modelcheck.ModelComparisonRun;
import io.seatkeeper.simulation.modelcheck.OutcomeComparison;
import io.seatkeeper.simulation.modelcheck.RecentIdentifiers;
import io.seatkeeper.simulation.workload.SimulationStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Observes every command on every replica of one shard. The first replica to apply a command is
 * checked against the invariants and the model; all others must produce the same response and state
 * hash.
 */
final class ReplicaAgreementCheck {
  /** Commands between checks of the whole state. Each command's own changes are always checked. */
  static final int FULL_CHECK_INTERVAL = 100;

  final String shard;

  /** Shared, since a replica fetches the files that it lacks from the others. */
  final ArchiveFiles files = new ArchiveFiles();

  private final SimulationTrace trace;
  private final @Nullable NaiveShard model;
  private final InvariantChecker invariants = new InvariantChecker();
  private final RecentIdentifiers identifiers = new RecentIdentifiers();
  private final List<ApplyResult> results = new ArrayList<>();
  private final Map<Integer, List<OrderLine>> confirmedLines = new HashMap<>();
  private long[] hashes = new long[1024];
  private int[] steps = new int[1024];
  private @Nullable SimulatedEntry entry;
  private long logMillis;
  private ShardView.ArchiveTotals archived = new ShardView.ArchiveTotals(0, 0, 0);

  /**
   * Creates the check for an empty shard.
   *
   * @param model null if groups move, which the model does not support
   */
  ReplicaAgreementCheck(String shard, SimulationTrace trace, @Nullable NaiveShard model) {
    this.shard = shard;
    this.trace = trace;
    this.model = model;
  }

  void setInitialHash(long hashOfNothing) {
    hashes[0] = hashOfNothing;
  }

  boolean hasFailed() {
    return trace.hasFailed();
  }

  /** Commands that some replica has applied. */
  int position() {
    return results.size();
  }

  /** The hash that every replica has after a command; 0 is before the first. */
  long hashAt(int position) {
    return hashes[position];
  }

  ApplyResult resultAt(int position) {
    return results.get(position - 1);
  }

  /** Returns the simulation step at which a command was first applied. */
  int stepAt(int position) {
    return steps[position];
  }

  /** An order's lines when a command confirmed it. A correction or restore may replace them. */
  List<OrderLine> linesConfirmedAt(int position) {
    return confirmedLines.getOrDefault(position, List.of());
  }

  void beforeApply(SimulatedEntry newEntry) {
    entry = newEntry;
  }

  void fail(String subject, RuntimeException e) {
    trace.fail(List.of(shard + ": " + subject + ": " + ModelComparisonRun.describeException(e)));
  }

  void onApplied(SimulatedReplica replica, Request request, ApplyResult result) {
    int position = (int) replica.view().position();
    if (position > results.size()) {
      checkFirstApply(replica, request, result, position);
      return;
    }
    if (!results.get(position - 1).equals(result)) {
      trace.fail(
          List.of(
              "I6: %s of %s answered %s instead of %s"
                  .formatted(replica.name, shard, result, results.get(position - 1))));
    } else {
      compareHash(replica, position);
    }
  }

  void onRestored(SimulatedReplica replica) {
    if (replica.view().archiveTotals().archives() > 0) {
      trace.countEvent(SimulationEvent.RESTART_WITH_ARCHIVES);
    }
    compareHash(replica, (int) replica.view().position());
    if (replica.engine().computeStateHash() != replica.view().stateHash()) {
      trace.fail(List.of("I6: a restored replica has another hash from scratch"));
    }
  }

  private void compareHash(SimulatedReplica replica, int position) {
    if (replica.view().stateHash() != hashes[position]) {
      trace.fail(
          List.of(
              "I6: %s of %s has another hash at position %d"
                  .formatted(replica.name, shard, position)));
    }
  }

  private void checkFirstApply(
      SimulatedReplica replica, Request request, ApplyResult result, int position) {
    SimulatedEntry now = requireNonNull(entry);
    ShardView view = replica.view();
    results.add(result);
    if (position == hashes.length) {
      hashes = Arrays.copyOf(hashes, 2 * position);
      steps = Arrays.copyOf(steps, 2 * position);
    }
    hashes[position] = view.stateHash();
    SimulationStep step = new SimulationStep(now.index, now.logMillis, now.wallMillis, request);
    trace.recordStep(shard, step, result.changes());
    steps[position] = trace.size();
    logMillis = Math.max(logMillis, now.logMillis);
    List<String> faults = new ArrayList<>();
    if (view.logMillis() != logMillis) {
      faults.add("I4: log time is " + view.logMillis() + ", the log says " + logMillis);
    }
    try {
      boolean everything = trace.fullChecks || position % FULL_CHECK_INTERVAL == 0;
      check(request, result, view, faults);
      if (request.command() instanceof OrderCommand confirm
          && (confirm instanceof ConfirmOrder || confirm instanceof ConfirmExpiredOrder)
          && result.outcome() instanceof OrderConfirmed
          && !result.repeated()) {
        OrderView order = requireNonNull(view.order(confirm.event(), confirm.order()));
        confirmedLines.put(
            position, order.lines().stream().filter(line -> isKept(order, line)).toList());
      }
      // No change tells of archives, so everything is compared when they come or go.
      boolean transferred = countArchives(view, result);
      compareWithModel(step, result, replica, everything || transferred, faults);
      if (everything) {
        checkEverything(replica, faults);
      }
    } catch (RuntimeException e) {
      faults.add(ModelComparisonRun.describeException(e));
    }
    if (!faults.isEmpty()) {
      trace.fail(faults);
    }
  }

  /** Whether the latest command added or removed an archive. */
  private boolean countArchives(ShardView view, ApplyResult result) {
    if (result.outcome() instanceof Rejected outcome && outcome.rejection() == Rejection.ARCHIVED) {
      trace.countEvent(SimulationEvent.ARCHIVE_NEEDED);
    }
    ShardView.ArchiveTotals before = archived;
    archived = view.archiveTotals();
    if (archived.orders() != before.orders()) {
      trace.countEvent(
          archived.orders() > before.orders()
              ? SimulationEvent.ORDERS_ARCHIVED
              : SimulationEvent.ORDERS_UNARCHIVED);
    }
    return !archived.equals(before);
  }

  private void check(Request request, ApplyResult result, ShardView view, List<String> faults) {
    if (request.command() instanceof ActivateGroupChunk chunk
        && result.outcome() instanceof GroupActivated
        && !result.repeated()
        && trace.recordFirstArrival(chunk.group(), chunk.epoch())) {
      trace.countEvent(SimulationEvent.MOVE);
      ReplicaAgreementCheck source = requireNonNull(trace.agreementCheckOf(chunk.fromShard()));
      invariants.importGroup(source.invariants.extractGroup(chunk.group()), view.logMillis());
    }
    faults.addAll(invariants.check(request, result, view));
  }

  /** Checks the whole state of a replica that is up to date. */
  void checkEverything(SimulatedReplica replica, List<String> faults) {
    faults.addAll(invariants.checkEverything(replica.view(), replica.engine().computeStateHash()));
    replica.engine().verify();
  }

  private void compareWithModel(
      SimulationStep step,
      ApplyResult result,
      SimulatedReplica replica,
      boolean everything,
      List<String> faults) {
    if (model == null) {
      return;
    }
    ShardView view = replica.view();
    model.setArchiveOracle(replica.archives());
    ApplyResult expected =
        model.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());
    OutcomeComparison.compare(expected, result, faults);
    identifiers.add(step.request());
    faults.addAll(
        everything
            ? ViewComparison.differences(model, view, identifiers.identifiers())
            : ViewComparison.differencesAfterStep(model, view, step.request(), result));
  }

  /** Adds to {@code faults} where a replica shows anything else than another. */
  void compareAtTheEnd(SimulatedReplica replica, SimulatedReplica other, List<String> faults) {
    faults.addAll(
        ViewComparison.differences(replica.view(), other.view(), identifiers.identifiers()));
    if (model != null) {
      faults.addAll(ViewComparison.differences(model, other.view(), identifiers.identifiers()));
    }
  }

  /** A ticket that is offered for return keeps its line, but not its place. */
  private static boolean isKept(OrderView order, OrderLine line) {
    return order.quantityOf(line.event(), line.object())
        > order.annotations().tickets().offeredCount(line.event(), line.object());
  }
}
