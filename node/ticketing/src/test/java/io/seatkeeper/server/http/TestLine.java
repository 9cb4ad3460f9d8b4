package io.seatkeeper.server.http;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** An event with a waiting room that has no puzzle, for organisers and for those who wait. */
public record TestLine(TestServer server, String event) {

  private static final AtomicLong PEOPLE = new AtomicLong();

  /** A place as a page keeps it. */
  public record Kept(String secret, Response place) {}

  /**
   * One that is not announced yet, on a node that has had an event.
   *
   * @param more fields of the room, each after a comma, with ' for "
   */
  public static TestLine draft(TestServer server, String event, String more) {
    succeeded(
        server.post(
            "/v1/events",
            "{\"key\":\"" + event + "\",\"name\":\"Gala\",\"chart\":\"house\",\"draft\":true}"));
    TestLine line = new TestLine(server, event);
    succeeded(line.put("/waiting-room", "{'on':true,'puzzleBits':0" + more + "}"));
    return line;
  }

  /** One that is on sale. */
  public static TestLine open(TestServer server, String event, String more) {
    TestLine line = draft(server, event, more);
    line.turn("on-sale");
    return line;
  }

  private Response send(String method, String rest, @Nullable String key, String body) {
    return server.send(
        method, "/v1/events/" + event + rest, key, body.replace('\'', '"'), TestServer.freshKey());
  }

  public Response put(String rest, String body) {
    return send("PUT", rest, server.secretKey(), body);
  }

  public Response post(String rest, String body) {
    return send("POST", rest, server.secretKey(), body);
  }

  /** Asks without a key. */
  public Response ask(String rest, String body) {
    return send("POST", rest, null, body);
  }

  public Response turn(String state) {
    return succeeded(put("/sale/state", "{'state':'" + state + "'}"));
  }

  public Response opensIn(long millis) {
    return succeeded(
        put("/sale/schedule", "{'onSaleAt':'" + server.time().instant().plusMillis(millis) + "'}"));
  }

  public JsonObject read(String rest) {
    return new JsonObject(succeeded(server.get("/v1/events/" + event + rest)).body());
  }

  /** The line's document, once it says so. */
  public JsonObject await(String field, Object value) {
    tick();
    Until.holds("the line has " + value, () -> value.equals(read("/line").getValue(field)));
    return read("/line");
  }

  public static String secret() {
    return Base64Url.of("%016d".formatted(PEOPLE.incrementAndGet()).getBytes(UTF_8));
  }

  public Kept join() {
    return join(secret(), "");
  }

  public Kept join(String secret, String more) {
    byte[] slip = new QueueDrawHasher().entryHash(event, Base64.getUrlDecoder().decode(secret));
    return new Kept(secret, ask("/line", "{'slip':'" + Base64Url.of(slip) + "'" + more + "}"));
  }

  public Kept joinRegistered(String registration) {
    return new Kept(registration, ask("/line", "{'registration':'" + registration + "'}"));
  }

  public Response tryEntry(Kept kept) {
    Response place = succeeded(kept.place());
    return send(
        "POST",
        "/line/entries",
        server.publicKey(),
        "{'secret':'%s','batch':%d,'leaf':%d,'path':'%s'}"
            .formatted(
                kept.secret(), place.number("batch"), place.number("leaf"), place.json("path")));
  }

  /** Comes in once that is possible; the hold token. */
  public String enter(Kept kept) {
    tick();
    Until.holds(
        "it is somebody's turn", Duration.ofSeconds(60), () -> tryEntry(kept).status() == 201);
    return tryEntry(kept).json("holdToken").toString();
  }

  public Response hold(String token, String label) {
    return send(
        "POST",
        "/holds",
        server.publicKey(),
        "{'holdToken':'" + token + "','objects':['" + label + "']}");
  }

  /** How long a token lives; 0 when it does not. */
  public long leftMillis(String token) {
    Response known = server.get("/v1/hold-tokens/" + token);
    return known.status() == 200 ? known.number("remainingMillis") : 0;
  }

  /** Skips the second until the next admission, for which the line's status is also cached. */
  private void tick() {
    server.advance(Duration.ofSeconds(1));
  }
}
