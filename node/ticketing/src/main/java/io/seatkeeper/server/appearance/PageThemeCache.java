package io.seatkeeper.server.appearance;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.appearance.profile.Appearance;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.appearance.theme.Website;
import io.seatkeeper.server.events.details.EventDetailsBodies.Profile;
import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.pages.files.StaticFiles;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the theme of buyers' pages ready, so that serving a page reads no document. */
final class PageThemeCache {
  private static final long REFRESH_MILLIS = 1000;

  private final Shard catalogue;
  private final OrganiserProfileStore profiles;
  private final DocumentStore<EmbedSites> sites;
  private @Nullable Source source;
  private volatile PageTheme theme = PageTheme.NONE;

  PageThemeCache(Shard catalogue, OrganiserProfileStore profiles, DocumentStore<EmbedSites> sites) {
    this.catalogue = catalogue;
    this.profiles = profiles;
    this.sites = sites;
  }

  /**
   * Includes the thumbnails, because a picture can reach a cell after the document that names it.
   */
  private record Source(
      Profile profile,
      Appearance appearance,
      Optional<Thumbnail> logo,
      Optional<Thumbnail> banner,
      EmbedSites embed) {
    PageTheme toTheme() {
      return new PageTheme(
          Objects.requireNonNullElse(profile.name(), ""),
          Objects.requireNonNullElse(appearance.color(), ""),
          logo.map(Source::pathOf).orElse(originalPath(profile.logo())),
          originalPath(appearance.headerImage()),
          banner.map(Source::pathOf).orElse(""),
          Stream.concat(logo.stream(), banner.stream())
              .collect(
                  Collectors.toUnmodifiableMap(
                      Source::pathOf,
                      image -> PageFile.of(Thumbnail.CONTENT_TYPE, image.jpeg().toArray(), true))),
          embed.sites().stream().flatMap(site -> Website.parse(site).stream()).toList());
    }

    private static String pathOf(Thumbnail image) {
      return StaticFiles.PAGE + image.name();
    }

    private static String originalPath(@Nullable String picture) {
      return picture == null || picture.isEmpty() ? "" : "/v1/pictures/" + picture;
    }
  }

  PageTheme current() {
    return theme;
  }

  ScheduledTask start(Scheduler scheduler) {
    try {
      refresh();
    } catch (ShardException _) {
      // The task tries again.
    }
    return PeriodicTask.every(scheduler, REFRESH_MILLIS, "page-theme", this::refresh);
  }

  /** As with custom texts, all pages share one theme: the live workspace's, once there is one. */
  synchronized void refresh() {
    Source now =
        catalogue.read(ShardView::workspaces).stream()
            .max(Comparator.comparing(workspace -> workspace.mode() == Mode.LIVE))
            .map(workspace -> read(workspace.workspace()))
            .orElse(null);
    if (now != null && !now.equals(source)) {
      theme = now.toTheme();
      source = now;
    }
  }

  private Source read(String workspace) {
    Profile profile = profiles.profile(workspace);
    Appearance appearance = profiles.appearance(workspace);
    return new Source(
        profile,
        appearance,
        profiles.thumbnails().find(profile.logo(), Thumbnail.Size.LOGO),
        profiles.thumbnails().find(appearance.headerImage(), Thumbnail.Size.BANNER),
        sites.get(workspace, EmbedSites.NAME).record());
  }
}
