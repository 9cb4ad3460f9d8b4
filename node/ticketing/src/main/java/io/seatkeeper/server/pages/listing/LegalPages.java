package io.seatkeeper.server.pages.listing;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.translations.PageTexts;
import org.jspecify.annotations.Nullable;

/** The parts of the seller's details that the list of events shows. */
@Json
public record LegalPages(
    @Nullable String terms,
    @Nullable String privacy,
    @Nullable String imprint,
    @Nullable String contact) {
  public static final LegalPages NONE = new LegalPages(null, null, null, null);

  /** The model of {@code legal-links.mustache}, in which the contact is a whole sentence. */
  LegalPages forFooter(PageTexts texts, String language) {
    return contact == null || contact.isEmpty()
        ? this
        : new LegalPages(
            terms,
            privacy,
            imprint,
            texts.text(language, "common.contact").replace("{contact}", contact));
  }
}
