package io.seatkeeper.server.api.money;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.money.WayRequests.Ways;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.receipts.ReceiptsPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.payment.LateNews;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Payments;
import io.seatkeeper.server.payment.Settler;
import io.seatkeeper.server.payment.UnpaidEnder;
import java.time.Duration;

/** How orders are paid, and how money goes back. */
public final class MoneyPart extends ApiPart {
  public final PaymentWays ways;
  public final TillBook tills;

  public MoneyPart(Ground ground, ShowsPart shows, OrdersPart part, ReceiptsPart receipts) {
    OrderBook orders = part.orders;
    Payments payments = part.payments;
    PaymentSettings money = ground.money();
    ways =
        new PaymentWays(
            ground.papers("ways/", Ways.class, Ways.NONE), shows.book, ground.pageSale());
    tills = new TillBook(ground.shards(), ground.sender(), ground.time());
    keeps(ways.folder());
    keeps(tills);
    answers(new CallOffEndpoints(ground.events(), shows.calledOff, ground.time()).routes());
    answers(
        new PaymentEndpoints(orders, part.operations, payments, money.providers(), ways).routes());
    DisputeBook disputes =
        new DisputeBook(
            ground.shards(), ground.events(), ground.past(), ground.sender(), ground.time());
    answers(disputes.route());
    answers(new WebhookEndpoint(money.providers()).route());
    answers(
        new WayEndpoints(
                orders,
                ways,
                receipts.sellers,
                event ->
                    ground.mail().sends()
                        && !part.asked.of(event.workspace(), event.key()).record().mailOptional(),
                ground.time())
            .routes());
    answers(new TillEndpoints(orders, part.operations, tills).routes());
    LateNews news = new LateNews(orders, money, payments::lookAfter, disputes, ground.time());
    ends(news::close);
    Settler settler =
        new Settler(ground.shards().ofEvents(), payments, money.settleAfter(), ground.time());
    starts(settler::start);
    ends(settler::close);
    UnpaidEnder unpaid =
        new UnpaidEnder(ground.shards().ofEvents(), orders, Duration.ofSeconds(1), ground.time());
    starts(unpaid::start);
    ends(unpaid::close);
    repeats(new LostDisputeRound(ground.catalogue(), disputes, news)::start);
    repeats(new CallOffKeeper(ground.shards(), shows.calledOff, payments, ground.time())::start);
    MoneyMeters.watch(ground.meters(), payments, settler);
    MoneyMeters.watch(ground.meters(), ground.shards(), disputes);
  }
}
