package io.seatkeeper.server.translations.custom;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.translations.PageTexts;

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
