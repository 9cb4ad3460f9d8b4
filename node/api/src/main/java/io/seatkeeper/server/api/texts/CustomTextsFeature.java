package io.seatkeeper.server.api.texts;

import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.ApiFeature;
import io.seatkeeper.server.api.texts.TextRequests.OwnTexts;
import java.util.List;

/** Organisers' custom texts. */
public final class CustomTextsFeature extends ApiFeature {
  public final CustomTextStore texts;

  public CustomTextsFeature(ApiContext context) {
    texts =
        new CustomTextStore(
            context.documentStore("text/", OwnTexts.class, new OwnTexts(List.of())),
            context.catalogue());
    addRoutes(new TextEndpoints(texts).routes());
  }
}
