package io.seatkeeper.server.api.events;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperEndpoint;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.shows.CallOffBook;
import io.seatkeeper.server.api.shows.CallOffDocuments.CalledOff;
import io.seatkeeper.server.api.shows.PictureBook;
import io.seatkeeper.server.api.shows.ProfileBook;
import io.seatkeeper.server.api.shows.ShowBoard;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowRequests.Copied;
import io.seatkeeper.server.api.shows.ShowRequests.Copies;
import io.seatkeeper.server.api.shows.ShowRequests.FurtherDate;
import io.seatkeeper.server.api.shows.ShowRequests.KeptShow;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import io.seatkeeper.server.api.shows.ShowTimes;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.shows.VenueZone;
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
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.text.TypedAddress;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What people read of shows, and further dates of them. */
public final class ShowEndpoints {
  private static final JsonBody<Copies> COPIES = JsonBody.of(Copies.class);

  private final TimeSource time;
  private final EventDirectory events;
  private final ShowBook book;
  private final CallOffBook calledOff;
  private final PictureBook pictures;
  private final ProfileBook profiles;
  private final ShowBoard board;
  private final EventCopier copier;

  ShowEndpoints(EventDirectory events, ShowsPart shows, EventCopier copier, TimeSource time) {
    this.time = time;
    this.events = events;
    this.book = shows.book;
    this.calledOff = shows.calledOff;
    this.pictures = shows.pictures;
    this.profiles = shows.profiles;
    this.board = shows.board;
    this.copier = copier;
  }

  public List<Route> routes() {
    List<Route> routes =
        new ArrayList<>(
            new PaperEndpoint<>(events, book.papers(), Show.class, this::checked, this::shown, time)
                .routes("/v1/events/{event}/show", Access.OPEN));
    routes.add(
        Route.change(
            HttpMethod.POST,
            "/v1/events/{event}/copies",
            Access.SECRET,
            Endpoint.blocking(this::copy)));
    return routes;
  }

  private Show checked(KnownEvent event, Show typed) {
    ShowTimes.of(typed);
    check(typed);
    Show show = VenueZone.told(typed, zoneOfSale(event));
    if (show.picture() != null && !pictures.has(event.workspace(), show.picture())) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "There is no such picture. Send it to POST /v1/pictures first.")
          .at("/picture")
          .thrown();
    }
    return show;
  }

  private static String zoneOfSale(KnownEvent event) {
    return event
        .shard()
        .read(
            view -> {
              EventView seen = view.event(event.number());
              return seen == null ? "" : seen.sale().schedule().timeZone();
            });
  }

  private static void check(Show show) {
    String website = show.website();
    if (website != null && !website.isEmpty() && !TypedAddress.isPage(website)) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID, "Give the page with https://, as a browser shows it.")
          .at("/website")
          .thrown();
    }
    ProfileBook.checkCountry(
        show.place() == null ? null : show.place().country(), "/place/country");
  }

  private Answer shown(Exchange exchange, KnownEvent event, Kept<Show> kept) {
    String name =
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen == null ? null : seen.name();
                });
    Letterhead house = profiles.letterhead(event.workspace());
    List<FurtherDate> others = board.otherDates(event.key(), nameOf(event, name));
    return Answer.json(
        200,
        Json.type(KeptShow.class),
        new KeptShow(
            event.key(),
            nameOf(event, name),
            kept.revision(),
            kept.record(),
            note(event),
            house.name().isEmpty() ? null : house.name(),
            house.logo().isEmpty() ? null : house.logo(),
            others.isEmpty() ? null : others));
  }

  /** The organiser's word to buyers where the show was called off; null where it takes place. */
  private @Nullable String note(KnownEvent event) {
    CalledOff said = calledOff.of(event.workspace(), event.key());
    return said == null ? null : said.note();
  }

  private static String nameOf(KnownEvent event, @Nullable String name) {
    if (name == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return name;
  }

  private Answer copy(Exchange exchange) throws InterruptedException {
    Copies body = exchange.body(COPIES);
    KnownEvent event = events.find(exchange);
    return Answer.json(201, Json.type(Copied.class), copier.copy(exchange, event, body));
  }
}
