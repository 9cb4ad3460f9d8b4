package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Shown;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import java.time.Duration;
import java.time.Instant;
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
  static final Duration PAUSE = Duration.ofMinutes(10);

  /** More than a buyer has; mail servers reject large emails. */
  private static final int MAX_LINKS = 100;

  private static final long EVERY_MILLIS = 1000;
  private static final int MAX_ASKED = 1000;

  /** The time for which a request is retried while the personal data log rejects writes. */
  private static final long PATIENCE_NANOS = Duration.ofMinutes(1).toNanos();

  private final TimeSource time;
  private final ShardRouter shards;
  private final OrderService orders;
  private final PersonalDataStore people;
  private final MailOutbox mail;
  private final ContactMails contacts;

  /** The time of each pending request, by address. */
  private final Map<String, Long> asked = new ConcurrentHashMap<>();

  public OrderLinkRecovery(
      ShardRouter shards,
      OrderService orders,
      PersonalDataStore people,
      MailOutbox mail,
      ContactMails contacts,
      TimeSource time) {
    this.shards = shards;
    this.orders = orders;
    this.people = people;
    this.mail = mail;
    this.contacts = contacts;
    this.time = time;
  }

  /** An order with a link that its buyer may need. */
  record Lost(Kept kept, Shown shown) {}

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "lost-orders", this::look);
  }

  /** Schedules the email to an address; returns false if too many requests are pending. */
  public boolean ask(String address) {
    if (asked.size() >= MAX_ASKED) {
      return false;
    }
    asked.putIfAbsent(PersonalDataStore.normalised(address), time.nanos());
    return true;
  }

  private void look() throws InterruptedException {
    asked.values().removeIf(since -> time.nanos() - since > PATIENCE_NANOS);
    Set<String> addresses = Set.copyOf(asked.keySet());
    if (addresses.isEmpty()) {
      return;
    }
    boolean done = true;
    for (WorkspaceView workspace : shards.catalogue().read(ShardView::workspaces)) {
      String name = workspace.workspace();
      for (String address : addresses) {
        contacts.sendLinks(name, address, PAUSE);
        done &= write(name, people.index().buyersWithAddress(name, address));
      }
    }
    if (done) {
      asked.keySet().removeAll(addresses);
    }
  }

  /**
   * Queues the email to one address, and records it on the newest order.
   *
   * @return false if that buyer was modified concurrently, and nothing was queued
   */
  private boolean write(String workspace, List<Kept> buyers) throws InterruptedException {
    Instant lately = time.instant().minus(PAUSE);
    boolean told =
        buyers.stream()
            .map(kept -> kept.buyer().mail(NotificationService.ORDERS))
            .anyMatch(last -> last != null && Instant.parse(last.at()).isAfter(lately));
    List<Lost> lost = told ? List.of() : lost(workspace, buyers);
    if (lost.isEmpty()) {
      return true;
    }
    Kept newest = lost.getFirst().kept;
    BuyerMail before = newest.buyer().mail(NotificationService.ORDERS);
    long number = before == null ? 1 : before.number() + 1;
    return mail.queue(
        List.of(new MailOutbox.Addition(workspace, newest, NotificationService.ORDERS, number)));
  }

  /** The orders of an address, the newest first. */
  List<Lost> of(String workspace, String address) {
    return lost(workspace, people.index().buyersWithAddress(workspace, address));
  }

  private List<Lost> lost(String workspace, List<Kept> buyers) {
    OrderKeys keys = orders.keysOf(shards.catalogue(), workspace);
    return buyers.stream()
        .map(kept -> find(keys, kept))
        .flatMap(Optional::stream)
        .sorted(Comparator.comparingLong(lost -> -lost.shown.order().openedWallMillis()))
        .limit(MAX_LINKS)
        .toList();
  }

  /** Empty if the order was purged, or never bought. */
  private Optional<Lost> find(OrderKeys keys, Kept kept) {
    Buyer buyer = kept.buyer();
    try {
      String key = keys.key(kept.group(), buyer.order());
      Shown shown = orders.show(buyer.event(), buyer.order(), null, key);
      return isBought(shown.order().state(), buyer)
          ? Optional.of(new Lost(kept, shown))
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
