package io.seatkeeper.server.tickets.checkin;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.auth.scannercodes.ScannerCodeSigner;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.tickets.TicketBodies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of check-in. */
public final class CheckInBodies {
  static final int MAX_EVENTS = 10;
  static final int MAX_SCANS = 1000;
  static final int ENTRANCE = 40;
  static final int PHONE = 12;

  private CheckInBodies() {}

  /**
   * The generation of an event's valid scanner codes.
   *
   * @param series 0 until the first revocation
   */
  @Json
  record DoorSeries(int series) {}

  /** A request for a scanner code. */
  @Json
  @ApiDoc
  public record NewDoorPass(
      @ApiDoc(itemDescription = "The key of an event whose tickets are scanned at this entrance.")
          @FieldLimits(min = 1, max = MAX_EVENTS, maxItemLength = CommonRequests.MAX_KEY)
          List<String> events,
      @ApiDoc(
              "The entrance's name. If it matches an entrance of the chart's sections, tickets for"
                  + " other entrances are redirected to theirs.")
          @FieldLimits(min = 1, max = ENTRANCE)
          String entrance,
      @ApiDoc(
              "When the scanner token expires, in ISO 8601; defaults to some hours after the last"
                  + " event.")
          @FieldLimits(min = 1, max = ApiTimes.MAX_TIME)
          @Nullable String until) {}

  /** An issued scanner code. */
  @Json
  @ResponseSchema
  record MadeDoorPass(
      @ApiDoc("The scanner token that the check-in page sends. Share it only with staff.")
          String pass,
      String entrance,
      @ApiDoc("When the scanner token expires.") String until,
      @ApiDoc("The path of the check-in page on this node.") String link,
      @ApiDoc("The same link, including the node's address.") String url,
      @ApiDoc("The URL as a QR code: its dark modules as an SVG path.") String picture,
      @ApiDoc("The QR code's modules per side.") int size) {}

  /** A scanner's request to start check-in. */
  @Json
  @ApiDoc
  public record OpenDoor(
      @ApiDoc("The scanner token, from the link shown in the box office.")
          @FieldLimits(min = 1, max = ScannerCodeSigner.MAX_CHARACTERS)
          String pass) {}

  /** The entrance and events of a scanner code. */
  @Json
  @ResponseSchema
  record OpenedDoor(
      String entrance,
      @ApiDoc("When the scanner token expires.") String until,
      @ApiDoc("The node's clock, in Unix milliseconds.") long now,
      @ApiDoc("The public key that verifies new tickets: ECDSA on P-256, SPKI in base64.")
          String ticketKey,
      @ApiDoc("All keys whose tickets are valid.") List<TicketBodies.VerificationKey> ticketKeys,
      @ApiDoc("Ended keys, SPKI in base64. Never admit their tickets, which were replaced.")
          List<String> endedTicketKeys,
      List<DoorEvent> events) {}

  /** An event that a scanner code covers. */
  @Json
  @ResponseSchema
  record DoorEvent(
      @ApiDoc("The event's key.") String event,
      String name,
      @ApiDoc("The number that identifies the event in its tickets' barcodes.") long number,
      @ApiDoc("The start time; absent if not set.") @Nullable String startsAt) {}

  /** A scanner's request for the check-in list. */
  @Json
  @ApiDoc
  public record AskPlaces(
      @ApiDoc("The scanner token.") @FieldLimits(min = 1, max = ScannerCodeSigner.MAX_CHARACTERS)
          String pass,
      @ApiDoc("The event's key.") @FieldLimits(min = 1, max = CommonRequests.MAX_KEY) String event,
      @ApiDoc("The chart version that the scanner has; defaults to 0, meaning none.")
          @Nullable Integer chartVersion,
      @ApiDoc(itemDescription = "The scanner's version of a part, in part order.")
          @FieldLimits(max = CheckInList.PARTS, maxItemLength = 32)
          @Nullable List<String> versions) {}

