package io.seatkeeper.server.cluster.status;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.INSIDE;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.NODE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.json.JsonWriter;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.listener.MetricsPort;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.route.Content;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Endpoints for a node's health and metrics. */
public record NodeEndpoints(
    ShardRouter shards, MetricRegistry metricRegistry, NodeCondition condition, Restores restores) {
  public List<Route> routes() {
    return List.of(
        Route.get("/health/live", NODE, OPEN)
            .returning(200, Content.schema("Live"))
            .returning(503, Content.schema("Live"))
            .handleOnLoop(exchange -> exchange.respond(livenessResponse())),
        Route.get("/health/ready", NODE, OPEN)
            .returning(200, Content.schema("Ready"))
            .returning(503, Content.schema("Ready"))
            .handleOnLoop(exchange -> exchange.respond(readinessResponse())),
        Route.get("/health/serving", NODE, OPEN)
            .returning(200, Content.schema("Serving"))
            .returning(503, Content.schema("Serving"))
            .handleOnLoop(exchange -> exchange.respond(servingResponse())),
        Route.get("/metrics", NODE, INSIDE)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Content.text("text/plain"))
            .handle(this::scrapeMetrics));
  }

  /** The endpoint is public, so the details of a shutdown are only logged. */
  private ApiResponse livenessResponse() {
    Optional<Stop> stop = condition.stopReason();
    return ApiResponse.json(
        stop.isEmpty() ? 200 : 503,
        Json.write(
            64,
            writer -> {
              writer.beginObject();
              writer.name("live");
              writer.value(stop.isEmpty());
              writeReason(writer, stop.map(cause -> cause.reason().word()).orElse(""));
              writer.endObject();
            }));
  }

  /** For tools that stop, drain or replace nodes. */
  private ApiResponse readinessResponse() {
    List<ShardStatus> statuses = shards.shards().stream().map(Shard::status).toList();
    Readiness readiness = condition.readiness();
    // A node that is shutting down gives the same one-word reason as the liveness check.
    String reason =
        condition.stopReason().map(stop -> stop.reason().word()).orElse(readiness.reason());
    return healthResponse(
        readiness.ready(),
        writer -> {
          writer.name("ready");
          writer.value(readiness.ready());
          writeReason(writer, reason);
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

  /** For load balancers. */
  private ApiResponse servingResponse() {
    Readiness readiness = condition.readiness();
    return healthResponse(
        readiness.serving(),
        writer -> {
          writer.name("serving");
          writer.value(readiness.serving());
          writeReason(writer, readiness.serving() ? "" : readiness.reason());
        });
  }

  private static void writeReason(JsonWriter writer, String reason) {
    if (!reason.isEmpty()) {
      writer.name("reason");
      writer.value(reason);
    }
  }

  private ApiResponse healthResponse(boolean healthy, Consumer<JsonWriter> fields) {
    byte[] body =
        Json.write(
            256,
            writer -> {
              writer.beginObject();
              fields.accept(writer);
              if (restores.wasQuarantined()) {
                writer.name("quarantined");
                writer.value(true);
              }
              writer.endObject();
            });
    ApiResponse response = ApiResponse.json(healthy ? 200 : 503, body);
    return healthy ? response : response.withHeader("retry-after", "1");
  }

  private ApiResponse scrapeMetrics(Exchange exchange) {
    return ApiResponse.of(200, MetricsPort.CONTENT_TYPE, metricRegistry.scrape().getBytes(UTF_8));
  }
}
