package io.seatkeeper.server.pages.listing;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.InventoryCounts;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.seller.SellerRequests;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies;
import io.seatkeeper.server.events.details.EventDetailsBodies.FurtherDate;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.EventSchedule;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.prices.TierAvailability;
import io.seatkeeper.server.sales.seats.OnlineSaleGate;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.text.Letterhead;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the events that public pages list, for up to two seconds. An organiser who has just
 * changed or cancelled an event sees the change immediately.
 */
public final class EventListingCache implements EventListingSource {
  private static final Logger LOG = LoggerFactory.getLogger(EventListingCache.class);

  static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

  private static final int MAX_OTHER_DATES = 60;
  private static final int MAX_LOOKUPS = 1000;

  private static final Comparator<PublicEventListing> NEXT_FIRST =
      Comparator.comparing(
              PublicEventListing::starts, Comparator.nullsLast(Comparator.<Instant>naturalOrder()))
          .thenComparing(PublicEventListing::event);

  private final TimeSource time;
  private final RemoteListings remote;
  private final EventDirectory events;
  private final EventDetailsStore store;
  private final EventSchedule schedule;
  private final EventCancellationStore cancellations;
  private final PromoCodeStore codes;
  private final OnlineSaleGate onlineSale;
  private final OrganiserProfileStore profiles;
  private final Shard catalogue;
  private final DocumentStore<LegalPages> sellers;
  private final Map<String, Lookup> lookups = BoundedCache.of(MAX_LOOKUPS);
  private @Nullable CompletableFuture<List<PublicEventListing>> cached;
  private long cachedNanos;
  private long cachedWriteCount;

  public EventListingCache(
      Shard catalogue,
      EventDirectory events,
      DocumentStores documentStores,
      TimeSource time,
      EventDetailsStore store,
      EventSchedule schedule,
      EventCancellationStore cancellations,
      PromoCodeStore codes,
      OnlineSaleGate onlineSale,
      OrganiserProfileStore profiles,
      Cells cells) {
    this.catalogue = catalogue;
    this.events = events;
    this.time = time;
    this.sellers =
        documentStores.of(SellerRequests.SELLER.withType(LegalPages.class, LegalPages.NONE));
    this.store = store;
    this.schedule = schedule;
    this.cancellations = cancellations;
    this.codes = codes;
    this.onlineSale = onlineSale;
    this.profiles = profiles;
    this.remote = new RemoteListings(cells, this, time);
  }

  @Override
  public synchronized CompletionStage<List<PublicEventListing>> listings() {
    CompletableFuture<List<PublicEventListing>> last = cached;
    long stores = writeCount();
    if (last == null
        || stores != cachedWriteCount
        || (last.isDone() && time.nanos() - cachedNanos > FRESH_NANOS)) {
      cachedWriteCount = stores;
      cachedNanos = time.nanos();
      last = CompletableFuture.supplyAsync(this::readAll, Thread::startVirtualThread);
      cached = last;
    }
    return last;
  }

  @Override
  public CompletionStage<List<PublicEventListing>> listingsOfAllCells() {
    return listings().thenCombine(remote.fresh(), EventListingCache::merge);
  }

  private record Lookup(
      CompletableFuture<Optional<PricedListing>> result, long nanos, long writeCount) {}

  @Override
  public synchronized CompletionStage<Optional<PricedListing>> find(String event) {
    Lookup last = lookups.get(event);
    long writes = writeCount();
    if (last == null
        || last.writeCount != writes
        || (last.result.isDone() && time.nanos() - last.nanos > FRESH_NANOS)) {
      last =
          new Lookup(
              events
                  .findAsync(WorkspaceScope.any(), event)
                  .thenApplyAsync(
                      metadata -> metadata.flatMap(this::readOne), Thread::startVirtualThread)
                  .toCompletableFuture(),
              time.nanos(),
              writes);
      lookups.put(event, last);
    }
    return last.result;
  }

  private Optional<PricedListing> readOne(EventMetadata event) {
    return Optional.ofNullable(
        readListing(event.key(), store.get(event.workspace(), event.key()), hasLiveWorkspace()));
  }

  private long writeCount() {
    return store.documents().writeCount() + cancellations.writeCount();
  }

  private boolean hasLiveWorkspace() {
    return catalogue.read(ShardView::workspaces).stream()
        .anyMatch(workspace -> workspace.mode() == Mode.LIVE);
  }

  private static List<PublicEventListing> merge(
      List<PublicEventListing> localListings, List<PublicEventListing> others) {
    // An event that has just moved is in two cells' lists.
    Set<String> seenEvents = new HashSet<>();
    return others.isEmpty()
        ? localListings
        : Stream.concat(localListings.stream(), others.stream())
            .filter(listing -> seenEvents.add(listing.event()))
            .sorted(NEXT_FIRST)
            .toList();
  }