  /**
   * The check-in list.
   *
   * @param house null if the scanner already has this chart version
   */
  @Json
  @ResponseSchema
  record Places(
      @ApiDoc(
              "The time of this list, in Unix time. An unlisted ticket is cancelled if it is older,"
                  + " and was sold since if it is newer.")
          long seconds,
      @ApiDoc("The number of people who may be admitted.") int people,
      @ApiDoc("The names of the ticket types.") List<String> ticketTypes,
      @ApiDoc("All keys whose tickets are valid.") List<TicketBodies.VerificationKey> ticketKeys,
      @ApiDoc("Ended keys, SPKI in base64. Never admit their tickets, which were replaced.")
          List<String> endedTicketKeys,
      @Nullable House house,
      @ApiDoc("The parts that have changed. An order's part is its number modulo 64.")
          List<PlacePart> parts,
      @ApiDoc(
              value =
                  "When scanners must erase the buyers' names; absent while names are not"
                      + " provided.",
              format = "date-time")
          @Nullable String namesUntil) {}

  /** A part of the places, in columns. */
  @Json
  @ResponseSchema
  record PlacePart(
      int part,
      @ApiDoc("Send it with the next request.") String version,
      @ApiDoc("Order numbers as they appear in tickets. Each list has one entry per order line.")
          List<Long> orders,
      @ApiDoc("Indexes into house.labels.") List<Integer> objects,
      @ApiDoc("The number of people that each order line admits.") List<Integer> people,
      @ApiDoc("Indexes into ticketTypes; 255 for none.") List<Integer> ticketTypes,
      @ApiDoc(
              "The holders' names, empty where unknown; absent if"
                  + " there are none. Provided from a day before the event until the end of that"
                  + " night.")
          @Nullable List<String> names,
      @ApiDoc(
              "The ordinal of each order line's first ticket; the rest are consecutive. Absent if"
                  + " an order's tickets are simply numbered from 0 within each object.")
          @Nullable List<Integer> ordinals,
      @ApiDoc("Tickets whose holders have since moved to another place; absent if there are none.")
          @Nullable List<FormerTicket> former,
      @ApiDoc("Barcodes from another system; absent if there are none.")
          @Nullable List<ImportedBarcode> barcodes,
      @ApiDoc(
              "Who holds each line: 0 for the buyer, and from 1 for an order's recipients. Absent"
                  + " if buyers hold all.")
          @Nullable List<Integer> holders,
      @ApiDoc("Tickets that are void because they were resold; absent if there are none.")
          @Nullable List<ResoldTicket> resold,
      @ApiDoc("Orders whose earlier codes are withdrawn; absent if there are none.")
          @Nullable List<ReissuedOrder> reissued) {}

  /** An order whose buyer has new codes. */
  @Json
  @ResponseSchema
  record ReissuedOrder(
      @ApiDoc("The order number as it appears in tickets.") long order,
      @ApiDoc("Reject a code with an earlier Unix time, unless its holder is a recipient.")
          long seconds) {}

  /** A ticket whose place somebody else has bought. */
  @Json
  @ResponseSchema
  record ResoldTicket(
      @ApiDoc("The order number as it appears in tickets.") long order,
      @ApiDoc("The ticket's place, as an index into house.labels.") int object,
      @ApiDoc("The ticket's ordinal.") int ordinal) {}

  /** A barcode that stands for a ticket. */
  @Json
  @ResponseSchema
  record ImportedBarcode(
      @ApiDoc(
              "The first 8 bytes of the SHA-256 of the barcode in upper case, in hexadecimal. A"
                  + " barcode for several people has several entries.")
          String hash,
      @ApiDoc("The order number as it appears in tickets.") long order,
      @ApiDoc("The ticket's place, as an index into house.labels.") int object,
      @ApiDoc("The ticket's ordinal.") int ordinal) {}

  /** A ticket whose owner has another place. */
  @Json
  @ResponseSchema
  record FormerTicket(
      @ApiDoc("The order number as it appears in tickets.") long order,
      @ApiDoc("The ticket's original place, as an index into house.labels.") int object,
      @ApiDoc("The ordinal in the ticket.") int ordinal,
      @ApiDoc("The new place; absent if it is at another event.") @Nullable Integer toObject,
      @ApiDoc("The new ticket's ordinal.") @Nullable Integer toOrdinal,
      @ApiDoc(
              "A ticket with the same identity issued since this Unix time is for the new place; 0"
                  + " for none.")
          long reusedSeconds,
      @ApiDoc("True if the ticket was transferred to another person; otherwise absent.")
          @Nullable Boolean transferred) {}

