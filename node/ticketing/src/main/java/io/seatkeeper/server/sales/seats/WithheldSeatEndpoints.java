package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.TOLERANT;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.codes.PresaleCode;
import io.seatkeeper.server.sales.codes.PromoCodeValidator;
import io.seatkeeper.server.sales.seats.SeatResponses.Kept;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that list the objects of an event that are reserved for others, so that maps do not
 * offer them. They do not reveal for whom.
 *
 * <p>Every open map sends a request after the organiser changes something, so the response is
 * computed at most once a second for all callers with the same access.
 */
public final class WithheldSeatEndpoints {
  private static final String PATH = "/v1/events/{event}/kept";
  private static final String NO_CHANNEL = "";
  private static final int MAX_CACHED = 256;
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TimeSource time;
  private final EventDirectory events;
  private final PromoCodeValidator codeValidator;
  private final Map<BuyerAccess, CacheEntry> cache = BoundedCache.of(MAX_CACHED);

  public WithheldSeatEndpoints(
      EventDirectory events, PromoCodeValidator codeValidator, TimeSource time) {
    this.events = events;
    this.codeValidator = codeValidator;
    this.time = time;
  }

  /**
   * The channels of an event that a buyer may use.
   *
   * @param channels channel keys; the empty key stands for objects without a channel
   * @param codeOpens whether the submitted code unlocks a presale now; null if none was sent
   */
  private record BuyerAccess(int event, Set<String> channels, @Nullable Boolean codeOpens) {}

  private record CacheEntry(ApiResponse response, long createdNanos) {}

  public List<Route> routes() {
    return List.of(
        Route.get(PATH, EVENT, OPEN).returning(200, Kept.class).handle(this::read),
        Route.postUnkeyed(PATH, EVENT, TOLERANT)
            .allowing(BOX_OFFICE)
            .accepting(SeatRequests.Means.class)
            .returning(200, Kept.class)
            .handle(this::readWithAccess));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    return cachedResponse(event, PresaleCode.NONE, List.of()).publiclyCacheable();
  }

  private ApiResponse readWithAccess(Exchange exchange) {
    SeatRequests.Means means = exchange.body(SeatRequests.Means.class);
    List<String> channels = means.channels();
    EventMetadata event = events.find(exchange);
    PresaleCode code =
        codeValidator.parsePresaleCode(exchange, List.of(event), means.presaleCode());
    return cachedResponse(event, code, channels == null ? List.of() : channels);
  }

  private ApiResponse cachedResponse(EventMetadata event, PresaleCode code, List<String> channels) {
    BuyerAccess access = event.read((view, state) -> buyerAccess(view, state, code, channels));
    CacheEntry cacheEntry =
        cache.compute(
            access,
            (_, before) ->
                before != null && time.nanos() - before.createdNanos() < FRESH_NANOS
                    ? before
                    : computeResponse(event, access));
    return cacheEntry.response();
  }

  /**
   * Returns a buyer's access. Seats on general sale count as available even before the sale and
   * during a pause, unless the buyer is in a presale.
   */
  private static BuyerAccess buyerAccess(
      ShardView view, EventView event, PresaleCode code, List<String> channelNames) {
    EventSale sale = event.sale();
    Set<String> channels = new HashSet<>();
    for (PresaleWindow window : sale.schedule().presales()) {
      if (code.unlocks(window)
          && window.fromWallMillis() <= view.wallMillis()
          && view.wallMillis() < window.untilWallMillis()) {
        channels.add(window.channel());
      }
    }
    Boolean codeOpens = code.isGiven() ? !channels.isEmpty() : null;
    if (channels.isEmpty() || sale.state() != SaleState.SCHEDULED) {
      channels.add(NO_CHANNEL);
      // Each unknown channel name would cause another scan of the venue.
      channelNames.stream().filter(event::hasChannel).forEach(channels::add);
    }
    return new BuyerAccess(event.event(), Set.copyOf(channels), codeOpens);
  }

  private CacheEntry computeResponse(EventMetadata event, BuyerAccess access) {
    long now = time.nanos();
    List<Integer> ranges =
        event.readOr(List.of(), (_, view) -> withheldRanges(view, access.channels()));
    return new CacheEntry(ApiResponse.json(200, new Kept(ranges, access.codeOpens())), now);
  }

  private static List<Integer> withheldRanges(EventView event, Set<String> channels) {
    Venue venue = event.venue();
    List<Integer> ranges = new ArrayList<>();
    int first = -1;
    for (int spot = 0; spot <= venue.spotCount(); spot++) {
      boolean kept = spot < venue.spotCount() && isWithheld(event, venue.objectAt(spot), channels);
      if (kept && first < 0) {
        first = spot;
      } else if (!kept && first >= 0) {
        ranges.add(first);
        ranges.add(spot - first);
        first = -1;
      }
    }
    return ranges;
  }

  /** An area is withheld if none of its places are in these channels. */
  private static boolean isWithheld(EventView event, int object, Set<String> channels) {
    return event.venue().areaOf(object) < 0
        ? !channels.contains(event.channel(object))
        : event.allotments(object).stream()
            .noneMatch(part -> part.capacity() > 0 && channels.contains(part.channel()));
  }
}
