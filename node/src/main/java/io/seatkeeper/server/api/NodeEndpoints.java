package io.seatkeeper.server.api;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.json.JsonWriter;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.server.api.ask.ProgramFile;
import io.seatkeeper.server.cluster.Readiness;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.metrics.Meters;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a node says of itself: its health, its meters, its API's description. */
final class NodeEndpoints {
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
  private static final String HTML = "text/html; charset=utf-8";
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; connect-src 'self';"
          + " frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

  private final ShardRouter shards;
  private final Meters meters;
  private final Condition condition;

  NodeEndpoints(ShardRouter shards, Meters meters, Condition condition) {
    this.shards = shards;
    this.condition = condition;
    this.meters = meters;
  }

  List<Route> routes() {
    Answer docs =
        Answer.of(200, HTML, ProgramFile.read("docs.html")).with("content-security-policy", POLICY);
    Answer script = Answer.of(200, "text/javascript; charset=utf-8", ProgramFile.read("docs.js"));
    return List.of(
        Route.get("/health/live", Access.OPEN, exchange -> exchange.answer(live())),
        Route.get("/health/ready", Access.OPEN, exchange -> exchange.answer(ready())),
        Route.get("/health/serving", Access.OPEN, exchange -> exchange.answer(serving())),
        Route.get("/metrics", Access.INSIDE, Endpoint.blocking(this::scrape))
            .allowing(READER, BOX_OFFICE),
        Route.get("/openapi.json", Access.OPEN, Endpoint.blocking(_ -> Description.ANSWER)),
        Route.get("/docs", Access.OPEN, exchange -> exchange.answer(docs)),
        Route.get("/docs.js", Access.OPEN, exchange -> exchange.answer(script)));
  }

  /** The line that says more is in the log: whoever asks for health may be anybody. */
  private Answer live() {
    Optional<Stop> stop = condition.stop();
    return Answer.json(
        stop.isEmpty() ? 200 : 503,
        Json.write(
            64,
            writer -> {
              writer.beginObject();
              writer.name("live");
              writer.value(stop.isEmpty());
              reason(writer, stop.map(why -> why.reason().word()).orElse(""));
              writer.endObject();
            }));
  }

  /** For whoever stops, empties or replaces nodes. */
  private Answer ready() {
    List<ShardStatus> statuses = shards.shards().stream().map(Shard::status).toList();
    Readiness readiness = condition.readiness();
    // A node that ends itself says why in one word, as it does where it is asked whether it lives.
    String reason = condition.stop().map(stop -> stop.reason().word()).orElse(readiness.reason());
    return health(
        readiness.ready(),
        writer -> {
          writer.name("ready");
          writer.value(readiness.ready());
          reason(writer, reason);
          writer.name("shards");
          writer.beginArray();
          for (ShardStatus status : statuses) {
            writer.beginObject();
            writer.name("shard");
            writer.value(status.group());
            writer.name("ready");
            writer.value(status.ready());
            writer.name("leader");
            writer.value(status.leader());
            writer.name("index");
            writer.value(status.index());
            writer.endObject();
          }
          writer.endArray();
        });
  }

  /** For whoever sends buyers. */
  private Answer serving() {
    Readiness readiness = condition.readiness();
    return health(
        readiness.serving(),
        writer -> {
          writer.name("serving");
          writer.value(readiness.serving());
          reason(writer, readiness.serving() ? "" : readiness.reason());
        });
  }

  private static void reason(JsonWriter writer, String reason) {
    if (!reason.isEmpty()) {
      writer.name("reason");
      writer.value(reason);
    }
  }

  private static Answer health(boolean well, Consumer<JsonWriter> fields) {
    byte[] body =
        Json.write(
            256,
            writer -> {
              writer.beginObject();
              fields.accept(writer);
              writer.endObject();
            });
    Answer answer = Answer.json(well ? 200 : 503, body);
    return well ? answer : answer.with("retry-after", "1");
  }

  private Answer scrape(Exchange exchange) {
    return Answer.of(200, PROMETHEUS, meters.scrape().getBytes(UTF_8));
  }

  /** Put together for the first who asks: a start need not wait for it. */
  private static final class Description {
    static final Answer ANSWER =
        Answer.json(200, ApiDocument.bytes(ProgramFile.read("openapi.json")));
  }
}
