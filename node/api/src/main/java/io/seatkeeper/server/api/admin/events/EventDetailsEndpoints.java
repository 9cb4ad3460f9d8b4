package io.seatkeeper.server.api.admin.events;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.events.PublicShowBodies.KeptShow;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentEndpoint;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Kept;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.inventory.salesrules.OnlineSaleGate;
import io.seatkeeper.server.api.inventory.shows.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Copied;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Copies;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.FurtherDate;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.EventListingCache;
import io.seatkeeper.server.api.inventory.shows.OffsetTimeZone;
import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.shows.PictureStore;
import io.seatkeeper.server.api.inventory.shows.SellerRequests.Seller;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.shop.receipts.SellerEndpoints;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.text.UrlInput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Endpoints for an event's public details and for adding dates. */
public final class EventDetailsEndpoints {

  private final TimeSource time;
  private final ResalePolicy resale;
  private final EventDirectory events;
  private final EventDetailsStore book;
  private final EventCancellationStore calledOff;
  private final PictureStore pictures;
  private final OrganiserProfileStore profiles;
  private final EventListingCache board;
  private final EventCopier copier;
  private final DocumentStore<CheckoutSettings> checkoutSettings;
  private final OnlineSaleGate onlineSale;
  private final SellerEndpoints sellers;

  EventDetailsEndpoints(
      EventDirectory events,
      EventDetailsStore book,
      EventCancellationStore calledOff,
      PictureStore pictures,
      OrganiserProfileStore profiles,
      EventListingCache board,
      DocumentStore<CheckoutSettings> checkoutSettings,
      OnlineSaleGate onlineSale,
      SellerEndpoints sellers,
      EventCopier copier,
      ResalePolicy resale,
      TimeSource time) {
    this.events = events;
    this.book = book;
    this.calledOff = calledOff;
    this.pictures = pictures;
    this.profiles = profiles;
    this.board = board;
    this.checkoutSettings = checkoutSettings;
    this.onlineSale = onlineSale;
    this.sellers = sellers;
    this.copier = copier;
    this.resale = resale;
    this.time = time;
  }

  public List<Route> routes() {
    List<Route> routes =
        new ArrayList<>(
            new DocumentEndpoint<>(events, book.papers(), this::checked, this::shown, time)
                .routes("/v1/events/{event}/show", RouteAccess.OPEN, KeptShow.class));
    routes.add(
        Route.post("/v1/events/{event}/copies", EVENT, SECRET)
            .accepting(Copies.class)
            .returning(201, Copied.class)
            .handle(this::copy));
    return routes;
  }

  private Show checked(EventMetadata metadata, Show typed) {
    ShowTimeParser.of(typed);
    check(typed);
    Show show = OffsetTimeZone.told(typed, zoneOfSale(metadata));
    if (show.picture() != null && !pictures.has(metadata.workspace(), show.picture())) {
      throw Problems.invalidValue(
          "/picture", "There is no such picture. Upload it with POST /v1/pictures first.");
    }
    return show;
  }

  private static String zoneOfSale(EventMetadata metadata) {
    return metadata
        .shard()
        .read(
            view -> {
              EventView seen = view.event(metadata.number());
              return seen == null ? "" : seen.sale().schedule().timeZone();
            });
  }

  private static void check(Show show) {
    String website = show.website();
    if (website != null && !website.isEmpty() && !UrlInput.isPage(website)) {
      throw Problems.invalidValue("/website", "Enter the full URL, starting with https://.");
    }
    OrganiserProfileStore.checkCountry(
        show.place() == null ? null : show.place().country(), "/place/country");
  }

  private ApiResponse shown(Exchange exchange, EventMetadata metadata, Kept<Show> kept) {
    String name =
        metadata
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(metadata.number());
                  return seen == null ? null : seen.name();
                });
    Letterhead house = profiles.letterhead(metadata.workspace());
    Seller seller = sellers.of(metadata.workspace());
    boolean ticketList =
        Boolean.TRUE.equals(
            checkoutSettings.of(metadata.workspace(), metadata.key()).record().ticketList());
    List<FurtherDate> others = board.otherDates(metadata.key(), nameOf(metadata, name));
    return ApiResponse.json(
        200,
        new KeptShow(
            metadata.key(),
            nameOf(metadata, name),
            kept.revision(),
            kept.record(),
            note(metadata),
            house.name().isEmpty() ? null : house.name(),
            house.logo().isEmpty() ? null : house.logo(),
            others.isEmpty() ? null : others,
            seller.equals(Seller.NONE) ? null : seller,
            ticketList ? Boolean.TRUE : null,
            onlineSale.isClosed(metadata) ? Boolean.TRUE : null,
            resale.of(metadata).mode() == WaitingListCommand.Mode.CLOSED ? null : Boolean.TRUE));
  }

  /** The organiser's message to buyers; null unless the event is cancelled. */
  private @Nullable String note(EventMetadata metadata) {
    CalledOff said = calledOff.of(metadata.workspace(), metadata.key());
    return said == null ? null : said.note();
  }

  private static String nameOf(EventMetadata metadata, @Nullable String name) {
    if (name == null) {
      throw Problems.eventUnknown(metadata.key()).thrown();
    }
    return name;
  }

  private ApiResponse copy(Exchange exchange) throws InterruptedException {
    Copies body = exchange.body(Copies.class);
    EventMetadata metadata = events.find(exchange);
    return ApiResponse.json(201, copier.copy(exchange, metadata, body));
  }
}
