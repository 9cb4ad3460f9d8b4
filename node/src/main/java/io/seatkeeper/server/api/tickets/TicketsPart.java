package io.seatkeeper.server.api.tickets;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.Trail;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.texts.TextsPart;

/** Tickets, and the doors that scan them. */
public final class TicketsPart extends ApiPart {
  public final PlaceBook places;
  public final ScanBook scans;
  public final TicketBook tickets;

  public TicketsPart(Ground ground, ShowsPart shows, TextsPart texts, OrdersPart orders) {
    Trail trail = ground.trail();
    places = new PlaceBook(ground.past(), trail);
    scans = new ScanBook(ground.shards(), ground.sender());
    tickets = new TicketBook(orders.orders, ground.past(), shows, trail, places, ground.time());
    keeps(scans);
    answers(
        new DoorEndpoints(
                new DoorKeys(ground.catalogue(), ground.sender(), ground.time()),
                ground.events(),
                shows.book,
                scans,
                new DoorNames(ground.people(), shows.book, ground.time()),
                places,
                ground.time())
            .routes());
    answers(new TicketEndpoints(tickets, ground.shards(), texts.texts.pages()).routes());
  }
}
