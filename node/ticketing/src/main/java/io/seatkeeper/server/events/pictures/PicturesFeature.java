package io.seatkeeper.server.events.pictures;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.datakinds.DataKinds;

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
