package io.seatkeeper.server.api.inventory.texts;

import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;

/** Organisers' custom texts. */
public final class CustomTextsFeature extends ApiFeature {
  private final CustomTextStore texts;

  public CustomTextsFeature(ApiContext context) {
    texts = new CustomTextStore(context.stores().of(CustomTextStore.KIND), context.catalogue());
    addRoutes(new TextEndpoints(texts).routes());
  }

  public CustomTextStore texts() {
    return texts;
  }
}
