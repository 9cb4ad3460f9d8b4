package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.simulation.model.NaiveShard;
import io.seatkeeper.simulation.workload.SimulationStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Replays the logged steps of a run without the simulated cluster. Each shard has one replica that
 * applies everything straight through and one that restarts from its snapshot midway. All checks
 * run after every step.
 */
final class StepReplay {
  private final SimulationTrace trace = new SimulationTrace(true);
  private final Map<String, ReplayShard> shards = new LinkedHashMap<>();

  private record ReplayShard(
      ReplicaAgreementCheck agreementCheck,
      SimulatedReplica first,
      SimulatedReplica second,
      List<SimulatedEntry> log) {}

  private StepReplay(List<LoggedStep> steps) {
    TreeSet<String> names = new TreeSet<>();
    steps.forEach(step -> names.add(step.shard()));
    // The model knows one shard: a move would fail there by itself, and explain nothing.
    boolean isAlone =
        names.size() == 1
            && steps.stream()
                .noneMatch(step -> step.step().request().command() instanceof Command.GroupCommand);
    for (String name : names) {
      NaiveShard model = isAlone ? new NaiveShard() : null;
      ReplicaAgreementCheck witness = new ReplicaAgreementCheck(name, trace, model);
      ReplayShard side =
          new ReplayShard(
              witness,
              new SimulatedReplica("the first replica", witness),
              new SimulatedReplica("a replica that began again", witness),
              new ArrayList<>());
      witness.setInitialHash(side.first().view().stateHash());
      trace.addAgreementCheck(witness);
      shards.put(name, side);
    }
  }

  /** Returns the number of steps up to and including the first failure; -1 if there is none. */
  static int run(List<LoggedStep> steps) {
    StepReplay stepReplay = new StepReplay(steps);
    for (int i = 0; i < steps.size(); i++) {
      stepReplay.applyStep(steps.get(i));
      if (i == steps.size() / 2) {
        stepReplay.restartFromSnapshots();
      }
      if (stepReplay.trace.hasFailed()) {
        return i + 1;
      }
    }
    return -1;
  }

  private void restartFromSnapshots() {
    for (ReplayShard side : shards.values()) {
      if (!trace.hasFailed()) {
        side.second().takeSnapshot();
        side.second().restart();
      }
    }
  }

  private void applyStep(LoggedStep loggedStep) {
    ReplayShard side = shards.get(loggedStep.shard());
    Request request = side == null ? null : adaptRequest(loggedStep, side);
    if (side == null || request == null) {
      return;
    }
    SimulationStep step = loggedStep.step();
    side.log()
        .add(
            new SimulatedEntry(
                step.index(), 1, step.logMillis(), step.wallMillis(), List.of(), List.of(request)));
    side.first().applyUpTo(side.log(), side.log().size());
    side.second().applyUpTo(side.log(), side.log().size());
  }

  /** Recomputes the hash or export in a request; null if the request no longer applies. */
  private @Nullable Request adaptRequest(LoggedStep loggedStep, ReplayShard side) {
    Request request = loggedStep.step().request();
    Command command = request.command();
    if (command instanceof Checkpoint) {
      int position = side.agreementCheck().position();
      command = new Checkpoint(position, side.agreementCheck().hashAt(position));
    } else if (command instanceof ActivateGroupChunk chunk) {
      command = withFreshExport(chunk);
    } else if (command instanceof ForgetGroup forget && !isActiveElsewhere(forget, side)) {
      command = null;
    }
    return command == null ? null : new Request(command, request.key());
  }

  private @Nullable Command withFreshExport(ActivateGroupChunk chunk) {
    ReplayShard source = shards.get(chunk.fromShard());
    if (source == null || chunk.chunk() < chunk.chunks() - 1) {
      return null;
    }
    PlacementGroupExport export =
        PlacementGroupExport.capture(source.first().engine(), chunk.group(), chunk.epoch());
    return export == null
        ? null
        : new ActivateGroupChunk(
            chunk.group(),
            chunk.epoch(),
            chunk.fromShard(),
            chunk.upload(),
            0,
            1,
            Bytes.copyOf(export.bytes()));
  }

  private boolean isActiveElsewhere(ForgetGroup forget, ReplayShard side) {
    for (ReplayShard other : shards.values()) {
      PlacementGroupView group = other.first().view().group(forget.group());
      if (!other.equals(side)
          && group.state() == GroupState.ACTIVE
          && group.epoch() == forget.epoch()) {
        return true;
      }
    }
    return false;
  }
}
