package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Paginates lists as Seats.io clients expect: by descending id. */
final class SeatsioPagination {
  private static final int MAX_PAGE_SIZE = 1000;

  private SeatsioPagination() {}

  /** Converts a page's items together, because that may need other cells. */
  @FunctionalInterface
  interface PageMapper<T> {
    List<JsonObject> toJson(List<T> items) throws InterruptedException;
  }

  private record Page<T>(List<T> items, boolean hasPrevious, boolean hasNext) {}

  /**
   * The page that a request asks for.
   *
   * @param after the id before its first item; -1 for none
   * @param before the id after its last item; -1 for none
   */
  record Cursor(int limit, long after, long before) {
    static Cursor of(Exchange exchange) {
      return new Cursor(
          Math.clamp(queryNumber(exchange, "limit", MAX_PAGE_SIZE), 1, MAX_PAGE_SIZE),
          queryNumber(exchange, "start_after_id", -1),
          queryNumber(exchange, "end_before_id", -1));
    }
  }

  /** A page of items sorted by descending id. The cursor need not be one of them. */
  static <T> ApiResponse pageById(
      Exchange exchange, List<T> items, ToLongFunction<T> id, PageMapper<T> mapper)
      throws InterruptedException {
    Cursor cursor = Cursor.of(exchange);
    long from =
        cursor.after < 0
            ? 0
            : items.stream().filter(item -> id.applyAsLong(item) >= cursor.after).count();
    long to = items.stream().filter(item -> id.applyAsLong(item) > cursor.before).count();
    Page<T> page = pageOfRange(cursor, items, (int) from, (int) to);
    return toResponse(page, id, mapper.toJson(page.items));
  }

  /** A page of items in any order. The cursor names an item's position. */
  static <T> ApiResponse pageByPosition(
      Exchange exchange, List<T> items, ToLongFunction<T> id, Function<T, JsonObject> toJson) {
    Cursor cursor = Cursor.of(exchange);
    long anchor = Math.max(cursor.after, cursor.before);
    int at = items.stream().map(id::applyAsLong).toList().indexOf(anchor);
    if (anchor >= 0 && at < 0) {
      throw SeatsioRequest.rejection("No item has the id " + anchor + ".");
    }
    Page<T> page = pageOfRange(cursor, items, at + 1, cursor.before < 0 ? items.size() : at);
    return toResponse(page, id, page.items.stream().map(toJson).toList());
  }

  private static <T> Page<T> pageOfRange(Cursor cursor, List<T> items, int from, int to) {
    int first = cursor.before < 0 ? from : Math.max(0, to - cursor.limit);
    int end = Math.min(to, first + cursor.limit);
    return new Page<>(items.subList(first, end), first > 0, end < items.size());
  }

  static <T> ApiResponse pageResponse(
      List<T> items,
      boolean hasPrevious,
      boolean hasNext,
      ToLongFunction<T> id,
      Function<T, JsonObject> toJson) {
    return toResponse(
        new Page<>(items, hasPrevious, hasNext), id, items.stream().map(toJson).toList());
  }

  private static <T> ApiResponse toResponse(
      Page<T> range, ToLongFunction<T> id, List<JsonObject> jsonItems) {
    List<T> items = range.items;
    JsonObject page = JsonObject.of("items", new JsonArray(jsonItems));
    if (!items.isEmpty() && range.hasNext) {
      page.put("next_page_starts_after", Long.toString(id.applyAsLong(items.getLast())));
    }
    if (!items.isEmpty() && range.hasPrevious) {
      page.put("previous_page_ends_before", Long.toString(id.applyAsLong(items.getFirst())));
    }
    return SeatsioRequest.jsonResponse(page);
  }

  static long queryNumber(Exchange exchange, String name, long fallback) {
    List<String> values = SeatsioRequest.queryValues(exchange, name);
    if (!values.isEmpty() && !values.getFirst().matches("[0-9]{1,18}")) {
      throw SeatsioRequest.rejection("The parameter " + name + " must be a number.");
    }
    return values.isEmpty() ? fallback : Long.parseLong(values.getFirst());
  }
}
