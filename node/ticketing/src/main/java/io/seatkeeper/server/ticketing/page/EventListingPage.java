package io.seatkeeper.server.ticketing.page;

import io.seatkeeper.server.text.OrderSource;
import io.seatkeeper.server.ticketing.appearance.PageTheme;
import io.seatkeeper.server.ticketing.run.RunKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The list of events for buyers. It needs no script, so search engines and the oldest phones can
 * read it.
 */
public final class EventListingPage {
  /** A shorter list needs no search. */
  private static final int MIN_SEARCHED = 10;

  /** Further dates of a production are folded away. */
  private static final int MAX_OPEN_DATES = 6;

  /** Shown on the card if all dates share them, and otherwise with each date. */
  private static final List<Function<PublicEventListing, String>> DETAILS =
      List.of(PublicEventListing::subtitle, date -> date.place().nameAndTown());

  private final PageDocument document;

  EventListingPage(LiveReloadFiles edited) {
    this.document = new PageDocument(edited, "shows/list.html");
  }

  /** The search is a plain form. */
  String securityPolicy(PageTheme theme) {
    return document
        .withTheme(theme)
        .securityPolicy(null)
        .replace("form-action 'none'", "form-action 'self'");
  }

  /**
   * The page in a visitor's language.
   *
   * @param all the listed events; at least one
   * @param find the link to where buyers find their orders; empty for none
   */
  byte[] html(
      PageTheme theme,
      List<PublicEventListing> all,
      EventListingQuery requested,
      PageTexts texts,
      String language,
      String origin,
      String find) {
    List<List<PublicEventListing>> matching = byProduction(requested.filter(all));
    EventListingQuery query = requested.clampPage(matching.size());
    List<List<PublicEventListing>> shows = query.pageOf(matching);
    String items = renderPage(matching, query, new EventListingTexts(texts, language));
    PublicEventListing.Branding letterhead = all.getFirst().letterhead();
    String title = texts.text(language, "shows.title");
    return document
        .withTheme(theme)
        .html(
            texts,
            language,
            Map.of(
                "title", letterhead.name().isEmpty() ? title : letterhead.name() + " · " + title),
            Map.of(
                "head",
                StructuredEventData.jsonLdScript(
                    shows.stream().flatMap(dates -> dates.stream().limit(MAX_OPEN_DATES)).toList(),
                    origin),
                "items",
                items,
                "legal",
                all.getFirst().legal().html(texts, language),
                "find",
                find));
  }

  /** The search, cards and page links that a URL's query selects, for another document. */
  public static String renderList(
      List<PublicEventListing> all, @Nullable String urlQuery, EventListingTexts words) {
    EventListingQuery query = EventListingQuery.parse(urlQuery);
    List<List<PublicEventListing>> matching = byProduction(query.filter(all));
    return renderPage(matching, query.clampPage(matching.size()), words);
  }

  private static String renderPage(
      List<List<PublicEventListing>> matching, EventListingQuery query, EventListingTexts words) {
    List<List<PublicEventListing>> shows = query.pageOf(matching);
    boolean searchable = matching.size() >= MIN_SEARCHED || !query.search().isEmpty();
    return (searchable ? searchForm(query, words) : "")
        + (shows.isEmpty()
            ? "<p role=\"status\">" + PageDocument.escape(words.text("shows.searchNone")) + "</p>"
            : renderItems(shows, words, query.source()))
        + pageLinks(query, matching.size(), words);
  }

  private static String searchForm(EventListingQuery query, EventListingTexts words) {
    return """
    <form class="search" role="search" action="/"><input type="search" name="search" value="%s" \
    maxlength="%d" aria-label="%3$s" placeholder="%3$s"><button>%4$s</button>%5$s</form>
    """
        .formatted(
            PageDocument.escape(query.search()),
            EventListingQuery.MAX_SEARCH_CHARACTERS,
            PageDocument.escape(words.text("shows.search")),
            PageDocument.escape(words.text("shows.searchButton")),
            query.source().parameters().entrySet().stream()
                .map(
                    each ->
                        "<input type=\"hidden\" name=\"%s\" value=\"%s\">"
                            .formatted(each.getKey(), PageDocument.escape(each.getValue())))
                .collect(Collectors.joining()));
  }

  private static String pageLinks(EventListingQuery query, int events, EventListingTexts words) {
    String link = "<a rel=\"%s\" href=\"%s\">%s</a>";
    int page = query.page();
    String links =
        (page == 1
                ? ""
                : link.formatted(
                    "prev",
                    PageDocument.escape(query.pageUrl(page - 1)),
                    PageDocument.escape(words.text("shows.earlier"))))
            + (page == EventListingQuery.pageCount(events)
                ? ""
                : link.formatted(
                    "next",
                    PageDocument.escape(query.pageUrl(page + 1)),
                    PageDocument.escape(words.text("shows.later"))));
    return links.isEmpty() ? "" : "<nav>" + links + "</nav>";
  }

  /** Groups the dates of each run. One with a name of its own is another event to a buyer. */
  private static List<List<PublicEventListing>> byProduction(List<PublicEventListing> events) {
    Map<List<String>, List<PublicEventListing>> productions = new LinkedHashMap<>();
    for (PublicEventListing event : events) {
      productions
          .computeIfAbsent(List.of(RunKeys.of(event.event()), event.name()), _ -> new ArrayList<>())
          .add(event);
    }
    return List.copyOf(productions.values());
  }

