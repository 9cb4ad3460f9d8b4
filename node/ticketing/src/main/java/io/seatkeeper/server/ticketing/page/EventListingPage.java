package io.seatkeeper.server.ticketing.page;

import io.seatkeeper.server.ticketing.appearance.PageTheme;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The list of events for buyers. It needs no script, so search engines and the oldest phones can
 * read it.
 */
final class EventListingPage {
  /** A shorter list needs no search. */
  private static final int MIN_SEARCHED = 10;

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
    List<PublicEventListing> matching = requested.filter(all);
    EventListingQuery query = requested.clampPage(matching.size());
    List<PublicEventListing> shows = query.pageOf(matching);
    EventListingTexts words = new EventListingTexts(texts, language);
    boolean searchable = all.size() >= MIN_SEARCHED || !query.search().isEmpty();
    String items =
        (searchable ? searchForm(query, words) : "")
            + (shows.isEmpty()
                ? "<p role=\"status\">"
                    + PageDocument.escape(words.text("shows.searchNone"))
                    + "</p>"
                : renderItems(shows, words))
            + pageLinks(query, matching.size(), words);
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
                StructuredEventData.jsonLdScript(shows, origin),
                "items",
                items,
                "legal",
                all.getFirst().legal().html(texts, language),
                "find",
                find));
  }

  private static String searchForm(EventListingQuery query, EventListingTexts words) {
    return """
    <form class="search" role="search" action="/"><input type="search" name="search" value="%s" \
    maxlength="%d" aria-label="%3$s" placeholder="%3$s"><button>%4$s</button></form>
    """
        .formatted(
            PageDocument.escape(query.search()),
            EventListingQuery.MAX_SEARCH_CHARACTERS,
            PageDocument.escape(words.text("shows.search")),
            PageDocument.escape(words.text("shows.searchButton")));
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

  private static String renderItems(List<PublicEventListing> shows, EventListingTexts showTexts) {
    StringBuilder html = new StringBuilder();
    String month = "";
    for (PublicEventListing show : shows) {
      Instant starts = show.starts();
      String its = starts == null ? "" : showTexts.formatMonth(starts, show.zone());
      if (html.isEmpty() || !its.equals(month)) {
        html.append(html.isEmpty() ? "" : "</ul>\n")
            .append(its.isEmpty() ? "" : "<h2>" + PageDocument.escape(its) + "</h2>\n")
            .append("<ul>\n");
      }
      month = its;
      html.append(renderItem(show, showTexts));
    }
    return html.append(html.isEmpty() ? "" : "</ul>").toString();
  }

  private static String renderItem(PublicEventListing show, EventListingTexts showTexts) {
    Instant starts = show.starts();
    String day =
        starts == null
            ? ""
            : "%s<b>%s</b>%s"
                .formatted(
                    PageDocument.escape(showTexts.formatDatePart(starts, show.zone(), "EEE")),
                    showTexts.formatDatePart(starts, show.zone(), "d"),
                    PageDocument.escape(showTexts.formatTime(starts, show.zone())));
    String picture =
        show.picture().isEmpty()
            ? ""
            : "<img src=\"/v1/pictures/%s\" alt=\"\" loading=\"lazy\">"
                .formatted(PageDocument.escape(show.picture()));
    String open = show.sale() == PublicEventListing.Sale.ON_SALE ? " class=\"open\"" : "";
    return """
    <li><a class="show%s" href="%s"><span class="day">%s</span><span class="about"><b>%s</b>%s%s</span>\
    <span class="sale"><b%s>%s</b> %s</span>%s</a></li>
    """
        .formatted(
            picture.isEmpty() ? "" : " pictured",
            PageDocument.escape(eventPath(show)),
            day,
            PageDocument.escape(show.name()),
            optionalSpan(show.subtitle()),
            optionalSpan(show.place().nameAndTown()),
            open,
            PageDocument.escape(showTexts.saleStatus(show)),
            PageDocument.escape(showTexts.lowestPrice(show)),
            picture);
  }

  private static String optionalSpan(String text) {
    return text.isEmpty() ? "" : "<span>" + PageDocument.escape(text) + "</span>";
  }

  /** The path of an event's page. Event keys need no escaping. */
  static String eventPath(PublicEventListing show) {
    return "/e/" + show.event();
  }
}
