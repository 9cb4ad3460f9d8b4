package io.seatkeeper.server.api.texts;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.texts.TextRequests.OwnTexts;
import java.util.List;

/** What organisers say in their own words. */
public final class TextsPart extends ApiPart {
  public final TextBook texts;

  public TextsPart(Ground ground) {
    texts =
        new TextBook(
            ground.papers("text/", OwnTexts.class, new OwnTexts(List.of())), ground.catalogue());
    answers(new TextEndpoints(texts).routes());
  }
}
