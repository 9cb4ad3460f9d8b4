package io.seatkeeper.server.api.tickets;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.ask.Requests;
import io.seatkeeper.server.api.terms.SaleRequests;
import io.seatkeeper.server.auth.DoorPasses;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import io.seatkeeper.server.ticket.Scan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the page of an entrance asks and is told, and the box office of it. */
public final class DoorDocuments {
  static final int MOST_EVENTS = 10;
  static final int MOST_SCANS = 1000;
  static final int ENTRANCE = 40;
  static final int PHONE = 12;

  private DoorDocuments() {}

  /**
   * Which passes open an event's door, as it is kept.
   *
   * @param series the number that they have; 0 until some were ended
   */
  @Json
  record DoorSeries(int series) {}

  /** A pass for an entrance that somebody wants. */
  @Json
  @Says
  public record NewDoorPass(
      @Says(each = "The key of an event whose tickets are scanned there.")
          @Bounds(least = 1, most = MOST_EVENTS, each = Requests.KEY)
          List<String> events,
      @Says(
              "What people call the entrance. When the chart's sections have entrances and one of"
                  + " them has this name, others' tickets are sent there.")
          @Bounds(least = 1, most = ENTRANCE)
          String entrance,
      @Says("When the pass ends, ISO 8601; some hours after the last show when left out.")
          @Bounds(least = 1, most = SaleRequests.TIME)
          @Nullable String until) {}

  /** A pass. */
  @Json
  @Answered
  record MadeDoorPass(
      @Says("What the door's page shows; it is a secret of the staff.") String pass,
      String entrance,
      @Says("When it ends.") String until,
      @Says("The page, on this node.") String link,
      @Says("The same with the node's address.") String url,
      @Says("The address as a QR code: its dark squares as an SVG path.") String picture,
      @Says("How many squares a side of the picture has.") int size) {}

  /** A phone that opens the page. */
  @Json
  @Says
  public record OpenDoor(
      @Says("The pass, from the link that the box office shows.")
          @Bounds(least = 1, most = DoorPasses.MOST_CHARACTERS)
          String pass) {}

  /** What a pass opens. */
  @Json
  @Answered
  record OpenedDoor(
      String entrance,
      @Says("When the pass ends.") String until,
      @Says("The node's clock, in Unix milliseconds.") long now,
      @Says("The public key that checks tickets: ECDSA on P-256, SPKI in base64.") String ticketKey,
      List<DoorEvent> events) {}

  /** An event at a door. */
  @Json
  @Answered
  record DoorEvent(
      @Says("Its key.") String event,
      String name,
      @Says("How the codes of its tickets name it.") long number,
      @Says("When it begins; absent when nobody said.") @Nullable String startsAt) {}

  /** A phone that asks who may come in. */
  @Json
  @Says
  public record AskPlaces(
      @Says("The pass.") @Bounds(least = 1, most = DoorPasses.MOST_CHARACTERS) String pass,
      @Says("The event's key.") @Bounds(least = 1, most = Requests.KEY) String event,
      @Says("The chart's version that the phone has; 0 when left out: it has none.")
          @Nullable Integer chartVersion,
      @Says(each = "The version of a part that the phone has, the first part's first.")
          @Bounds(most = PlaceList.PARTS, each = 32)
          @Nullable List<String> versions) {}

  /**
   * Who may come in.
   *
   * @param house null when the phone has it
   */
  @Json
  @Answered
  record Places(
      @Says(
              "As of when, in Unix time: an older ticket that is not listed was cancelled, a newer"
                  + " one was sold since.")
          long seconds,
      @Says("How many may come in.") int people,
      @Says("Their names.") List<String> ticketTypes,
      @Nullable House house,
      @Says("Those that have changed. An order's number modulo 64 is the number of its part.")
          List<PlacePart> parts,
      @Says(
              value = "When phones forget the buyers' names; missing while they are not told.",
              format = "date-time")
          @Nullable String namesUntil) {}

