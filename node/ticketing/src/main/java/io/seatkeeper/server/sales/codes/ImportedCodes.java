package io.seatkeeper.server.sales.codes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeTerms;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a list of imported codes. One document fits fifty thousand.
 *
 * @param codes as written, sorted by normalised form
 * @param limits the distinct limits
 * @param limitOf each code's index into the limits
 */
@Json
public record ImportedCodes(List<String> codes, List<OwnLimit> limits, List<Integer> limitOf) {
  static final ImportedCodes NONE = new ImportedCodes(List.of(), List.of(), List.of());

  /** The limits from one imported row. Omitted values default to the list's terms. */
  @Json
  public record OwnLimit(
      @Nullable Integer mostOrders,
      @Nullable Integer mostTickets,
      @Nullable String from,
      @Nullable String until) {

    /** Applies these limits to the list's terms. The validity periods are intersected. */
    public CodeTerms applyTo(CodeTerms list) {
      return new CodeTerms(
          list.opens(),
          list.percent(),
          list.amount(),
          list.ticketTypes(),
          mostOrders == null ? Objects.requireNonNullElse(list.mostOrders(), 1) : mostOrders,
          mostTickets == null ? list.mostTickets() : mostTickets,
          parseTimes(from, list.from())
              .max(Comparator.naturalOrder())
              .map(Instant::toString)
              .orElse(null),
          parseTimes(until, list.until())
              .min(Comparator.naturalOrder())
              .map(Instant::toString)
              .orElse(null));
    }

    private static Stream<Instant> parseTimes(@Nullable String first, @Nullable String other) {
      return Stream.of(first, other).filter(Objects::nonNull).map(Instant::parse);
    }
  }

  /** A code with its limit. */
  public record OwnCode(String code, OwnLimit limit) {}

  /** Creates a list from codes keyed by normalised form. */
  public static ImportedCodes of(SortedMap<String, OwnCode> byPlain) {
    Map<OwnLimit, Integer> limits = new LinkedHashMap<>();
    List<Integer> limitOf = new ArrayList<>();
    for (OwnCode code : byPlain.values()) {
      limits.putIfAbsent(code.limit(), limits.size());
      limitOf.add(limits.get(code.limit()));
    }
    return new ImportedCodes(
        byPlain.values().stream().map(OwnCode::code).toList(),
        List.copyOf(limits.keySet()),
        limitOf);
  }

  public OwnCode codeAt(int place) {
    return new OwnCode(codes.get(place), limits.get(limitOf.get(place)));
  }

  public @Nullable OwnCode find(String input) {
    int place =
        Collections.binarySearch(codes, input, Comparator.comparing(EventPromoCodes::normalise));
    return place < 0 ? null : codeAt(place);
  }
}
