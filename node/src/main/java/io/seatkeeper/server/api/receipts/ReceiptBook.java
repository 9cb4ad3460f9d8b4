package io.seatkeeper.server.api.receipts;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.PastEvents;
import io.seatkeeper.server.api.orders.OrderBook.Shown;
import io.seatkeeper.server.api.orders.OrderWords;
import io.seatkeeper.server.api.orders.PaidBy;
import io.seatkeeper.server.api.receipts.PaidOrders.ShowFacts;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.people.PeopleBook;
import io.seatkeeper.server.people.RecipientBook;
import io.seatkeeper.server.people.RecipientBook.KeptRecipient;
import io.seatkeeper.server.receipt.PaidTurn;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipt;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipts;
import io.seatkeeper.server.receipt.ReceiptDocuments.Recipient;
import io.seatkeeper.server.receipt.TaxRates;
import io.seatkeeper.server.receipt.TaxRequests.Taxes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The receipts of orders, made whenever they are asked for: everything in them is kept anyway, and
 * none of it changes. Not for event loops.
 */
public final class ReceiptBook {
  private final PastEvents past;
  private final PaidTrail trail;
  private final ReceiptWordings wordings;
  private final TaxBook taxes;
  private final PeopleBook people;
  private final RecipientBook recipients;
  private final ReceiptNumbers numbers;

  ReceiptBook(Ground ground, ReceiptWordings wordings, TaxBook taxes) {
    this.past = ground.past();
    this.trail = new PaidTrail(ground.trail());
    this.wordings = wordings;
    this.taxes = taxes;
    this.people = ground.people();
    this.recipients = new RecipientBook(people);
    this.numbers = new ReceiptNumbers(ground);
  }

  PaidTrail trail() {
    return trail;
  }

  /** The page of an order's receipts, by that of the order. */
  public static String page(String ofOrder) {
    return ofOrder.replace("?key=", "/receipt?key=");
  }

  /** All rates that the receipts of an event can have. */
  Set<BigDecimal> rates(String workspace, int event) {
    return taxes.of(workspace, event).versions().stream()
        .flatMap(version -> new TaxRates(version.taxes()).percents().stream())
        .collect(Collectors.toSet());
  }

  /** The receipts of an order, for who may see it. */
  public Receipts of(Shown shown, String origin) {
    OrderView order = shown.order();
    ReceiptMaker maker = maker(shown.workspace(), shown.home());
    List<PaidTurn> turns = trail.of(order);
    List<Receipt> receipts = maker.receipts(order, turns);
    boolean awaited = order.state() == OrderState.OPEN || order.state() == OrderState.CONFIRMED;
    boolean unpaid = awaited && !order.isFree();
    ShowFacts event = maker.facts(order.event());
    Taxes told = maker.taxes(order, turns);
    String link =
        page(
            OrderWords.link(
                event.key(),
                order.reference(),
                shown.keys().key(order.group(), order.reference())));
    return new Receipts(
        order.reference(),
        event.key(),
        unpaid ? "unpaid" : receipts.isEmpty() ? "none" : "paid",
        unpaid ? order.total() : order.owed(),
        order.currency(),
        PriceDocuments.digits(order.currency()),
        past.mode(shown.workspace()) == Mode.TEST,
        wordings.seller(
            shown.workspace(), turns.isEmpty() ? Long.MAX_VALUE : turns.getFirst().wallMillis()),
        recipient(shown.workspace(), order),
        told == null ? null : told.included(),
        told == null ? null : told.name(),
        receipts.isEmpty() ? null : PaidBy.of(order),
        receipts,
        link,
        origin + link);
  }

  private @Nullable Recipient recipient(String workspace, OrderView order) {
    KeptRecipient said = recipients.of(workspace, order.group(), order.reference());
    if (said != null) {
      return new Recipient(said.name(), said.address(), said.vatNumber());
    }
    PeopleBook.Kept buyer = people.buyer(workspace, order.group(), order.reference());
    return buyer == null || buyer.buyer().name().isEmpty()
        ? null
        : new Recipient(buyer.buyer().name(), "", "");
  }

  /** Makes receipts of a workspace's orders. */
  ReceiptMaker maker(String workspace, @Nullable Shard home) {
    return new ReceiptMaker(workspace, home, new OrderWords(past, home), wordings, taxes, numbers);
  }
}
