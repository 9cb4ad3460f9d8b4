package io.seatkeeper.simulation.cluster;

import static java.util.Objects.requireNonNull;

import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.GroupActivated;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.Refused;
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
  static final int EVERYTHING = 100;

  final String shard;

  /** Shared, since a replica fetches the files that it lacks from the others. */
  final ArchiveFiles files = new ArchiveFiles();

  private final SimulationTrace trace;
  private final @Nullable NaiveShard model;
  private final InvariantChecker invariants = new InvariantChecker();
  private final RecentIdentifiers names = new RecentIdentifiers();
  private final List<ApplyResult> answers = new ArrayList<>();
  private final Map<Integer, List<OrderLine>> confirmedLines = new HashMap<>();
  private long[] hashes = new long[1024];
  private int[] steps = new int[1024];
  private @Nullable SimulatedEntry entry;
  private long logMillis;
  private ShardView.Archived archived = new ShardView.Archived(0, 0, 0);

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

  void beginWith(long hashOfNothing) {
    hashes[0] = hashOfNothing;
  }

  boolean hasFailed() {
    return trace.hasFailed();
  }

  /** Commands that some replica has applied. */
  int position() {
    return answers.size();
  }

  /** The hash that every replica has after a command; 0 is before the first. */
  long hashAt(int position) {
    return hashes[position];
  }

  ApplyResult answerAt(int position) {
    return answers.get(position - 1);
  }

  /** Returns the simulation step at which a command was first applied. */
  int stepAt(int position) {
    return steps[position];
  }

  /** An order's lines when a command confirmed it. A correction or restore may replace them. */
  List<OrderLine> linesConfirmedAt(int position) {
    return confirmedLines.getOrDefault(position, List.of());
  }

  void before(SimulatedEntry applied) {
    entry = applied;
  }

  void fail(String who, RuntimeException e) {
    trace.fail(List.of(shard + ": " + who + ": " + ModelComparisonRun.describe(e)));
  }

  void saw(SimulatedReplica replica, Request request, ApplyResult answer) {
    int position = (int) replica.view().position();
    if (position > answers.size()) {
      first(replica, request, answer, position);
      return;
    }
    if (!answers.get(position - 1).equals(answer)) {
      trace.fail(
          List.of(
              "I6: %s of %s answered %s instead of %s"
                  .formatted(replica.name, shard, answer, answers.get(position - 1))));
    } else {
      compareHash(replica, position);
    }
  }

  void restored(SimulatedReplica replica) {
    if (replica.view().archived().archives() > 0) {
      trace.count(SimulationEvent.RESTART_WITH_ARCHIVES);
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

  private void first(SimulatedReplica replica, Request request, ApplyResult answer, int position) {
    SimulatedEntry now = requireNonNull(entry);
    ShardView view = replica.view();
    answers.add(answer);
    if (position == hashes.length) {
      hashes = Arrays.copyOf(hashes, 2 * position);
      steps = Arrays.copyOf(steps, 2 * position);
    }
    hashes[position] = view.stateHash();
    SimulationStep step = new SimulationStep(now.index, now.logMillis, now.wallMillis, request);
    trace.step(shard, step, answer.changes());
    steps[position] = trace.size();
    logMillis = Math.max(logMillis, now.logMillis);
    List<String> faults = new ArrayList<>();
    if (view.logMillis() != logMillis) {
      faults.add("I4: log time is " + view.logMillis() + ", the log says " + logMillis);
    }
    try {
      boolean everything = trace.everything || position % EVERYTHING == 0;
      check(request, answer, view, faults);
      if (request.command() instanceof ConfirmOrder confirm
          && answer.outcome() instanceof OrderConfirmed
          && !answer.repeated()) {
        OrderView order = requireNonNull(view.order(confirm.event(), confirm.order()));
        confirmedLines.put(position, List.copyOf(order.lines()));
      }
      // No change tells of archives, so everything is compared when they come or go.
      boolean transferred = countArchives(view, answer);
      compareWithModel(step, answer, replica, everything || transferred, faults);
      if (everything) {
        checkEverything(replica, faults);
      }
    } catch (RuntimeException e) {
      faults.add(ModelComparisonRun.describe(e));
    }
    if (!faults.isEmpty()) {
      trace.fail(faults);
    }
  }

  /** Whether the latest command added or removed an archive. */
  private boolean countArchives(ShardView view, ApplyResult answer) {
    if (answer.outcome() instanceof Refused refused && refused.rejection() == Rejection.ARCHIVED) {
      trace.count(SimulationEvent.ARCHIVE_NEEDED);
    }
    ShardView.Archived before = archived;
    archived = view.archived();
    if (archived.orders() != before.orders()) {
      trace.count(
          archived.orders() > before.orders()
              ? SimulationEvent.ORDERS_ARCHIVED
              : SimulationEvent.ORDERS_UNARCHIVED);
    }
    return !archived.equals(before);
  }

  private void check(Request request, ApplyResult answer, ShardView view, List<String> faults) {
    if (request.command() instanceof ActivateGroupChunk chunk
        && answer.outcome() instanceof GroupActivated
        && !answer.repeated()
        && trace.arrivesNow(chunk.group(), chunk.epoch())) {
      trace.count(SimulationEvent.MOVE);
      ReplicaAgreementCheck source = requireNonNull(trace.witness(chunk.fromShard()));
      invariants.arrive(source.invariants.leave(chunk.group()), view.logMillis());
    }
    faults.addAll(invariants.check(request, answer, view));
  }

  /** Checks the whole state of a replica that is up to date. */
  void checkEverything(SimulatedReplica replica, List<String> faults) {
    faults.addAll(invariants.checkEverything(replica.view(), replica.engine().computeStateHash()));
    replica.engine().verify();
  }

  private void compareWithModel(
      SimulationStep step,
      ApplyResult answer,
      SimulatedReplica replica,
      boolean everything,
      List<String> faults) {
    if (model == null) {
      return;
    }
    ShardView view = replica.view();
    model.consult(replica.archives());
    ApplyResult expected =
        model.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());
    OutcomeComparison.compare(expected, answer, faults);
    names.add(step.request());
    faults.addAll(
        everything
            ? ViewComparison.differences(model, view, names.known())
            : ViewComparison.touched(model, view, step.request(), answer));
  }

  /** Adds to {@code faults} where a replica shows anything else than another. */
  void compareAtTheEnd(SimulatedReplica some, SimulatedReplica other, List<String> faults) {
    faults.addAll(ViewComparison.differences(some.view(), other.view(), names.known()));
    if (model != null) {
      faults.addAll(ViewComparison.differences(model, other.view(), names.known()));
    }
  }
}
