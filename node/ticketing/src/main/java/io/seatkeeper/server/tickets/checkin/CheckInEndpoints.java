package io.seatkeeper.server.tickets.checkin;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.DOOR;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.CompressedResponse;
import io.seatkeeper.server.auth.scannercodes.ScannerCode;
import io.seatkeeper.server.auth.scannercodes.ScannerCodeSigner;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.tickets.TicketBodies;
import io.seatkeeper.server.tickets.TicketQrCode;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.AskPlaces;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.DoorEvent;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.DoorFigures;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.Entered;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.EntranceFigures;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.Heard;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.House;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.HouseSection;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.MadeDoorPass;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.NewDoorPass;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.OpenDoor;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.OpenedDoor;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.OtherScans;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.Places;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.Scans;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.SendScans;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.TwiceIn;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The check-in routes for scanners and the box office. */
public final class CheckInEndpoints {
  private static final JsonType<Places> PLACES_JSON = Json.type(Places.class);
  private static final Duration UPLOAD_GRACE = Duration.ofDays(7);
  private static final Pattern PHONE = Pattern.compile("[0-9a-f]{12}");

  private final TimeSource time;
  private final ScannerRevocations revocations;
  private final EventDirectory events;
  private final ScannerEvents scannerEvents;
  private final ScanStore store;
  private final ScannerKeys keys;
  private final CheckInListCache cache;

