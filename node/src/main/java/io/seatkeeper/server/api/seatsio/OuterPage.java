package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Lists in pages, as their clients walk through them: by falling ids. */
final class OuterPage {
  private static final int LARGEST = 1000;

  private OuterPage() {}

  /** The page that a request asks for of some items, which stand by falling ids. */
  static <T> Answer of(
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
    return OuterCall.answer(page);
  }

  private static long number(Exchange exchange, String name, long otherwise) {
    List<String> given = OuterCall.query(exchange, name);
    if (!given.isEmpty() && !given.getFirst().matches("[0-9]{1,18}")) {
      throw OuterCall.refusal("The parameter " + name + " must be a number.");
    }
    return given.isEmpty() ? otherwise : Long.parseLong(given.getFirst());
  }
}
