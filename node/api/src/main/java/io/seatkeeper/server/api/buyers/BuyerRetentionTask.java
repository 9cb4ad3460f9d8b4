package io.seatkeeper.server.api.buyers;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.api.shows.EventDetailsStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataIndex;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.KeepingRule;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private final Map<String, Checked> checked = new HashMap<>();
  private @Nullable Cursor documents;

  /** The last round in a workspace: later ones check only what has changed since. */
  private record Checked(long revision, KeepingRule rule) {}

  public BuyerRetentionTask(
      ShardRouter shards,
      OrderService orders,
      PersonalDataStore people,
      BuyerRetentionPolicy policy,
      TimeSource time) {
    this.time = time;
    this.shards = shards;
    this.orders = orders;
    this.people = people;
    this.recipients = new ReceiptRecipientStore(people);
    this.policy = policy;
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
      if (isBought(workspace, kept.buyer())) {
        keep(workspace, kept, policy.endWallMillis(workspace, kept.buyer().event(), true));
      }
    }
    Checked before = checked.get(workspace);
    long revision = before == null || !before.rule.equals(now.rule) ? 0 : before.revision;
    Set<String> events = new TreeSet<>(people.index().eventsStoredAfter(workspace, revision));
    for (DocumentKey key : changed) {
      if (key.workspace().equals(workspace) && key.name().startsWith(EventDetailsStore.FOLDER)) {
        events.add(key.name().substring(EventDetailsStore.FOLDER.length()));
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
    for (Kept kept : others.buyers()) {
      if (kept.buyer().bought() && kept.buyer().event().equals(event)) {
        keep(workspace, kept, endMillis);
      }
    }
    for (ReceiptRecipientStore.Found found : others.recipients()) {
      recipients.keepUntil(workspace, found, endMillis);
    }
  }

  private boolean isBought(String workspace, Buyer buyer) {
    try {
      return orders.find(WorkspaceScope.of(workspace), buyer.event(), buyer.order()).isBought();
    } catch (ProblemException e) {
      // Its event is gone: what is kept goes soon.
      return false;
    }
  }

  private void keep(String workspace, Kept kept, long endWallMillis) throws InterruptedException {
    people.keep(workspace, kept.group(), kept.revision(), endWallMillis, kept.buyer().whoBought());
  }
}
