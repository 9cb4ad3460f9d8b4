package io.seatkeeper.replication.archive;

import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies each of a node's archive files once a day, a few every minute. Repairs the damaged ones,
 * and deletes those that the state no longer names. Used by one thread.
 */
final class ArchiveScrubber {
  /** The time between two calls of {@link #run}. */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(ArchiveScrubber.class);
  private static final Duration PASS = Duration.ofDays(1);
  private static final int MIN_FILES_PER_RUN = 20;

  /** A copy of the folder that has been silent for this long has ended. */
  private static final long COPY_NANOS = Duration.ofMinutes(30).toNanos();

  private final Shard shard;
  private final ArchiveStore store;
  private final Runnable requestSnapshot;
  private final TimeSource time;
  private final Deque<Archive> unverified = new ArrayDeque<>();
  private int filesPerRun;
  private long passNanos;
  private volatile long copiedNanos;

  /** The files that the last pass found unused, and the log index at which it did. */
  private Set<String> unused = Set.of();

  private long unusedIndex;
  private final Set<String> expired = new HashSet<>();

  ArchiveScrubber(Shard shard, ArchiveStore store, Runnable requestSnapshot, TimeSource time) {
    this.shard = shard;
    this.store = store;
    this.requestSnapshot = requestSnapshot;
    this.time = time;
    this.passNanos = time.nanos() - PASS.toNanos();
    this.copiedNanos = time.nanos() - COPY_NANOS;
  }

  /** Postpones deletions, because a backup or another node is copying the files. */
  void postponeDeletions() {
    copiedNanos = time.nanos();
  }

  void run() {
    try {
      if (shard.status().ready()) {
        scrub();
      }
    } catch (IOException | ShardException e) {
      LOG.warn("Could not check the archives of {}; will retry: {}", shard.name(), e.toString());
    }
  }

  private void scrub() throws IOException {
    if (time.nanos() - passNanos >= PASS.toNanos()) {
      beginPass();
    }
    for (int count = 0; count < filesPerRun && !unverified.isEmpty(); count++) {
      verifyIfCurrent(unverified.removeFirst());
    }
    store.damagedArchives().removeIf(archive -> !isCurrent(archive));
    for (Archive archive : List.copyOf(store.damagedArchives())) {
      if (!store.verify(archive)) {
        var _ = store.repair(archive);
      }
    }
    if (time.nanos() - copiedNanos >= COPY_NANOS) {
      for (String file : List.copyOf(expired)) {
        store.deleteUnless(file, () -> isCurrent(file));
        expired.remove(file);
      }
    }
  }

  private void beginPass() throws IOException {
    Set<String> files = store.folder().list();
    List<Archive> archives = shard.read(view -> view.indexes().archives());
    long index = shard.read(ShardView::index);
    for (Archive archive : archives) {
      if (!files.remove(ArchiveFolder.fileName(archive))) {
        verifyIfCurrent(archive);
      }
    }
    if (unverified.isEmpty()) {
      // A node that restarts often still gets to every file.
      List<Archive> order = new ArrayList<>(archives);
      Collections.shuffle(order);
      unverified.addAll(order);
      filesPerRun = MIN_FILES_PER_RUN + (int) (archives.size() / PASS.dividedBy(INTERVAL));
    }
    expireUnusedFiles(files, index);
    passNanos = time.nanos();
  }

  /** The newest snapshot may still name an unused file, and backups begin with that snapshot. */
  private void expireUnusedFiles(Set<String> unusedNow, long index) {
    if (shard.status().snapshotIndex() >= unusedIndex) {
      unused.stream().filter(unusedNow::contains).forEach(expired::add);
    }
    unused = unusedNow;
    unusedIndex = index;
    if (!expired.containsAll(unused)) {
      requestSnapshot.run();
    }
  }

  private void verifyIfCurrent(Archive archive) {
    if (isCurrent(archive)) {
      var _ = store.verify(archive);
    }
  }

  private boolean isCurrent(Archive archive) {
    return isCurrent(ArchiveFolder.fileName(archive));
  }

  private boolean isCurrent(String file) {
    Archive current = shard.read(view -> view.indexes().archive(ArchiveFolder.archiveOf(file)));
    return current != null && ArchiveFolder.fileName(current).equals(file);
  }
}
