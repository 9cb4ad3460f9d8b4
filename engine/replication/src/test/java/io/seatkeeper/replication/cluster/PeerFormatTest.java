package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.Releases;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.batch.ForwardMessage;
import io.seatkeeper.replication.batch.LeaderForwarder;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.peer.ShardPlacementsMessage;
import io.seatkeeper.replication.state.SeatEngineStateMachine;
import java.io.ByteArrayOutputStream;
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

  private static PeerStatus hello(NodeBuildInfo build, int behaviour) {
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
                behaviour)),
        build);
  }

  @Test
  void shouldReadTheHelloOfABuildThatDoesNotSayWhatItKnows() throws IOException {
    assertThat(PeerStatus.decode(kept("hello"))).isEqualTo(hello(NodeBuildInfo.UNKNOWN, 0));
  }

  @Test
  void shouldSayHelloSoThatAnEarlierBuildReadsIt() throws IOException {
    byte[] said = hello(new NodeBuildInfo("0.2.0", 4), 3).toBytes();

    assertThat(Arrays.copyOf(said, kept("hello").length)).isEqualTo(kept("hello"));
  }

  @Test
  void shouldReadTheHelloOfALaterBuildThatSaysMore() throws IOException {
    ByteArrayOutputStream current = new ByteArrayOutputStream();
    current.writeBytes(hello(new NodeBuildInfo("0.2.0", 4), 3).toBytes());
    current.writeBytes(new PeerWriter().text("z1").number(250).number(3).number(99).toBytes());
    PeerStatus beforeCells = PeerStatus.decode(current.toByteArray());
    current.writeBytes(new PeerWriter().text("").text("0\n").toBytes());
    byte[] said = current.toByteArray();

    PeerStatus read = PeerStatus.decode(Arrays.copyOf(said, said.length + 5));

    assertThat(read.toBytes()).isEqualTo(said);
    assertThat(read).isEqualTo(beforeCells);
    assertThat(read.profile()).isEqualTo(new PeerStatus.Profile("z1", 250, 3, 99));
    assertThat(read.build().supportsVersion(4)).isTrue();
    assertThat(read.build().supportsVersion(5)).isFalse();
  }

  @Test
  void shouldReadTheHelloOfABuildThatDoesNotSayHowOldDirectoriesAre() {
    byte[] said = hello(new NodeBuildInfo("0.2.0", 4), 3).toBytes();

    PeerStatus read = PeerStatus.decode(Arrays.copyOf(said, said.length - 3 * Long.BYTES));

    assertThat(read.ages()).isEqualTo(PeerStatus.Ages.UNKNOWN);
  }

  @Test
  void shouldNotWaitForABuildThatDoesNotSayForHowLongItIsOpen() {
    byte[] said = hello(new NodeBuildInfo("0.2.0", 4), 3).toBytes();

    PeerStatus read = PeerStatus.decode(Arrays.copyOf(said, said.length - Long.BYTES));

    assertThat(read.openMillis()).isEqualTo(PeerStatus.OPEN_UNKNOWN);
  }

  @Test
  void shouldAnswerWhoDoesNotSayWhoAsks() {
    PeerStatusRequest caller = new PeerStatusRequest("c", "n1", "a:1");

    assertThat(PeerStatusRequest.decode(new byte[0])).isNull();
    assertThat(PeerStatusRequest.decode(caller.toBytes())).isEqualTo(caller);
  }

  @Test
  void shouldRefuseWhoAsksFromNowhere() {
    byte[] question = new PeerWriter().text("c").text("n1").text("nowhere").toBytes();

    assertThatExceptionOfType(PeerRefusedException.class)
        .isThrownBy(() -> PeerStatusRequest.decode(question))
        .withMessageContaining("host:port");
  }

  @Test
  void shouldReadAndSayForwardedCommandsAsAnEarlierBuild() throws IOException {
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
  void shouldReadAndSayALeadersAnswersAsAnEarlierBuild() throws IOException {
    List<LeaderForwarder.Response> read = ForwardMessage.decodeResponses(kept("answers"), 6);

    assertThat(read.subList(0, 2))
        .containsExactly(
            new LeaderForwarder.Success(
                new Reply(9, 10, new Outcome.WorkspaceCreated("w"), true, TOKEN)),
            new LeaderForwarder.Success(
                new Reply(10, 11, new Refused(Rejection.EVENT_UNKNOWN, "7"), false, TOKEN)));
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
  void shouldReadAndSayWhichGroupIsWhereAsAnEarlierBuild() throws IOException {
    List<ShardPlacementView> read = ShardPlacementsMessage.decode(kept("placements"));

    assertThat(read)
        .containsExactly(
            new ShardPlacementView("opera", "s1", 3, "s2", 4, 4),
            new ShardPlacementView("arena", "s2", 1, null, 0, 1));
    assertThat(ShardPlacementsMessage.toBytes(read)).isEqualTo(kept("placements"));
  }

  @Test
  void shouldReadWhoAsksToBeTakenInWithoutSayingWhatItKnows() throws IOException {
    PeerReader reader = new PeerReader(kept("admit"));

    assertThat(List.of(reader.text(), reader.text(), reader.text(), reader.text()))
        .containsExactly("s1", "c", "n4", "d:1");
    assertThat(reader.bool()).isTrue();
    assertThat(reader.hasMore()).isFalse();
  }

  @Test
  void shouldReadTheHelloOfABuildThatCannotAddShards() {
    ByteArrayOutputStream earlier = new ByteArrayOutputStream();
    earlier.writeBytes(hello(new NodeBuildInfo("0.2.0", 22), 3).toBytes());
    earlier.writeBytes(new PeerWriter().text("z1").number(250).toBytes());

    assertThat(PeerStatus.decode(earlier.toByteArray()).profile())
        .isEqualTo(new PeerStatus.Profile("z1", 250, 0, 0));
  }
}
