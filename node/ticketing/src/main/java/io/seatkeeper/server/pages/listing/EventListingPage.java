package io.seatkeeper.server.pages.listing;

import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.pages.documents.LiveReloadFiles;
import io.seatkeeper.server.pages.documents.PageDocument;
import io.seatkeeper.server.text.OrderSource;
import io.seatkeeper.server.translations.PageTexts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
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

  /** The productions whose first date is in one month; the heading is empty without a date. */
  record MonthGroup(String heading, List<ProductionCard> productions) {}

  /**
   * The card of one event, or of all dates of a run.
   *
   * @param dates empty if there is only one
   */
  record ProductionCard(
      String url,
      String picture,
      String when,
      String name,
      List<String> details,
      boolean onSale,
      String status,
      String price,
      List<DateLink> dates) {
    boolean hasSeveralDates() {
      return !dates.isEmpty();
    }

    List<DateLink> openDates() {
      return dates.stream().limit(MAX_OPEN_DATES).toList();
    }

    List<DateLink> foldedDates() {
      return dates.stream().skip(MAX_OPEN_DATES).toList();
    }

    boolean hasFoldedDates() {
      return foldedCount() > 0;
    }

    int foldedCount() {
      return dates.size() - MAX_OPEN_DATES;
    }
  }

  record DateLink(String url, boolean onSale, String day, String time, List<String> notes) {}

  EventListingPage(LiveReloadFiles liveReload) {
    this.document = new PageDocument(liveReload, "shows/list.html");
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
   * @param listings the listed events; at least one
   * @param mails whether buyers can have their order links resent
   */
  byte[] html(
      PageTheme theme,
      List<PublicEventListing> listings,
      EventListingQuery requestedQuery,
      PageTexts texts,
      String language,
      String origin,
      boolean mails) {
    List<List<PublicEventListing>> matches = byProduction(requestedQuery.filter(listings));
    EventListingQuery query = requestedQuery.clampPage(matches.size());
    List<PublicEventListing> openDates =
        query.pageOf(matches).stream()
            .flatMap(dates -> dates.stream().limit(MAX_OPEN_DATES))
            .toList();
    String venue = listings.getFirst().letterhead().name();
    String title = texts.text(language, "shows.title");
    Map<String, Object> model =
        new HashMap<>(pageModel(matches, query, new EventListingTexts(texts, language)));
    model.put("title", venue.isEmpty() ? title : venue + " · " + title);
    model.put("jsonLd", StructuredEventData.jsonLd(openDates, origin));
    model.put("legal", listings.getFirst().legal().forFooter(texts, language));
    model.put("mails", mails);
    return document.withTheme(theme).html(texts, language, model);
  }

  /** The model of {@code event-list.mustache} for a URL's query, for another document. */
  public static Map<String, ?> listModel(
      List<PublicEventListing> all, @Nullable String urlQuery, EventListingTexts words) {
    EventListingQuery query = EventListingQuery.parse(urlQuery);
    List<List<PublicEventListing>> matching = byProduction(query.filter(all));
    return pageModel(matching, query.clampPage(matching.size()), words);
  }

  private static Map<String, ?> pageModel(
      List<List<PublicEventListing>> matching, EventListingQuery query, EventListingTexts words) {
    int page = query.page();
    int pages = EventListingQuery.pageCount(matching.size());
    return Map.of(
        "isList",
        true,
        "searchable",
        matching.size() >= MIN_SEARCHED || !query.search().isEmpty(),
        "search",
        query.search(),
        "maxSearchLength",
        EventListingQuery.MAX_SEARCH_CHARACTERS,
        "source",
        hiddenFields(query.source()),
        "months",
        byMonth(query.pageOf(matching), words, query.source()),
        "paged",
        pages > 1,
        "previousUrl",
        page == 1 ? "" : query.pageUrl(page - 1),
        "nextUrl",
        page == pages ? "" : query.pageUrl(page + 1));
  }

  private static List<Map<String, String>> hiddenFields(OrderSource source) {
    return source.parameters().entrySet().stream()
        .map(parameter -> Map.of("key", parameter.getKey(), "value", parameter.getValue()))
        .toList();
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

  private static List<MonthGroup> byMonth(
      List<List<PublicEventListing>> productions, EventListingTexts texts, OrderSource source) {
    List<MonthGroup> months = new ArrayList<>();
    for (List<PublicEventListing> dates : productions) {
      PublicEventListing show = dates.getFirst();
      Instant starts = show.starts();
      String heading = starts == null ? "" : texts.formatMonth(starts, show.zone());
      if (months.isEmpty() || !months.getLast().heading().equals(heading)) {
        months.add(new MonthGroup(heading, new ArrayList<>()));
      }
      months.getLast().productions().add(card(dates, texts, source));
    }
    return months;
  }

  private static ProductionCard card(
      List<PublicEventListing> dates, EventListingTexts texts, OrderSource source) {
    PublicEventListing show = bestDate(dates);
    PublicEventListing cheapest =
        dates.stream()
            .filter(date ->
                date.sale() == show.sale()
                    && date.currency().equals(show.currency())
                    && date.minAmount() >= 0)
            .min(Comparator.comparingLong(PublicEventListing::minAmount))
            .orElse(show);
    return new ProductionCard(
        source.appendTo(eventPath(show)),
        show.picture(),
        texts.formatDates(dates),
        show.name(),
        factsOf(show, DETAILS.stream().filter(fact -> !varies(dates, fact)).toList()),
        show.sale() == PublicEventListing.Sale.ON_SALE,
        texts.saleStatus(show),
        texts.lowestPrice(cheapest),
        dates.size() == 1 ? List.of() : dateLinks(dates, show, texts, source));
  }

  /** The date that a card leads to: the first of those with the best chance of a ticket. */
  private static PublicEventListing bestDate(List<PublicEventListing> dates) {
    return Collections.min(
        dates,
        Comparator.comparingInt(date ->
            switch (date.sale()) {
              case ON_SALE -> 0;
              case ANNOUNCED, NOT_YET, PAUSED -> 1;
              case SOLD_OUT -> 2;
              case OVER -> 3;
              case CALLED_OFF -> 4;
            }));
  }

  private static List<DateLink> dateLinks(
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
    return dates.stream().map(date -> dateLink(date, factsOf(date, notes), texts, source)).toList();
  }

  private static DateLink dateLink(
      PublicEventListing date, List<String> notes, EventListingTexts texts, OrderSource source) {
    Instant starts = date.starts();
    return new DateLink(
        source.appendTo(eventPath(date)),
        date.sale() == PublicEventListing.Sale.ON_SALE,
        starts == null ? date.name() : texts.formatDate(starts.atZone(date.zone()), "MMMEd"),
        starts == null ? "" : texts.formatTime(starts, date.zone()),
        notes);
  }

  private static boolean varies(
      List<PublicEventListing> dates, Function<PublicEventListing, ?> fact) {
    return dates.stream().map(fact).distinct().count() > 1;
  }

  private static List<String> factsOf(
      PublicEventListing date, List<Function<PublicEventListing, String>> facts) {
    return facts.stream().map(fact -> fact.apply(date)).filter(text -> !text.isEmpty()).toList();
  }

  /** The path of an event's page. Event keys need no escaping. */
  public static String eventPath(PublicEventListing show) {
    return "/e/" + show.event();
  }
}
