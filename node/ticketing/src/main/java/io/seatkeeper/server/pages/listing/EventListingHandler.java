package io.seatkeeper.server.pages.listing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.pages.documents.LiveReloadFiles;
import io.seatkeeper.server.pages.documents.LostOrderPage;
import io.seatkeeper.server.pages.files.PageResponses;
import io.seatkeeper.server.requests.OwnOrigin;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.VisitorLanguage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the public event listings: the list at {@code /}, {@code /shows.ics} for calendars, {@code
 * /shows.atom} for feed readers, and {@code /e/{event}/show.ics} for a single event.
 */
public final class EventListingHandler {
  private static final String LIST = "/";
  private static final String CALENDAR = "/shows.ics";
  private static final String FEED = "/shows.atom";
  private static final String EVENT_CALENDAR = "/show.ics";
  private static final String EVENT = "/e/";
  private static final String BOX_OFFICE = "/admin";
  private static final byte[] SEE_BOX_OFFICE = "The box office is at /admin.\n".getBytes(UTF_8);

  private final EventListingSource source;
  private final PageTexts texts;
  private final LostOrderPage lostOrderPage;
  private final EventListingPage page;

  public EventListingHandler(
      EventListingSource source,
      PageTexts texts,
      LostOrderPage lostOrderPage,
      LiveReloadFiles liveReload) {
    this.source = source;
    this.texts = texts;
    this.lostOrderPage = lostOrderPage;
    this.page = new EventListingPage(liveReload);
  }

  public static boolean servesPath(String path) {
    return path.equals(LIST) || path.equals(CALENDAR) || path.equals(FEED) || isEventCalendar(path);
  }

  private static boolean isEventCalendar(String path) {
    return path.startsWith(EVENT)
        && path.endsWith(EVENT_CALENDAR)
        && path.length() > EVENT.length() + EVENT_CALENDAR.length();
  }

  public void respond(HttpServerRequest request, String path, PageTheme theme) {
    withListings(
        isEventCalendar(path) ? source.listings() : source.listingsOfAllCells(),
        list -> {
          List<PublicEventListing> shows =
              list.stream().filter(PublicEventListing::listed).toList();
          String origin = OwnOrigin.of(request);
          String language = VisitorLanguage.of(request);
          if (isEventCalendar(path)) {
            String event = path.substring(EVENT.length(), path.length() - EVENT_CALENDAR.length());
            List<PublicEventListing> matches =
                list.stream().filter(listing -> listing.event().equals(event)).toList();
            send(
                request,
                "text/calendar; charset=utf-8",
                EventCalendarFeeds.renderCalendar(matches, origin));
          } else if (path.equals(CALENDAR)) {
            send(
                request,
                "text/calendar; charset=utf-8",
                EventCalendarFeeds.renderCalendar(shows, origin));
          } else if (path.equals(FEED)) {
            send(
                request,
                "application/atom+xml; charset=utf-8",
                EventCalendarFeeds.renderAtom(
                    shows, new EventListingTexts(texts, language), origin));
          } else if (shows.isEmpty()) {
            request.response().setStatusCode(302).putHeader(HttpHeaders.LOCATION, BOX_OFFICE);
            send(request, "text/plain; charset=utf-8", SEE_BOX_OFFICE);
          } else {
            request.response().putHeader("content-security-policy", page.securityPolicy(theme));
            send(
                request,
                "text/html; charset=utf-8",
                page.html(
                    theme,
                    shows,
                    EventListingQuery.parse(request.query()),
                    texts,
                    language,
                    origin,
                    lostOrderPage.isMailEnabled()));
          }
        });
  }

  /** Passes an event's listing to a callback; null if it has none. */
  public void withListing(String event, Consumer<@Nullable PublicEventListing> callback) {
    withListings(
        source.listings(),
        shows ->
            callback.accept(
                shows.stream()
                    .filter(show -> show.event().equals(event))
                    .findFirst()
                    .orElse(null)));
  }

  /** Continues with the seller's legal links, which all events share. */
  public void withLegalLinks(HttpServerRequest request, Consumer<LegalPages> then) {
    withListings(
        source
            .listings()
            .thenCompose(localListings ->
                localListings.isEmpty()
                    ? source.listingsOfAllCells()
                    : CompletableFuture.completedStage(localListings)),
        shows ->
            then.accept(
                shows.isEmpty()
                    ? LegalPages.NONE
                    : shows.getFirst().legal().forFooter(texts, VisitorLanguage.of(request))));
  }

  /** The metadata for search engines and link previews in the head of an event's page. */
  public Map<String, ?> metadata(HttpServerRequest request, @Nullable PublicEventListing show) {
    String origin = OwnOrigin.of(request);
    EventListingTexts showTexts = new EventListingTexts(texts, VisitorLanguage.of(request));
    return show == null
        ? Map.of()
        : Map.of(
            "openGraph", StructuredEventData.openGraph(show, showTexts, origin),
            "jsonLd", StructuredEventData.jsonLd(List.of(show), origin));
  }

  private static void withListings(
      CompletionStage<List<PublicEventListing>> listings,
      Consumer<List<PublicEventListing>> callback) {
    Future.fromCompletionStage(listings, Vertx.currentContext())
        .onComplete(result -> callback.accept(result.succeeded() ? result.result() : List.of()));
  }

  private static void send(HttpServerRequest request, String type, byte[] body) {
    request
        .response()
        .putHeader(HttpHeaders.CACHE_CONTROL, "private, no-cache")
        .putHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT_LANGUAGE);
    PageResponses.sendBody(request, type, Buffer.buffer(body));
  }
}
