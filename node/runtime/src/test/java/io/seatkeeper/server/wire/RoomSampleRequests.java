package io.seatkeeper.server.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A waiting room with one person in line, who is called, and requests that it accepts. */
final class RoomSampleRequests {
  private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

  private final String entry;
  private final String slip;
  private final String code;

  RoomSampleRequests(TestServer server) {
    server.createEvent("queue");
    put(server, "waiting-room", "{\"on\":true,\"puzzleBits\":0}");
    byte[] secret = "0123456789abcdef".getBytes(UTF_8);
    slip = TEXT.encodeToString(new QueueDrawHasher().entryHash("queue", secret));
    String join = "{\"slip\":\"" + slip + "\"}";
    Response place = server.send("POST", "/v1/events/queue/line", null, join, Map.of());
    int event =
        server.shard().read(view -> Objects.requireNonNull(view.eventByKey("queue")).event());
    server.shard().submit(Request.unkeyed(new MoveDoor(event, 1, 1000))).join();
    put(server, "waiting-room/door", "{\"paused\":true}");
    server.createEvent("members");
    server.put("/v1/events/members/waiting-room/registration", "{\"code\":true}");
    code =
        server
            .post("/v1/events/members/waiting-room/codes", "{\"count\":1}")
            .list("codes")
            .getFirst()
            .toString();
    entry =
        "{\"secret\":\"%s\",\"batch\":%d,\"leaf\":%d,\"path\":\"%s\"}"
            .formatted(
                TEXT.encodeToString(secret),
                place.number("batch"),
                place.number("leaf"),
                place.json("path"));
  }

  private static void put(TestServer server, String what, String body) {
    server.put("/v1/events/queue/" + what, body);
  }

  /** Takes a request's method, target, body and the body's type. */
  interface Change {
    void add(String method, String target, @Nullable String body);
  }

  void each(Change change) {
    String event = "/v1/events/queue/";
    change.add("GET", event + "line", null);
    change.add("GET", event + "line/draw", null);
    change.add("GET", event + "line/batches?after=0&limit=5", null);
    change.add("GET", event + "line/entries?after=0&limit=5", null);
    change.add("GET", event + "waiting-room", null);
    change.add(
        "PUT",
        event + "waiting-room",
        """
        {"on":true,"opensBeforeMillis":600000,"drawBeforeMillis":60000,"insideMillis":60000,
         "puzzleBits":0}
        """);
    change.add("PUT", event + "waiting-room/door", "{\"paused\":true,\"perMinute\":60}");
    change.add("POST", event + "waiting-room/guests", "{\"buyer\":\"press-1\"}");
    change.add(
        "POST",
        event + "line",
        "{\"slip\":\"%s\",\"answers\":[1,2],\"again\":false}".formatted(slip));
    change.add("PUT", event + "waiting-room/message", "{\"text\":\"Soon\"}");
    change.add("POST", event + "waiting-room/extensions", "{\"millis\":1000}");
    change.add("POST", event + "waiting-room/calls", "{\"people\":1}");
    change.add("POST", event + "waiting-room/codes", "{\"count\":1}");
    change.add(
        "PUT",
        event + "waiting-room/registration",
        "{\"mail\":false,\"smsUrl\":\"\",\"code\":false}");
    change.add(
        "POST",
        "/v1/events/members/line/registrations",
        "{\"code\":\"%s\",\"language\":\"en\"}".formatted(code));
    change.add("POST", event + "line/entries", entry);
  }
}
