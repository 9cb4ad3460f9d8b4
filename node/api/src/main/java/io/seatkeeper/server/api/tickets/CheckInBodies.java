package io.seatkeeper.server.api.tickets;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.api.salesrules.SaleRequests;
import io.seatkeeper.server.auth.ScannerTokenSigner;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.ticketing.ticket.Scan;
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
   * Which passes open an event's door, as it is kept.
   *
   * @param series the number that they have; 0 until some were ended
   */
  @Json
  record DoorSeries(int series) {}

  /** A pass for an entrance that somebody wants. */
  @Json
  @ApiDoc
  public record NewDoorPass(
      @ApiDoc(each = "The key of an event whose tickets are scanned there.")
          @FieldLimits(least = 1, most = MAX_EVENTS, each = Requests.KEY)
          List<String> events,
      @ApiDoc(
              "What people call the entrance. When the chart's sections have entrances and one of"
                  + " them has this name, others' tickets are sent there.")
          @FieldLimits(least = 1, most = ENTRANCE)
          String entrance,
      @ApiDoc("When the pass ends, ISO 8601; some hours after the last show when left out.")
          @FieldLimits(least = 1, most = SaleRequests.TIME)
          @Nullable String until) {}

  /** A pass. */
  @Json
  @ResponseSchema
  record MadeDoorPass(
      @ApiDoc("What the door's page shows; it is a secret of the staff.") String pass,
      String entrance,
      @ApiDoc("When it ends.") String until,
      @ApiDoc("The page, on this node.") String link,
      @ApiDoc("The same with the node's address.") String url,
      @ApiDoc("The address as a QR code: its dark squares as an SVG path.") String picture,
      @ApiDoc("How many squares a side of the picture has.") int size) {}

  /** A phone that opens the page. */
  @Json
  @ApiDoc
  public record OpenDoor(
      @ApiDoc("The pass, from the link that the box office shows.")
          @FieldLimits(least = 1, most = ScannerTokenSigner.MAX_CHARACTERS)
          String pass) {}

  /** What a pass opens. */
  @Json
  @ResponseSchema
  record OpenedDoor(
      String entrance,
      @ApiDoc("When the pass ends.") String until,
      @ApiDoc("The node's clock, in Unix milliseconds.") long now,
      @ApiDoc("The public key that checks tickets: ECDSA on P-256, SPKI in base64.")
          String ticketKey,
      List<DoorEvent> events) {}

  /** An event at a door. */
  @Json
  @ResponseSchema
  record DoorEvent(
      @ApiDoc("Its key.") String event,
      String name,
      @ApiDoc("How the codes of its tickets name it.") long number,
      @ApiDoc("When it begins; absent when nobody said.") @Nullable String startsAt) {}

  /** A phone that asks who may come in. */
  @Json
  @ApiDoc
  public record AskPlaces(
      @ApiDoc("The pass.") @FieldLimits(least = 1, most = ScannerTokenSigner.MAX_CHARACTERS)
          String pass,
      @ApiDoc("The event's key.") @FieldLimits(least = 1, most = Requests.KEY) String event,
      @ApiDoc("The chart's version that the phone has; 0 when left out: it has none.")
          @Nullable Integer chartVersion,
      @ApiDoc(each = "The version of a part that the phone has, the first part's first.")
          @FieldLimits(most = CheckInList.PARTS, each = 32)
          @Nullable List<String> versions) {}

  /**
   * Who may come in.
   *
   * @param house null when the phone has it
   */
  @Json
  @ResponseSchema
  record Places(
      @ApiDoc(
              "As of when, in Unix time: an older ticket that is not listed was cancelled, a newer"
                  + " one was sold since.")
          long seconds,
      @ApiDoc("How many may come in.") int people,
      @ApiDoc("Their names.") List<String> ticketTypes,
      @Nullable House house,
      @ApiDoc("Those that have changed. An order's number modulo 64 is the number of its part.")
          List<PlacePart> parts,
      @ApiDoc(
              value = "When phones forget the buyers' names; missing while they are not told.",
              format = "date-time")
          @Nullable String namesUntil) {}

  /** A part of the places, in columns. */
  @Json
  @ResponseSchema
  record PlacePart(
      int part,
      @ApiDoc("To be sent with the next question.") String version,
      @ApiDoc("As tickets name them; the lists have one entry for each line of an order.")
          List<Long> orders,
      @ApiDoc("Places in house.labels.") List<Integer> objects,
      @ApiDoc("How many come in with the line.") List<Integer> people,
      @ApiDoc("Places in ticketTypes; 255 for none.") List<Integer> ticketTypes,
      @ApiDoc(
              "What the buyers are called, empty where nobody knows; missing when nobody is named."
                  + " Told from a day before the show until the night is over.")
          @Nullable List<String> names,
      @ApiDoc(
              "The first ticket's ordinal of each line, the others follow it. Missing when the"
                  + " tickets of an order are simply counted in each object, from 0.")
          @Nullable List<Integer> ordinals,
      @ApiDoc("Tickets whose owners have another place by now; missing for none.")
          @Nullable List<FormerTicket> former) {}

  /** A ticket whose owner has another place. */
  @Json
  @ResponseSchema
  record FormerTicket(
      @ApiDoc("As tickets name it.") long order,
      @ApiDoc("The place in house.labels that the ticket was for.") int object,
      @ApiDoc("As the ticket has it.") int ordinal,
      @ApiDoc("The new place; missing when it is at another event.") @Nullable Integer toObject,
      @ApiDoc("The new ticket's ordinal.") @Nullable Integer toOrdinal,
      @ApiDoc(
              "A ticket of this name that was made since then, in Unix time, is the new place's; 0"
                  + " for none.")
          long reusedSeconds) {}

  /** What people call an event's places. */
  @Json
  @ResponseSchema
  record House(
      int chartVersion,
      @ApiDoc("What people call each object.") List<String> labels,
      @ApiDoc("What people call each object's row; empty for none.") List<String> rows,
      @ApiDoc("Each object's place in sections.") List<Integer> section,
      List<HouseSection> sections) {}

  /** A section, with the entrance that leads there; both may be empty. */
  @Json
  @ResponseSchema
  record HouseSection(
      String name,
      @ApiDoc("Which one leads there; empty when the chart names none.") String entrance) {}

  /** What a phone has noted, and what it has heard of others. */
  @Json
  @ApiDoc
  public record SendScans(
      @ApiDoc("The pass.") @FieldLimits(least = 1, most = ScannerTokenSigner.MAX_CHARACTERS)
          String pass,
      @ApiDoc("The event's key.") @FieldLimits(least = 1, most = Requests.KEY) String event,
      @ApiDoc("The phone's own random name: 12 of 0-9 and a-f.")
          @FieldLimits(least = PHONE, most = PHONE)
          String phone,
      @ApiDoc("How many scans of this event the phone made before these.")
          @FieldLimits(most = 99_999)
          int from,
      @ApiDoc(each = "A scan: 15 bytes in base64url.")
          @FieldLimits(most = MAX_SCANS, each = Scan.CHARACTERS)
          List<String> scans,
      @ApiDoc("What the phone has of others' scans.") @FieldLimits(most = 1000)
          List<Heard> heard) {}

  /** How many scans of a phone somebody has. */
  @Json
  @ApiDoc
  public record Heard(
      @ApiDoc("The other phone.") @FieldLimits(least = PHONE, most = PHONE) String phone,
      @ApiDoc("How many of its scans are known.") @FieldLimits(most = 99_999) int count) {}

  /** What a phone had not heard. */
  @Json
  @ResponseSchema
  record Scans(
      @ApiDoc("The node's clock, in Unix milliseconds.") long now,
      @ApiDoc(
              "How many of the phone's scans are kept, from its first: it sends what comes after"
                  + " them.")
          int kept,
      @ApiDoc("What the phone had not heard.") List<OtherScans> others) {}

  /** Scans of another phone. */
  @Json
  @ResponseSchema
  record OtherScans(
      String phone,
      String entrance,
      @ApiDoc("How many of the other phone's scans come before these.") int from,
      List<String> scans) {}

  /** How the house fills. */
  @Json
  @ResponseSchema
  record DoorFigures(
      @ApiDoc("People who may come in.") int expected,
      @ApiDoc("People who are in.") int inside,
      List<EntranceFigures> entrances,
      @ApiDoc("Tickets with which somebody came in who was in already.") List<TwiceIn> twice) {}

  /** An entrance. */
  @Json
  @ResponseSchema
  record EntranceFigures(
      @ApiDoc("What it is called.") String entrance,
      @ApiDoc("How many phones have scanned there.") int phones,
      @ApiDoc("How often somebody came in.") int in,
      @ApiDoc("How often somebody went out.") int out,
      @ApiDoc("How many came in without a scan, or against a refusal.") int byHand,
      @ApiDoc("When somebody passed last.") @Nullable String lastAt) {}

  /** A ticket with which somebody came in who was in already. */
  @Json
  @ResponseSchema
  record TwiceIn(@ApiDoc("The place.") String label, Entered first, Entered second) {}

  /** When and where somebody came in. */
  @Json
  @ResponseSchema
  record Entered(
      String entrance, String at, @ApiDoc("Whether the phone's clock was wrong.") boolean unsure) {}
}
