package io.seatkeeper.server.tickets;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.translations.TicketTexts;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for tickets. */
public final class TicketBodies {
  private TicketBodies() {}

  /**
   * The tickets of an order, or of a booking that a shop's server made under its own identifier.
   */
  @Json
  @ResponseSchema
  public record Tickets(
      @ApiDoc("The order's reference, or the identifier under which your server booked.")
          String order,
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The event's display name.") String eventName,
      @ApiDoc(
              "`unpaid`: tickets will be issued once the payment arrives. `cancelled`: nothing is"
                  + " booked any more.")
          TicketsState state,
      @ApiDoc("One ticket per person.") List<Ticket> tickets,
      @ApiDoc(
              "Gives its holder access to all these tickets; absent if the request used the key of"
                  + " a single ticket.")
          @Nullable String key,
      @ApiDoc("The path of the page with all the tickets, including the key.")
          @Nullable String link,
      @ApiDoc("The same link as an absolute URL.") @Nullable String url,
      @ApiDoc("Send this as `after` to get the next page; absent on the last page.")
          @Nullable String next,
      @ApiDoc("The organiser's name; absent if not set.") @Nullable String house,
      @ApiDoc("The picture name of the organiser's logo.") @Nullable String logo,
      @ApiDoc("The number of tickets that were transferred, and are not listed; absent for none.")
          @Nullable Integer transferred,
      @ApiDoc("The number of tickets that were resold; absent for none.")
          @Nullable Integer resold) {}

  /** One person's ticket. Missing texts are empty. */
  @Json
  @ResponseSchema(schemaName = "AdmissionTicket")
  public record Ticket(
      @ApiDoc("Identifies the ticket within its event and order.") String ticket,
      @ApiDoc("The order's reference and a sequence number. It never changes.") String number,
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The event's display name.") String eventName,
      TicketShow show,
      @ApiDoc("The object's label.") String label,
      @ApiDoc("The kind of object.") @FieldLimits(allowed = {"seat", "table", "booth", "area"})
          String kind,
      @ApiDoc("The entrance to use; empty for none.") String entrance,
      @ApiDoc("The section's display name; empty for none.") String section,
      @ApiDoc("Empty for none.") String row,
      @ApiDoc("The name of the seat, table, booth or area, without its section and row.")
          String seat,
      @ApiDoc("The category's display name.") String categoryName,
      @ApiDoc("The ticket type's key; empty for none.") String ticketType,
      @ApiDoc("The ticket type's display name.") String ticketTypeName,
      @ApiDoc("Whether the ticket is from a test workspace.") boolean test,
      @ApiDoc(
              "The digits of the QR code; absent when the ticket is not valid, and for the role"
                  + " reader.")
          @Nullable String code,
      @ApiDoc(
              "The QR code as an SVG path to fill, 37 by 37 units. Leave a white border of 4"
                  + " units.")
          @Nullable String picture,
      @ApiDoc("The path of the ticket's own page. Anyone who has it can use the ticket.")
          String link,
      @ApiDoc("The same link as an absolute URL.") String url,
      @Nullable TicketPrice price,
      @Nullable TicketResale resale,
      @ApiDoc("Marks a wheelchair space or a companion seat; absent for other places.")
          @FieldLimits(allowed = {"wheelchair", "companion"})
          @Nullable String accessibility) {}

  /** The state of a ticket's return or transfer. */
  @Json
  @ResponseSchema("Absent if the ticket cannot be returned or transferred, and has not been.")
  public record TicketResale(
      @ApiDoc(
              "`offered` for return, `sent` to a recipient who has not accepted yet, `received` by"
                  + " a transfer, or void because it was `transferred` or `resold`.")
          ResaleStatus status,
      @ApiDoc("Whether the event takes returns now, and the caller may offer this ticket.")
          boolean returnable,
      @ApiDoc("Whether the event allows transfers, and the caller may send this ticket.")
          boolean transferable,
      @ApiDoc(
              "The refund if the ticket is resold, in minor units; only where it is or can be"
                  + " offered.")
          @Nullable Long refund) {}

