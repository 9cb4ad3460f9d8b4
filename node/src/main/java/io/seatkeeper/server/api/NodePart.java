package io.seatkeeper.server.api;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.auth.KeyRing;

/** The node itself, and the keys and sessions that open it. */
final class NodePart extends ApiPart {
  NodePart(Ground ground, KeyRing keys, Condition condition) {
    answers(new KeyEndpoints(ground.shards(), ground.sender(), keys).routes());
    answers(
        new SessionEndpoints(
                ground.catalogue(), ground.sender(), keys, ground.proxies(), ground.time())
            .routes());
    answers(new NodeEndpoints(ground.shards(), ground.meters(), condition).routes());
  }
}
