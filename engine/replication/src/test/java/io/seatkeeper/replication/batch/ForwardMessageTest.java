package io.seatkeeper.replication.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.peer.PeerWriter;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardMessageTest {
  private static final CausalToken TOKEN = new CausalToken(1, "s1", 1, 9);
  private static final List<LeaderForwarder.Response> ANSWERS =
      List.of(
          new LeaderForwarder.Success(
              new Reply(9, 10, new Outcome.WorkspaceCreated("w"), false, TOKEN)),
          new LeaderForwarder.Failure(new ShardUnavailableException("away")));

  private static final List<byte[]> COMMANDS = List.of(new byte[] {1, 2}, new byte[] {3});

  private static void assertNobodyKnows(byte[] message, int commands) {
    assertThat(ForwardMessage.decodeResponses(message, commands))
        .hasSize(commands)
        .allSatisfy(answer ->
            assertThat(answer)
                .isInstanceOfSatisfying(
                    LeaderForwarder.Failure.class,
                    rejected ->
                        assertThat(rejected.error())
                            .isInstanceOf(OutcomeUnknownException.class)
                            .hasMessageContaining("Retry with the same idempotency key.")));
  }

  @Test
  void shouldRoundTripResponses() {
    List<LeaderForwarder.Response> read =
        ForwardMessage.decodeResponses(ForwardMessage.encodeResponses(ANSWERS), ANSWERS.size());

    assertThat(read.getFirst()).isEqualTo(ANSWERS.getFirst());
    assertThat(((LeaderForwarder.Failure) read.getLast()).error())
        .isInstanceOf(ShardUnavailableException.class)
        .hasMessage("away");
  }

  @Test
  void shouldCarryTheTracesOfTheCommandsThatHaveSome() {
    ForwardMessage.ForwardRequest ask =
        new ForwardMessage.ForwardRequest("s1", COMMANDS, List.of("", "00-a-b-01"));

    ForwardMessage.ForwardRequest read = ForwardMessage.ForwardRequest.decode(ask.toBytes());

    assertThat(read.group()).isEqualTo("s1");
    assertThat(read.commands()).containsExactlyElementsOf(COMMANDS);
    assertThat(read.contexts()).containsExactly("", "00-a-b-01");
  }

  @Test
  void shouldStayCompatibleWithBuildsWithoutTraces() {
    byte[] before = new PeerWriter().text("s1").list(COMMANDS, PeerWriter::bytes).toBytes();

    assertThat(new ForwardMessage.ForwardRequest("s1", COMMANDS, List.of("", "")).toBytes())
        .isEqualTo(before);
    assertThat(ForwardMessage.ForwardRequest.decode(before).contexts()).containsExactly("", "");
    assertThat(new ForwardMessage.ForwardRequest("s1", COMMANDS, List.of("", "x")).toBytes())
        .startsWith(before);
  }

  @Test
  void shouldExecuteCommandsWithUnreadableTraces() {
    byte[] message =
        new ForwardMessage.ForwardRequest("s1", COMMANDS, List.of("t", "00-a-b-01")).toBytes();
    int known = new ForwardMessage.ForwardRequest("s1", COMMANDS, List.of("", "")).toBytes().length;
    for (int length = known; length < message.length; length++) {
      ForwardMessage.ForwardRequest read =
          ForwardMessage.ForwardRequest.decode(Arrays.copyOf(message, length));

      assertThat(read.commands()).hasSize(2);
      assertThat(read.contexts()).hasSize(2);
    }
  }

  /** It was once taken for a rejection, and a command that was carried out was sent again. */
  @Test
  void shouldReportAnUnknownOutcomeForAResponseOfANewerBuild() {
    byte[] outcomeOfTomorrow = {99, 1};
    byte[] message =
        new PeerWriter()
            .list(
                List.of(outcomeOfTomorrow),
                (to, outcome) ->
                    to.number(0).number(9).number(10).bytes(outcome).bool(false).text("x"))
            .toBytes();

    assertNobodyKnows(message, 1);
  }

  @Test
  void shouldReportAnUnknownOutcomeForAnInvalidCausalToken() {
    byte[] message = ForwardMessage.encodeResponses(ANSWERS.subList(0, 1));
    message[message.length - 2] = '!';

    assertNobodyKnows(message, 1);
  }

  @Test
  void shouldReportUnknownOutcomesForTruncatedResponses() {
    byte[] message = ForwardMessage.encodeResponses(ANSWERS);
    for (int length = 0; length < message.length; length++) {
      assertNobodyKnows(Arrays.copyOf(message, length), ANSWERS.size());
    }
  }

  @Test
  void shouldReportUnknownOutcomesWhenResponsesAreMissing() {
    assertNobodyKnows(ForwardMessage.encodeResponses(ANSWERS), ANSWERS.size() + 1);
  }
}