  /** A ticket as the box office sees it. */
  @Json
  @ResponseSchema
  public record TicketHolder(
      @ApiDoc("Identifies the ticket within its event and order.") String ticket,
      @ApiDoc("The ticket's permanent number.") String number,
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The object's label.") String label,
      TicketResale resale,
      @ApiDoc("The name of the recipient who holds it; empty for the buyer, and if unknown.")
          String name,
      @ApiDoc("That recipient's email address; empty for the buyer, and once erased.") String mail,
      @ApiDoc("The address that is invited to accept it; empty for none.") String invited,
      @ApiDoc("The ticket type's key; empty for a free event.") @Nullable String ticketType,
      @ApiDoc(value = "When its holder accepted it; absent for the buyer.", format = "date-time")
          @Nullable String transferredAt,
      @ApiDoc("Its scans, oldest first, except those that were undone.")
          @Nullable List<TicketScan> scans,
      @ApiDoc("Its price without the booking fee, in minor units.") @Nullable Long price,
      @ApiDoc("Its booking fee, in minor units.") @Nullable Long fee) {}

  @Json
  @ResponseSchema
  public record TicketScan(
      @ApiDoc(value = "The time of the scan.", format = "date-time") String at,
      @ApiDoc("The entrance.") String entrance,
      @ApiDoc("True if the holder entered, false if they left.") boolean entered) {}

  /** All tickets of an order. */
  @Json
  @ResponseSchema
  public record TicketHolderList(
      @ApiDoc("The valid tickets, transferred ones included, then the resold ones.")
          List<TicketHolder> items,
      @ApiDoc("The tickets that were taken back, or cancelled with the order.")
          @Nullable List<TicketHolder> cancelled,
      @ApiDoc(
              "The numbers of the valid tickets, in the order in which a correction returns equal"
                  + " ones. Absent while a correction cannot name tickets.")
          @Nullable List<String> returnOrder) {}

  @Json
  @ResponseSchema(
      "The ticket's price with its booking fee; absent if it was free or booked without an order.")
  public record TicketPrice(
      @ApiDoc("In minor units.") long amount,
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits) {}

  /** An event's details on a ticket. Missing values are null or empty. */
  @Json
  @ResponseSchema
  public record TicketShow(
      @ApiDoc("Empty for none.") String subtitle,
      @ApiDoc(value = "When the event starts.", format = "date-time") @Nullable String startsAt,
      @ApiDoc(value = "When an event of several days ends; otherwise absent.", format = "date-time")
          @Nullable String endsAt,
      @ApiDoc(value = "When the doors open.", format = "date-time") @Nullable String doorsAt,
      @ApiDoc("The time zone in which the event's times are shown.") String timeZone,
      @ApiDoc("The venue's name.") String house,
      @ApiDoc("Empty if not set.") String street,
      @ApiDoc("Empty if not set.") String town,
      @ApiDoc("The minimum age; absent for none.") @Nullable Integer ageLimit,
      @ApiDoc("The picture name of the event's poster; absent for none.")
          @Nullable String picture) {

    /** The start, and the end too if the event lasts several days. Null without a date. */
    public @Nullable String formatTimes(TicketTexts texts) {
      if (startsAt == null) {
        return null;
      }
      Instant ends = endsAt == null ? null : Instant.parse(endsAt);
      return texts.formatTimes(Instant.parse(startsAt), ends, ZoneId.of(timeZone));
    }
  }

  @Json
  @ResponseSchema
  public record PublicTicketKey(
      @ApiDoc("The signature algorithm of ticket codes.") String algorithm,
      @ApiDoc("The key of new tickets, in X.509 (\"spki\") format, in base64.") String publicKey,
      @ApiDoc("All keys whose tickets are valid. A rotation adds one.")
          List<VerificationKey> keys) {}

  @Json
  @ResponseSchema
  public record VerificationKey(
      @ApiDoc("The key in X.509 (\"spki\") format, in base64.") String publicKey,
      @ApiDoc("Whether it has a successor. Admit its tickets only if they are on the list.")
          boolean retired) {}

  @ApiEnum
  public enum TicketsState {
    VALID,
    UNPAID,
    CANCELLED
  }

  @ApiEnum
  public enum ResaleStatus {
    NONE,
    OFFERED,
    SENT,
    RECEIVED,
    TRANSFERRED,
    RESOLD
  }
}
