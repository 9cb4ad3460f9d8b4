package io.seatkeeper.server.pages.embed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.appearance.theme.Website;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.pages.PageHandler;
import io.seatkeeper.server.pages.documents.PageDocument;
import io.seatkeeper.server.pages.files.PageResponses;
import io.seatkeeper.server.pages.listing.EventListingPage;
import io.seatkeeper.server.pages.listing.EventListingSource;
import io.seatkeeper.server.pages.listing.EventListingSource.PricedListing;
import io.seatkeeper.server.pages.listing.EventListingTexts;
import io.seatkeeper.server.pages.listing.PublicEventListing;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.VisitorLanguage;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the only documents that other sites may frame: {@code /e/{event}/embed} for an event,
 * {@code /embed?run=} for a run, and {@code /embed} for all listed events. Passes other requests
 * on.
 *
 * <p>Each {@code site} parameter names an origin above the frame. If all are allowed, they become
 * its {@code frame-ancestors}, so the browser blocks a site that gives another's name.
 */
public final class EmbedHandler implements Handler<HttpServerRequest> {
  private static final Pattern PATH = Pattern.compile("(?:/e/[^/]{1,400})?/embed");
  private static final String NO_FRAMING = "; frame-ancestors 'none'";

  /** Website builders nest frames. The limit keeps the header short. */
  private static final int MAX_ANCESTORS = 8;

  private static final byte[] UNAVAILABLE =
      "Events cannot be read at the moment. Retry shortly.\n".getBytes(UTF_8);
  private static final byte[] MALFORMED = "The query is malformed.\n".getBytes(UTF_8);

  private final PageHandler pages;
  private final PageDocument document;
  private final EventListingSource listings;
  private final PageTexts texts;
  private final Supplier<PageTheme> theme;

  public EmbedHandler(
      PageHandler pages, EventListingSource listings, PageTexts texts, Supplier<PageTheme> theme) {
    this.pages = pages;
    this.document = pages.document("shows/embed.html");
    this.listings = listings;
    this.texts = texts;
    this.theme = theme;
  }

  /** A response's status, and the model of {@code embed-content.mustache}. */
  private record Content(int status, Map<String, ?> model) {
    static Content notice(int status, String message, String hint) {
      return new Content(status, Map.of("notice", Map.of("message", message, "hint", hint)));
    }
  }

  @Override
  public void handle(HttpServerRequest request) {
    boolean reads =
        request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    if (!reads || !PATH.matcher(String.valueOf(request.path())).matches()) {
      pages.handle(request);
      return;
    }
    PageResponses.putSecurityHeaders(request.response());
    MultiMap query;
    try {
      query = request.params();
    } catch (IllegalArgumentException _) {
      PageResponses.sendText(request, 400, MALFORMED);
      return;
    }
    respond(request, query.getAll("site"), query.get("run"));
  }

  private void respond(HttpServerRequest request, List<String> sites, @Nullable String run) {
    String language = VisitorLanguage.withoutCookies(request);
    EventListingTexts words = new EventListingTexts(texts, language);
    StringBuilder framing = new StringBuilder("; frame-ancestors 'self'");
    for (String site : sites.stream().limit(MAX_ANCESTORS).toList()) {
      Optional<Website> website = Website.parse(site);
      if (website.isEmpty() || !isAllowed(website.get())) {
        // Any site may frame this notice: it has nothing to click.
        send(request, language, "", notAllowed(website, words));
        return;
      }
      framing.append(' ').append(website.get().origin());
    }
    String event = PageHandler.eventOf(request);
    Future<Content> content =
        event == null
            ? onEventLoop(listings.listingsOfAllCells())
                .map(shows -> list(shows, run, request.query(), words))
            : onEventLoop(listings.find(event)).map(listing -> card(listing, words));
    content
        .onSuccess(result -> send(request, language, framing.toString(), result))
        .onFailure(_ -> PageResponses.sendText(request, 503, UNAVAILABLE));
  }

  private boolean isAllowed(Website site) {
    return theme.get().embedSites().stream().anyMatch(allowedSite -> allowedSite.covers(site));
  }

  private static Content notAllowed(Optional<Website> site, EventListingTexts words) {
    return Content.notice(
        403,
        words.text("shows.embedDenied"),
        site.map(website ->
                words.text("shows.embedDeniedHint").replace("{site}", website.canonical()))
            .orElseGet(() -> words.text("shows.embedNoSiteHint")));
  }

  private static Content card(Optional<PricedListing> event, EventListingTexts words) {
    return event
        .map(listing -> new Content(200, Map.of("card", EventCard.of(listing, words))))
        .orElseGet(() ->
            Content.notice(
                404, words.text("shows.embedUnknown"), words.text("shows.embedUnknownHint")));
  }

  private static Content list(
      List<PublicEventListing> allShows,
      @Nullable String run,
      @Nullable String query,
      EventListingTexts words) {
    List<PublicEventListing> shows =
        allShows.stream()
            .filter(PublicEventListing::listed)
            .filter(show -> run == null || RunKeys.of(show.event()).equals(run))
            .toList();
    return shows.isEmpty()
        ? Content.notice(200, words.text("shows.embedEmpty"), "")
        : new Content(200, EventListingPage.listModel(shows, query, words));
  }

  private static <T> Future<T> onEventLoop(CompletionStage<T> stage) {
    return Future.fromCompletionStage(stage, Vertx.currentContext());
  }

  private void send(HttpServerRequest request, String language, String framing, Content content) {
    request
        .response()
        .setStatusCode(content.status)
        .putHeader(HttpHeaders.VARY, "accept-language")
        .putHeader(
            HttpHeaders.CACHE_CONTROL,
            content.status == 200 ? CacheHeaders.MOMENT : CacheHeaders.NEVER);
    Map<String, Object> model = new HashMap<>(content.model);
    model.put("keyHeader", pages.readsKeyHeader());
    PageDocument themedDocument = document.withTheme(theme.get());
    PageResponses.sendHtml(
        request,
        themedDocument.securityPolicy(null).replace(NO_FRAMING, framing),
        themedDocument.html(texts, language, model));
  }
}
