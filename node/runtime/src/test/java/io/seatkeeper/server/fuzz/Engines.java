package io.seatkeeper.server.fuzz;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.state.StoredChart;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Engines that have sold something, as the golden snapshots keep them, and what must hold. */
public final class Engines {
  private static final List<ShardStateSnapshot> IMAGES =
      Stream.of("behaviour-1", "behaviour-2", "behaviour-3").map(Engines::image).toList();

  private static final ShardStateSnapshot DESTINATION = destination(IMAGES.getLast());

  private Engines() {}

  /** A new engine, by any number. */
  public static SeatEngine any(int number) {
    return SeatEngine.fromSnapshot(IMAGES.get(Math.floorMod(number, IMAGES.size())));
  }

  /** A new engine of another shard, which has the charts and none of the groups. */
  static SeatEngine destination() {
    return SeatEngine.fromSnapshot(DESTINATION);
  }

  private static ShardStateSnapshot destination(ShardStateSnapshot source) {
    WorkspaceView workspace = source.workspaces().getFirst();
    StoredChart chart = source.charts().getFirst();
    SeatEngine engine = new SeatEngine();
    List<Command> setup =
        List.of(
            new Command.SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION),
            new Command.NumberEvents(1000, 2000),
            new Command.CreateWorkspace(
                workspace.workspace(),
                workspace.mode(),
                workspace.secretKeyHash(),
                workspace.publicKeyHash(),
                workspace.tokenSecret()),
            new Command.StoreChartChunk(
                workspace.workspace(), chart.chart(), 1, 0, 1, chart.venue().bytes()));
    for (Command command : setup) {
      ApplyResult applied = engine.apply(engine.view().index() + 1, 1, 1, Request.unkeyed(command));
      if (!(applied.outcome() instanceof Outcome.Done)) {
        throw new IllegalStateException("the other shard was not set up: " + applied);
      }
    }
    return engine.image();
  }

  /** Fails when an engine does not hang together. */
  public static void assertSound(SeatEngine engine) {
    engine.verify();
    if (engine.computeStateHash() != engine.view().stateHash()) {
      throw new AssertionError("the state hash that is carried along is not the state's");
    }
  }

  /** Fails when a command made the engine give an event up. */
  public static void assertNothingFenced(ApplyResult applied) {
    boolean fenced =
        applied.changes().stream()
            .anyMatch(
                change -> change instanceof EventChanged event && event.fact() == EventFact.FENCED);
    if (fenced) {
      throw new AssertionError("a command broke an event: " + applied);
    }
  }

  private static ShardStateSnapshot image(String folder) {
    Iterator<byte[]> frames = GoldenBytes.field(folder + "/snapshot.txt", 0).iterator();
    try {
      return SnapshotCodec.restore(() -> frames.hasNext() ? frames.next() : null).image();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
