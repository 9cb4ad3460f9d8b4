package io.seatkeeper.server.tickets;

import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.Recipient;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.problem.Problem;
import java.util.List;

/** Changes the link that an order stores (ADR 0080). Not for event loops. */
public final class OrderLinks {
  private final OrderService orders;
  private final PersonalDataStore personalData;
  private final TicketRecipientStore recipients;
  private final TimeSource time;

  public OrderLinks(OrderService orders, PersonalDataStore personalData, TimeSource time) {
    this.orders = orders;
    this.personalData = personalData;
    this.recipients = new TicketRecipientStore(personalData);
    this.time = time;
  }

  /** False until the cluster has switched to a feature version with reissues. */
  public static boolean canChange(LoadedOrder order) {
    return VersionedFeature.ORDER_REISSUES.isEnabledAt(
        order.event().shard().read(ShardView::featureVersion));
  }

  /**
   * Withdraws an order's links, codes and open invitations from before a generation, unless that is
   * done. The buyer's record must name the generation first.
   */
  public LoadedOrder advanceTo(LoadedOrder order, int generation) throws InterruptedException {
    return advance(order, generation, order.event().shard().read(ShardView::wallMillis) / 1000);
  }

  /**
   * The same for an order whose signing key has ended. That has withdrawn its earlier codes
   * already, and those that staff have printed since must stay valid.
   */
  public void replaceKeys(LoadedOrder order, int generation) throws InterruptedException {
    var _ = advance(order, generation, AdvanceOrderLink.KEEP_CODES);
  }

  private LoadedOrder advance(LoadedOrder loadedOrder, int generation, long codesFromSeconds)
      throws InterruptedException {
    OrderView order = loadedOrder.order();
    if (order.link().generation() >= generation) {
      return loadedOrder;
    }
    // Before, so that an interrupted reissue leaves none; after, for one that was sent meanwhile.
    endInvitations(order);
    submit(loadedOrder, loadedOrder.keys().reissuedLink(order, generation, codesFromSeconds));
    LoadedOrder reissuedOrder = orders.findLatest(loadedOrder.event(), order.reference());
    endInvitations(reissuedOrder.order());
    return reissuedOrder;
  }

  /** Notes that an address which is about to be erased has the order's link. */
  public void noteErasedRecipient(LoadedOrder loadedOrder) throws InterruptedException {
    submit(loadedOrder, loadedOrder.order().link().withRecipientErased());
  }

  /** Whether an order's link may go to a buyer that was read from a log which can be behind. */
  public boolean isAddressee(OrderView order, Buyer buyer) throws InterruptedException {
    if (order.link().generation() <= buyer.linkGeneration()) {
      return true;
    }
    personalData.catchUp(order.workspace());
    PersonalDataStore.StoredBuyer latest =
        personalData.buyer(order.workspace(), order.group(), order.reference());
    return latest != null && latest.buyer().mail().equals(buyer.mail());
  }

  private void submit(LoadedOrder loadedOrder, OrderLink link) throws InterruptedException {
    String reference = loadedOrder.order().reference();
    Reply reply =
        orders.submit(
            loadedOrder.event(),
            reference,
            null,
            event -> new AdvanceOrderLink(event.number(), reference, link));
    if (reply.outcome() instanceof Rejected rejection) {
      throw Problem.of(rejection).toException();
    }
  }

  /** Whoever had the old link may have invited themselves. */
  private void endInvitations(OrderView order) throws InterruptedException {
    List<StoredRecipient> invitations =
        recipients.findByOrder(order.workspace(), order.group(), order.reference()).stream()
            .filter(record -> isOpenInvitationOfBuyer(order, record.recipient()))
            .toList();
    personalData.apply(recipients.erasureChanges(invitations, time));
  }

  private boolean isOpenInvitationOfBuyer(OrderView order, Recipient recipient) {
    TicketHistory history = order.annotations().tickets();
    TicketPlace ticket = TicketPlace.parse(order.event(), recipient.ticket());
    return history.ordinalAfter(recipient.transferId()) < 0
        && !recipient.isAccepting(time.millis())
        && (ticket == null || !history.isTransferOrdinal(ticket.ordinal()));
  }
}
