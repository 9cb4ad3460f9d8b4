package io.seatkeeper.server.api.tickets;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.DOOR;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PackedAnswer;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowTimes;
import io.seatkeeper.server.api.tickets.DoorDocuments.AskPlaces;
import io.seatkeeper.server.api.tickets.DoorDocuments.DoorEvent;
import io.seatkeeper.server.api.tickets.DoorDocuments.DoorFigures;
import io.seatkeeper.server.api.tickets.DoorDocuments.Entered;
import io.seatkeeper.server.api.tickets.DoorDocuments.EntranceFigures;
import io.seatkeeper.server.api.tickets.DoorDocuments.Heard;
import io.seatkeeper.server.api.tickets.DoorDocuments.House;
import io.seatkeeper.server.api.tickets.DoorDocuments.HouseSection;
import io.seatkeeper.server.api.tickets.DoorDocuments.MadeDoorPass;
import io.seatkeeper.server.api.tickets.DoorDocuments.NewDoorPass;
import io.seatkeeper.server.api.tickets.DoorDocuments.OpenDoor;
import io.seatkeeper.server.api.tickets.DoorDocuments.OpenedDoor;
import io.seatkeeper.server.api.tickets.DoorDocuments.OtherScans;
import io.seatkeeper.server.api.tickets.DoorDocuments.Places;
import io.seatkeeper.server.api.tickets.DoorDocuments.Scans;
import io.seatkeeper.server.api.tickets.DoorDocuments.SendScans;
import io.seatkeeper.server.api.tickets.DoorDocuments.TwiceIn;
import io.seatkeeper.server.auth.DoorPass;
import io.seatkeeper.server.charts.RowNames;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticket.CodePicture;
import io.seatkeeper.server.ticket.DoorCount;
import io.seatkeeper.server.ticket.PhoneScans;
import io.seatkeeper.server.ticket.Scan;
import io.seatkeeper.server.ticket.TicketCode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What the phones at the entrances ask, and what the box office sees of them. */
public final class DoorEndpoints {
  private static final JsonBody<NewDoorPass> NEW = JsonBody.of(NewDoorPass.class);
  private static final JsonBody<OpenDoor> OPEN = JsonBody.of(OpenDoor.class);
  private static final JsonBody<AskPlaces> PLACES = JsonBody.of(AskPlaces.class);
  private static final JsonBody<SendScans> SCANS = JsonBody.of(SendScans.class);
  private static final JsonType<Places> PLACES_ANSWER = Json.type(Places.class);
  private static final Duration SCANS_TAKEN = Duration.ofDays(7);
  private static final Pattern PHONE = Pattern.compile("[0-9a-f]{12}");

  private final TimeSource time;
  private final EventDirectory events;
  private final ShowBook shows;
  private final ScanBook book;
  private final DoorKeys keys;
  private final PlaceLists lists;

  public DoorEndpoints(
      DoorKeys keys,
      EventDirectory events,
      ShowBook shows,
      ScanBook book,
      DoorNames names,
      PlaceBook places,
      TimeSource time) {
    this.time = time;
    this.events = events;
    this.shows = shows;
    this.book = book;
    this.keys = keys;
    this.lists = new PlaceLists(events, names, places, time);
  }

  public List<Route> routes() {
    return List.of(
        Route.ask("/v1/door-passes", Access.SECRET, Endpoint.blocking(this::make))
            .allowing(DOOR, BOX_OFFICE),
        Route.delete(
                "/v1/events/{event}/door-passes", Access.SECRET, Endpoint.blocking(this::endAll))
            .allowing(DOOR, BOX_OFFICE),
        Route.ask("/v1/door", Access.OPEN, Endpoint.blocking(this::open)),
        Route.ask("/v1/door/places", Access.OPEN, Endpoint.blocking(this::places)),
        Route.ask("/v1/door/scans", Access.OPEN, Endpoint.blocking(this::scans)),
        Route.read("/v1/events/{event}/door", Access.SECRET, Endpoint.blocking(this::figures))
            .allowing(READER, DOOR, BOX_OFFICE));
  }

  private Answer make(Exchange exchange) {
    NewDoorPass body = exchange.body(NEW);
    List<ShowTimes> times = new ArrayList<>();
    for (String key : body.events()) {
      KnownEvent event = events.find(Scope.of(exchange), key);
      times.add(ShowTimes.of(shows.of(event.workspace(), event.key()).record()));
    }
    Instant until =
        DoorTimes.end(body.until(), times, time.instant()).truncatedTo(ChronoUnit.SECONDS);
    DoorPass pass = keys.make(exchange.credential(), body.events(), body.entrance().strip(), until);
    // What follows the # stays in the browser: it is in no log.
    String link = "/door#" + pass.text();
    CodePicture picture = CodePicture.of(exchange.origin() + link);
    MadeDoorPass made =
        new MadeDoorPass(
            pass.text(),
            pass.entrance(),
            until.toString(),
            link,
            exchange.origin() + link,
            picture.path(),
            picture.size());
    return Answer.json(201, Json.type(MadeDoorPass.class), made);
  }

  private Answer endAll(Exchange exchange) throws InterruptedException {
    KnownEvent event = events.find(exchange);
    keys.endAll(event);
    return Answer.empty(204);
  }

