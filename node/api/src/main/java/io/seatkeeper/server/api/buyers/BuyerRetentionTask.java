package io.seatkeeper.server.api.buyers;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WorkspaceView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** Looks at every buyer once. */
  private void look() throws InterruptedException {
    if (!people.isLeader()) {
      return;
    }
    List<WorkspaceView> workspaces = shards.catalogue().read(ShardView::workspaces);
    for (WorkspaceView workspace : workspaces) {
      look(workspace.workspace());
    }
  }

  private void look(String workspace) throws InterruptedException {
    Map<String, Optional<Instant>> ends = new HashMap<>();
    for (Kept kept : people.buyers(workspace)) {
      Buyer buyer = kept.buyer();
      if (!buyer.bought()) {
        if (isBought(workspace, buyer)) {
          keep(workspace, kept, policy.endWallMillis(workspace, buyer.event(), true));
        }
        continue;
      }
      Instant end = end(workspace, buyer.event(), ends);
      if (end != null && isOther(end, kept.endsWallMillis())) {
        keep(workspace, kept, end.toEpochMilli());
      }
    }
    for (ReceiptRecipientStore.Found found : recipients.all(workspace)) {
      Instant end = end(workspace, found.recipient().event(), ends);
      if (end != null && isOther(end, found.endsWallMillis())) {
        recipients.keepUntil(workspace, found, end.toEpochMilli());
      }
    }
  }

  private @Nullable Instant end(
      String workspace, String event, Map<String, Optional<Instant>> known) {
    return known
        .computeIfAbsent(event, key -> Optional.ofNullable(policy.end(workspace, key)))
        .orElse(null);
  }

  /** Whether something is to be kept until another time than it is. */
  private boolean isOther(Instant end, long endsWallMillis) {
    return end.isAfter(time.instant())
        && Math.abs(end.toEpochMilli() - endsWallMillis) > SAME_MILLIS;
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
