package io.seatkeeper.server.ticket;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tickets as the API shows them. */
public final class TicketDocuments {
  private TicketDocuments() {}

  /** The tickets of an order, or of what a shop's server has booked under a text of its own. */
  @Json
  @Answered
  public record Tickets(
      @Says("The order's reference, or the text under which your server has booked.") String order,
      @Says("The event's key.") String event,
      @Says("What people read.") String eventName,
      @Says(
              "`unpaid`: there will be tickets once the money has come. `cancelled`: nothing is"
                  + " booked any more.")
          @Bounds(words = {"valid", "unpaid", "cancelled"})
          String state,
      @Says("One for each person's place.") List<Ticket> tickets,
      @Says(
              "Shows all these tickets to who has it; absent for who came with the key of one"
                  + " ticket.")
          @Nullable String key,
      @Says("The path of a page with them all, with the key.") @Nullable String link,
      @Says("The same as a link that works anywhere.") @Nullable String url,
      @Says("Send it as after for more; absent at the end.") @Nullable String next,
      @Says("What the house calls itself; absent where it has not said it.") @Nullable String house,
      @Says("The name of the house's logo among the pictures.") @Nullable String logo) {}

  /** One person's ticket. Texts are empty where there is nothing to say. */
  @Json
  @Answered(as = "AdmissionTicket")
  public record Ticket(
      @Says("Names it within its event and order.") String ticket,
      @Says("For people: the order's reference and a count.") String number,
      @Says("The event's key.") String event,
      @Says("What people read.") String eventName,
      TicketShow show,
      @Says("The object's label.") String label,
      @Says("What it is.") @Bounds(words = {"seat", "table", "booth", "area"}) String kind,
      @Says("Where to go in; empty for none.") String entrance,
      @Says("What people call the section; empty for none.") String section,
      @Says("Empty for none.") String row,
      @Says("What the seat, table, booth or area is called, without its section and row.")
          String seat,
      @Says("What people call the category.") String categoryName,
      @Says("The ticket type's key; empty for none.") String ticketType,
      @Says("What people call it.") String ticketTypeName,
      @Says("Whether it is of a test workspace.") boolean test,
      @Says(
              "The digits of the QR code; absent when the ticket is not valid, and for the role"
                  + " reader.")
          @Nullable String code,
      @Says("The QR code as an SVG path to fill, 37 by 37. Leave 4 white around it.")
          @Nullable String picture,
      @Says("The path of the ticket's own page: whoever has it has the ticket.") String link,
      @Says("The same as a link that works anywhere.") String url) {}

  /** What a ticket says of its show; null and empty for what nobody has told. */
  @Json
  @Answered
  public record TicketShow(
      @Says("Empty for none.") String subtitle,
      @Says(value = "When it begins.", format = "date-time") @Nullable String startsAt,
      @Says(value = "When the doors open.", format = "date-time") @Nullable String doorsAt,
      @Says("In which its times are told.") String timeZone,
      @Says("What the venue is called.") String house,
      @Says("Empty when nobody has told it.") String street,
      @Says("Empty when nobody has told it.") String town) {}

  /** What a scanner needs to check tickets. */
  @Json
  @Answered
  public record PublicTicketKey(
      @Says("How codes are signed.") String algorithm,
      @Says("The key in base64, as X.509 (\"spki\") has it.") String publicKey) {}
}
