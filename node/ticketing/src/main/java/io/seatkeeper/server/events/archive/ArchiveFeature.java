package io.seatkeeper.server.events.archive;

import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.metrics.HeapUsage;
import io.seatkeeper.server.metrics.LimitUsage;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Archives finished events, their documents and pictures (ADR 0059). It has no routes. */
public final class ArchiveFeature extends ApiFeature {
  private static final long EVERY_MILLIS = Duration.ofMinutes(1).toMillis();

  /** Below the alerts, which fire at 80 %. */
  private static final int PRESSURE_PERCENT = 70;

  private final ApiContext context;
  private final HeapUsage heap;
  private final FinishedGroups groups;
  private final FinishedDocuments documents;

  public ArchiveFeature(ApiContext context, EventDetailsFeature details, DataKinds kinds) {
    this.context = context;
    this.heap = new HeapUsage(context.shards());
    this.groups = new FinishedGroups(details.store(), details.undecided());
    this.documents = new FinishedDocuments(context.shards(), kinds, context.cells().moves());
    scheduleEvery(EVERY_MILLIS, "archive", this::archiveFinished);
  }

  private void archiveFinished() throws InterruptedException {
    ArchiveDelays delays = isUnderPressure() ? ArchiveDelays.UNDER_PRESSURE : ArchiveDelays.DEFAULT;
    for (Shard shard : context.shards().eventShards()) {
      archive(shard, () -> groups.archiveCommands(shard, delays, context.time().instant()));
    }
    archive(context.catalogue(), () -> documents.archiveCommands(delays, context.time().instant()));
    context.events().evictArchived();
  }

  private boolean isUnderPressure() {
    return Stream.concat(
            Stream.of(LimitUsage.of(heap)),
            context.shards().shards().stream()
                .flatMap(shard -> shard.<List<LimitUsage>>read(LimitUsage::of).stream()))
        .anyMatch(
            limit -> limit.archivable() && 100 * limit.used() >= PRESSURE_PERCENT * limit.max());
  }

  /** A failure ends the shard's round: a full disk or a lost majority would fail the rest too. */
  private static void archive(Shard shard, Supplier<List<Drop>> drops) throws InterruptedException {
    if (shard.isLedHere()) {
      PeriodicTask.runLoggingFailure(
          "archive",
          () -> {
            for (Drop command : drops.get()) {
              if (shard.isLedHere()) {
                var _ = shard.archive(command);
              }
            }
          });
    }
  }
}
