package io.seatkeeper.server.api.inventory.texts;

import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.ticketing.page.PageTexts;

/** Organisers' custom texts. */
public final class CustomTextsFeature extends ApiFeature {
  private final CustomTextStore store;

  public CustomTextsFeature(ApiContext context) {
    store = new CustomTextStore(context.stores().of(CustomTextStore.KIND), context.catalogue());
    addRoutes(new TextEndpoints(store).routes());
  }

  public CustomTextStore store() {
    return store;
  }

  public PageTexts pageTexts() {
    return store.pageTexts();
  }
}
