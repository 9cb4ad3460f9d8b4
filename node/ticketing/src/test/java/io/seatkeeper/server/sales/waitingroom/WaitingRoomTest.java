package io.seatkeeper.server.sales.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** People join, are drawn, are called, and buy. */
@Tag("integration")
class WaitingRoomTest {
  private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

  @Started("startAdjustable")
  private static TestServer server;

  private static final AtomicInteger PEOPLE = new AtomicInteger();

  @BeforeAll
  static void start() {
    server.createEvent("house-is-there");
  }

  /** A place as a page keeps it. */
  private record Kept(String secret, Response place) {
    String entry() {
      return "{\"secret\":\"%s\",\"batch\":%s,\"leaf\":%s,\"path\":\"%s\"}"
          .formatted(
              secret, place.number("batch"), place.number("leaf"), place.json("path").toString());
    }
  }

  private static Response put(String path, String body) {
    return server.put("/v1/events/" + path, body);
  }

  private static Kept join(String event, String more) {
    byte[] secret = "%016d".formatted(PEOPLE.incrementAndGet()).getBytes(UTF_8);
    byte[] slip = new QueueDrawHasher().entryHash(event, secret);
    String body = "{\"slip\":\"%s\"%s}".formatted(TEXT.encodeToString(slip), more);
    return new Kept(
        TEXT.encodeToString(secret),
        server.send("POST", "/v1/events/" + event + "/line", null, body, Map.of()));
  }

  private static Response enter(String event, Kept kept) {
    return server.send(
        "POST",
        "/v1/events/" + event + "/line/entries",
        server.publicKey(),
        kept.entry(),
        Map.of());
  }

  private static Response hold(String event, String token, String label) {
    return server.send(
        "POST",
        "/v1/events/" + event + "/holds",
        server.publicKey(),
        "{\"holdToken\":\"%s\",\"objects\":[\"%s\"]}".formatted(token, label),
        Map.of("Idempotency-Key", "hold-" + PEOPLE.incrementAndGet()));
  }

  /** The first answer that is no rejection. */
  private static Response once(Supplier<Response> asked) {
    List<Response> answers = new ArrayList<>();
    server.advanceUntil(
        "somebody is let in",
        Duration.ofSeconds(1),
        () -> {
          answers.add(asked.get());
          return answers.getLast().status() == 201;
        });
    return answers.getLast();
  }

  @Test
  void shouldDrawCallAndAdmitVisitorsWhoJoinedBeforeTheOpening() {
    server.post("/v1/events", "{\"key\":\"big\",\"chart\":\"house\",\"draft\":true}");
    put(
        "big/waiting-room",
        "{\"on\":true,\"opensBeforeMillis\":60000,\"drawBeforeMillis\":200,\"puzzleBits\":0}");
    put(
        "big/sale/schedule",
        "{\"onSaleAt\":\"%s\"}".formatted(server.time().instant().plusSeconds(50)));
    Kept early = join("big", "");
    assertThat(early.place().status()).isEqualTo(201);
    assertThat(enter("big", early).code()).isEqualTo("NOT_ON_SALE_YET");
    put(
        "big/sale/schedule",
        "{\"onSaleAt\":\"%s\"}".formatted(server.time().instant().plusSeconds(4)));

    Response entered = once(() -> enter("big", early));

    String token = entered.json("holdToken").toString();
    assertThat(hold("big", token, "Stalls-A-1").status()).isEqualTo(201);
    assertThat(enter("big", early).status()).isEqualTo(201);
    String another = server.post("/v1/hold-tokens", "{}").json("holdToken").toString();
    assertThat(hold("big", another, "Stalls-A-2").code()).isEqualTo("ROOM_FIRST");
    assertThat(line("big").header("Cache-Control"))
        .isEqualTo("public, max-age=1, stale-while-revalidate=1, stale-if-error=30");
    server.advanceUntil(
        "the line moves", Duration.ofSeconds(1), () -> line("big").json("state").equals("moving"));
  }

  private static Response line(String event) {
    return server.send("GET", "/v1/events/" + event + "/line", null, null, Map.of());
  }

