package io.seatkeeper.replication.coordination;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The commands that prepare a shard to work beside others. All are safe to repeat. */
public final class ShardSetup {
  /** Each shard numbers its events from a range of its own, so that they can move. */
  private static final int EVENTS_PER_SHARD = 1 << 20;

  /** Small enough not to delay a sale on the same log. */
  private static final int BATCH = 200;

  private static final long TIMEOUT_SECONDS = 10;

  private ShardSetup() {}

  /** The event numbers of a sales log; the catalogue's ordinal is 0. */
  public static NumberEvents eventNumbers(int cell, int ordinal) {
    int first = (cell * (NodeIdentity.MAX_SHARDS + 1) + ordinal) * EVENTS_PER_SHARD;
    return new NumberEvents(Math.max(1, first), first + EVENTS_PER_SHARD - 1);
  }

  /**
   * Gives an added shard the catalogue's feature version and receipt series, and last its numbers.
   */
  public static void initialise(Shard shard, int ordinal, Shard catalogue)
      throws InterruptedException {
    adoptFeatureVersion(shard, catalogue);
    int series = catalogue.read(view -> view.indexes().receiptSeries());
    if (series > 0) {
      submit(shard, List.of(new Command.StartReceiptSeries(series)));
    }
    submit(shard, List.of(eventNumbers(cellOf(catalogue), ordinal)));
  }

  /** Gives an added shard the catalogue's feature version, which every member supports. */
  public static void adoptFeatureVersion(Shard shard, Shard catalogue) throws InterruptedException {
    int version = catalogue.read(ShardView::featureVersion);
    if (shard.read(ShardView::featureVersion) < version) {
      submit(shard, List.of(new Command.SwitchFeatureVersion(version)));
    }
  }

  /**
   * Rejects an operator's command that reaches a node over the peer port while its cluster is still
   * on its way to the minimum feature version. Members on an old build could not read the result.
   */
  public static void requireMinimumVersion(Shard catalogue) {
    if (catalogue.read(ShardView::featureVersion) < NodeBuildInfo.MINIMUM_VERSION) {
      throw new PeerRejectedException(
          "The cluster has not reached feature version %d yet. Start all its nodes on this build, then try again."
              .formatted(NodeBuildInfo.MINIMUM_VERSION));
    }
  }

  /** Gives the logs of a new cell their event numbers. */
  public static void initialiseCell(int cell, List<Shard> shards) throws InterruptedException {
    for (Shard shard : shards) {
      if (!isInitialised(shard)) {
        submit(shard, List.of(eventNumbers(cell, shards.indexOf(shard))));
      }
    }
  }

  private static int cellOf(Shard catalogue) {
    return catalogue.read(CellDirectory::readFrom).self();
  }

  public static boolean isInitialised(Shard shard) {
    return shard.read(view -> view.indexes().firstEventNumber()) >= EVENTS_PER_SHARD;
  }

  /** A sole shard owns all event numbers, and earlier releases recorded no placements for it. */
  public static void prepareSoleShard(Shard catalogue) throws InterruptedException {
    submit(catalogue, List.of(eventNumbers(cellOf(catalogue), 0)));
    submit(
        catalogue,
        catalogue.read(view ->
            Stream.concat(view.events().stream(), view.deletedEvents().stream())
                .map(EventView::group)
                .distinct()
                .filter(group -> view.placement(group) == null)
                .<Command>map(group -> new Command.PlaceGroup(group, catalogue.name()))
                .toList()));
  }

  private static void submit(Shard shard, List<Command> commands) throws InterruptedException {
    try {
      for (List<Command> batch : commands.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
        for (CompletableFuture<Reply> reply :
            batch.stream().map(Request::unkeyed).map(shard::submit).toList()) {
          if (reply.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).outcome()
              instanceof Outcome.Rejected rejection) {
            throw new PeerRejectedException(
                shard.name() + " could not be prepared: " + rejection + ".");
          }
        }
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new PeerRejectedException(
          shard.name() + " is not responding: " + NodeHealth.rootMessage(e) + ". Try again.");
    }
  }
}