  /** A part of the places, in columns. */
  @Json
  @Answered
  record PlacePart(
      int part,
      @Says("To be sent with the next question.") String version,
      @Says("As tickets name them; the lists have one entry for each line of an order.")
          List<Long> orders,
      @Says("Places in house.labels.") List<Integer> objects,
      @Says("How many come in with the line.") List<Integer> people,
      @Says("Places in ticketTypes; 255 for none.") List<Integer> ticketTypes,
      @Says(
              "What the buyers are called, empty where nobody knows; missing when nobody is named."
                  + " Told from a day before the show until the night is over.")
          @Nullable List<String> names,
      @Says(
              "The first ticket's ordinal of each line, the others follow it. Missing when the"
                  + " tickets of an order are simply counted in each object, from 0.")
          @Nullable List<Integer> ordinals,
      @Says("Tickets whose owners have another place by now; missing for none.")
          @Nullable List<FormerTicket> former) {}

  /** A ticket whose owner has another place. */
  @Json
  @Answered
  record FormerTicket(
      @Says("As tickets name it.") long order,
      @Says("The place in house.labels that the ticket was for.") int object,
      @Says("As the ticket has it.") int ordinal,
      @Says("The new place; missing when it is at another event.") @Nullable Integer toObject,
      @Says("The new ticket's ordinal.") @Nullable Integer toOrdinal,
      @Says(
              "A ticket of this name that was made since then, in Unix time, is the new place's; 0"
                  + " for none.")
          long reusedSeconds) {}

  /** What people call an event's places. */
  @Json
  @Answered
  record House(
      int chartVersion,
      @Says("What people call each object.") List<String> labels,
      @Says("What people call each object's row; empty for none.") List<String> rows,
      @Says("Each object's place in sections.") List<Integer> section,
      List<HouseSection> sections) {}

  /** A section, with the entrance that leads there; both may be empty. */
  @Json
  @Answered
  record HouseSection(
      String name,
      @Says("Which one leads there; empty when the chart names none.") String entrance) {}

  /** What a phone has noted, and what it has heard of others. */
  @Json
  @Says
  public record SendScans(
      @Says("The pass.") @Bounds(least = 1, most = DoorPasses.MOST_CHARACTERS) String pass,
      @Says("The event's key.") @Bounds(least = 1, most = Requests.KEY) String event,
      @Says("The phone's own random name: 12 of 0-9 and a-f.") @Bounds(least = PHONE, most = PHONE)
          String phone,
      @Says("How many scans of this event the phone made before these.") @Bounds(most = 99_999)
          int from,
      @Says(each = "A scan: 15 bytes in base64url.")
          @Bounds(most = MOST_SCANS, each = Scan.CHARACTERS)
          List<String> scans,
      @Says("What the phone has of others' scans.") @Bounds(most = 1000) List<Heard> heard) {}

  /** How many scans of a phone somebody has. */
  @Json
  @Says
  public record Heard(
      @Says("The other phone.") @Bounds(least = PHONE, most = PHONE) String phone,
      @Says("How many of its scans are known.") @Bounds(most = 99_999) int count) {}

  /** What a phone had not heard. */
  @Json
  @Answered
  record Scans(
      @Says("The node's clock, in Unix milliseconds.") long now,
      @Says(
              "How many of the phone's scans are kept, from its first: it sends what comes after"
                  + " them.")
          int kept,
      @Says("What the phone had not heard.") List<OtherScans> others) {}

  /** Scans of another phone. */
  @Json
  @Answered
  record OtherScans(
      String phone,
      String entrance,
      @Says("How many of the other phone's scans come before these.") int from,
      List<String> scans) {}

  /** How the house fills. */
  @Json
  @Answered
  record DoorFigures(
      @Says("People who may come in.") int expected,
      @Says("People who are in.") int inside,
      List<EntranceFigures> entrances,
      @Says("Tickets with which somebody came in who was in already.") List<TwiceIn> twice) {}

  /** An entrance. */
  @Json
  @Answered
  record EntranceFigures(
      @Says("What it is called.") String entrance,
      @Says("How many phones have scanned there.") int phones,
      @Says("How often somebody came in.") int in,
      @Says("How often somebody went out.") int out,
      @Says("How many came in without a scan, or against a refusal.") int byHand,
      @Says("When somebody passed last.") @Nullable String lastAt) {}

  /** A ticket with which somebody came in who was in already. */
  @Json
  @Answered
  record TwiceIn(@Says("The place.") String label, Entered first, Entered second) {}

  /** When and where somebody came in. */
  @Json
  @Answered
  record Entered(
      String entrance, String at, @Says("Whether the phone's clock was wrong.") boolean unsure) {}
}
