package io.seatkeeper.server.api.inventory.shows;

import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.lifecycle.DataKinds;

/** The routes for pictures, and the task that removes unused ones. */
public final class PicturesFeature extends ApiFeature {
  private final PictureStore store;

  public PicturesFeature(ApiContext context, DataKinds kinds) {
    store = new PictureStore(context.catalogue(), context.dispatcher(), context.time());
    addRoutes(new PictureEndpoints(store).routes());
    schedule(
        new UnusedPictureTask(
                context.catalogue(),
                context.orderIndex(),
                context.dispatcher(),
                context.time(),
                kinds,
                context.cells())
            ::start);
  }

  public PictureStore store() {
    return store;
  }
}