  private List<PublicEventListing> readAll() {
    List<PublicEventListing> shows = new ArrayList<>();
    boolean hasLive = hasLiveWorkspace();
    for (Versioned<Show> details : schedule.eventsNotEnded(time.instant())) {
      try {
        PricedListing show = readListing(details.name(), details, hasLive);
        if (show != null) {
          shows.add(show.listing());
        }
      } catch (ProblemException | ShardException e) {
        // Its event is deleted, or on its way to another shard.
        LOG.debug("Omitting event {} from the listing: {}", details.name(), e.getMessage());
      }
    }
    shows.sort(NEXT_FIRST);
    return List.copyOf(shows);
  }

  /** Whether a picture is the poster of an announced event that has not ended; may block. */
  public boolean hasPoster(String picture) {
    return Stream.concat(listings().toCompletableFuture().join().stream(), remote.stale().stream())
        .anyMatch(show -> show.picture().equals(picture));
  }

  /** Returns the other listed dates of a show; may block. */
  public List<FurtherDate> otherDates(String event, String name) {
    List<FurtherDate> others = new ArrayList<>();
    for (PublicEventListing show : merge(listings().toCompletableFuture().join(), remote.stale())) {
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
   * @param hasLive whether a live workspace exists, in which case test events are unlisted
   */
  private @Nullable PricedListing readListing(
      String key, Versioned<Show> details, boolean hasLive) {
    EventMetadata event = events.find(WorkspaceScope.of(details.workspace()), key);
    boolean listed =
        Boolean.TRUE.equals(details.record().listed()) && (!hasLive || event.mode() == Mode.LIVE);
    Letterhead letterhead = profiles.letterhead(event.workspace());
    List<String> hiddenTypes = codes.get(event).hidden();
    CalledOff cancellation = cancellations.find(event.workspace(), key);
    LegalPages legalPages = sellers.get(event.workspace(), "workspace").record();
    boolean closed = onlineSale.isClosed(event);
    return event
        .shard()
        .read(view -> {
          EventView eventView = view.event(event.number());
          if (eventView == null || eventView.sale().isUnannounced()) {
            return null;
          }
          Prices prices =
              TierAvailability.of(eventView, time.millis()).advertisedPrices(hiddenTypes);
          return new PricedListing(
              toListing(
                  eventView, details, cancellation, closed, prices, listed, letterhead, legalPages),
              prices);
        });
  }

  private static PublicEventListing toListing(
      EventView event,
      Versioned<Show> details,
      @Nullable CalledOff cancellation,
      boolean closed,
      Prices prices,
      boolean listed,
      Letterhead letterhead,
      LegalPages legalPages) {
    Show show = details.record();
    ShowTimeParser parser = ShowTimeParser.of(show);
    EventSale sale = event.sale();
    long opensAt = sale.opensAtWallMillis();
    return new PublicEventListing(
        event.key(),
        event.name(),
        nullToEmpty(show.subtitle()),
        parser.starts(),
        parser.ends(),
        parser.doors(),
        parser.zone(),
        toPlace(show.place()),
        nullToEmpty(show.text()),
        nullToEmpty(show.organiser()),
        nullToEmpty(show.website()),
        nullToEmpty(show.picture()),
        cancellation != null
            ? PublicEventListing.Sale.CALLED_OFF
            : closed ? PublicEventListing.Sale.OVER : saleStatus(event),
        opensAt == Long.MAX_VALUE ? null : Instant.ofEpochMilli(opensAt),
        minPriceWithFees(prices),
        event.prices().currency(),
        listed,
        Instant.ofEpochMilli(event.createdWallMillis()),
        lastModified(event, details, cancellation),
        new PublicEventListing.Branding(letterhead.name(), letterhead.logo()),
        legalPages);
  }

  private static Instant lastModified(
      EventView event, Versioned<Show> details, @Nullable CalledOff cancellation) {
    Instant changeTime =
        Instant.ofEpochMilli(Math.max(event.createdWallMillis(), details.storedWallMillis()));
    Instant calledOff = cancellation == null ? changeTime : Instant.parse(cancellation.at());
    return calledOff.isAfter(changeTime) ? calledOff : changeTime;
  }

  private static PublicEventListing.Sale saleStatus(EventView event) {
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
  private static long minPriceWithFees(Prices prices) {
    long minPrice = prices.prices().stream().mapToLong(Prices.Price::amount).min().orElse(-1);
    return prices.withFees(minPrice);
  }

  private static PublicEventListing.Place toPlace(EventDetailsBodies.@Nullable Place place) {
    return place == null
        ? PublicEventListing.Place.NONE
        : new PublicEventListing.Place(
            place.name(),
            nullToEmpty(place.street()),
            nullToEmpty(place.postalCode()),
            nullToEmpty(place.town()),
            nullToEmpty(place.country()));
  }

  private static String nullToEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }
}