  private Answer open(Exchange exchange) {
    DoorPass pass = keys.verified(exchange.body(OPEN).pass());
    List<DoorEvent> found = new ArrayList<>();
    for (String key : pass.events()) {
      KnownEvent event = event(pass, key);
      String name =
          event
              .shard()
              .read(
                  view -> {
                    EventView seen = view.event(event.number());
                    return seen == null ? "" : seen.name();
                  });
      String startsAt = shows.of(event.workspace(), key).record().startsAt();
      found.add(new DoorEvent(key, name, TicketCode.eventNumber(key), startsAt));
    }
    byte[] key = keys.ticketKey(pass.workspace()).publicKey().getEncoded();
    OpenedDoor door =
        new OpenedDoor(
            pass.entrance(),
            pass.until().toString(),
            time.millis(),
            Base64.getEncoder().encodeToString(key),
            found);
    return Answer.json(200, Json.type(OpenedDoor.class), door);
  }

  private Answer places(Exchange exchange) {
    AskPlaces body = exchange.body(PLACES);
    KnownEvent event = event(keys.verified(body.pass()), body.event());
    PlaceList list = lists.of(event);
    boolean knowsHouse = body.chartVersion() != null && body.chartVersion() == event.chartVersion();
    Places places =
        new Places(
            list.seconds(),
            list.people(),
            list.ticketTypes(),
            knowsHouse ? null : house(event),
            list.changedSince(body.versions() == null ? List.of() : body.versions()),
            list.namesUntil() == null ? null : list.namesUntil().toString());
    return PackedAnswer.of(exchange, PLACES_ANSWER.toJsonBytes(places));
  }

  private static House house(KnownEvent event) {
    Venue venue = event.venue();
    List<String> labels = new ArrayList<>(venue.objectCount());
    List<String> rows = new ArrayList<>(venue.objectCount());
    List<Integer> sections = new ArrayList<>(venue.objectCount());
    RowNames names = new RowNames(venue);
    for (int object = 0; object < venue.objectCount(); object++) {
      labels.add(RowNames.label(venue.object(object)));
      rows.add(names.rowOf(object));
      sections.add(venue.object(object).section());
    }
    return new House(
        event.chartVersion(),
        labels,
        rows,
        sections,
        venue.sections().stream()
            .map(section -> new HouseSection(RowNames.label(section), section.entrance()))
            .toList());
  }

  private Answer scans(Exchange exchange) throws InterruptedException {
    SendScans body = exchange.body(SCANS);
    DoorPass pass = keys.verified(body.pass(), SCANS_TAKEN);
    KnownEvent event = event(pass, body.event());
    if (!PHONE.matcher(body.phone()).matches()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID, "A phone's name has 12 characters of 0-9 and a-f.")
          .at("/phone")
          .thrown();
    }
    List<Scan> scans = new ArrayList<>(body.scans().size());
    for (String text : body.scans()) {
      Scan scan = Scan.of(text);
      if (scan == null) {
        throw Problem.of(
                ProblemCode.VALUE_INVALID,
                "A scan has 20 characters of base64url, as docs/DOOR.md describes them.")
            .at("/scans/" + scans.size())
            .thrown();
      }
      scans.add(scan);
    }
    int kept =
        book.append(
            event.workspace(), event.key(), body.phone(), pass.entrance(), body.from(), scans);
    List<OtherScans> others = others(event, body);
    return PackedAnswer.of(
        exchange, Json.type(Scans.class).toJsonBytes(new Scans(time.millis(), kept, others)));
  }

  /** What the phone has not heard of the others. */
  private List<OtherScans> others(KnownEvent event, SendScans body) {
    Map<String, Integer> heard = new HashMap<>();
    for (Heard each : body.heard()) {
      heard.put(each.phone(), each.count());
    }
    heard.put(body.phone(), Integer.MAX_VALUE);
    List<OtherScans> others = new ArrayList<>();
    for (PhoneScans phone : book.after(event.workspace(), event.key(), heard)) {
      if (!phone.scans().isEmpty()) {
        List<String> more = phone.scans().stream().map(Scan::text).toList();
        int from = heard.getOrDefault(phone.phone(), 0);
        others.add(new OtherScans(phone.phone(), phone.entrance(), from, more));
      }
    }
    return others;
  }

  private Answer figures(Exchange exchange) {
    KnownEvent event = events.find(exchange);
    PlaceList list = lists.of(event);
    DoorCount count = DoorCount.of(book.of(event.workspace(), event.key()), list.moved());
    List<EntranceFigures> entrances =
        count.entrances().stream()
            .map(
                each ->
                    new EntranceFigures(
                        each.name(),
                        each.phones(),
                        each.in(),
                        each.out(),
                        each.byHand(),
                        each.seconds() == 0 ? null : time(each.seconds())))
            .toList();
    List<TwiceIn> twice =
        count.twice().stream()
            .map(
                each ->
                    new TwiceIn(
                        label(event, each.ticket().object()),
                        entered(each.first()),
                        entered(each.second())))
            .toList();
    int expected = list.people();
    return Answer.json(
        200,
        Json.type(DoorFigures.class),
        new DoorFigures(expected, count.inside(), entrances, twice));
  }

  private static String label(KnownEvent event, int object) {
    Venue venue = event.venue();
    return object < venue.objectCount() ? RowNames.label(venue.object(object)) : "";
  }

  private static Entered entered(DoorCount.Entry entry) {
    return new Entered(entry.entrance(), time(entry.scan().seconds()), entry.scan().unsure());
  }

  private static String time(long seconds) {
    return Instant.ofEpochSecond(seconds).toString();
  }

  private KnownEvent event(DoorPass pass, String key) {
    if (!pass.events().contains(key)) {
      throw Problems.eventUnknown(key).thrown();
    }
    return events.find(Scope.of(pass.workspace()), key);
  }
}
