package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects buyers' holds when online booking has closed. Unlike a closed sale, this is not stored:
 * correcting the date or the payment methods opens booking again.
 */
public final class OnlineSaleGate {
  private static final long FRESH_MILLIS = 1000;
  private static final int MAX_CACHED = 10_000;

  private final TimeSource time;
  private final Map<Integer, CacheEntry> cache = BoundedCache.of(MAX_CACHED);
  private volatile BiFunction<EventMetadata, Instant, Closure> rule = (_, _) -> Closure.NO;
  private volatile LongSupplier changes = () -> 0;

  /** The buyers for whom booking has closed. */
  public enum Closure {
    NO,
    /** The built-in page has no payment method left. Shops take payments themselves. */
    ON_THE_PAGE,
    /** The built-in page has no prices to sell at. Shops may have their own. */
    UNTIL_PRICED,
    FOR_ALL_BUYERS
  }

  private record CacheEntry(Closure closed, long atMillis, long changes) {}

  public OnlineSaleGate(TimeSource time) {
    this.time = time;
  }

  /**
   * Sets the rule, which needs features that depend on this one.
   *
   * @param changes grows when this node stores something that the rule reads; must not block
   */
  public void setRule(BiFunction<EventMetadata, Instant, Closure> rule, LongSupplier changes) {
    this.rule = rule;
    this.changes = changes;
  }

  /** Whether the built-in page cannot sell the event. Not for event loops. */
  public boolean isClosed(EventMetadata event) {
    return evaluateRule(event) != Closure.NO;
  }

  /** Whether buyers cannot order an event, because nobody has said what it costs. */
  public static boolean lacksPrices(Mode mode, Prices prices) {
    return mode == Mode.LIVE && prices.prices().isEmpty();
  }

  public static ProblemException noPricesProblem(EventMetadata event) {
    return Problem.of(
            ProblemCode.ONLINE_BOOKING_CLOSED,
            "Event "
                + event.key()
                + " is not on sale, because it has no prices. For a free event, set them to 0.")
        .toException();
  }

  /** A {@link SaleRequest.Stage} that rejects buyers once booking has closed. */
  public @Nullable Runnable requireOpen(SaleRequest request) {
    Exchange exchange = request.exchange();
    if (exchange.credential().secret()) {
      return null;
    }
    for (EventMetadata event : request.events()) {
      Closure closure = cachedClosure(event);
      // New prices must open the sale at once, and do not expire the cache.
      if (closure == null
          || (closure == Closure.UNTIL_PRICED && excludesCaller(closure, exchange))) {
        return () ->
            request
                .events()
                .forEach(metadata -> rejectIfClosed(request, metadata, evaluateRule(metadata)));
      }
      if (excludesCaller(closure, exchange)) {
        return () -> rejectIfClosed(request, event, closure);
      }
    }
    return null;
  }

  /** Returns null to the one request that must refresh it; others use the old value meanwhile. */
  private @Nullable Closure cachedClosure(EventMetadata event) {
    CacheEntry entry = cache.get(event.number());
    if (entry == null || entry.changes != changes.getAsLong()) {
      return null;
    }
    long now = time.millis();
    boolean renews =
        Math.abs(now - entry.atMillis) > FRESH_MILLIS
            && cache.replace(
                event.number(), entry, new CacheEntry(entry.closed, now, entry.changes));
    return renews ? null : entry.closed;
  }

  private Closure evaluateRule(EventMetadata event) {
    long changeCount = changes.getAsLong();
    Instant now = time.instant();
    Closure closure = rule.apply(event, now);
    cache.put(event.number(), new CacheEntry(closure, now.toEpochMilli(), changeCount));
    return closure;
  }

  private static boolean excludesCaller(Closure closure, Exchange exchange) {
    boolean builtInPage = exchange.credential().name().isEmpty();
    return closure == Closure.FOR_ALL_BUYERS || (closure != Closure.NO && builtInPage);
  }

  /** A retry still gets its first outcome. */
  private static void rejectIfClosed(SaleRequest request, EventMetadata event, Closure closure) {
    if (excludesCaller(closure, request.exchange())
        && event.shard().read(view -> view.outcomeOf(request.key()) == null)) {
      if (closure == Closure.UNTIL_PRICED) {
        throw noPricesProblem(event);
      }
      throw Problem.of(
              ProblemCode.ONLINE_BOOKING_CLOSED,
              "Online booking for event "
                  + event.key()
                  + " has closed. Contact the organiser for tickets.")
          .toException();
    }
  }
}
