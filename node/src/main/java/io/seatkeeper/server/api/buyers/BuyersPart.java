package io.seatkeeper.server.api.buyers;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.mails.MailsPart;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.receipts.ReceiptsPart;
import io.seatkeeper.server.api.tickets.TicketsPart;
import io.seatkeeper.server.people.PeopleBook;

/** People who bought an order. */
public final class BuyersPart extends ApiPart {
  public BuyersPart(
      Ground ground, OrdersPart part, ReceiptsPart receipts, TicketsPart tickets, MailsPart mails) {
    OrderBook orders = part.orders;
    PeopleBook people = ground.people();
    answers(new BuyerEndpoints(orders, people, part.times, mails.desk).routes());
    answers(new ConfirmationEndpoint(orders, people, mails.desk).route());
    answers(new LostOrderEndpoint(mails.lost, mails.desk, ground.proxies(), ground.time()).route());
    DoorNotes notes = new DoorNotes(ground.past(), tickets.scans);
    answers(new PersonEndpoint(people, orders, receipts.receipts, notes).route());
    repeats(new BuyerUpkeep(ground.shards(), orders, people, part.times, ground.time())::start);
  }
}
