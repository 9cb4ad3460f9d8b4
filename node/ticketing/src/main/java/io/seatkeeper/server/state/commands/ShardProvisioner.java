package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.state.events.Workspaces;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * Copies to a shard the data that its events need: their workspace and the charts they are pinned
 * to.
 */
public record ShardProvisioner(IdempotentCommandSender sender) {
  private static final int CHUNK_BYTES = 500_000;
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** Copies a workspace, unless it is there. */
  public void copyWorkspace(Shard from, Shard to, String workspace) throws InterruptedException {
    if (to.read(view -> Workspaces.findOrNull(view, workspace)) != null) {
      return;
    }
    WorkspaceView source = from.read(view -> Workspaces.findOrNull(view, workspace));
    if (source == null) {
      throw new IllegalStateException("no workspace " + workspace + " on " + from.name());
    }
    sendToleratingDuplicate(
        to, workspaceCopyCommand(source), view -> Workspaces.findOrNull(view, workspace) != null);
  }

  /** The command that copies a workspace to a shard. */
  public static CreateWorkspace workspaceCopyCommand(WorkspaceView source) {
    return new CreateWorkspace(
        source.workspace(),
        source.mode(),
        source.secretKeyHash(),
        source.publicKeyHash(),
        source.tokenSecret());
  }

  /** Copies a version of a chart, unless it is there. */
  public void copyChart(Shard to, ChartView chart) throws InterruptedException {
    copyChart(to, chart.workspace(), chart);
  }

  /** Copies a version of a chart into another workspace, unless it is there. */
  public void copyChart(Shard to, String workspace, ChartView chart) throws InterruptedException {
    Predicate<ShardView> isThere =
        view -> view.chart(workspace, chart.chart(), chart.version()) != null;
    if (to.read(isThere::test)) {
      return;
    }
    for (CopyChartChunk copy : chartCopyCommands(workspace, chart)) {
      sendToleratingDuplicate(to, copy, isThere);
    }
  }

  /** The commands that copy a version of a chart to a shard. */
  public static List<CopyChartChunk> chartCopyCommands(String workspace, ChartView chart) {
    List<CopyChartChunk> copies = new ArrayList<>();
    byte[] bytes = VenueCodec.encode(chart.venue());
    long upload = ThreadLocalRandom.current().nextLong();
    int chunks = Math.ceilDiv(bytes.length, CHUNK_BYTES);
    for (int chunk = 0; chunk < chunks; chunk++) {
      int begin = chunk * CHUNK_BYTES;
      byte[] piece = Arrays.copyOfRange(bytes, begin, Math.min(bytes.length, begin + CHUNK_BYTES));
      copies.add(
          new CopyChartChunk(
              workspace,
              chart.chart(),
              chart.version(),
              upload,
              chunk,
              chunks,
              Bytes.copyOf(piece)));
    }
    return copies;
  }

  /**
   * Ignores a rejection if the data exists, because another node may have copied it concurrently.
   */
  private void sendToleratingDuplicate(Shard shard, Command command, Predicate<ShardView> isThere)
      throws InterruptedException {
    try {
      sender.send(shard, command);
    } catch (RuntimeException e) {
      try {
        shard.awaitLatest(CATCH_UP).get();
      } catch (ExecutionException _) {
        throw e;
      }
      if (!shard.read(isThere::test)) {
        throw e;
      }
    }
  }
}
