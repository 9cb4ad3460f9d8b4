package io.seatkeeper.server.events.reports;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.reports.EventResponses.Figures;
import io.seatkeeper.server.events.reports.EventResponses.Money;
import io.seatkeeper.server.events.reports.EventResponses.Series;
import io.seatkeeper.server.livefeed.LiveFeed;
import io.seatkeeper.server.metrics.EventRates;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.metrics.PublicSaleInventory;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * Serves an event's live statistics: places, revenue, watchers, and activity over the last few
 * minutes.
 */
public final class EventStatisticsEndpoint {
  private static final int EVERY_MILLIS = 1000;

  private final TimeSource time;
  private final EventDirectory events;
  private final MetricRegistry metricRegistry;
  private final IntUnaryOperator watchers;
  private final Predicate<Mode> providerDown;
  private final EventRevenue eventRevenue;

  /**
   * Creates the endpoint.
   *
   * @param watchers maps an event's number to its number of watchers on this node
   * @param providerDown whether a mode's payment provider does not respond
   */
  public EventStatisticsEndpoint(
      EventDirectory events,
      MetricRegistry metricRegistry,
      IntUnaryOperator watchers,
      Predicate<Mode> providerDown,
      TimeSource time) {
    this.events = events;
    this.metricRegistry = metricRegistry;
    this.watchers = watchers;
    this.providerDown = providerDown;
    this.time = time;
    this.eventRevenue = new EventRevenue(time);
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/figures", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Figures.class)
            .handle(this::readStatistics));
  }

  private ApiResponse readStatistics(Exchange exchange) {
    EventMetadata event =
        events.findIncludingDeleted(WorkspaceScope.of(exchange), exchange.param("event"));
    PlaceCounts count = event.read(PlaceCounts::new);
    EventRates.Series series = metricRegistry.eventRates().series(event.number());
    Figures figures =
        count.toFigures(
            eventRevenue.totalsByCurrency(
                event.shard(), event.number(), count.currency, count.money),
            metricRegistry.doubleSaleDetector().soldTwice(event.number()),
            Math.max(watchers.applyAsInt(event.number()), gatewayWatchers(exchange)),
            new Series(
                EVERY_MILLIS,
                time.instant().truncatedTo(ChronoUnit.SECONDS).toString(),
                series.sold(),
                series.attempts(),
                series.rejections(),
                series.held(),
                series.expired(),
                series.throttled()),
            Duration.ofSeconds(series.stallSeconds()).toMillis(),
            !count.currency.isEmpty() && providerDown.test(event.mode()));
    return ApiResponse.json(200, figures);
  }

  /** The number of watchers that a gateway reports. They share one feed from this node. */
  private static int gatewayWatchers(Exchange exchange) {
    String header = exchange.header(LiveFeed.WATCHING);
    return header != null && header.matches("[0-9]{1,9}") ? Integer.parseInt(header) : 0;
  }

  /** Every place counted once, under the shard's lock. */
  private static final class PlaceCounts {
    private static final int STATUS = 0x3F;
    private static final int NOT_FOR_SALE = 0x40;
    private static final int BLOCKED = 0x80;

    private final long version;
    private final String currency;
    private final EventRevenueView money;
    private final PublicSaleInventory onSale;
    private final long sold;
    private long seats;
    private long held;
    private long booked;
    private long other;
    private long blocked;
    private long notForSale;
    private long free;

    private PlaceCounts(ShardView view, EventView event) {
      this.version = event.version();
      this.currency = event.prices().currency();
      this.money = view.revenue(event.event());
      this.sold = SoldPlaces.count(view, event);
      this.onSale = PublicSaleInventory.of(event);
      Venue venue = event.venue();
      for (int object = 0; object < venue.objectCount(); object++) {
        int state = event.stateByte(object);
        if (venue.spotOf(object) < 0) {
          continue;
        }
        if (venue.areaOf(object) >= 0) {
          addArea(event, venue.object(object), object, state);
        } else {
          addSeat(state);
        }
      }
    }

    private void addSeat(int state) {
      seats++;
      switch (state & STATUS) {
        case EventView.FREE -> addFree(state, 1);
        case EventView.HELD -> held++;
        case EventView.BOOKED -> booked++;
        default -> other++;
      }
    }

    private void addArea(EventView event, VenueObject venueObject, int object, int state) {
      int areaHeld = event.areaHeld(object);
      int areaBooked = event.areaBooked(object);
      seats += venueObject.capacity();
      held += areaHeld;
      booked += areaBooked;
      addFree(state, venueObject.capacity() - areaHeld - areaBooked);
    }

    private void addFree(int state, int places) {
      if ((state & BLOCKED) != 0) {
        blocked += places;
      } else if ((state & NOT_FOR_SALE) != 0) {
        notForSale += places;
      } else {
        free += places;
      }
    }

    Figures toFigures(
        List<Money> moneys,
        long soldTwice,
        int watchers,
        Series series,
        long standstillMillis,
        boolean providerDown) {
      return new Figures(
          version,
          seats,
          held,
          booked,
          other,
          blocked,
          notForSale,
          free,
          soldTwice,
          moneys.getFirst(),
          watchers,
          series,
          onSale.free(),
          onSale.hasSignificantStock(booked) ? standstillMillis : 0,
          moneys.size() > 1 ? moneys.subList(1, moneys.size()) : null,
          sold,
          providerDown);
    }
  }
}
