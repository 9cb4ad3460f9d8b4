package io.seatkeeper.replication.raft;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Passes a leader's append requests to the log one at a time, each after the previous one is on
 * disk.
 *
 * <p>Requests left over from a lost connection can race with those of the next one. The Raft
 * library's own ordering cannot handle that: its log fails permanently when two arrive at once, and
 * a resent entry counts as written while its first copy is still being flushed.
 */
final class AppendSequencer {
  private final RaftServer server;
  private final Map<RaftGroupId, LogState> logs = new ConcurrentHashMap<>();

  private static final class LogState {
    private final RaftServer.Division division;
    private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);
    private long end = -1;

    LogState(RaftServer.Division division) {
      this.division = division;
    }
  }

  AppendSequencer(RaftServer server) {
    this.server = server;
  }

  /** Takes entries or a heartbeat. */
  CompletableFuture<AppendEntriesReplyProto> submit(AppendEntriesRequestProto request) {
    try {
      return appendInOrder(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> appendInOrder(
      AppendEntriesRequestProto request) throws IOException {
    List<LogEntryProto> entries = request.getEntriesList();
    if (entries.isEmpty()) {
      return server.appendEntriesAsync(request);
    }
    LogState log =
        stateOf(RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()));
    CompletableFuture<Void> future = new CompletableFuture<>();
    CompletableFuture<Void> before;
    boolean comesAgain;
    synchronized (log) {
      before = log.latest;
      comesAgain = !before.isDone() && entries.getFirst().getIndex() <= log.end;
      if (!comesAgain) {
        log.latest = future;
        log.end = entries.getLast().getIndex();
      }
    }
    return comesAgain
        ? appendAsHeartbeat(request)
        : before
            .thenCompose(_ -> append(withPreviousEntry(request, log.division)))
            .thenApply(
                reply -> acceptIfCommitted(reply, entries.getLast().getIndex(), log.division))
            .whenComplete((_, _) -> future.complete(null));
  }

  /**
   * Reports success for resent entries that are already committed here. Ratis reports an
   * inconsistency, so without later entries the leader would never learn that this node has them,
   * and never transfer leadership to it.
   */
  private static AppendEntriesReplyProto acceptIfCommitted(
      AppendEntriesReplyProto reply, long last, RaftServer.Division division) {
    return reply.getResult() == AppendResult.INCONSISTENCY
            && last <= division.getRaftLog().getLastCommittedIndex()
        ? reply.toBuilder()
            .setResult(AppendResult.SUCCESS)
            .setMatchIndex(last)
            .setNextIndex(last + 1)
            .build()
        : reply;
  }

  /**
   * A leader omits the previous entry for entries that follow this node's snapshot. If they are
   * resent after a later snapshot, Ratis fails on them every time. Given any previous entry, it
   * reports that it has them, without checking that one.
   */
  private static AppendEntriesRequestProto withPreviousEntry(
      AppendEntriesRequestProto request, RaftServer.Division division) {
    long first = request.getEntries(0).getIndex();
    return request.hasPreviousLog()
            || first == 0
            || first > division.getRaftLog().getLastCommittedIndex()
        ? request
        : request.toBuilder()
            .setPreviousLog(TermIndex.valueOf(request.getLeaderTerm(), first - 1).toProto())
            .build();
  }

  private LogState stateOf(RaftGroupId group) throws IOException {
    RaftServer.Division division = server.getDivision(group);
    return logs.compute(
        group,
        (_, state) ->
            state != null && state.division.equals(division) ? state : new LogState(division));
  }

  private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) {
    try {
      return server.appendEntriesAsync(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Treats entries whose first copy is still being written as a heartbeat; the leader resends them.
   */
  private CompletableFuture<AppendEntriesReplyProto> appendAsHeartbeat(
      AppendEntriesRequestProto request) throws IOException {
    return server
        .appendEntriesAsync(request.toBuilder().clearEntries().build())
        .thenApply(reply -> reply.toBuilder().setIsHearbeat(false).build());
  }
}
