package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.util.Comparator;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a leader's entries and heartbeats to one follower.
 *
 * <p>While the follower keeps up, the work is done inline: the thread that appends an entry sends
 * it, and the thread that reads a response processes it. The replicator's own thread does blocking
 * and timed work.
 */
final class LogReplicator extends LogAppenderBase {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogReplicator.class);

  /** Entries this close to the end of the log are in memory. */
  private static final int NEAR_ENTRIES = 16;

  private final RaftMemberRpcClient calls;
  private final VoteSendPreconditions steps;
  private final Set<LogReplicator> running;
  private final FollowerProgress progress;
  private final MemberStaging staging;
  private final JointConsensusGate gate;
  private final AtomicLong callIds = new AtomicLong();
  private final Queue<Runnable> responses = new ConcurrentLinkedQueue<>();
  private final Semaphore wakes = new Semaphore(0);

  /** Guards the progress. Only the replicator's thread blocks on it. */
  private final ReentrantLock progressLock = new ReentrantLock();

  private volatile boolean hasStarted;
  private volatile long commitToSend = RaftLog.INVALID_LOG_INDEX;
  private long commitSent = RaftLog.INVALID_LOG_INDEX;

  /**
   * @param running has this sender for as long as it runs
   */
  LogReplicator(
      RaftServer.Division division,
      LeaderState leader,
      FollowerInfo follower,
      RaftMemberRpcClient calls,
      VoteSendPreconditions steps,
      Set<LogReplicator> running) {
    super(division, leader, follower);
    this.calls = calls;
    this.steps = steps;
    this.running = running;
    this.progress = new FollowerProgress(follower, TimeSource.SYSTEM::nanos);
    this.gate = new JointConsensusGate(follower.getId(), TimeSource.SYSTEM::nanos);
    this.staging = new MemberStaging(division, leader, follower);
    staging.begin();
  }

  /** A sole voter leads without requesting votes, so its first entries announce its term. */
  @Override
  public void run() throws InterruptedException, IOException {
    steps.beforeSendingTerm(
        getServer().getGroup().getGroupId(), getServer().getInfo().getCurrentTerm());
    running.add(this);
    hasStarted = true;
    try {
      while (isRunning()) {
        long napMillis = runOnce();
        staging.advance();
        getLeaderState().checkHealth(getFollower());
        if (wakes.tryAcquire(napMillis, TimeUnit.MILLISECONDS)) {
          wakes.drainPermits();
        }
      }
    } finally {
      running.remove(this);
    }
  }

  /** Does all work that is due; returns the milliseconds until more is. */
  private long runOnce() throws IOException {
    progressLock.lock();
    try {
      handleResponses();
      sendDue(true);
      return Math.clamp(progress.pauseMillis(), 1, Math.max(1, getHeartbeatWaitTimeMs()));
    } finally {
      progressLock.unlock();
    }
  }

  @Override
  public void notifyLogAppender() {
    if (!progressLock.isHeldByCurrentThread() && isRunning() && shouldSendAppendEntries()) {
      sendInlineOrWake(false);
    }
  }

  /** Sends the commit index to the follower, unless an entry will carry it. */
  void notifyCommitted(long index) {
    commitToSend = index;
    sendInlineOrWake(false);
  }

  /** Does the non-blocking work inline, and wakes the replicator's thread for the rest. */
  private void sendInlineOrWake(boolean withAnswers) {
    boolean done = false;
    if (hasStarted && isRunning() && progressLock.tryLock()) {
      try {
        if (withAnswers) {
          handleResponses();
        }
        done = sendDue(false);
      } catch (IOException | RuntimeException e) {
        // Mostly the leadership has just ended. If not, the own thread meets the same.
        LOGGER.debug("{} could not send inline; its own thread will retry", this, e);
      } finally {
        progressLock.unlock();
      }
    }
    if (!done) {
      wakes.release();
    }
  }

  private void handleResponses() {
    for (Runnable response = responses.poll(); response != null; response = responses.poll()) {
      response.run();
    }
  }

  /** Sends what is due; false when something is left that may have to wait. */
  private boolean sendDue(boolean mayWait) throws IOException {
    if (getHeartbeatWaitTimeMs() <= 0) {
      send(newAppendEntriesRequest(callIds.getAndIncrement(), true));
    }
    while (progress.canSend() && isRunning()) {
      long backlog = getRaftLog().getNextIndex() - getFollower().getNextIndex();
      boolean needsSnapshot = shouldInstallSnapshot(true);
      if (!mayWait && (needsSnapshot || backlog > NEAR_ENTRIES)) {
        return false;
      }
      if (needsSnapshot) {
        offerSnapshot();
      } else if (backlog > 0) {
        send(newAppendEntriesRequest(callIds.getAndIncrement(), false));
      } else {
        break;
      }
    }
    if (commitToSend > commitSent && progress.isIdle() && !hasAppendEntries()) {
      send(newAppendEntriesRequest(callIds.getAndIncrement(), true));
    }
    return !progress.takeNewPause();
  }

  /**
   * @param request null where the library could not make one
   */
  private void send(@Nullable AppendEntriesRequestProto request) {
    if (request == null || gate.withholds(request.getEntriesList())) {
      progress.pause();
      return;
    }
    boolean heartbeat = request.getEntriesCount() == 0;
    FollowerProgress.SentRequest sentRequest = progress.onSent(request);
    commitSent = Math.max(commitSent, request.getLeaderCommit());
    resetHeartbeatTrigger();
    getFollower().updateLastRpcSendTime(heartbeat);
    handleWhenDone(
        calls.call(
            heartbeat ? PeerMethod.HEARTBEAT : PeerMethod.ENTRIES,
            request.getServerRequest(),
            request,
            AppendEntriesReplyProto.parser()),
        reply -> onAppendReply(sentRequest, reply),
        () -> progress.onLost(sentRequest));
  }

  private void onAppendReply(FollowerProgress.SentRequest request, AppendEntriesReplyProto reply) {
    switch (reply.getResult()) {
      case SUCCESS -> {
        if (progress.onAcknowledged(request, reply.getMatchIndex())) {
          getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
        getLeaderState().onFollowerCommitIndex(getFollower(), reply.getFollowerCommit());
      }
      case INCONSISTENCY ->
          progress.onMismatch(
              request, getNextIndexForInconsistency(request.first(), reply.getNextIndex()));
      default -> {
        progress.onLost(request);
        reportFollowerTerm(reply.getTerm());
      }
    }
  }

  /** The library takes its own lock for this. */
  private void reportFollowerTerm(long term) {
    Thread.startVirtualThread(() -> onFollowerTerm(term));
  }

  private void offerSnapshot() {
    TermIndex first = shouldNotifyToInstallSnapshot();
    if (first == null) {
      return;
    }
    InstallSnapshotRequestProto offer = newInstallSnapshotNotificationRequest(first);
    progress.onSnapshotOffered();
    getFollower().updateLastRpcSendTime(false);
    handleWhenDone(
        calls.call(
            PeerMethod.SNAPSHOT_OFFER,
            offer.getServerRequest(),
            offer,
            InstallSnapshotReplyProto.parser()),
        this::onSnapshotReply,
        progress::onOfferNotAccepted);
  }

  private void onSnapshotReply(InstallSnapshotReplyProto reply) {
    switch (reply.getResult()) {
      case ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> {
        getFollower().setAttemptedToInstallSnapshot();
        progress.onSnapshotInstalled(reply.getSnapshotIndex());
        getLeaderState().onFollowerCommitIndex(getFollower(), reply.getSnapshotIndex());
      }
      case SUCCESS, SNAPSHOT_UNAVAILABLE -> {
        getFollower().setAttemptedToInstallSnapshot();
        progress.onOfferNotAccepted();
      }
      case NOT_LEADER -> {
        progress.onOfferNotAccepted();
        reportFollowerTerm(reply.getTerm());
      }
      default -> progress.onOfferNotAccepted();
    }
  }

  /** Queues a call's response or failure, to be handled under the lock. */
  private <A> void handleWhenDone(
      CompletableFuture<A> call, Consumer<A> onResponse, Runnable onLost) {
    var _ =
        call.whenComplete((response, failure) -> {
          if (failure == null) {
            getFollower().updateLastRpcResponseTime();
            responses.add(() -> onResponse.accept(response));
          } else {
            LOGGER.debug("{} got no response", this, failure);
            responses.add(onLost);
          }
          if (progressLock.isHeldByCurrentThread()) {
            wakes.release();
          } else {
            sendInlineOrWake(true);
          }
        });
  }

  /**
   * Ratis would offer a snapshot indefinitely to a follower whose own ends just before this log's
   * first entry. The previous entry no longer exists, but is not needed.
   */
  @Override
  public boolean shouldInstallSnapshot(boolean hasSnapshot) {
    FollowerInfo follower = getFollower();
    long next = follower.getNextIndex();
    boolean isNew =
        getLeaderState().isFollowerBootstrapping(follower)
            && !follower.hasAttemptedToInstallSnapshot();
    return super.shouldInstallSnapshot(hasSnapshot)
        && (isNew
            || next != getRaftLog().getStartIndex()
            || next != follower.getSnapshotIndex() + 1);
  }

  /** Three in an election timeout at least: with the library's two, one is overdue half way. */
  @Override
  public long getHeartbeatWaitTimeMs() {
    long timeoutMillis = getServer().properties().minRpcTimeoutMs();
    long everyMillis = Math.min(RaftSettings.HEARTBEAT_MILLIS, timeoutMillis / 3);
    long dueMillis =
        Math.max(
            everyMillis - getFollower().getLastRpcResponseTime().elapsedTimeMs(),
            everyMillis / 2 - getFollower().getLastHeartbeatSendTime().elapsedTimeMs());
    return Math.min(dueMillis, super.getHeartbeatWaitTimeMs());
  }

  /** Heartbeats take another connection, so they name no entry that they might overtake. */
  @Override
  public boolean hasPendingDataRequests() {
    return progress.hasEntriesInFlight();
  }

  @Override
  public long getCallId() {
    return callIds.get();
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return CallId.getComparator();
  }
}
