package io.seatkeeper.server.api.inventory.shows;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.InventoryCounts;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Kept;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.api.inventory.salesrules.OnlineSaleGate;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.salesrules.TierAvailability;
import io.seatkeeper.server.api.inventory.shows.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.FurtherDate;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.ticketing.page.EventListingSource;
import io.seatkeeper.server.ticketing.page.LegalPages;
import io.seatkeeper.server.ticketing.page.PublicEventListing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the events that public pages list, for up to two seconds. An organiser who has just
 * changed or cancelled an event sees the change immediately.
 */
public final class EventListingCache implements EventListingSource {
  private static final Logger LOG = LoggerFactory.getLogger(EventListingCache.class);

  private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

  private static final int MAX_OTHER_DATES = 60;

  private static final Comparator<PublicEventListing> NEXT_FIRST =
      Comparator.comparing(
              PublicEventListing::starts, Comparator.nullsLast(Comparator.<Instant>naturalOrder()))
          .thenComparing(PublicEventListing::event);

  private final TimeSource time;
  private final EventDirectory events;
  private final EventDetailsStore store;
  private final EventSchedule schedule;
  private final EventCancellationStore calledOff;
  private final PromoCodeStore codes;
  private final OnlineSaleGate onlineSale;
  private final OrganiserProfileStore profiles;
  private final Shard catalogue;
  private final DocumentStore<LegalPages> sellers;
  private @Nullable CompletableFuture<List<PublicEventListing>> read;
  private long readNanos;
  private long readStores;

  EventListingCache(
      Shard catalogue,
      EventDirectory events,
      DocumentStores documentStores,
      TimeSource time,
      EventDetailsStore store,
      EventSchedule schedule,
      EventCancellationStore calledOff,
      PromoCodeStore codes,
      OnlineSaleGate onlineSale,
      OrganiserProfileStore profiles) {
    this.catalogue = catalogue;
    this.events = events;
    this.time = time;
    this.sellers =
        documentStores.of(SellerRequests.SELLER.withType(LegalPages.class, LegalPages.NONE));
    this.store = store;
    this.schedule = schedule;
    this.calledOff = calledOff;
    this.codes = codes;
    this.onlineSale = onlineSale;
    this.profiles = profiles;
  }

  @Override
  public synchronized CompletionStage<List<PublicEventListing>> shows() {
    CompletableFuture<List<PublicEventListing>> last = read;
    long stores = store.papers().stores() + calledOff.stores();
    if (last == null
        || stores != readStores
        || (last.isDone() && time.nanos() - readNanos > FRESH_NANOS)) {
      readStores = stores;
      readNanos = time.nanos();
      last = CompletableFuture.supplyAsync(this::readAll, Thread::startVirtualThread);
      read = last;
    }
    return last;
  }

  private List<PublicEventListing> readAll() {
    List<PublicEventListing> shows = new ArrayList<>();
    boolean real =
        catalogue.read(ShardView::workspaces).stream().anyMatch(each -> each.mode() == Mode.LIVE);
    for (Kept<Show> told : schedule.notEnded(time.instant())) {
      try {
        PublicEventListing show = read(told.name(), told, real);
        if (show != null) {
          shows.add(show);
        }
      } catch (ProblemException | ShardException e) {
        // Its event is deleted, or on its way to another shard.
        LOG.debug("Omitting event {} from the listing: {}", told.name(), e.getMessage());
      }
    }
    shows.sort(NEXT_FIRST);
    return List.copyOf(shows);
  }

  /** Returns the other listed dates of a show; may block. */
  public List<FurtherDate> otherDates(String event, String name) {
    List<FurtherDate> others = new ArrayList<>();
    for (PublicEventListing show : shows().toCompletableFuture().join()) {
      Instant starts = show.starts();
      boolean toBeHad =
          show.sale() != PublicEventListing.Sale.CALLED_OFF
              && show.sale() != PublicEventListing.Sale.OVER;
      if (starts != null
          && toBeHad
          && show.listed()
          && show.name().equals(name)
          && !show.event().equals(event)) {
        others.add(
            new FurtherDate(
                show.event(),
                starts.toString(),
                show.zone().getId(),
                show.sale() == PublicEventListing.Sale.SOLD_OUT));
      }
    }
    return others.subList(0, Math.min(others.size(), MAX_OTHER_DATES));
  }

