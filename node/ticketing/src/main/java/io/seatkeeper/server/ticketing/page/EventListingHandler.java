package io.seatkeeper.server.ticketing.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.exchange.OwnOrigin;
import io.seatkeeper.server.ticketing.page.files.PageResponses;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the public event listings: the list at {@code /}, {@code /shows.ics} for calendars, {@code
 * /shows.atom} for feed readers, and {@code /e/{event}/show.ics} for a single event.
 */
final class EventListingHandler {
  private static final String LIST = "/";
  private static final String CALENDAR = "/shows.ics";
  private static final String FEED = "/shows.atom";
  private static final String ONE = "/show.ics";
  private static final String EVENT = "/e/";
  private static final String BOX_OFFICE = "/admin";
  private static final byte[] SEE_BOX_OFFICE = "The box office is at /admin.\n".getBytes(UTF_8);

  private final EventListingSource list;
  private final PageTexts texts;
  private final LostOrderPage lost;
  private final EventListingPage page;

  EventListingHandler(
      EventListingSource list, PageTexts texts, LostOrderPage lost, LiveReloadFiles edited) {
    this.list = list;
    this.texts = texts;
    this.lost = lost;
    this.page = new EventListingPage(edited);
  }

  static boolean has(String path) {
    return path.equals(LIST) || path.equals(CALENDAR) || path.equals(FEED) || isOne(path);
  }

  private static boolean isOne(String path) {
    return path.startsWith(EVENT)
        && path.endsWith(ONE)
        && path.length() > EVENT.length() + ONE.length();
  }

  void answer(HttpServerRequest request, String path) {
    with(
        list -> {
          List<PublicEventListing> shows =
              list.stream().filter(PublicEventListing::listed).toList();
          String origin = OwnOrigin.of(request);
          String language = VisitorLanguage.of(request);
          if (isOne(path)) {
            String event = path.substring(EVENT.length(), path.length() - ONE.length());
            List<PublicEventListing> one =
                list.stream().filter(each -> each.event().equals(event)).toList();
            send(request, "text/calendar; charset=utf-8", EventCalendarFeeds.calendar(one, origin));
          } else if (path.equals(CALENDAR)) {
            send(
                request,
                "text/calendar; charset=utf-8",
                EventCalendarFeeds.calendar(shows, origin));
          } else if (path.equals(FEED)) {
            send(
                request,
                "application/atom+xml; charset=utf-8",
                EventCalendarFeeds.feed(shows, new EventListingTexts(texts, language), origin));
          } else if (shows.isEmpty()) {
            request.response().setStatusCode(302).putHeader(HttpHeaders.LOCATION, BOX_OFFICE);
            send(request, "text/plain; charset=utf-8", SEE_BOX_OFFICE);
          } else {
            request.response().putHeader("content-security-policy", page.policy());
            send(
                request,
                "text/html; charset=utf-8",
                page.html(
                    shows,
                    EventListingQuery.of(request.query()),
                    texts,
                    language,
                    origin,
                    lost.link(language)));
          }
        });
  }

  /** Passes an event's listing to a callback; null if it has none. */
  void of(String event, Consumer<@Nullable PublicEventListing> then) {
    with(
        shows ->
            then.accept(
                shows.stream()
                    .filter(show -> show.event().equals(event))
                    .findFirst()
                    .orElse(null)));
  }

  /** Continues with the markup of the seller's legal links, which all events share. */
  void legal(HttpServerRequest request, Consumer<String> then) {
    with(
        shows ->
            then.accept(
                shows.isEmpty()
                    ? ""
                    : shows.getFirst().legal().html(texts, VisitorLanguage.of(request))));
  }

  /** The metadata for search engines and link previews in the head of an event's page. */
  String head(HttpServerRequest request, @Nullable PublicEventListing show) {
    String origin = OwnOrigin.of(request);
    EventListingTexts showTexts = new EventListingTexts(texts, VisitorLanguage.of(request));
    return show == null
        ? ""
        : StructuredEventData.preview(show, showTexts, origin)
            + StructuredEventData.script(List.of(show), origin);
  }

  private void with(Consumer<List<PublicEventListing>> then) {
    Future.fromCompletionStage(list.shows(), Vertx.currentContext())
        .onComplete(read -> then.accept(read.succeeded() ? read.result() : List.of()));
  }

  private static void send(HttpServerRequest request, String type, byte[] body) {
    request
        .response()
        .putHeader(HttpHeaders.CACHE_CONTROL, "private, no-cache")
        .putHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT_LANGUAGE);
    PageResponses.sendBody(request, type, Buffer.buffer(body));
  }
}
