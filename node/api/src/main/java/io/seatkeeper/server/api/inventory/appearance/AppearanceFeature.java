package io.seatkeeper.server.api.inventory.appearance;

import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.ticketing.appearance.PageTheme;
import io.seatkeeper.server.ticketing.page.PageTexts;

/** The venue's appearance. */
public final class AppearanceFeature extends ApiFeature {
  private final PageThemeCache themes;

  public AppearanceFeature(ApiContext context, OrganiserProfileStore profiles, PageTexts texts) {
    themes = new PageThemeCache(context.catalogue(), profiles);
    profiles.onChange(themes::refresh);
    addRoutes(new AppearanceEndpoints(profiles, texts).routes());
    schedule(themes::start);
  }

  /** Does not block. */
  public PageTheme pageTheme() {
    return themes.current();
  }
}
