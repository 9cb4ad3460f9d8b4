package io.seatkeeper.server.api.orders;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.terms.TermsPart;
import io.seatkeeper.server.payment.OrderLookout;
import io.seatkeeper.server.payment.Payments;
import io.seatkeeper.server.people.PeopleRequests.AskedOfBuyers;

/** Orders, and the steps of their payments. */
public final class OrdersPart extends ApiPart {
  public final OrderBook orders;
  public final Payments payments;
  public final OrderOperations operations;
  public final BuyerTimes times;
  public final PaperFolder<AskedOfBuyers> asked;

  public OrdersPart(Ground ground, TermsPart terms, ShowsPart shows) {
    orders = new OrderBook(ground.shards(), ground.events(), ground.past(), ground.sender());
    OrderLookout lookout =
        new OrderLookout(ground.catalogue(), ground.shards().ofEvents(), ground.time());
    ends(lookout::close);
    ground.money().providers().follow(lookout);
    payments = new Payments(orders, ground.money(), ground.time());
    ends(payments::close);
    operations = new OrderOperations(orders, payments);
    times = new BuyerTimes(ground.people(), shows.book, ground.time());
    asked = ground.papers("asked/", AskedOfBuyers.class, AskedOfBuyers.USUAL);
    keeps(asked);
    OrderOpener opener = new OrderOpener(orders, terms.codeDesk);
    answers(new OrderEndpoints(orders, opener, operations, new PaymentLines(payments)).routes());
    answers(
        new BasketEndpoints(
                ground,
                new BasketBook(ground.shards(), orders),
                new BasketOperations(orders, operations),
                opener)
            .routes());
    answers(new OrderSearch(ground, orders).route());
    answers(new OrderLists(orders, ground, shows.book).routes());
    answers(new CorrectionEndpoints(orders, operations, times).route());
    answers(new OrderStepEndpoints(orders, operations).routes());
    answers(new AwaitedOrders(orders, ground.past(), ground.shards()).route());
  }
}
