package io.seatkeeper.replication.batch;

import io.seatkeeper.core.codec.OutcomeCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CausalTokenException;
import io.seatkeeper.replication.CommandTooLargeException;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Encodes the commands forwarded to a leader, and its responses. */
public final class ForwardMessage {
  private static final long REPLIED = 0;
  private static final long OVERLOADED = 1;
  private static final long UNAVAILABLE = 2;
  private static final long TOO_LARGE = 3;
  private static final long UNKNOWN = 4;

  private ForwardMessage() {}

  /**
   * Commands for one group.
   *
   * <p>Only non-empty contexts are encoded, each with its command's position.
   *
   * @param contexts a trace context for each command; mostly empty
   */
  public record ForwardRequest(String group, List<byte[]> commands, List<String> contexts) {
    public byte[] toBytes() {
      PeerWriter writer = new PeerWriter().text(group).list(commands, PeerWriter::bytes);
      List<Integer> positions =
          IntStream.range(0, contexts.size())
              .filter(position -> !contexts.get(position).isEmpty())
              .boxed()
              .toList();
      if (!positions.isEmpty()) {
        writer.list(positions, (to, position) -> to.number(position).text(contexts.get(position)));
      }
      return writer.toBytes();
    }

    public static ForwardRequest decode(byte[] message) {
      PeerReader reader = new PeerReader(message);
      String group = reader.text();
      List<byte[]> commands = reader.list(PeerReader::bytes);
      return new ForwardRequest(group, commands, readContexts(reader, commands.size()));
    }

    /** Unreadable contexts are dropped: the commands matter more. */
    private static List<String> readContexts(PeerReader reader, int commands) {
      List<String> contexts = new ArrayList<>(Collections.nCopies(commands, ""));
      try {
        if (reader.hasMore()) {
          reader.list(in -> {
            long position = in.number();
            String context = in.text();
            if (position >= 0 && position < commands) {
              contexts.set((int) position, context);
            }
            return position;
          });
        }
      } catch (PeerRejectedException _) {
        // A later build's way to write them.
      }
      return contexts;
    }
  }

  public static byte[] encodeResponses(List<LeaderForwarder.Response> responses) {
    return new PeerWriter().list(responses, ForwardMessage::write).toBytes();
  }

  private static void write(PeerWriter writer, LeaderForwarder.Response response) {
    switch (response) {
      case LeaderForwarder.Success(Reply reply) ->
          writer
              .number(REPLIED)
              .number(reply.index())
              .number(reply.logMillis())
              .bytes(OutcomeCodec.encode(reply.outcome()))
              .bool(reply.repeated())
              .text(reply.token().toString());
      case LeaderForwarder.Failure(ShardOverloadedException e) ->
          writer.number(OVERLOADED).text(messageOf(e)).number(e.retryAfterMillis());
      case LeaderForwarder.Failure(ShardUnavailableException e) ->
          writer.number(UNAVAILABLE).text(messageOf(e));
      case LeaderForwarder.Failure(CommandTooLargeException e) ->
          writer.number(TOO_LARGE).text(messageOf(e));
      case LeaderForwarder.Failure(ShardException cause) ->
          writer.number(UNKNOWN).text(messageOf(cause));
    }
  }

  private static String messageOf(ShardException cause) {
    return String.valueOf(cause.getMessage());
  }

  /**
   * Decodes one response for each command. If the message is unreadable, all outcomes are unknown:
   * the commands may have been executed.
   */
  public static List<LeaderForwarder.Response> decodeResponses(byte[] message, int commands) {
    try {
      List<LeaderForwarder.Response> responses = new PeerReader(message).list(ForwardMessage::read);
      if (responses.size() == commands) {
        return responses;
      }
    } catch (PeerRejectedException | UnreadableException | CausalTokenException e) {
      return unknownOutcomes(commands, String.valueOf(e.getMessage()));
    }
    return unknownOutcomes(commands, "it does not have one part per request");
  }

  private static List<LeaderForwarder.Response> unknownOutcomes(int commands, String reason) {
    return Collections.nCopies(
        commands,
        new LeaderForwarder.Failure(
            new OutcomeUnknownException(
                "The leader's response cannot be read ("
                    + reason
                    + "). The nodes' builds may be incompatible. Retry with the same idempotency"
                    + " key.")));
  }

  private static LeaderForwarder.Response read(PeerReader reader) {
    long kind = reader.number();
    if (kind == REPLIED) {
      return new LeaderForwarder.Success(
          new Reply(
              reader.number(),
              reader.number(),
              decodeOutcome(reader.bytes()),
              reader.bool(),
              CausalToken.parse(reader.text())));
    }
    String words = reader.text();
    if (kind == OVERLOADED) {
      return new LeaderForwarder.Failure(new ShardOverloadedException(words, reader.number()));
    }
    return new LeaderForwarder.Failure(
        kind == UNAVAILABLE
            ? new ShardUnavailableException(words)
            : kind == TOO_LARGE
                ? new CommandTooLargeException(words)
                : new OutcomeUnknownException(words));
  }

  private static Outcome decodeOutcome(byte[] bytes) {
    return OutcomeCodec.decode(bytes, 0, bytes.length);
  }
}