  public CheckInEndpoints(
      ScannerKeys keys,
      EventDirectory events,
      ScannerEvents scannerEvents,
      ScanStore store,
      CheckInListCache lists,
      TimeSource time,
      ScannerRevocations revocations) {
    this.revocations = revocations;
    this.keys = keys;
    this.events = events;
    this.scannerEvents = scannerEvents;
    this.store = store;
    this.cache = lists;
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.postUnkeyed("/v1/door-passes", WORKSPACE, SECRET)
            .routedTo(
                CellRouting.homeOf(
                    exchange -> exchange.body(NewDoorPass.class).events().subList(0, 1)))
            .allowing(DOOR, BOX_OFFICE)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(NewDoorPass.class)
            .returning(201, MadeDoorPass.class)
            .handle(this::issueToken),
        Route.delete("/v1/events/{event}/door-passes", EVENT, SECRET)
            .allowing(DOOR, BOX_OFFICE)
            .with(ALLOWED_IN_QUARANTINE)
            .returning(204)
            .handle(this::revokeTokens),
        Route.postUnkeyed("/v1/door", WORKSPACE, RouteAccess.OPEN)
            .routedTo(
                CellRouting.homeOf(exchange ->
                    ScannerCodeSigner.parseUnverified(exchange.body(OpenDoor.class).pass())
                        .events()
                        .stream()
                        .limit(1)
                        .toList()))
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(OpenDoor.class)
            .returning(200, OpenedDoor.class)
            .handle(this::startCheckIn),
        Route.postUnkeyed("/v1/door/places", WORKSPACE, RouteAccess.OPEN)
            .routedTo(
                CellRouting.homeOf(exchange -> List.of(exchange.body(AskPlaces.class).event())))
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(AskPlaces.class)
            .returning(200, Places.class)
            .handle(this::readCheckInList),
        Route.postUnkeyed("/v1/door/scans", WORKSPACE, RouteAccess.OPEN)
            .routedTo(
                CellRouting.homeOf(exchange -> List.of(exchange.body(SendScans.class).event())))
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(SendScans.class)
            .returning(200, Scans.class)
            .handle(this::syncScans),
        Route.read("/v1/events/{event}/door", EVENT, SECRET)
            .allowing(READER, DOOR, BOX_OFFICE)
            .returning(200, DoorFigures.class)
            .handle(this::readStatistics));
  }

  private ApiResponse issueToken(Exchange exchange) throws InterruptedException {
    NewDoorPass body = exchange.body(NewDoorPass.class);
    List<Instant> ends = scannerEvents.checkInEnds(exchange.credential(), body.events());
    Instant until =
        ScannerCodeExpiry.compute(body.until(), ends, time.instant())
            .truncatedTo(ChronoUnit.SECONDS);
    ScannerCode scannerCode =
        keys.issueToken(exchange.credential(), body.events(), body.entrance().strip(), until);
    // The URL fragment stays in the browser, so no server logs it.
    String link = "/door#" + scannerCode.text();
    TicketQrCode code = TicketQrCode.of(exchange.origin() + link);
    MadeDoorPass response =
        new MadeDoorPass(
            scannerCode.text(),
            scannerCode.entrance(),
            scannerCode.until().toString(),
            link,
            exchange.origin() + link,
            code.svgPath(),
            code.size());
    return ApiResponse.json(201, response);
  }

  private ApiResponse revokeTokens(Exchange exchange) throws InterruptedException {
    EventMetadata metadata = events.find(exchange);
    revocations.revokeAll(metadata);
    return ApiResponse.empty(204);
  }

  private ApiResponse startCheckIn(Exchange exchange) throws InterruptedException {
    ScannerCode scannerCode = keys.verifyCode(exchange.body(OpenDoor.class).pass());
    List<DoorEvent> doorEvents = scannerEvents.list(scannerCode);
    List<TicketBodies.VerificationKey> ticketKeys = keys.ticketKeys(scannerCode.workspace());
    OpenedDoor door =
        new OpenedDoor(
            scannerCode.entrance(),
            scannerCode.until().toString(),
            time.millis(),
            ticketKeys.getFirst().publicKey(),
            ticketKeys,
            keys.endedTicketKeys(scannerCode.workspace()),
            doorEvents);
    return ApiResponse.json(200, door);
  }

  private ApiResponse readCheckInList(Exchange exchange) throws InterruptedException {
    AskPlaces body = exchange.body(AskPlaces.class);
    EventMetadata metadata = findAuthorisedEvent(keys.verifyCode(body.pass()), body.event());
    CheckInList list = cache.get(metadata);
    boolean hasChart =
        body.chartVersion() != null && body.chartVersion() == metadata.chartVersion();
    Places places =
        new Places(
            list.seconds(),
            list.people(),
            list.ticketTypes(),
            keys.ticketKeys(metadata.workspace()),
            keys.endedTicketKeys(metadata.workspace()),
            hasChart ? null : venueLabels(metadata),
            list.changedParts(body.versions() == null ? List.of() : body.versions()),
            list.namesUntil() == null ? null : list.namesUntil().toString());
    return CompressedResponse.of(exchange, PLACES_JSON.toJsonBytes(places));
  }

  private static House venueLabels(EventMetadata metadata) {
    Venue venue = metadata.venue();
    List<String> labels = new ArrayList<>(venue.objectCount());
    List<String> rows = new ArrayList<>(venue.objectCount());
    List<Integer> sections = new ArrayList<>(venue.objectCount());
    SeatLabelRowSplitter names = new SeatLabelRowSplitter(venue);
    for (int object = 0; object < venue.objectCount(); object++) {
      labels.add(SeatLabelRowSplitter.displayedLabel(venue.object(object)));
      rows.add(names.rowOf(object));
      sections.add(venue.object(object).section());
    }
    return new House(
        metadata.chartVersion(),
        labels,
        rows,
        sections,
        venue.sections().stream()
            .map(section ->
                new HouseSection(SeatLabelRowSplitter.displayedLabel(section), section.entrance()))
            .toList());
  }

  private ApiResponse syncScans(Exchange exchange) throws InterruptedException {
    SendScans body = exchange.body(SendScans.class);
    ScannerCode scannerCode = keys.verifyCode(body.pass(), UPLOAD_GRACE);
    EventMetadata metadata = findAuthorisedEvent(scannerCode, body.event());
    if (!PHONE.matcher(body.phone()).matches()) {
      throw Problems.invalidValue("/phone", "The phone id must be 12 characters of 0-9 and a-f.");
    }
    List<Scan> scans = new ArrayList<>(body.scans().size());
    for (String text : body.scans()) {
      Scan scan = Scan.parse(text);
      if (scan == null) {
        throw Problems.invalidValue(
            "/scans/" + scans.size(),
            "A scan must be 20 characters of base64url, as described in"
                + " docs/developers/orders.md.");
      }
      scans.add(scan);
    }
    int keptCount =
        store.append(
            metadata.workspace(),
            metadata.key(),
            body.phone(),
            scannerCode.entrance(),
            body.from(),
            scans);
    List<OtherScans> others = scansOfOtherScanners(metadata, body);
    return CompressedResponse.of(
        exchange, Json.type(Scans.class).toJsonBytes(new Scans(time.millis(), keptCount, others)));
  }

  private List<OtherScans> scansOfOtherScanners(EventMetadata metadata, SendScans body) {
    Map<String, Integer> knownCounts = new HashMap<>();
    for (Heard phoneCount : body.heard()) {
      knownCounts.put(phoneCount.phone(), phoneCount.count());
    }
    knownCounts.put(body.phone(), Integer.MAX_VALUE);
    List<OtherScans> others = new ArrayList<>();
    for (PhoneScans phone : store.scansAfter(metadata.workspace(), metadata.key(), knownCounts)) {
      if (!phone.scans().isEmpty()) {
        List<String> newScans = phone.scans().stream().map(Scan::toBase64).toList();
        int from = knownCounts.getOrDefault(phone.phone(), 0);
        others.add(new OtherScans(phone.phone(), phone.entrance(), from, newScans));
      }
    }
    return others;
  }

  private ApiResponse readStatistics(Exchange exchange) {
    EventMetadata metadata = events.find(exchange);
    CheckInList list = cache.get(metadata);
    CheckInTally tally =
        CheckInTally.of(store.scansOf(metadata.workspace(), metadata.key()), list.moved());
    List<EntranceFigures> entrances =
        tally.entrances().stream()
            .map(entrance ->
                new EntranceFigures(
                    entrance.name(),
                    entrance.phones(),
                    entrance.in(),
                    entrance.out(),
                    entrance.byHand(),
                    entrance.seconds() == 0 ? null : formatTime(entrance.seconds())))
            .toList();
    List<TwiceIn> duplicates =
        tally.duplicates().stream()
            .map(duplicate ->
                new TwiceIn(
                    objectLabel(metadata, duplicate.ticket().object()),
                    toEntryBody(duplicate.first()),
                    toEntryBody(duplicate.second())))
            .toList();
    int expected = list.people();
    return ApiResponse.json(200, new DoorFigures(expected, tally.inside(), entrances, duplicates));
  }

  private static String objectLabel(EventMetadata metadata, int object) {
    Venue venue = metadata.venue();
    return object < venue.objectCount()
        ? SeatLabelRowSplitter.displayedLabel(venue.object(object))
        : "";
  }

  private static Entered toEntryBody(CheckInTally.Entry entry) {
    return new Entered(
        entry.entrance(), formatTime(entry.scan().seconds()), entry.scan().clockSuspect());
  }

  private static String formatTime(long seconds) {
    return Instant.ofEpochSecond(seconds).toString();
  }

  private EventMetadata findAuthorisedEvent(ScannerCode scannerCode, String key) {
    if (!scannerCode.events().contains(key)) {
      throw Problems.eventUnknown(key).toException();
    }
    return events.find(WorkspaceScope.of(scannerCode.workspace()), key);
  }
}
