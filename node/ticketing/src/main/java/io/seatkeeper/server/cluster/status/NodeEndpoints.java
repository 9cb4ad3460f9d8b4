package io.seatkeeper.server.cluster.status;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.INSIDE;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.NODE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.server.listener.MetricsPort;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.route.Content;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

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
    JsonObject body = JsonObject.of("live", stop.isEmpty());
    putReason(body, stop.map(cause -> cause.reason().word()).orElse(""));
    return ApiResponse.json(stop.isEmpty() ? 200 : 503, body.toBuffer().getBytes());
  }

  /** For tools that stop, drain or replace nodes. */
  private ApiResponse readinessResponse() {
    List<JsonObject> statuses =
        shards.shards().stream().map(shard -> toJson(shard.status())).toList();
    Readiness readiness = condition.readiness();
    // A node that is shutting down gives the same one-word reason as the liveness check.
    String reason =
        condition.stopReason().map(stop -> stop.reason().word()).orElse(readiness.reason());
    JsonObject body = JsonObject.of("ready", readiness.ready());
    putReason(body, reason);
    return healthResponse(readiness.ready(), body.put("shards", statuses));
  }

  private static JsonObject toJson(ShardStatus status) {
    return JsonObject.of("shard", status.group())
        .put("ready", status.ready())
        .put("leader", status.leader())
        .put("index", status.index());
  }

  /** For load balancers. */
  private ApiResponse servingResponse() {
    Readiness readiness = condition.readiness();
    JsonObject body = JsonObject.of("serving", readiness.serving());
    putReason(body, readiness.serving() ? "" : readiness.reason());
    return healthResponse(readiness.serving(), body);
  }

  private static void putReason(JsonObject body, String reason) {
    if (!reason.isEmpty()) {
      body.put("reason", reason);
    }
  }

  private ApiResponse healthResponse(boolean healthy, JsonObject body) {
    if (restores.wasQuarantined()) {
      body.put("quarantined", true);
    }
    ApiResponse response = ApiResponse.json(healthy ? 200 : 503, body.toBuffer().getBytes());
    return healthy ? response : response.withHeader("retry-after", "1");
  }

  private ApiResponse scrapeMetrics(Exchange exchange) {
    return ApiResponse.of(200, MetricsPort.CONTENT_TYPE, metricRegistry.scrape().getBytes(UTF_8));
  }
}
