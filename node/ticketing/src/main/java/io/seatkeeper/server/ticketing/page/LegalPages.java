package io.seatkeeper.server.ticketing.page;

import io.avaje.jsonb.Json;
import org.jspecify.annotations.Nullable;

/** The parts of the seller's details that the list of events shows. */
@Json
public record LegalPages(
    @Nullable String terms,
    @Nullable String privacy,
    @Nullable String imprint,
    @Nullable String contact) {
  public static final LegalPages NONE = new LegalPages(null, null, null, null);

  /** The links and the contact, for a footer. */
  String html(PageTexts texts, String language) {
    String links =
        link(terms, texts.text(language, "common.legal.terms"))
            + link(privacy, texts.text(language, "common.legal.privacy"))
            + link(imprint, texts.text(language, "common.legal.imprint"));
    return contact == null || contact.isEmpty()
        ? links
        : links
            + "<span>"
            + PageDocument.escape(
                texts.text(language, "common.contact").replace("{contact}", contact))
            + "</span>";
  }

  private static String link(@Nullable String url, String name) {
    return url == null || url.isEmpty()
        ? ""
        : "<a href=\"" + PageDocument.escape(url) + "\">" + PageDocument.escape(name) + "</a>";
  }
}
