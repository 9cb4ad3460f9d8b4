package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.MerkleTree;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.json.Base64Url;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds people to waiting room queues in batches. All who join an event within a quarter of a second
 * share one log entry; once it is durable each gets a queue position, and nothing is stored per
 * person.
 */
public final class QueueJoinBatcher implements AutoCloseable {
  static final long LINGER_MILLIS = 250;

  private final TimeSource time;
  private final RoomLog log;
  private final Signer signer;
  private final ConcurrentHashMap<String, PendingBatch> pendingBatches = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /** Sends commands about events' waiting rooms. */
  @FunctionalInterface
  public interface RoomLog {
    /**
     * Sends a command and waits until it is durable.
     *
     * @param command builds the command from the event's number
     * @return the outcome, which is never a rejection
     * @throws RuntimeException if it is rejected, or the log does not respond
     */
    Outcome send(String event, IntFunction<RoomCommand> command) throws InterruptedException;
  }

  /** Signs the receipt for a committed batch. */
  @FunctionalInterface
  public interface Signer {
    PlaceInLine.Receipt sign(String event, SlipsLogged outcome, JoinBatch batch);
  }

  public QueueJoinBatcher(RoomLog log, Signer signer, TimeSource time) {
    this.time = time;
    this.log = log;
    this.signer = signer;
  }

  /**
   * Adds an entry to an event's queue.
   *
   * @param callback called on another thread with the failure, or with a supplier of the position,
   *     which is cheap to retain
   * @return false if the batcher is closed; the callback is then never called
   */
  public boolean join(
      String event,
      byte[] entry,
      BiConsumer<@Nullable Supplier<PlaceInLine>, @Nullable Throwable> callback) {
    while (!closed) {
      PendingBatch batch = pendingBatches.computeIfAbsent(event, PendingBatch::new);
      if (batch.add(entry, callback)) {
        return true;
      }
      pendingBatches.remove(event, batch);
    }
    return false;
  }

  /** The batch that is being collected for an event. */
  private final class PendingBatch {
    private final String event;
    private final List<byte[]> entries = new ArrayList<>();
    private final List<BiConsumer<@Nullable Supplier<PlaceInLine>, @Nullable Throwable>> callbacks =
        new ArrayList<>();
    private boolean over;

    PendingBatch(String event) {
      this.event = event;
    }

    /** Returns false if the batch is already sealed. */
    synchronized boolean add(
        byte[] entry, BiConsumer<@Nullable Supplier<PlaceInLine>, @Nullable Throwable> callback) {
      if (over) {
        return false;
      }
      if (entries.isEmpty()) {
        Thread.ofVirtual().name("slips-" + event).start(this::lingerAndCommit);
      }
      entries.add(entry);
      callbacks.add(callback);
      return true;
    }

    private void lingerAndCommit() {
      try {
        time.sleep(Duration.ofMillis(LINGER_MILLIS));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      synchronized (this) {
        over = true;
      }
      pendingBatches.remove(event, this);
      try {
        MerkleTree tree = new MerkleTree(new QueueDrawHasher(), entries);
        Bytes root = Bytes.copyOf(tree.root());
        SlipsLogged outcome =
            (SlipsLogged) log.send(event, number -> new LogSlips(number, root, entries.size()));
        notifyJoiners(
            tree, outcome, signer.sign(event, outcome, new JoinBatch(root, entries.size())));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        callbacks.forEach(callback -> callback.accept(null, e));
      } catch (RuntimeException e) {
        callbacks.forEach(callback -> callback.accept(null, e));
      }
    }

    private void notifyJoiners(MerkleTree tree, SlipsLogged outcome, PlaceInLine.Receipt receipt) {
      for (int leaf = 0; leaf < callbacks.size(); leaf++) {
        int leafIndex = leaf;
        callbacks
            .get(leaf)
            .accept(
                () ->
                    new PlaceInLine(
                        outcome.batch(),
                        leafIndex,
                        Base64Url.of(tree.path(leafIndex)),
                        outcome.before(),
                        outcome.late(),
                        receipt),
                null);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
