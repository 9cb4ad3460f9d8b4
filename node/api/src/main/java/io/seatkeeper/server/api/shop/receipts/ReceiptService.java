package io.seatkeeper.server.api.shop.receipts;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.inventory.context.EventArchive;
import io.seatkeeper.server.api.inventory.context.EventAuditLog;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.api.inventory.index.OrderIndex;
import io.seatkeeper.server.api.inventory.quarantine.Restores;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.api.shop.orders.OrderMapper;
import io.seatkeeper.server.api.shop.orders.OrderService.Shown;
import io.seatkeeper.server.api.shop.orders.PaymentMethodName;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore.KeptRecipient;
import io.seatkeeper.server.ticketing.receipt.OrderRevision;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Receipt;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Receipts;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Recipient;
import io.seatkeeper.server.ticketing.receipt.TaxRequests.Taxes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Generates order receipts on demand: all their data is already stored, and none of it changes. Not
 * for event loops.
 */
public final class ReceiptService {
  private final EventArchive archive;
  private final PaidOrderHistory history;
  private final ReceiptWordingArchive receiptWordingArchive;
  private final TaxStore taxes;
  private final TaxRateIndex rates;
  private final PersonalDataStore people;
  private final ReceiptRecipientStore recipients;
  private final ReceiptNumbers numbers;

  ReceiptService(
      OrderIndex orderIndex,
      PersonalDataStore people,
      EventArchive archive,
      EventAuditLog auditLog,
      Restores restores,
      DocumentStores stores,
      ReceiptWordingArchive receiptWordingArchive,
      TaxStore taxes) {
    this.people = people;
    this.archive = archive;
    this.receiptWordingArchive = receiptWordingArchive;
    this.taxes = taxes;
    this.history = new PaidOrderHistory(auditLog, restores, OrderState.CAPTURED);
    this.rates = new TaxRateIndex(orderIndex, taxes.documents());
    this.recipients = new ReceiptRecipientStore(people);
    this.numbers = new ReceiptNumbers(archive, stores);
  }

  PaidOrderHistory trail() {
    return history;
  }

  /** Derives the link to the receipt page from the link to the order's page. */
  public static String page(String ofOrder) {
    return ofOrder.replace("?key=", "/receipt?key=");
  }

  /** All rates that the receipts of some events can have. */
  List<BigDecimal> rates(String workspace, Set<Integer> events) {
    return rates.of(workspace, events);
  }

  public Receipts of(Shown shown, String origin) {
    OrderView order = shown.order();
    ReceiptBuilder builder = maker(shown.workspace(), shown.home());
    List<OrderRevision> turns = history.of(order);
    List<Receipt> receipts = builder.receipts(order, turns);
    boolean awaited = order.state() == OrderState.OPEN || order.state() == OrderState.CONFIRMED;
    boolean unpaid = awaited && !order.isFree();
    ReceiptEventDetails event = builder.facts(order.event());
    Taxes told = builder.taxes(order, turns);
    String link =
        page(
            OrderMapper.link(
                event.key(),
                order.reference(),
                shown.keys().key(order.group(), order.reference())));
    return new Receipts(
        order.reference(),
        event.key(),
        unpaid ? "unpaid" : receipts.isEmpty() ? "none" : "paid",
        unpaid ? order.total() : order.owed(),
        order.currency(),
        PriceBodies.digits(order.currency()),
        archive.mode(shown.workspace()) == Mode.TEST,
        receiptWordingArchive.seller(
            shown.workspace(), turns.isEmpty() ? Long.MAX_VALUE : turns.getFirst().wallMillis()),
        recipient(shown.workspace(), order),
        told == null ? null : told.included(),
        told == null ? null : told.name(),
        receipts.isEmpty() ? null : PaymentMethodName.of(order),
        receipts,
        link,
        origin + link);
  }

  private @Nullable Recipient recipient(String workspace, OrderView order) {
    KeptRecipient said = recipients.of(workspace, order.group(), order.reference());
    if (said != null) {
      return new Recipient(said.name(), said.address(), said.vatNumber());
    }
    PersonalDataStore.Kept buyer = people.buyer(workspace, order.group(), order.reference());
    return buyer == null || buyer.buyer().name().isEmpty()
        ? null
        : new Recipient(buyer.buyer().name(), "", "");
  }

  ReceiptBuilder maker(String workspace, @Nullable Shard home) {
    return new ReceiptBuilder(
        workspace, home, new OrderMapper(archive, home), receiptWordingArchive, taxes, numbers);
  }
}
