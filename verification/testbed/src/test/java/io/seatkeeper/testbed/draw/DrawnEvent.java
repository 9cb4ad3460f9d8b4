package io.seatkeeper.testbed.draw;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A real node with an event whose line was drawn: seven people in it, one behind, one guest. */
final class DrawnEvent implements AutoCloseable {
  static final String EVENT = "drawn";
  static final int PEOPLE = 7;

  private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final TestServer server;
  private final List<Kept> people;
  private final Kept late;

  /** What somebody's page keeps. */
  record Kept(String secret, String slip, Response place) {
    String path() {
      return place.json("path").toString();
    }

    /** What the line's page tells its visitor to give to the check. */
    List<String> arguments() {
      JsonObject receipt = new JsonObject(place.body()).getJsonObject("receipt");
      String kind = Boolean.TRUE.equals(place.json("late")) ? "late" : "drawn";
      return List.of(
          "--slip=" + slip,
          "--batch=" + place.number("batch"),
          "--leaf=" + place.number("leaf"),
          "--path=" + path(),
          "--receipt=%s.%s.%s.%s"
              .formatted(
                  receipt.getValue("people"),
                  receipt.getValue("atMillis"),
                  kind,
                  receipt.getValue("signature")));
    }
  }

  DrawnEvent(Path folder) {
    this(folder, "", _ -> {});
  }

  /**
   * The same with more.
   *
   * @param room further fields of its waiting room, each after a comma
   * @param beforeJoining is given the node's address
   */
  DrawnEvent(Path folder, String room, Consumer<URI> beforeJoining) {
    server = TestServer.start(folder);
    server.createEvent("house-is-there");
    server.post("/v1/events", "{\"key\":\"" + EVENT + "\",\"chart\":\"house\",\"draft\":true}");
    put(
        "/waiting-room",
        "{\"on\":true,\"opensBeforeMillis\":7200000,\"drawBeforeMillis\":400,\"puzzleBits\":0"
            + room
            + "}");
    put("/sale/schedule", "{\"onSaleAt\":\"%s\"}".formatted(Instant.now().plusSeconds(3600)));
    beforeJoining.accept(url());
    Kept first = join(0);
    List<Kept> others =
        IntStream.range(1, PEOPLE)
            .mapToObj(number -> CompletableFuture.supplyAsync(() -> join(number)))
            .toList()
            .stream()
            .map(CompletableFuture::join)
            .toList();
    people = Stream.concat(Stream.of(first), others.stream()).toList();
    put("/sale/state", "{\"state\":\"on-sale\"}");
    late = join(PEOPLE);
    people.forEach(this::enter);
    enter(late);
    server.post("/v1/events/" + EVENT + "/waiting-room/guests", "{}");
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.port());
  }

  /** Somebody in the draw, who joined first and alone. */
  Kept somebody() {
    return people.getFirst();
  }

  /** Who joined after it, alone. */
  Kept late() {
    return late;
  }

  private void put(String path, String body) {
    Response answer = server.put("/v1/events/" + EVENT + path, body);
    if (answer.status() != 200) {
      throw new AssertionError(path + ": " + answer);
    }
  }

  private Kept join(int number) {
    byte[] secret = "%016d".formatted(number).getBytes(UTF_8);
    String slip = TEXT.encodeToString(new QueueDrawHasher().entryHash(EVENT, secret));
    String body = "{\"slip\":\"%s\"}".formatted(slip);
    Response place = server.send("POST", "/v1/events/" + EVENT + "/line", null, body, Map.of());
    if (place.status() != 201) {
      throw new AssertionError("not in line: " + place);
    }
    return new Kept(TEXT.encodeToString(secret), slip, place);
  }

  private void enter(Kept kept) {
    String body =
        "{\"secret\":\"%s\",\"batch\":%d,\"leaf\":%d,\"path\":\"%s\"}"
            .formatted(
                kept.secret(),
                kept.place().number("batch"),
                kept.place().number("leaf"),
                kept.path());
    String path = "/v1/events/" + EVENT + "/line/entries";
    Until.holds(
        "everybody is called",
        TIMEOUT,
        () -> server.send("POST", path, server.publicKey(), body, Map.of()).status() == 201);
  }

  @Override
  public void close() {
    server.close();
  }
}
