package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipt;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptState;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipts;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Recipient;
import io.seatkeeper.server.accounting.taxes.TaxRateIndex;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.orders.OrderAccess.AuthorisedOrder;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.personaldata.store.KeptInvoice;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore.KeptRecipient;
import io.seatkeeper.server.route.KeyedLinks;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds an order's receipts from its statements, and from the tax rates and wording of their time.
 * Not for event loops.
 */
public final class ReceiptService {
  private final EventArchive archive;
  private final MovedReceipts moved;
  private final IssuedFactsLookup issued;
  private final ReceiptWordingArchive receiptWordingArchive;
  private final TaxStore taxes;
  private final TaxRateIndex rates;
  private final PersonalDataStore personalData;
  private final ReceiptRecipientStore recipients;
  private final ReceiptNumbers numbers;

  ReceiptService(
      OrderIndex orderIndex,
      PersonalDataStore personalData,
      EventArchive archive,
      IssuedFactsLookup issued,
      DocumentStores stores,
      ReceiptWordingArchive receiptWordingArchive,
      TaxStore taxes,
      int cell) {
    this.personalData = personalData;
    this.archive = archive;
    this.receiptWordingArchive = receiptWordingArchive;
    this.taxes = taxes;
    this.issued = issued;
    this.rates = new TaxRateIndex(orderIndex, taxes.documents());
    this.recipients = new ReceiptRecipientStore(personalData);
    this.numbers = new ReceiptNumbers(archive, stores, cell);
    this.moved = new MovedReceipts(stores, receiptWordingArchive, cell);
  }

  IssuedFactsLookup issued() {
    return issued;
  }

  /** Derives the link to the receipt page from the link to the order's page. */
  public static String pageLink(String ofOrder) {
    return ofOrder.replaceFirst("[?#]key=", "/receipt$0");
  }

  /** All rates that the receipts of some events can have. */
  List<BigDecimal> taxRates(String workspace, Set<Integer> events) {
    return rates.ratesOf(workspace, events);
  }

  public Receipts receiptsOf(AuthorisedOrder authorisedOrder, String origin) {
    OrderView order = authorisedOrder.order();
    ReceiptBuilder builder = newBuilder(authorisedOrder.workspace(), authorisedOrder.home());
    IssuedFacts facts =
        order.isFree() ? IssuedFacts.NOTHING : issued.factsOf(authorisedOrder.home(), order);
    List<Receipt> receipts = builder.buildReceipts(order, facts);
    boolean awaited = order.state() == OrderState.OPEN || order.state() == OrderState.CONFIRMED;
    boolean unpaid = awaited && !order.isFree();
    ReceiptEventDetails event = builder.eventDetails(order.event());
    Taxes orderTaxes = builder.taxesOf(order, facts);
    String link =
        pageLink(
            KeyedLinks.withKey(
                OrderMapper.pagePath(event.key(), order.reference()),
                authorisedOrder.keys().orderKey(order),
                KeyedLinks.isUpgraded(archive.catalogue())));
    String method = PaymentMethodName.of(order);
    ReceiptSeller seller =
        moved.sellerAt(
            order,
            facts.statements().isEmpty()
                ? Long.MAX_VALUE
                : facts.statements().getFirst().wallMillis());
    ReceiptState paidState = seller == null ? ReceiptState.DEFERRED : ReceiptState.PAID;
    return new Receipts(
        order.reference(),
        event.key(),
        unpaid ? ReceiptState.UNPAID : receipts.isEmpty() ? ReceiptState.NONE : paidState,
        unpaid ? order.charged() : order.owed(),
        order.currency(),
        Currencies.decimals(order.currency()),
        archive.workspaceMode(authorisedOrder.workspace()) == Mode.TEST,
        Objects.requireNonNullElse(seller, ReceiptSeller.NONE),
        findRecipient(authorisedOrder.workspace(), order),
        orderTaxes == null ? null : orderTaxes.included(),
        orderTaxes == null ? null : orderTaxes.name(),
        receipts.isEmpty() || method.equals(PaymentMethodName.MIXED)
            ? null
            : PaymentMethodName.wayOf(method),
        seller == null ? List.of() : receipts,
        link,
        origin + link,
        receipts.isEmpty() ? null : PaymentMethodName.detailOf(method));
  }

  private @Nullable Recipient findRecipient(String workspace, OrderView order) {
    KeptRecipient recipient = recipients.find(workspace, order.group(), order.reference());
    KeptInvoice invoice = recipients.findKept(workspace, order.group(), order.reference());
    if (recipient != null) {
      return new Recipient(
          recipient.name(),
          recipient.address(),
          recipient.vatNumber(),
          invoice == null ? null : true);
    }
    if (invoice != null) {
      return new Recipient(invoice.name(), invoice.address(), invoice.vatNumber(), true);
    }
    PersonalDataStore.StoredBuyer buyer =
        personalData.buyer(workspace, order.group(), order.reference());
    return buyer == null || buyer.buyer().name().isEmpty()
        ? null
        : new Recipient(buyer.buyer().name(), "", "", null);
  }

  ReceiptBuilder newBuilder(String workspace, @Nullable Shard home) {
    return new ReceiptBuilder(
        workspace, home, new OrderMapper(archive, home), receiptWordingArchive, taxes, numbers);
  }

  MoveParticipant moveParticipant() {
    return moved;
  }

  ReceiptNumbers numbers() {
    return numbers;
  }
}
