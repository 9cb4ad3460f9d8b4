package io.seatkeeper.server.ticketing.ticket;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tickets as the API shows them. */
public final class TicketBodies {
  private TicketBodies() {}

  /** The tickets of an order, or of what a shop's server has booked under a text of its own. */
  @Json
  @ResponseSchema
  public record Tickets(
      @ApiDoc("The order's reference, or the text under which your server has booked.")
          String order,
      @ApiDoc("The event's key.") String event,
      @ApiDoc("What people read.") String eventName,
      @ApiDoc(
              "`unpaid`: there will be tickets once the money has come. `cancelled`: nothing is"
                  + " booked any more.")
          @FieldLimits(words = {"valid", "unpaid", "cancelled"})
          String state,
      @ApiDoc("One for each person's place.") List<Ticket> tickets,
      @ApiDoc(
              "Shows all these tickets to who has it; absent for who came with the key of one"
                  + " ticket.")
          @Nullable String key,
      @ApiDoc("The path of a page with them all, with the key.") @Nullable String link,
      @ApiDoc("The same as a link that works anywhere.") @Nullable String url,
      @ApiDoc("Send it as after for more; absent at the end.") @Nullable String next,
      @ApiDoc("What the house calls itself; absent where it has not said it.")
          @Nullable String house,
      @ApiDoc("The name of the house's logo among the pictures.") @Nullable String logo) {}

  /** One person's ticket. Texts are empty where there is nothing to say. */
  @Json
  @ResponseSchema(as = "AdmissionTicket")
  public record Ticket(
      @ApiDoc("Names it within its event and order.") String ticket,
      @ApiDoc("For people: the order's reference and a count.") String number,
      @ApiDoc("The event's key.") String event,
      @ApiDoc("What people read.") String eventName,
      TicketShow show,
      @ApiDoc("The object's label.") String label,
      @ApiDoc("What it is.") @FieldLimits(words = {"seat", "table", "booth", "area"}) String kind,
      @ApiDoc("Where to go in; empty for none.") String entrance,
      @ApiDoc("What people call the section; empty for none.") String section,
      @ApiDoc("Empty for none.") String row,
      @ApiDoc("What the seat, table, booth or area is called, without its section and row.")
          String seat,
      @ApiDoc("What people call the category.") String categoryName,
      @ApiDoc("The ticket type's key; empty for none.") String ticketType,
      @ApiDoc("What people call it.") String ticketTypeName,
      @ApiDoc("Whether it is of a test workspace.") boolean test,
      @ApiDoc(
              "The digits of the QR code; absent when the ticket is not valid, and for the role"
                  + " reader.")
          @Nullable String code,
      @ApiDoc("The QR code as an SVG path to fill, 37 by 37. Leave 4 white around it.")
          @Nullable String picture,
      @ApiDoc("The path of the ticket's own page: whoever has it has the ticket.") String link,
      @ApiDoc("The same as a link that works anywhere.") String url) {}

  /** What a ticket says of its show; null and empty for what nobody has told. */
  @Json
  @ResponseSchema
  public record TicketShow(
      @ApiDoc("Empty for none.") String subtitle,
      @ApiDoc(value = "When it begins.", format = "date-time") @Nullable String startsAt,
      @ApiDoc(value = "When the doors open.", format = "date-time") @Nullable String doorsAt,
      @ApiDoc("In which its times are told.") String timeZone,
      @ApiDoc("What the venue is called.") String house,
      @ApiDoc("Empty when nobody has told it.") String street,
      @ApiDoc("Empty when nobody has told it.") String town) {}

  /** What a scanner needs to check tickets. */
  @Json
  @ResponseSchema
  public record PublicTicketKey(
      @ApiDoc("How codes are signed.") String algorithm,
      @ApiDoc("The key in base64, as X.509 (\"spki\") has it.") String publicKey) {}
}
