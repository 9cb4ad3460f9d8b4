package io.seatkeeper.server.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.wire.Connection.Reply;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Thousands of wrong requests, each rejected in words and none with any effect.
 *
 * <p>Each is a request that its route accepts, spoilt in one place so that nobody may accept it.
 * {@code -Dseatkeeper.seed} chooses others, {@code -Dseatkeeper.requests} more.
 */
@Order(2)
@Tag("integration")
class HostileRequestsTest {
  private static final long SEED = TestSeed.first();
  private static final int REQUESTS = Integer.getInteger("seatkeeper.requests", 7000);
  private static final Set<String> CODES =
      Stream.concat(
              Arrays.stream(ProblemCode.values()).map(ProblemCode::name),
              Arrays.stream(Rejection.values()).map(Rejection::name))
          .collect(Collectors.toUnmodifiableSet());
  private static final List<Mutation> MUTATIONS =
      Stream.of(
              BodyMutations.all(),
              MeaningMutations.all(),
              HeadMutations.all(),
              FramingMutations.all())
          .flatMap(List::stream)
          .toList();

  @TempDir Path directory;

  private @Nullable Connection open;

  @Test
  void shouldAcceptTheUnmodifiedSampleRequests() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        TestServer server = smtp.connectedServerIn(directory)) {
      int number = 0;
      for (SampleRequest sample : SampleRequests.in(server, smtp)) {
        Draft draft = new Draft(sample, "sound-" + number++);
        try (Connection connection = new Connection(server.port())) {
          connection.send(draft.bytes());

          assertThat(connection.read().status()).as("%s", sample).isBetween(200, 299);
        }
      }
    }
  }

  @Test
  void shouldRejectEveryInvalidRequestWithAMessageAndChangeNothing() throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        TestServer server = smtp.connectedServerIn(directory)) {
      List<SampleRequest> samples = SampleRequests.in(server, smtp);
      Map<Mutation, Integer> uses = new HashMap<>();
      Set<Route> routes = new HashSet<>();
      ApiDescription description = ApiDescription.of(server);
      // The archive task would otherwise change the state after a minute.
      TestArchives.pictures(server);
      long content = server.contentHash();

      for (int number = 0; number < REQUESTS; number++) {
        SplittableRandom random = new SplittableRandom(SEED * 1_000_003 + number);
        SampleRequest sample = samples.get(number % samples.size());
        List<Mutation> fitting = MUTATIONS.stream().filter(one -> one.fits().test(sample)).toList();
        // Unused ones come first: some fit only one route, and chance may never pick them.
        List<Mutation> unused = fitting.stream().filter(one -> !uses.containsKey(one)).toList();
        Mutation mutation = BodyMutations.pick(unused.isEmpty() ? fitting : unused, random);
        Draft draft = new Draft(sample, "hostile-" + number);
        mutation.effect().spoil(draft, sample, random);

        Reply reply = exchange(server, draft);

        String fault = fault(description, draft, reply);
        if (fault.isEmpty() && server.contentHash() != content) {
          fault = "it changed the state";
        }
        if (!fault.isEmpty()) {
          fail(report(number, sample, mutation, draft, reply, fault));
        }
        uses.merge(mutation, 1, Integer::sum);
        routes.add(sample.route());
      }

      assertThat(routes).containsExactlyInAnyOrderElementsOf(server.routes());
      assertThat(uses.keySet()).containsExactlyInAnyOrderElementsOf(MUTATIONS);
    } finally {
      disconnect();
    }
  }

  private Reply exchange(TestServer server, Draft draft) throws IOException {
    if (draft.spoilsConnection()) {
      disconnect();
    }
    Connection connection = open == null ? new Connection(server.port()) : open;
    open = connection;
    Reply reply;
    try {
      connection.send(draft.bytes());
      if (draft.endsEarly()) {
        connection.sendNoMore();
      }
      reply = connection.read();
    } catch (SocketTimeoutException silence) {
      reply = Reply.LATE;
    } catch (SocketException reset) {
      reply = Reply.NONE;
    }
    if (draft.spoilsConnection()
        || reply.status() <= 0
        || reply.header("connection").equals("close")) {
      disconnect();
    }
    return reply;
  }

  private void disconnect() throws IOException {
    if (open != null) {
      open.close();
      open = null;
    }
  }

  /** What is wrong with an answer; empty for nothing. */
  private static String fault(ApiDescription description, Draft draft, Reply reply) {
    if (reply.status() == 0) {
      return draft.answer == Draft.Answer.REJECTION_OR_END ? "" : "there was no answer";
    }
    if (reply.status() < 0) {
      return "the connection stays open without an answer";
    }
    if (reply.status() < 400 || reply.status() > 499) {
      return "it was not refused";
    }
    if (draft.answer == Draft.Answer.REJECTION) {
      return reply.body().strip().endsWith(".") ? "" : "there is no sentence";
    }
    if (!reply.header("content-type").equals("application/problem+json")) {
      return "it is no problem";
    }
    Map<String, Object> problem = reply.json();
    Map<String, Object> schema = description.referred("#/components/schemas/Problem");
    List<String> undescribed = SchemaCheck.faults(description, schema, problem);
    if (!undescribed.isEmpty()) {
      return "it is not as described: " + undescribed;
    }
    if (!CODES.contains(String.valueOf(problem.get("code")))) {
      return "nobody knows the code";
    }
    if (((Number) problem.getOrDefault("status", 0)).intValue() != reply.status()) {
      return "it names another status";
    }
    boolean worded =
        String.valueOf(problem.get("title")).endsWith(".")
            && String.valueOf(problem.get("detail")).matches("(?s)\\p{Lu}.{15,}\\.");
    return worded ? "" : "there is no sentence";
  }

  private static String report(
      int number, SampleRequest sample, Mutation mutation, Draft draft, Reply reply, String fault) {
    byte[] bytes = draft.bytes();
    return """
    %s: %s, %s (request %d of seed %d)
    request: %s
    answer: %d %s
    replay: JAVA_TOOL_OPTIONS="-Dseatkeeper.seed=%d -Dseatkeeper.requests=%d" \
    ./try HostileRequestsTest\
    """
        .formatted(
            fault,
            mutation,
            sample,
            number,
            SEED,
            new String(bytes, 0, Math.min(bytes.length, 3000), ISO_8859_1),
            reply.status(),
            reply.body(),
            SEED,
            number + 1);
  }
}
