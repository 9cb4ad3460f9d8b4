package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.batch.CommandBatcher;
import io.seatkeeper.replication.batch.ForwardMessage;
import io.seatkeeper.replication.batch.LeaderForwarder;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * Handles, on a shard's leader, its peers' calls to execute commands and to read the commit index.
 */
final class LeaderRpcHandler {
  private static final long FORWARD_MILLIS = 3_000;
  private static final long READ_MILLIS = 2_000;
  private static final Executor INLINE = Runnable::run;

  private final String group;
  private final CommandBatcher batcher;
  private final @Nullable PeerChannels peers;
  private final CommandTrace.Source traces;
  private final Supplier<RaftGroupMember> member;
  private final Supplier<byte[]> tick;
  private final CoalescedCall<Long> confirmation = new CoalescedCall<>(this::confirmLeadership);

  /**
   * Creates the handler for one shard.
   *
   * @param peers connections to the other nodes; null for a standalone node
   * @param traces continues the traces of forwarded commands
   * @param tick makes a command that changes nothing
   */
  LeaderRpcHandler(
      String group,
      CommandBatcher batcher,
      @Nullable PeerChannels peers,
      CommandTrace.Source traces,
      Supplier<RaftGroupMember> member,
      Supplier<byte[]> tick) {
    this.group = group;
    this.batcher = batcher;
    this.peers = peers;
    this.traces = traces;
    this.member = member;
    this.tick = tick;
  }

  LeaderForwarder.@Nullable Leader leader() {
    RaftPeer leader = member.get().leader();
    if (leader == null) {
      return null;
    }
    String id = leader.getId().toString();
    return member.get().isSelf(leader)
        ? batcher.isLeading() ? new LeaderForwarder.Leader(id, this::executeCommands) : null
        : new LeaderForwarder.Leader(
            id, (commands, contexts) -> forwardCommands(leader.getAddress(), commands, contexts));
  }

  private CompletableFuture<List<LeaderForwarder.Response>> forwardCommands(
      String address, List<byte[]> commands, List<String> contexts) {
    return peers()
        .call(
            address,
            PeerMethod.FORWARD,
            new ForwardMessage.ForwardRequest(group, commands, contexts).toBytes(),
            FORWARD_MILLIS)
        .thenApply(response -> ForwardMessage.decodeResponses(response, commands.size()));
  }

  /** Executes forwarded commands, if this node leads. */
  CompletableFuture<List<LeaderForwarder.Response>> executeCommands(
      List<byte[]> commands, List<String> contexts) {
    List<CompletableFuture<LeaderForwarder.Response>> responses = new ArrayList<>(commands.size());
    for (int position = 0; position < commands.size(); position++) {
      String context = contexts.get(position);
      CommandTrace trace = context.isEmpty() ? CommandTrace.NONE : traces.continueTrace(context);
      responses.add(
          batcher
              // Encoding a response is quicker than waking another thread for it.
              .submit(commands.get(position), trace, CancellationCheck.ALWAYS, INLINE)
              .handle((reply, failure) ->
                  failure == null
                      ? new LeaderForwarder.Success(reply)
                      : new LeaderForwarder.Failure(toShardException(failure))));
    }
    return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
        .thenApply(_ -> responses.stream().map(CompletableFuture::join).toList());
  }

  private static ShardException toShardException(Throwable failure) {
    return failure instanceof ShardException shardFailure
        ? shardFailure
        : new OutcomeUnknownException(
            "The request failed on the leader: "
                + failure
                + ". Retry with the same idempotency key.");
  }

  /** Fetches the read index from the leader, which first confirms its leadership. */
  CompletableFuture<Long> fetchReadIndex() {
    RaftPeer leader = member.get().leader();
    if (leader == null) {
      return CompletableFuture.failedFuture(
          new ShardUnavailableException("The shard has no leader. Try again in a second."));
    }
    return member.get().isSelf(leader)
        ? confirmReadIndex()
        : peers()
            .call(
                leader.getAddress(),
                PeerMethod.READ_INDEX,
                new PeerWriter().text(group).toBytes(),
                READ_MILLIS)
            .handle((response, failure) -> {
              if (failure != null) {
                throw new ShardUnavailableException(
                    "The shard's leader is not responding. Try again in a second.");
              }
              return new PeerReader(response).number();
            });
  }

  /** Returns the read index after a confirmation of leadership that starts no earlier than now. */
  CompletableFuture<Long> confirmReadIndex() {
    return confirmation.call();
  }

  /**
   * Confirms leadership by committing an entry. Everything acknowledged earlier precedes it, and
   * followers know that much to be committed as soon as they receive it.
   *
   * <p>Ratis can confirm leadership without an entry, but reuses an earlier confirmation at the
   * same index. A leader that was paused and replaced meanwhile would serve stale reads.
   */
  private CompletableFuture<Long> confirmLeadership() {
    return batcher
        .submit(tick.get())
        .orTimeout(READ_MILLIS, TimeUnit.MILLISECONDS)
        .handle((reply, failure) -> {
          if (failure instanceof ShardOverloadedException full) {
            throw full;
          }
          if (failure != null) {
            throw new ShardUnavailableException(
                "The shard's leader cannot reach a majority. Try again in a second.");
          }
          return reply.index() - 1;
        });
  }

  private PeerChannels peers() {
    return Objects.requireNonNull(peers);
  }
}
