package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a log's messages to its other members, by id. Safe for concurrent use. */
public final class RaftMemberRpcClient {
  private static final Logger LOGGER = LoggerFactory.getLogger(RaftMemberRpcClient.class);
  private static final long ANSWER_MILLIS = 3_000;

  /** Entries wait for the follower's disk, and may be megabytes on a slow line. */
  private static final long ENTRIES_MILLIS = 30_000;

  /** When a member returns, entries pending for this long were sent while it was unreachable. */
  private static final long DEAD_MILLIS = 1_000;

  private final PeerChannels peers;
  private final Map<RaftPeerId, String> addresses = new ConcurrentHashMap<>();

  RaftMemberRpcClient(PeerChannels peers) {
    this.peers = peers;
  }

  /**
   * Adds addresses from a log's configuration. A member's self-reported address takes precedence.
   */
  void addMembers(Collection<RaftPeer> members) {
    members.forEach(member -> addresses.putIfAbsent(member.getId(), member.getAddress()));
  }

  /**
   * Records a member's self-reported address.
   *
   * @param wasSilent whether nothing had come from it for a while: entries that were sent meanwhile
   *     are sent again, over a new connection
   */
  public void updateAddress(RaftPeer member, boolean wasSilent) {
    String before = addresses.put(member.getId(), member.getAddress());
    if (before != null && !before.equals(member.getAddress())) {
      LOGGER.info("Node {} is now at {}", member.getId(), member.getAddress());
      peers.closeSilentLogLane(before, 0);
    } else if (wasSilent) {
      peers.closeSilentLogLane(member.getAddress(), DEAD_MILLIS);
    }
    peers.preconnect(member.getAddress());
  }

  /** Sends a message to the member that its header names. */
  <A> CompletableFuture<A> call(
      PeerMethod method, RaftRpcRequestProto head, MessageLite message, Parser<A> parser) {
    RaftPeerId member = RaftPeerId.valueOf(head.getReplyId());
    String address = addresses.get(member);
    if (address == null) {
      return CompletableFuture.failedFuture(
          new IOException("The address of " + member + " is unknown"));
    }
    long deadlineMillis = method == PeerMethod.ENTRIES ? ENTRIES_MILLIS : ANSWER_MILLIS;
    return peers
        .call(address, method, message.toByteArray(), deadlineMillis)
        .thenApply(bytes -> parseMessage(parser, bytes));
  }

  <A> A callAndWait(
      PeerMethod method, RaftRpcRequestProto head, MessageLite message, Parser<A> parser)
      throws IOException {
    try {
      return call(method, head, message, parser).get();
    } catch (ExecutionException e) {
      throw new IOException(NodeHealth.rootMessage(e), e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a response to " + method);
    }
  }

  static <M> M parseMessage(Parser<M> parser, byte[] bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }
}
