package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.Releases;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.batch.ForwardMessage;
import io.seatkeeper.replication.batch.LeaderForwarder;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.peer.ShardPlacementsMessage;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What an earlier build says to its peers, as bytes that are kept, must be read by this one, and
 * what this one says must begin as they do: each reads what it knows and leaves the rest.
 */
class PeerFormatTest {
  private static final String RELEASE = "0.1.0-behaviour-3";
  private static final CausalToken TOKEN = new CausalToken(1, "s1", 1, 9);

  private static byte[] kept(String message) throws IOException {
    return Releases.lines(RELEASE, "peers.txt").stream()
        .filter(line -> line.startsWith(message + " "))
        .map(line -> HexFormat.of().parseHex(line.substring(message.length() + 1)))
        .findFirst()
        .orElseThrow();
  }

  private static PeerStatus hello(NodeBuildInfo build, int featureVersion) {
    return new PeerStatus(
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
        List.of(
            new PeerStatus.Log(
                "s1",
                ReplicaRole.LEADER,
                3,
                900,
                77,
                5000,
                "n1",
                List.of(
                    new PeerStatus.Peer("n1", "a:1", true),
                    new PeerStatus.Peer("n4", "d:1", false)),
                featureVersion)),
        build);
  }

  @Test
  void shouldWriteAHelloThatAnEarlierBuildReads() throws IOException {
    byte[] helloBytes = hello(new NodeBuildInfo("0.2.0", 4), 3).toBytes();

    assertThat(Arrays.copyOf(helloBytes, kept("hello").length)).isEqualTo(kept("hello"));
  }

  @Test
  void shouldReadAHelloWithExtraFieldsOfALaterBuild() {
    PeerStatus status = hello(NodeBuildInfo.current(), NodeBuildInfo.MINIMUM_VERSION);
    byte[] message = status.toBytes();

    assertThat(PeerStatus.decode(Arrays.copyOf(message, message.length + 5))).isEqualTo(status);
  }

  @Test
  void shouldRejectTheHelloOfABuildBeforeThePreviousRelease() {
    byte[] message = hello(new NodeBuildInfo("0.2.0", 22), 22).toBytes();

    assertThatExceptionOfType(PeerRejectedException.class)
        .isThrownBy(() -> PeerStatus.decode(message))
        .withMessageContainingAll("n1 (a:1)", "only up to 22", "Stop all nodes");
  }

  @Test
  void shouldAcceptAStatusRequestWithoutASender() {
    PeerStatusRequest caller = new PeerStatusRequest("c", "n1", "a:1");

    assertThat(PeerStatusRequest.decode(new byte[0])).isNull();
    assertThat(PeerStatusRequest.decode(caller.toBytes())).isEqualTo(caller);
  }

  @Test
  void shouldRejectAStatusRequestWithAnInvalidAddress() {
    byte[] question = new PeerWriter().text("c").text("n1").text("nowhere").toBytes();

    assertThatExceptionOfType(PeerRejectedException.class)
        .isThrownBy(() -> PeerStatusRequest.decode(question))
        .withMessageContaining("host:port");
  }

  @Test
  void shouldReadAndWriteForwardedCommandsLikeAnEarlierBuild() throws IOException {
    byte[] book =
        SeatEngineStateMachine.FACTORY.encode(
            Request.unkeyed(
                new BookObjects(0, "o1", "", List.of(Selection.of(1, 1)), ChannelAccess.GENERAL)));
    byte[] tick = SeatEngineStateMachine.FACTORY.encode(Request.unkeyed(new Tick()));

    ForwardMessage.ForwardRequest read = ForwardMessage.ForwardRequest.decode(kept("forward"));

    assertThat(read.group()).isEqualTo("s1");
    assertThat(read.commands()).containsExactly(book, tick);
    assertThat(read.toBytes()).isEqualTo(kept("forward"));
  }

  @Test
  void shouldReadAndWriteLeaderResponsesLikeAnEarlierBuild() throws IOException {
    List<LeaderForwarder.Response> read = ForwardMessage.decodeResponses(kept("answers"), 6);

    assertThat(read.subList(0, 2))
        .containsExactly(
            new LeaderForwarder.Success(
                new Reply(9, 10, new Outcome.WorkspaceCreated("w"), true, TOKEN)),
            new LeaderForwarder.Success(
                new Reply(10, 11, new Rejected(Rejection.EVENT_UNKNOWN, "7"), false, TOKEN)));
    assertThat(read.subList(2, 6))
        .extracting(answer -> ((LeaderForwarder.Failure) answer).error().getClass().getSimpleName())
        .containsExactly(
            "ShardOverloadedException",
            "ShardUnavailableException",
            "CommandTooLargeException",
            "OutcomeUnknownException");
    assertThat(ForwardMessage.encodeResponses(read)).isEqualTo(kept("answers"));
  }

  @Test
  void shouldReadAndWriteGroupPlacementsLikeAnEarlierBuild() throws IOException {
    List<ShardPlacementView> read = ShardPlacementsMessage.decode(kept("placements"));

    assertThat(read)
        .containsExactly(
            new ShardPlacementView("opera", "s1", 3, "s2", 4, 4),
            new ShardPlacementView("arena", "s2", 1, null, 0, 1));
    assertThat(ShardPlacementsMessage.toBytes(read)).isEqualTo(kept("placements"));
  }
}
