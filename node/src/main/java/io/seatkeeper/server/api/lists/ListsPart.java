package io.seatkeeper.server.api.lists;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.houses.HousesPart;
import io.seatkeeper.server.api.mails.MailsPart;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.terms.TermsPart;

/** Lists that a house brings from elsewhere. */
public final class ListsPart extends ApiPart {
  public ListsPart(
      Ground ground,
      TermsPart terms,
      HousesPart houses,
      ShowsPart shows,
      OrdersPart orders,
      MailsPart mails) {
    answers(
        new OwnCodeEndpoint(ground, terms.codes, shows.book, orders.times, houses.imports).route());
    answers(new GuestEndpoint(ground, orders, mails.desk, houses.imports).route());
  }
}
