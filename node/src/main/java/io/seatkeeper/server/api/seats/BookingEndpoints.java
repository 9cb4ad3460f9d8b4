package io.seatkeeper.server.api.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.server.api.ask.Answers.TakenObject;
import io.seatkeeper.server.api.ask.Chosen;
import io.seatkeeper.server.api.ask.PublicKeys;
import io.seatkeeper.server.api.seats.SeatAnswers.Booked;
import io.seatkeeper.server.api.terms.Sale;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import java.util.HexFormat;
import java.util.List;

/** Bookings: what a token holds, or what is free. */
public final class BookingEndpoints {
  private static final JsonBody<SeatRequests.Book> BOOK = JsonBody.of(SeatRequests.Book.class);
  private static final JsonBody<SeatRequests.BookAcross> BOOK_ACROSS =
      JsonBody.of(SeatRequests.BookAcross.class);

  private final Sale sale;
  private final FreeEvents freeEvents;

  public BookingEndpoints(Sale sale, FreeEvents freeEvents) {
    this.sale = sale;
    this.freeEvents = freeEvents;
  }

  public List<Route> routes() {
    return List.of(
        Sale.route("/v1/events/{event}/bookings", Access.PUBLIC, this::book)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE),
        Sale.route("/v1/bookings", Access.PUBLIC, this::bookAcross)
            .replaying(Route.Replay.BY_ENDPOINT)
            .allowing(BOX_OFFICE));
  }

  private void book(Exchange exchange) {
    SeatRequests.Book body = exchange.body(BOOK);
    bookChosen(
        exchange,
        new SeatRequests.BookAcross(
            List.of(),
            body.holdToken(),
            body.order(),
            body.buyer(),
            body.channels(),
            body.ignoreChannels(),
            body.presaleCode()),
        Chosen.of(exchange, body.objects()));
  }

  private void bookAcross(Exchange exchange) {
    SeatRequests.BookAcross body = exchange.body(BOOK_ACROSS);
    bookChosen(exchange, body, Chosen.across(body.selections()));
  }

  private void bookChosen(Exchange exchange, SeatRequests.BookAcross body, Chosen chosen) {
    HoldToken token = Sale.token(exchange, body.holdToken());
    if (!exchange.credential().secret()) {
      PublicKeys.permitBooking(exchange.credential(), token, body.buyer());
    }
    if (token != null && body.buyer() != null) {
      throw Sale.conflict("buyer", "holdToken");
    }
    if (body.buyer() != null) {
      PublicKeys.checkBuyer(body.buyer());
    }
    RequestKey key = exchange.requestKey(chosen.group(), token);
    String order = body.order() == null ? orderOf(key) : body.order();
    String buyer = body.buyer() == null ? "" : body.buyer();
    long number = token == null ? 0 : token.lease().token();
    chosen.check();
    sale.events()
        .withAll(
            exchange,
            chosen.events(),
            key,
            about -> {
              ChannelAccess access =
                  sale.access(
                      exchange, about, body.channels(), body.ignoreChannels(), body.presaleCode());
              Sale.Asking asking =
                  (_, selections) ->
                      new Request(new BookObjects(number, order, buyer, selections, access), key);
              Runnable send = () -> sale.send(exchange, chosen, about, asking, wording(chosen));
              if (exchange.credential().secret()) {
                send.run();
              } else {
                freeEvents.permit(exchange, about, send);
              }
            });
  }

  private static Sale.Wording wording(Chosen chosen) {
    return (about, reply) -> {
      ObjectsBooked booked = (ObjectsBooked) reply.outcome();
      List<TakenObject> objects = chosen.named(about);
      return Answer.json(
          201, Json.type(Booked.class), new Booked(booked.order(), objects, booked.objects()));
    };
  }

  /** The reference of an order that the caller gave none: the same whenever it asks again. */
  private static String orderOf(RequestKey key) {
    HexFormat hex = HexFormat.of();
    return "o-" + hex.toHexDigits(key.identityHigh()) + hex.toHexDigits(key.identityLow());
  }
}
