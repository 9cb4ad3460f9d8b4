package io.seatkeeper.server.api.shop.buyers;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.shop.checkout.CheckoutGuard;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataIndex;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.KeepingRule;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Updates the retention period of buyers' personal data: extends it once their order is paid, and
 * adjusts it when their event is rescheduled. Runs on one node of a cluster.
 */
public final class BuyerRetentionTask {
  private static final long EVERY_MILLIS = 60_000;
  private static final long SAME_MILLIS = Duration.ofMinutes(1).toMillis();

  private final TimeSource time;
  private final ShardRouter shards;
  private final OrderService orders;
  private final PersonalDataStore people;
  private final ReceiptRecipientStore recipients;
  private final BuyerRetentionPolicy policy;
  private final CheckoutGuard limits;
  private final Map<String, Checked> checked = new HashMap<>();
  private @Nullable Cursor documents;

  /** The last round in a workspace: later ones check only what has changed since. */
  private record Checked(long revision, KeepingRule rule) {}

  public BuyerRetentionTask(
      ShardRouter shards,
      OrderService orders,
      PersonalDataStore people,
      BuyerRetentionPolicy policy,
      CheckoutGuard limits,
      TimeSource time) {
    this.shards = shards;
    this.orders = orders;
    this.people = people;
    this.policy = policy;
    this.limits = limits;
    this.time = time;
    this.recipients = new ReceiptRecipientStore(people);
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "buyer-upkeep", this::look);
  }

  private void look() throws InterruptedException {
    if (!people.isLeader()) {
      documents = null;
      return;
    }
    Changes<DocumentKey> changes =
        shards.catalogue().read(view -> view.indexes().changedDocuments(documents));
    List<DocumentKey> changed = changes.keys();
    if (changed == null) {
      checked.clear();
    }
    for (WorkspaceView workspace : shards.catalogue().read(ShardView::workspaces)) {
      look(workspace.workspace(), Objects.requireNonNullElse(changed, List.of()));
    }
    documents = changes.next();
  }

  private void look(String workspace, List<DocumentKey> changed) throws InterruptedException {
    Checked now = new Checked(people.latestRevision(), policy.rule(workspace));
    for (Kept kept : people.index().unpaidBuyers(workspace)) {
      Found found = orders.findOrNull(workspace, kept.buyer().event(), kept.buyer().order());
      if (found != null && found.isBought()) {
        keep(workspace, kept, policy.endWallMillis(found, true));
      }
    }
    Checked before = checked.get(workspace);
    long revision = before == null || !before.rule.equals(now.rule) ? 0 : before.revision;
    Set<String> events = new TreeSet<>(people.index().eventsStoredAfter(workspace, revision));
    for (DocumentKey key : changed) {
      if (key.workspace().equals(workspace) && EventDetailsStore.KIND.matches(key.name())) {
        events.add(EventDetailsStore.KIND.stripPrefix(key.name()));
      }
    }
    for (String event : events) {
      Instant end = policy.end(workspace, event);
      if (end != null && end.isAfter(time.instant())) {
        keepUntil(workspace, event, end.toEpochMilli());
      }
    }
    checked.put(workspace, now);
  }

  private void keepUntil(String workspace, String event, long endMillis)
      throws InterruptedException {
    PersonalDataIndex.OfEvent others =
        people
            .index()
            .endingOutside(workspace, event, endMillis - SAME_MILLIS, endMillis + SAME_MILLIS);
    Set<Kept> buyers = new LinkedHashSet<>(others.buyers());
    String group = EventDirectory.groupOf(event);
    for (String reference : ordersWithOtherDates(workspace, event)) {
      Optional.ofNullable(people.buyer(workspace, group, reference)).ifPresent(buyers::add);
    }
    for (Kept kept : buyers) {
      Found order = orders.findOrNull(workspace, event, kept.buyer().order());
      long end = endOf(order, endMillis, kept.endsWallMillis());
      if (kept.buyer().bought() && Math.abs(end - kept.endsWallMillis()) > SAME_MILLIS) {
        if (order != null) {
          limits.renew(order);
        }
        keep(workspace, kept, end);
      }
    }
    for (ReceiptRecipientStore.Found found : others.recipients()) {
      long end =
          endOf(
              orders.findOrNull(workspace, event, found.recipient().order()),
              endMillis,
              found.endsWallMillis());
      if (end != found.endsWallMillis()) {
        recipients.keepUntil(workspace, found, end);
      }
    }
  }

  /** Their buyers may be stored under the other date. */
  private List<String> ordersWithOtherDates(String workspace, String key) {
    EventMetadata event = orders.events().findOrNull(WorkspaceScope.of(workspace), key);
    return event == null
        ? List.of()
        : event
            .shard()
            .read(
                view ->
                    view.indexes().eventsWithPrefix(event.group()).size() < 2
                        ? List.<OrderView>of()
                        : view.orders(event.number()))
            .stream()
            .filter(order -> order.events().size() > 1)
            .map(OrderView::reference)
            .toList();
  }

  /**
   * Returns the end of retention for the last of an order's events. An event that has no date, or
   * is long over, leaves the stored end unchanged.
   */
  private long endOf(@Nullable Found order, long eventEnd, long stored) {
    long end =
        order == null
            ? eventEnd
            : order.eventKeys().stream()
                .map(key -> policy.end(order.event().workspace(), key))
                .mapToLong(each -> each == null ? stored : each.toEpochMilli())
                .max()
                .orElse(eventEnd);
    return end > time.millis() ? end : stored;
  }

  private void keep(String workspace, Kept kept, long endWallMillis) throws InterruptedException {
    people.keep(workspace, kept.group(), kept.revision(), endWallMillis, kept.buyer().whoBought());
  }
}
