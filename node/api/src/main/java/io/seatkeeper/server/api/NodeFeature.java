package io.seatkeeper.server.api;

import io.seatkeeper.server.api.admin.access.KeyEndpoints;
import io.seatkeeper.server.api.admin.access.SessionEndpoints;
import io.seatkeeper.server.api.admin.health.NodeCondition;
import io.seatkeeper.server.api.admin.health.NodeEndpoints;
import io.seatkeeper.server.api.admin.staff.StaffFeature;
import io.seatkeeper.server.api.inventory.quarantine.Restores;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.auth.ApiKeyCache;

/** The routes for the node itself, API keys and sessions. */
final class NodeFeature extends ApiFeature {
  NodeFeature(
      ApiContext context,
      StaffFeature staff,
      ApiKeyCache keys,
      NodeCondition condition,
      Restores restores) {
    addRoutes(
        new KeyEndpoints(context.shards(), context.dispatcher(), keys, context.keyring()).routes());
    addRoutes(
        new SessionEndpoints(
                context.catalogue(),
                context.dispatcher(),
                keys,
                staff.login(),
                context.proxies(),
                context.time(),
                context.cells())
            .routes());
    addRoutes(new NodeEndpoints(context.shards(), context.metrics(), condition, restores).routes());
  }
}
