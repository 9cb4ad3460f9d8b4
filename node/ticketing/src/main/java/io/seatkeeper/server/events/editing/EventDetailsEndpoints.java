package io.seatkeeper.server.events.editing;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.accounting.seller.SellerRequests.Seller;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Copied;
import io.seatkeeper.server.events.details.EventDetailsBodies.Copies;
import io.seatkeeper.server.events.details.EventDetailsBodies.FurtherDate;
import io.seatkeeper.server.events.details.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.OffsetTimeZone;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.editing.PublicShowBodies.KeptShow;
import io.seatkeeper.server.events.pictures.PictureStore;
import io.seatkeeper.server.events.rescheduling.EventRescheduler;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.pages.listing.EventListingCache;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.sales.seats.OnlineSaleGate;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.UpdateResult;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.text.UrlInput;
import io.seatkeeper.server.tickets.ResalePolicy;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Endpoints for an event's public details and for adding dates. */
public record EventDetailsEndpoints(
    EventDirectory events,
    EventDetailsStore eventDetails,
    EventCancellationStore cancellations,
    PictureStore pictures,
    OrganiserProfileStore profiles,
    EventListingCache listings,
    DocumentStore<CheckoutSettings> checkoutSettings,
    OnlineSaleGate onlineSale,
    SellerEndpoints sellers,
    EventCopier copier,
    EventRescheduler rescheduler,
    ResalePolicy resale,
    TimeSource time) {
  private static final String PATH = "/v1/events/{event}/show";

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, EVENT, RouteAccess.OPEN)
            .allowing(READER, BOX_OFFICE)
            .returning(200, KeptShow.class)
            .handle(this::read),
        Route.put(PATH, EVENT, SECRET)
            .accepting(Show.class)
            .returning(200, KeptShow.class)
            .handle(this::set),
        Route.post("/v1/events/{event}/copies", EVENT, SECRET)
            .accepting(Copies.class)
            .returning(201, Copied.class)
            .handle(this::copyToDates));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    return detailsResponse(event, eventDetails.get(event.workspace(), event.key()));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    Show request = exchange.body(Show.class);
    EventMetadata event = events.find(exchange);
    Show show = validateAndNormalise(event, request.withoutRescheduling());
    UpdateResult<Show> result =
        rescheduler.change(
            event,
            _ -> show,
            Objects.requireNonNullElse(request.rescheduling(), Rescheduling.DEFAULT));
    long revision = DocumentStore.revisionOf(result.reply());
    return CommandDispatcher.withCausalToken(
        detailsResponse(event, Versioned.of(event, revision, time.millis(), result.record())),
        result.reply());
  }

  private Show validateAndNormalise(EventMetadata metadata, Show request) {
    var _ = ShowTimeParser.inAnyOrder(request);
    validateWebsiteAndCountry(request);
    Show show = OffsetTimeZone.withInferredZone(request, zoneOfSale(metadata));
    if (show.picture() != null && !pictures.contains(metadata.workspace(), show.picture())) {
      throw Problems.invalidValue(
          "/picture", "There is no such picture. Upload it with POST /v1/pictures first.");
    }
    return show;
  }

  private static String zoneOfSale(EventMetadata metadata) {
    return metadata.readOr("", (_, view) -> view.sale().schedule().timeZone());
  }

  private static void validateWebsiteAndCountry(Show show) {
    String website = show.website();
    if (website != null && !website.isEmpty() && !UrlInput.isWebUrl(website)) {
      throw Problems.invalidValue("/website", "Enter the full URL, starting with https://.");
    }
    OrganiserProfileStore.checkCountry(
        show.place() == null ? null : show.place().country(), "/place/country");
  }

  private ApiResponse detailsResponse(EventMetadata metadata, Versioned<Show> details) {
    String name = metadata.read((_, view) -> view.name());
    Letterhead letterhead = profiles.letterhead(metadata.workspace());
    Seller seller = sellers.sellerOf(metadata.workspace());
    boolean ticketList =
        Boolean.TRUE.equals(
            checkoutSettings.get(metadata.workspace(), metadata.key()).record().ticketList());
    List<FurtherDate> others = listings.otherDates(metadata.key(), name);
    return ApiResponse.json(
        200,
        new KeptShow(
            metadata.key(),
            name,
            eventDetails.documents().editionOf(details),
            details.record(),
            cancellationNote(metadata),
            letterhead.name().isEmpty() ? null : letterhead.name(),
            letterhead.logo().isEmpty() ? null : letterhead.logo(),
            others.isEmpty() ? null : others,
            seller.equals(Seller.NONE) ? null : seller,
            ticketList ? Boolean.TRUE : null,
            onlineSale.isClosed(metadata) ? Boolean.TRUE : null,
            resale.currentSettings(metadata).mode() == WaitingListCommand.Mode.CLOSED
                ? null
                : Boolean.TRUE));
  }

  /** The organiser's message to buyers; null unless the event is cancelled. */
  private @Nullable String cancellationNote(EventMetadata metadata) {
    CalledOff cancellation = cancellations.find(metadata.workspace(), metadata.key());
    return cancellation == null ? null : cancellation.note();
  }

  private ApiResponse copyToDates(Exchange exchange) throws InterruptedException {
    Copies body = exchange.body(Copies.class);
    EventMetadata metadata = events.find(exchange);
    return ApiResponse.json(201, copier.copy(exchange, metadata, body));
  }
}
