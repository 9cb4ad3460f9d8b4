package io.seatkeeper.server.api;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.cluster.status.NodeCondition;
import io.seatkeeper.server.cluster.status.NodeEndpoints;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.workspace.apikeys.KeyEndpoints;
import io.seatkeeper.server.workspace.apikeys.SessionEndpoints;
import io.seatkeeper.server.workspace.staff.StaffFeature;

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