  /** The display names of an event's places. */
  @Json
  @ResponseSchema
  record House(
      int chartVersion,
      @ApiDoc("The display label of each object.") List<String> labels,
      @ApiDoc("The display name of each object's row; empty for none.") List<String> rows,
      @ApiDoc("Each object's index into sections.") List<Integer> section,
      List<HouseSection> sections) {}

  /** A section, with the entrance that leads there; both may be empty. */
  @Json
  @ResponseSchema
  record HouseSection(
      String name,
      @ApiDoc("The section's entrance; empty if the chart defines none.") String entrance) {}

  /** A scanner's new scans, and its position in the other scanners' scans. */
  @Json
  @ApiDoc
  public record SendScans(
      @ApiDoc("The scanner token.") @FieldLimits(min = 1, max = ScannerCodeSigner.MAX_CHARACTERS)
          String pass,
      @ApiDoc("The event's key.") @FieldLimits(min = 1, max = CommonRequests.MAX_KEY) String event,
      @ApiDoc("The scanner's own random id: 12 characters of 0-9 and a-f.")
          @FieldLimits(min = PHONE, max = PHONE)
          String phone,
      @ApiDoc("The number of scans that the scanner made for this event before these.")
          @FieldLimits(max = 99_999)
          int from,
      @ApiDoc(itemDescription = "A scan: 15 bytes in base64url.")
          @FieldLimits(max = MAX_SCANS, maxItemLength = Scan.CHARACTERS)
          List<String> scans,
      @ApiDoc("How many of the other scanners' scans this scanner already has.")
          @FieldLimits(max = 1000)
          List<Heard> heard) {}

  /** The number of known scans of another scanner. */
  @Json
  @ApiDoc
  public record Heard(
      @ApiDoc("The other scanner.") @FieldLimits(min = PHONE, max = PHONE) String phone,
      @ApiDoc("How many of its scans are known.") @FieldLimits(max = 99_999) int count) {}

  /** The response to a scanner's upload. */
  @Json
  @ResponseSchema
  record Scans(
      @ApiDoc("The node's clock, in Unix milliseconds.") long now,
      @ApiDoc(
              "The number of this scanner's scans that are stored, counting from its first. It"
                  + " should send the rest.")
          int kept,
      @ApiDoc("Other scanners' scans that this scanner did not have yet.")
          List<OtherScans> others) {}

  @Json
  @ResponseSchema
  record OtherScans(
      String phone,
      String entrance,
      @ApiDoc("The number of the other scanner's scans that precede these.") int from,
      List<String> scans) {}

  /** An event's check-in statistics. */
  @Json
  @ResponseSchema
  record DoorFigures(
      @ApiDoc("People who may be admitted.") int expected,
      @ApiDoc("People who are inside.") int inside,
      List<EntranceFigures> entrances,
      @ApiDoc("Tickets used to enter while their holder was already inside.")
          List<TwiceIn> twice) {}

  @Json
  @ResponseSchema
  record EntranceFigures(
      @ApiDoc("The entrance's name.") String entrance,
      @ApiDoc("The number of scanners used there.") int phones,
      @ApiDoc("The number of entries.") int in,
      @ApiDoc("The number of exits.") int out,
      @ApiDoc("People admitted without a scan, or despite a rejection.") int byHand,
      @ApiDoc("The time of the last entry or exit.") @Nullable String lastAt) {}

  /** A duplicate entry with one ticket. */
  @Json
  @ResponseSchema
  record TwiceIn(
      @ApiDoc("The seat or standing area.") String label, Entered first, Entered second) {}

  @Json
  @ResponseSchema
  record Entered(
      String entrance,
      String at,
      @ApiDoc("Whether the scanner's clock was wrong.") boolean unsure) {}
}
