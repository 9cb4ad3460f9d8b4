package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Paginates lists as Seats.io clients expect: by descending id. */
final class SeatsioPagination {
  private static final int LARGEST = 1000;

  private SeatsioPagination() {}

  /** The page that a request asks for of some items, which stand by falling ids. */
  static <T> ApiResponse of(
      Exchange exchange, List<T> all, ToLongFunction<T> id, Function<T, JsonObject> shown) {
    int limit = Math.clamp(number(exchange, "limit", LARGEST), 1, LARGEST);
    long after = number(exchange, "start_after_id", Long.MAX_VALUE);
    long before = number(exchange, "end_before_id", -1);
    int from = (int) all.stream().filter(item -> id.applyAsLong(item) >= after).count();
    int to = (int) all.stream().filter(item -> id.applyAsLong(item) > before).count();
    from = before < 0 ? from : Math.max(0, to - limit);
    List<T> items = all.subList(from, Math.min(to, from + limit));
    JsonObject page = JsonObject.of("items", new JsonArray(items.stream().map(shown).toList()));
    if (!items.isEmpty() && from + items.size() < all.size()) {
      page.put("next_page_starts_after", Long.toString(id.applyAsLong(items.getLast())));
    }
    if (!items.isEmpty() && from > 0) {
      page.put("previous_page_ends_before", Long.toString(id.applyAsLong(items.getFirst())));
    }
    return SeatsioRequest.answer(page);
  }

  private static long number(Exchange exchange, String name, long otherwise) {
    List<String> given = SeatsioRequest.query(exchange, name);
    if (!given.isEmpty() && !given.getFirst().matches("[0-9]{1,18}")) {
      throw SeatsioRequest.refusal("The parameter " + name + " must be a number.");
    }
    return given.isEmpty() ? otherwise : Long.parseLong(given.getFirst());
  }
}