  private static String renderItems(
      List<List<PublicEventListing>> productions, EventListingTexts showTexts, OrderSource source) {
    StringBuilder html = new StringBuilder();
    String month = "";
    for (List<PublicEventListing> dates : productions) {
      PublicEventListing show = dates.getFirst();
      Instant starts = show.starts();
      String its = starts == null ? "" : showTexts.formatMonth(starts, show.zone());
      if (html.isEmpty() || !its.equals(month)) {
        html.append(html.isEmpty() ? "" : "</ul>\n")
            .append(its.isEmpty() ? "" : "<h2>" + PageDocument.escape(its) + "</h2>\n")
            .append("<ul>\n");
      }
      month = its;
      html.append(renderCard(dates, showTexts, source));
    }
    return html.append(html.isEmpty() ? "" : "</ul>").toString();
  }

  private static String renderCard(
      List<PublicEventListing> dates, EventListingTexts texts, OrderSource source) {
    PublicEventListing show = bestDate(dates);
    PublicEventListing cheapest =
        dates.stream()
            .filter(
                date ->
                    date.sale() == show.sale()
                        && date.currency().equals(show.currency())
                        && date.minAmount() >= 0)
            .min(Comparator.comparingLong(PublicEventListing::minAmount))
            .orElse(show);
    String picture =
        show.picture().isEmpty()
            ? ""
            : "<img src=\"/v1/pictures/%s\" alt=\"\" loading=\"lazy\">"
                .formatted(PageDocument.escape(show.picture()));
    return """
    <li class="production"><a class="show" href="%s">%s<span class="about"><span class="when">%s</span><b>%s</b>%s\
    <span class="sale"><b%s>%s</b> %s</span></span></a>%s</li>
    """
        .formatted(
            PageDocument.escape(source.appendTo(eventPath(show))),
            picture,
            PageDocument.escape(texts.formatDates(dates)),
            PageDocument.escape(show.name()),
            spans(show, DETAILS.stream().filter(fact -> !varies(dates, fact)).toList()),
            show.sale() == PublicEventListing.Sale.ON_SALE ? " class=\"open\"" : "",
            PageDocument.escape(texts.saleStatus(show)),
            PageDocument.escape(texts.lowestPrice(cheapest)),
            dates.size() == 1 ? "" : renderDates(dates, show, texts, source));
  }

  /** The date that a card leads to: the first of those with the best chance of a ticket. */
  private static PublicEventListing bestDate(List<PublicEventListing> dates) {
    return Collections.min(
        dates,
        Comparator.comparingInt(
            date ->
                switch (date.sale()) {
                  case ON_SALE -> 0;
                  case ANNOUNCED, NOT_YET, PAUSED -> 1;
                  case SOLD_OUT -> 2;
                  case OVER -> 3;
                  case CALLED_OFF -> 4;
                }));
  }

  private static String renderDates(
      List<PublicEventListing> dates,
      PublicEventListing card,
      EventListingTexts texts,
      OrderSource source) {
    List<Function<PublicEventListing, String>> notes = new ArrayList<>(DETAILS);
    notes.removeIf(fact -> !varies(dates, fact));
    String status = texts.saleStatus(card);
    notes.add(date -> texts.saleStatus(date).equals(status) ? "" : texts.saleStatus(date));
    if (varies(dates, PublicEventListing::minAmount)) {
      notes.add(texts::lowestPrice);
    }
    List<String> links =
        dates.stream().map(date -> renderDate(date, spans(date, notes), texts, source)).toList();
    int open = Math.min(links.size(), MAX_OPEN_DATES);
    String first = "<ul class=\"dates\">" + String.join("", links.subList(0, open)) + "</ul>";
    return open == links.size()
        ? first
        : "%s<details><summary>%s (%s)</summary><ul class=\"dates\">%s</ul></details>"
            .formatted(
                first,
                PageDocument.escape(texts.text("shows.moreDates")),
                links.size() - open,
                String.join("", links.subList(open, links.size())));
  }

  private static String renderDate(
      PublicEventListing date, String notes, EventListingTexts texts, OrderSource source) {
    Instant starts = date.starts();
    return "<li><a%s href=\"%s\"><b>%s</b> %s %s</a></li>"
        .formatted(
            date.sale() == PublicEventListing.Sale.ON_SALE ? "" : " class=\"unavailable\"",
            PageDocument.escape(source.appendTo(eventPath(date))),
            PageDocument.escape(
                starts == null
                    ? date.name()
                    : texts.formatDate(starts.atZone(date.zone()), "MMMEd")),
            starts == null ? "" : PageDocument.escape(texts.formatTime(starts, date.zone())),
            notes);
  }

  private static boolean varies(
      List<PublicEventListing> dates, Function<PublicEventListing, ?> fact) {
    return dates.stream().map(fact).distinct().count() > 1;
  }

  private static String spans(
      PublicEventListing date, List<Function<PublicEventListing, String>> facts) {
    return facts.stream()
        .map(fact -> fact.apply(date))
        .filter(text -> !text.isEmpty())
        .map(text -> "<span>" + PageDocument.escape(text) + "</span>")
        .collect(Collectors.joining());
  }

  /** The path of an event's page. Event keys need no escaping. */
  public static String eventPath(PublicEventListing show) {
    return "/e/" + show.event();
  }
}
