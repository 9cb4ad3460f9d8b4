package io.seatkeeper.replication.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.batch.ForwardMessage;
import io.seatkeeper.replication.batch.LeaderForwarder;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.util.Arrays;
import java.util.List;

/** Messages between nodes; the first byte says of which kind. */
public final class PeerFuzz {
  private static final int ANSWERS = 3;

  private PeerFuzz() {}

  public static void fuzzerTestOneInput(byte[] bytes) {
    if (bytes.length == 0) {
      return;
    }
    byte[] message = Arrays.copyOfRange(bytes, 1, bytes.length);
    try {
      switch (bytes[0]) {
        case 0 -> PeerStatus.decode(message).toBytes();
        case 1 -> ForwardMessage.ForwardRequest.decode(message).toBytes();
        case 2 -> ForwardMessage.encodeResponses(ForwardMessage.decodeResponses(message, ANSWERS));
        default -> {}
      }
    } catch (PeerRejectedException expected) {
      return;
    }
  }

  /** One message of each kind. */
  public static List<byte[]> seeds() {
    PeerStatus.Log log =
        new PeerStatus.Log(
            "s1",
            ReplicaRole.LEADER,
            3,
            900,
            77,
            5000,
            "n1",
            List.of(new PeerStatus.Peer("n1", "a:1", true)),
            3);
    PeerStatus status =
        new PeerStatus(
            "n1",
            "c",
            5,
            2,
            "n1",
            "local",
            "a:1",
            true,
            false,
            1_700_000_000_000L,
            List.of(new PeerStatus.Clock("n2", 3, 1)),
            List.of(log),
            new NodeBuildInfo("1.0", NodeBuildInfo.MINIMUM_VERSION));
    Reply reply =
        new Reply(9, 10, new Outcome.WorkspaceCreated("w"), false, new CausalToken(1, "s1", 1, 9));
    List<LeaderForwarder.Response> answers =
        List.of(
            new LeaderForwarder.Success(reply),
            new LeaderForwarder.Failure(new ShardOverloadedException("full", 100)),
            new LeaderForwarder.Failure(new ShardUnavailableException("away")));
    return List.of(
        kind(0, status.toBytes()),
        kind(
            1,
            new ForwardMessage.ForwardRequest(
                    "s1", List.of("one".getBytes(UTF_8)), List.of("00-1-2-01"))
                .toBytes()),
        kind(2, ForwardMessage.encodeResponses(answers)));
  }

  private static byte[] kind(int kind, byte[] message) {
    byte[] bytes = new byte[message.length + 1];
    bytes[0] = (byte) kind;
    System.arraycopy(message, 0, bytes, 1, message.length);
    return bytes;
  }
}
