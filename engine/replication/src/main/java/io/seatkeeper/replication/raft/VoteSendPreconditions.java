package io.seatkeeper.replication.raft;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps that must complete before this node sends a vote: a response to a candidate, or its own
 * vote request, which is a vote for itself. The same applies to a term that it has not yet sent to
 * its peers. While a step fails, the message is held back.
 */
public final class VoteSendPreconditions {
  private static final Logger LOGGER = LoggerFactory.getLogger(VoteSendPreconditions.class);

  /** A disk that does not respond must not keep a node from stopping. */
  private static final long CLOSE_SECONDS = 5;

  /** Shared by the running steps; {@link #close} takes it exclusively to wait for them. */
  private final ReadWriteLock running = new ReentrantReadWriteLock();

  private volatile boolean closed;
  private final List<Step> steps;
  private final Map<RaftGroupId, Long> sentTerms = new ConcurrentHashMap<>();
  private final Map<RaftGroupId, Long> voteRequests = new ConcurrentHashMap<>();

  @FunctionalInterface
  public interface Step {
    /**
     * Runs on its own thread, for pre-votes too. The vote, and possibly the log, waits for it, so
     * it must not wait for the log.
     *
     * @throws IOException when the vote must not be sent
     */
    void beforeVote(RaftGroupId log) throws IOException;
  }

  /** The steps run in order, up to the first failure. */
  VoteSendPreconditions(Step first, Step... rest) {
    this.steps = Stream.concat(Stream.of(first), Stream.of(rest)).toList();
  }

  /**
   * Call this before sending a vote. The steps run on another thread, because Ratis interrupts
   * sending threads, and an interrupt closes the file being written.
   */
  void beforeVote(RaftGroupId log, long term) throws IOException {
    CompletableFuture<Void> future = new CompletableFuture<>();
    Thread.ofPlatform().name("vote-steps").daemon().start(() -> runSteps(log, future));
    try {
      future.join();
    } catch (CompletionException e) {
      throw new IOException("A step required before voting failed", e.getCause());
    }
    sentTerms.merge(log, term, Math::max);
  }

  /** Call this before requesting a vote. */
  void beforeVoteRequest(RaftGroupId log, long term) throws IOException {
    voteRequests.merge(log, 1L, Long::sum);
    beforeVote(log, term);
  }

  /**
   * The number of vote requests sent, which keeps rising while this node is a working candidate.
   */
  long voteRequestCount(RaftGroupId log) {
    return voteRequests.getOrDefault(log, 0L);
  }

  private void runSteps(RaftGroupId log, CompletableFuture<Void> future) {
    running.readLock().lock();
    try {
      for (Step step : steps) {
        if (closed) {
          throw new IOException("the node is stopping");
        }
        step.beforeVote(log);
      }
      future.complete(null);
    } catch (IOException | RuntimeException e) {
      future.completeExceptionally(e);
    } finally {
      running.readLock().unlock();
    }
  }

  /** Call this before sending a message with the node's term; cheap if it was sent before. */
  void beforeSendingTerm(RaftGroupId log, long term) throws IOException {
    Long sentTerm = sentTerms.get(log);
    if (sentTerm == null || sentTerm < term) {
      beforeVote(log, term);
    }
  }

  /**
   * Waits for the running steps and rejects later ones. A vote request can still be in progress
   * when the logs are closed, and the steps write to the data directory, which the node releases
   * next.
   */
  void close() {
    closed = true;
    try {
      if (running.writeLock().tryLock(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        running.writeLock().unlock();
      } else {
        LOGGER.warn("A vote is still being written; the node stops without waiting for it");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