  @Test
  void shouldAdmitAtOnceWhenTheSaleIsAlreadyRunning() {
    server.createEvent("running");
    put("running/waiting-room", "{\"on\":true,\"puzzleBits\":0}");

    Kept joined = join("running", "");

    assertThat(joined.place().json("late")).isEqualTo(true);
    assertThat(server.get("/v1/events/running/waiting-room").json("drawn")).isEqualTo(true);
    assertThat(once(() -> enter("running", joined)).status()).isEqualTo(201);
  }

  @Test
  void shouldRequireProofOfWorkUnlessTheShopVouchesForTheBuyer() {
    server.createEvent("worked");
    put("worked/waiting-room", "{\"on\":true,\"puzzleBits\":4}");
    Response line = server.send("GET", "/v1/events/worked/line", null, null, Map.of());
    byte[] puzzle =
        Base64.getUrlDecoder()
            .decode(String.valueOf(((Map<?, ?>) line.json("puzzle")).get("value")));

    assertThat(join("worked", "").place().code()).isEqualTo("PUZZLE_NOT_SOLVED");

    byte[] secret = "%016d".formatted(PEOPLE.incrementAndGet()).getBytes(UTF_8);
    byte[] slip = new QueueDrawHasher().entryHash("worked", secret);
    String body =
        "{\"slip\":\"%s\",\"answers\":[%s]}"
            .formatted(TEXT.encodeToString(slip), solve(puzzle, slip, 4));
    assertThat(server.send("POST", "/v1/events/worked/line", null, body, Map.of()).status())
        .isEqualTo(201);
    String signed = "{\"buyer\":\"anna-7\"}";
    Response first =
        server.send("POST", "/v1/events/worked/line", server.secretKey(), signed, Map.of());
    Response again =
        server.send("POST", "/v1/events/worked/line", server.secretKey(), signed, Map.of());
    assertThat(first.json("secret").toString()).isEqualTo(again.json("secret").toString());
  }

  private static String solve(byte[] puzzle, byte[] slip, int bits) {
    StringJoiner answers = new StringJoiner(",");
    for (int number = 0; number < 8; number++) {
      long answer = 0;
      while (zeros(puzzle, slip, number, answer) < bits) {
        answer++;
      }
      answers.add(Long.toString(answer));
    }
    return answers.toString();
  }

  private static int zeros(byte[] puzzle, byte[] slip, int number, long answer) {
    ByteBuffer all = ByteBuffer.allocate(16 + 32 + 1 + 8);
    all.put(puzzle).put(slip).put((byte) number).putLong(answer);
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(all.array());
      return Long.numberOfLeadingZeros(ByteBuffer.wrap(hash).getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void shouldAdaptTheSeedChainToTheDrawTimeWhileNobodyIsInLine() {
    server.createEvent("moved");
    long first = chainSteps(100_000);

    long same = chainSteps(100_000);
    long shorter = chainSteps(1000);
    join("moved", "");
    long joined = chainSteps(100_000);

    assertThat(same).isEqualTo(first);
    assertThat(shorter).isBetween(1L, first / 10);
    assertThat(joined).isEqualTo(shorter);
  }

  private static long chainSteps(long drawBeforeMillis) {
    put(
        "moved/waiting-room",
        "{\"on\":true,\"puzzleBits\":0,\"drawBeforeMillis\":%d}".formatted(drawBeforeMillis));
    return server
        .send("GET", "/v1/events/moved/line/draw", null, null, Map.of())
        .number("chainSteps");
  }

  @Test
  void shouldLetTheOrganisersGuestsInPastTheLine() {
    server.createEvent("guests");
    put("guests/waiting-room", "{\"on\":true}");
    put("guests/waiting-room/door", "{\"paused\":true}");

    Response guest =
        server.send(
            "POST", "/v1/events/guests/waiting-room/guests", server.secretKey(), "{}", Map.of());

    assertThat(hold("guests", guest.json("holdToken").toString(), "Stalls-A-1").status())
        .isEqualTo(201);
    assertThat(server.get("/v1/events/guests/waiting-room").body()).contains("\"guests\":1");
  }
}
