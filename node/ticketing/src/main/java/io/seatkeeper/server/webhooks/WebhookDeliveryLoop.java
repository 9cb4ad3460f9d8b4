package io.seatkeeper.server.webhooks;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.webhooks.WebhookProgress.Parcel;
import io.seatkeeper.server.webhooks.WebhookStore.Hook;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangePage;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeed;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeedCursor;
import io.seatkeeper.server.webhooks.changefeed.ChangeFilter;
import io.seatkeeper.server.webhooks.changefeed.ChangeTypeFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Delivers one webhook's changes in a loop while this node leads the catalogue. */
final class WebhookDeliveryLoop {
  /**
   * The interval for storing a cursor that has only skipped filtered changes; each costs a log
   * entry.
   */
  private static final long STORE_EVERY_MILLIS = Duration.ofMinutes(10).toMillis();

  /** After a restore, the logs may end at somewhat different times. */
  private static final long OVERLAP_MILLIS = Duration.ofHours(1).toMillis();

  /** In Standard Webhooks, the receiver wants no more deliveries. */
  private static final int GONE = 410;

  /** The processor time to sign and send one, which is more than reading its change takes. */
  private static final Duration DELIVERY_COST = Duration.ofNanos(250_000);

  private final TimeSource time;
  private final WebhookStore store;
  private final ChangeFeed feed;
  private final WebhookSender sender;
  private final BackgroundBudget.Share budget;
  private volatile long caughtUpNanos;

  /** The stored cursor, and the one that this node has reached from it without finding a change. */
  private String storedCursor = "";

  private String scannedCursor = "";

  /**
   * The outcome of a round that a full document store rejected. Nothing is sent until it is saved.
   */
  private @Nullable UnaryOperator<WebhookProgress> unsaved;

  WebhookDeliveryLoop(
      WebhookStore store,
      ChangeFeed feed,
      WebhookSender sender,
      BackgroundBudget.Share budget,
      TimeSource time) {
    this.store = store;
    this.feed = feed;
    this.sender = sender;
    this.budget = budget;
    this.time = time;
    this.caughtUpNanos = time.nanos();
  }

  /** The time since a round last reached the end of the change feed. */
  long lagSeconds() {
    return Duration.ofNanos(time.nanos() - caughtUpNanos).toSeconds();
  }

  /** Sends due retries and new changes; returns whether more may be ready immediately. */
  boolean runRound(Versioned<Hook> hook) throws InterruptedException {
    if (unsaved != null) {
      saveProgress(hook, unsaved);
    }
    Versioned<WebhookProgress> storedProgress = store.progress.get(hook.workspace(), hook.name());
    WebhookProgress before = storedProgress.record();
    if (before.cursor().isEmpty()
        || hook.record().paused()
        || !store.hasSecret(hook.record())
        || before.isThrottled(time.millis())) {
      return false;
    }
    if (!feed.isValidCursor(ChangeFeedCursor.parse(before.cursor()))) {
      long since = Math.max(before.fromMillis(), before.lastChangeMillis() - OVERLAP_MILLIS);
      store.updateProgress(hook, now -> now.afterRestore(feed.startCursor(), since, time.millis()));
      return true;
    }
    if (!storedCursor.equals(before.cursor())) {
      storedCursor = before.cursor();
      scannedCursor = storedCursor;
    }
    ChangeFilter filter = filterOf(hook);
    if (!before.unblockRetryQueue(filter).equals(before)) {
      store.updateProgress(hook, now -> now.unblockRetryQueue(filter));
      return true;
    }
    long nowMillis = time.millis();
    List<Parcel> parcels = new ArrayList<>(before.dueRetries(nowMillis));
    ChangePage page =
        readNewChanges(
            filter.withTypes(before.undeferredTypes(filter.types().wanted())),
            scannedCursor,
            before,
            parcels);
    if (!page.more()) {
      caughtUpNanos = time.nanos();
    }
    Map<String, String> deferredCursors = new HashMap<>();
    boolean moved = false;
    for (Map.Entry<String, String> lane : before.deferred().entrySet()) {
      ChangePage lanePage =
          readNewChanges(filter.withTypes(Set.of(lane.getKey())), lane.getValue(), before, parcels);
      // A type that has caught up goes by the main cursor again. That was read first, and skips
      // none.
      if (lanePage.more() || page.more()) {
        deferredCursors.put(lane.getKey(), lanePage.cursor());
      }
      moved |= !lanePage.cursor().equals(lane.getValue()) && lanePage.more();
    }
    boolean worthStoring =
        moved
            || deferredCursors.size() < before.deferred().size()
            || nowMillis - storedProgress.storedWallMillis() >= STORE_EVERY_MILLIS;
    if (parcels.isEmpty() && !worthStoring) {
      boolean advanced = !scannedCursor.equals(page.cursor());
      scannedCursor = page.cursor();
      return advanced && page.more();
    }
    List<Parcel> attempts = sender.send(hook, parcels).orElse(null);
    budget.chargeEstimate(DELIVERY_COST.multipliedBy(parcels.size()));
    if (attempts == null) {
      return true;
    }
    // If another node has advanced meanwhile, its progress wins.
    saveProgress(
        hook,
        now ->
            now.cursor().equals(before.cursor()) && now.deferred().equals(before.deferred())
                ? now.afterRound(attempts, page.cursor(), deferredCursors)
                : now);
    if (attempts.stream().anyMatch(parcel -> parcel.status() == GONE)) {
      store.pause(hook);
      return false;
    }
    return attempts.stream().anyMatch(Parcel::isDelivered);
  }

  private void saveProgress(Versioned<Hook> hook, UnaryOperator<WebhookProgress> outcome)
      throws InterruptedException {
    unsaved = null;
    try {
      store.updateProgress(hook, outcome);
    } catch (ProblemException e) {
      unsaved = e.problem().is(Rejection.TOO_MUCH_STATE) ? outcome : null;
      throw e;
    }
  }

  /**
   * Adds new changes to a round's deliveries, up to the capacity of the round and their retry
   * queue.
   */
  private ChangePage readNewChanges(
      ChangeFilter filter, String cursor, WebhookProgress progress, List<Parcel> parcels) {
    int room =
        Math.min(
            progress.batchSize() - parcels.size(),
            progress.freeRetryCapacity(filter.types().wanted()));
    if (room <= 0) {
      return new ChangePage(List.of(), cursor, true);
    }
    ChangePage page = budget.charge(() -> feed.read(filter, ChangeFeedCursor.parse(cursor), room));
    page.items().stream().filter(progress::shouldDeliver).map(Parcel::of).forEach(parcels::add);
    return page;
  }

  static ChangeFilter filterOf(Versioned<Hook> hook) {
    return new ChangeFilter(
        hook.workspace(),
        Set.copyOf(hook.record().events()),
        ChangeTypeFilter.parse(
            hook.record().types(), sentence -> Problem.of(ProblemCode.VALUE_INVALID, sentence)));
  }
}
