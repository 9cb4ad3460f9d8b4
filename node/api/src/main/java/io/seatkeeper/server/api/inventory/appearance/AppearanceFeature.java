package io.seatkeeper.server.api.inventory.appearance;

import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.ticketing.appearance.PageTheme;
import io.seatkeeper.server.ticketing.page.PageTexts;

/** The venue's appearance, and the websites that may embed its shop. */
public final class AppearanceFeature extends ApiFeature {
  private final PageThemeCache themes;

  public AppearanceFeature(ApiContext context, OrganiserProfileStore profiles, PageTexts texts) {
    DocumentStore<EmbedSites> sites = context.stores().of(EmbedSites.KIND);
    themes = new PageThemeCache(context.catalogue(), profiles, sites);
    profiles.onChange(themes::refresh);
    addRoutes(new AppearanceEndpoints(profiles, texts).routes());
    addRoutes(new EmbedSiteEndpoints(sites, themes::refresh).routes());
    schedule(themes::start);
  }

  /** Does not block. */
  public PageTheme pageTheme() {
    return themes.current();
  }
}
