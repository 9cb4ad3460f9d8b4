package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderAccess.AuthorisedOrder;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.tickets.OrderLinks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Emails buyers the links to all their orders on request. The response is sent before the buyer is
 * looked up, so neither its content nor its timing reveals whether the buyer exists.
 */
public final class OrderLinkRecovery {
  /** The minimum interval between two such emails to one address. */
  static final Duration MIN_INTERVAL = Duration.ofMinutes(10);

  /** More than a buyer has; mail servers reject large emails. */
  private static final int MAX_LINKS = 100;

  private static final long INTERVAL_MILLIS = 1000;
  private static final int MAX_PENDING = 1000;

  /** The time for which a request is retried while the personal data log rejects writes. */
  private static final long TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();

  private final TimeSource time;
  private final ShardRouter shards;
  private final OrderAccess orderAccess;
  private final PersonalDataStore personalData;
  private final MailOutbox outbox;
  private final ContactMails contacts;
  private final OrderLinks links;

  /** The time of each pending request, by address. */
  private final Map<String, Long> pending = new ConcurrentHashMap<>();

  public OrderLinkRecovery(
      ShardRouter shards,
      OrderService orders,
      PersonalDataStore personalData,
      MailOutbox outbox,
      ContactMails contacts,
      TimeSource time) {
    this.shards = shards;
    this.orderAccess = new OrderAccess(orders);
    this.personalData = personalData;
    this.outbox = outbox;
    this.contacts = contacts;
    this.time = time;
    this.links = new OrderLinks(orders, personalData, time);
  }

  /** An order with a link that its buyer may need. */
  record RecoveredOrder(StoredBuyer stored, AuthorisedOrder access) {}

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, INTERVAL_MILLIS, "lost-orders", this::processRequests);
  }

  /** Schedules the email to an address; returns false if too many requests are pending. */
  public boolean requestLinks(String address) {
    if (pending.size() >= MAX_PENDING) {
      return false;
    }
    pending.putIfAbsent(PersonalDataStore.normaliseAddress(address), time.nanos());
    return true;
  }

  private void processRequests() throws InterruptedException {
    pending.values().removeIf(since -> time.nanos() - since > TIMEOUT_NANOS);
    Set<String> addresses = Set.copyOf(pending.keySet());
    if (addresses.isEmpty()) {
      return;
    }
    boolean done = true;
    for (WorkspaceView workspace : shards.catalogue().read(ShardView::workspaces)) {
      String name = workspace.workspace();
      for (String address : addresses) {
        contacts.sendLinks(name, address, MIN_INTERVAL);
        done &= tryQueueMail(name, personalData.index().buyersWithAddress(name, address));
      }
    }
    if (done) {
      pending.keySet().removeAll(addresses);
    }
  }

  /**
   * Queues the email to one address, and records it on the newest order.
   *
   * @return false if that buyer was modified concurrently, and nothing was queued
   */
  private boolean tryQueueMail(String workspace, List<StoredBuyer> buyers)
      throws InterruptedException {
    Instant cutoff = time.instant().minus(MIN_INTERVAL);
    boolean wasSentRecently =
        buyers.stream()
            .map(record -> record.buyer().latestMail(MailKinds.ORDERS))
            .anyMatch(last -> last != null && Instant.parse(last.at()).isAfter(cutoff));
    List<RecoveredOrder> recoveredOrders =
        wasSentRecently ? List.of() : ordersOfBuyers(workspace, buyers);
    if (recoveredOrders.isEmpty()) {
      return true;
    }
    StoredBuyer newest = recoveredOrders.getFirst().stored;
    BuyerMail before = newest.buyer().latestMail(MailKinds.ORDERS);
    long number = before == null ? 1 : before.number() + 1;
    return outbox.enqueue(
        List.of(new MailOutbox.Addition(workspace, newest, MailKinds.ORDERS, number)));
  }

  /** The orders of an address, the newest first. */
  List<RecoveredOrder> ordersOfAddress(String workspace, String address)
      throws InterruptedException {
    return ordersOfBuyers(workspace, personalData.index().buyersWithAddress(workspace, address));
  }

  private List<RecoveredOrder> ordersOfBuyers(String workspace, List<StoredBuyer> buyers)
      throws InterruptedException {
    List<RecoveredOrder> recoveredOrders = new ArrayList<>();
    for (StoredBuyer record : buyers) {
      RecoveredOrder order = findBoughtOrder(workspace, record).orElse(null);
      if (order != null && links.isAddressee(order.access.order(), record.buyer())) {
        recoveredOrders.add(order);
      }
    }
    return recoveredOrders.stream()
        .sorted(Comparator.comparingLong(candidate -> -candidate.access.order().openedWallMillis()))
        .limit(MAX_LINKS)
        .toList();
  }

  /** Empty if the order was purged, or never bought. */
  private Optional<RecoveredOrder> findBoughtOrder(String workspace, StoredBuyer record) {
    Buyer buyer = record.buyer();
    try {
      AuthorisedOrder authorisedOrder =
          orderAccess.findForBuyer(workspace, buyer.event(), buyer.order());
      return isBought(authorisedOrder.order().state(), buyer)
          ? Optional.of(new RecoveredOrder(record, authorisedOrder))
          : Optional.empty();
    } catch (ProblemException e) {
      if (e.problem().status() < 500) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static boolean isBought(OrderState state, Buyer buyer) {
    return switch (state) {
      case CONFIRMED, CAPTURED, REFUND_DUE, REFUNDED -> true;
      case CANCELLED -> buyer.bought();
      case OPEN, FAILED, EXPIRED, VOIDED -> false;
    };
  }
}
