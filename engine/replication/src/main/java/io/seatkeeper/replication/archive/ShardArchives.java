package io.seatkeeper.replication.archive;

import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything that works on one shard's archives on this node. */
public final class ShardArchives implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShardArchives.class);
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(1);

  private final Shard shard;
  private final ArchiveStore store;
  private final ArchiveWriter writer;
  private final ArchiveLoader loader;
  private final ArchiveScrubber scrubber;
  private final TimeSource time;
  private final ScheduledTask task;
  private long scrubbedNanos;
  private boolean flushFailed;

  /**
   * @param contents copies what a command would archive
   */
  public ShardArchives(
      Shard shard,
      Function<Drop, @Nullable ArchiveContent> contents,
      ArchiveStore store,
      ArchivePeers peers,
      Runnable requestSnapshot,
      Scheduler scheduler) {
    this.shard = shard;
    this.store = store;
    this.time = scheduler.time();
    this.writer = new ArchiveWriter(shard, contents, store, peers);
    this.loader = new ArchiveLoader(shard, store, time);
    this.scrubber = new ArchiveScrubber(shard, store, requestSnapshot, time);
    this.scrubbedNanos = time.nanos();
    this.task = scheduler.newTask(() -> FLUSH_INTERVAL, "archive-files", this::flushAndScrub);
  }

  public ArchiveWriter writer() {
    return writer;
  }

  public ArchiveLoader loader() {
    return loader;
  }

  /** See {@link Shard#damagedArchives}. */
  public int damagedCount() {
    return store.damagedArchives().size();
  }

  /** See {@link ArchiveScrubber#postponeDeletions}. */
  public void postponeDeletions() {
    scrubber.postponeDeletions();
  }

  public void start() {
    task.start();
  }

  private void flushAndScrub() {
    try {
      store.flush();
      flushFailed = false;
    } catch (IOException e) {
      if (!flushFailed) {
        LOG.warn("Could not write an archive of {}; will retry: {}", shard.name(), e.toString());
      }
      flushFailed = true;
    }
    if (time.nanos() - scrubbedNanos >= ArchiveScrubber.INTERVAL.toNanos()) {
      scrubbedNanos = time.nanos();
      scrubber.run();
    }
  }

  @Override
  public void close() {
    task.stop();
  }
}
