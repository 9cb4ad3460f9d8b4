package io.seatkeeper.server.api;

import io.seatkeeper.server.api.access.KeyEndpoints;
import io.seatkeeper.server.api.access.SessionEndpoints;
import io.seatkeeper.server.api.health.NodeCondition;
import io.seatkeeper.server.api.health.NodeEndpoints;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.staff.StaffLogin;
import io.seatkeeper.server.auth.ApiKeyCache;

/** The routes for the node itself, API keys and sessions. */
final class NodeFeature extends ApiFeature {
  NodeFeature(ApiContext context, ApiKeyCache keys, NodeCondition condition, StaffLogin staff) {
    addRoutes(new KeyEndpoints(context.shards(), context.dispatcher(), keys).routes());
    addRoutes(
        new SessionEndpoints(
                context.catalogue(),
                context.dispatcher(),
                keys,
                staff,
                context.proxies(),
                context.time())
            .routes());
    addRoutes(
        new NodeEndpoints(context.shards(), context.metrics(), condition, context.restores())
            .routes());
  }
}
