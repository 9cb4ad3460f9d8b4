package io.seatkeeper.server.events.editing;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.accounting.seller.SellerRequests.Seller;
import io.seatkeeper.server.events.details.EventDetailsBodies.FurtherDate;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response with an event's public details. */
public final class PublicShowBodies {
  private PublicShowBodies() {}

  /** An event's details, with all else that its page shows before a purchase. */
  @Json
  @ResponseSchema
  public record KeptShow(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The event's name.") String name,
      @ApiDoc("Increases with each change; 0 if never set.") long revision,
      Show show,
      @ApiDoc(
              "The organiser's message to buyers, which may be empty. Present only if the event is"
                  + " cancelled.")
          @Nullable String calledOff,
      @ApiDoc("The name in the organiser's profile; absent if not set.") @Nullable String house,
      @ApiDoc("The picture name of the organiser's logo.") @Nullable String logo,
      @ApiDoc("Upcoming listed events with the same name; absent if there are none.")
          @Nullable List<FurtherDate> otherDates,
      @Nullable Seller seller,
      @ApiDoc("True if the page lists ticket types instead of showing the map; otherwise absent.")
          @Nullable Boolean ticketList,
      @ApiDoc("True if the event is over or no payment method is left; otherwise absent.")
          @Nullable Boolean bookingClosed,
      @ApiDoc("True if fans can join the waiting list; otherwise absent.")
          @Nullable Boolean waitingList) {}
}
