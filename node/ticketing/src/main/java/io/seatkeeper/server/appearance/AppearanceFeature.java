package io.seatkeeper.server.appearance;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.events.pictures.PicturesFeature;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;

/** The organiser's profile, the venue's appearance, and the websites that may embed its shop. */
public final class AppearanceFeature extends ApiFeature {
  private final OrganiserProfileStore profiles;
  private final PageThemeCache themes;

  public AppearanceFeature(ApiContext context, PicturesFeature pictures, CustomTextsFeature texts) {
    profiles = new OrganiserProfileStore(context.stores(), pictures.store());
    addRoutes(profiles.routes());
    DocumentStore<EmbedSites> sites = context.stores().of(EmbedSites.KIND);
    themes = new PageThemeCache(context.catalogue(), profiles, sites);
    profiles.onChange(themes::refresh);
    addRoutes(new AppearanceEndpoints(profiles, texts.pageTexts()).routes());
    addRoutes(new EmbedSiteEndpoints(sites, themes::refresh).routes());
    schedule(themes::start);
  }

  /** Does not block. */
  public PageTheme pageTheme() {
    return themes.current();
  }

  public OrganiserProfileStore profiles() {
    return profiles;
  }
}