  /**
   * Returns an event's listing; null for a draft.
   *
   * @param real whether a live workspace exists, in which case test events are unlisted
   */
  private @Nullable PublicEventListing read(String key, Kept<Show> told, boolean real) {
    EventMetadata event = events.find(WorkspaceScope.of(told.workspace()), key);
    boolean listed =
        Boolean.TRUE.equals(told.record().listed()) && (!real || event.mode() == Mode.LIVE);
    Letterhead house = profiles.letterhead(event.workspace());
    List<String> hidden = codes.of(event).hidden();
    CalledOff off = calledOff.of(event.workspace(), key);
    LegalPages legal = sellers.of(event.workspace(), "workspace").record();
    boolean closed = onlineSale.isClosed(event);
    return event
        .shard()
        .read(
            view -> {
              EventView seen = view.event(event.number());
              return seen == null || seen.sale().state() == SaleState.DRAFT
                  ? null
                  : listed(
                      seen,
                      told,
                      off,
                      closed,
                      TierAvailability.of(seen, time.millis()).advertised(hidden),
                      listed,
                      house,
                      legal);
            });
  }

  private static PublicEventListing listed(
      EventView event,
      Kept<Show> told,
      @Nullable CalledOff off,
      boolean closed,
      Prices prices,
      boolean listed,
      Letterhead house,
      LegalPages legal) {
    Show show = told.record();
    ShowTimeParser parser = ShowTimeParser.of(show);
    EventSale sale = event.sale();
    long opensAt = sale.opensAtWallMillis();
    return new PublicEventListing(
        event.key(),
        event.name(),
        text(show.subtitle()),
        parser.starts(),
        parser.ends(),
        parser.doors(),
        parser.zone(),
        place(show.place()),
        text(show.text()),
        text(show.organiser()),
        text(show.website()),
        text(show.picture()),
        off != null
            ? PublicEventListing.Sale.CALLED_OFF
            : closed ? PublicEventListing.Sale.OVER : state(event),
        opensAt == Long.MAX_VALUE ? null : Instant.ofEpochMilli(opensAt),
        least(prices),
        event.prices().currency(),
        listed,
        Instant.ofEpochMilli(event.createdWallMillis()),
        changed(event, told, off),
        house,
        legal);
  }

  private static Instant changed(EventView event, Kept<Show> told, @Nullable CalledOff off) {
    Instant changed =
        Instant.ofEpochMilli(Math.max(event.createdWallMillis(), told.storedWallMillis()));
    Instant calledOff = off == null ? changed : Instant.parse(off.at());
    return calledOff.isAfter(changed) ? calledOff : changed;
  }

  private static PublicEventListing.Sale state(EventView event) {
    return switch (event.sale().state()) {
      case DRAFT -> PublicEventListing.Sale.NOT_YET;
      case SCHEDULED ->
          event.sale().opensAtWallMillis() == Long.MAX_VALUE
              ? PublicEventListing.Sale.NOT_YET
              : PublicEventListing.Sale.ANNOUNCED;
      case PAUSED -> PublicEventListing.Sale.PAUSED;
      case CLOSED -> PublicEventListing.Sale.OVER;
      case ON_SALE ->
          isSoldOut(event.counts())
              ? PublicEventListing.Sale.SOLD_OUT
              : PublicEventListing.Sale.ON_SALE;
    };
  }

  private static boolean isSoldOut(InventoryCounts counts) {
    return counts.free() == 0 && counts.held() == 0;
  }

  /** Includes mandatory fees, as the law of many countries requires. */
  private static long least(Prices prices) {
    long least = prices.prices().stream().mapToLong(Prices.Price::amount).min().orElse(-1);
    return prices.withFees(least);
  }

  private static PublicEventListing.Place place(EventDetailsBodies.@Nullable Place place) {
    return place == null
        ? PublicEventListing.Place.NONE
        : new PublicEventListing.Place(
            place.name(),
            text(place.street()),
            text(place.postalCode()),
            text(place.town()),
            text(place.country()));
  }

  private static String text(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }
}
