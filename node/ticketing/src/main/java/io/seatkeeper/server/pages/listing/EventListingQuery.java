package io.seatkeeper.server.pages.listing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.seatkeeper.server.text.OrderSource;
import io.seatkeeper.server.text.SearchText;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A visitor's search and page in the public list. Whatever cannot be read counts as absent.
 *
 * @param page from 1
 * @param source passed on by the list's links
 */
record EventListingQuery(String search, int page, OrderSource source) {
  static final int PAGE_SIZE = 50;
  static final int MAX_SEARCH_CHARACTERS = 100;

  static EventListingQuery parse(@Nullable String query) {
    try {
      Map<String, List<String>> parameters =
          new QueryStringDecoder(Objects.requireNonNullElse(query, ""), false).parameters();
      String search = parameters.getOrDefault("search", List.of("")).getFirst().strip();
      String page = parameters.getOrDefault("page", List.of("")).getFirst();
      return new EventListingQuery(
          search.substring(0, Math.min(search.length(), MAX_SEARCH_CHARACTERS)),
          page.matches("[1-9]\\d{0,5}") ? Integer.parseInt(page) : 1,
          OrderSource.sanitise(
              parameters.entrySet().stream()
                  .collect(
                      Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().getLast()))));
    } catch (IllegalArgumentException _) {
      return new EventListingQuery("", 1, OrderSource.NONE);
    }
  }

  /** The events whose name, subtitle or venue has each word of the search. */
  List<PublicEventListing> filter(List<PublicEventListing> events) {
    List<SearchText> words = SearchText.words(search);
    return words.isEmpty()
        ? events
        : events.stream()
            .filter(event -> words.stream().allMatch(event.searchText()::contains))
            .toList();
  }

  /** Returns this query, moved to the last page if it is beyond the end. */
  EventListingQuery clampPage(int events) {
    return new EventListingQuery(search, Math.min(page, pageCount(events)), source);
  }

  static int pageCount(int events) {
    return Math.max(1, Math.ceilDiv(events, PAGE_SIZE));
  }

  <T> List<T> pageOf(List<T> events) {
    return events.subList((page - 1) * PAGE_SIZE, Math.min(events.size(), page * PAGE_SIZE));
  }

  /** The address of another page of the same search. */
  String pageUrl(int other) {
    return source.appendTo(
        "/?page="
            + other
            + (search.isEmpty() ? "" : "&search=" + URLEncoder.encode(search, UTF_8)));
  }
}
