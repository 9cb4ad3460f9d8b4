package io.seatkeeper.server.webhooks;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.retry.RetryPolicy;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangeData;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.changefeed.ChangeFeedCursor;
import io.seatkeeper.server.webhooks.changefeed.ChangeFilter;
import io.seatkeeper.server.webhooks.changefeed.ChangeTypeFilter;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.seatkeeper.server.webhooks.client.WebhookClient.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The delivery position of a webhook. Stored as a document, so another node can resume from it.
 *
 * @param cursor all changes up to it were delivered, or are among the parcels
 * @param fromMillis changes that happened earlier are passed over
 * @param failures attempts that have failed since the last one that did not
 * @param parcels the oldest first
 * @param deferred types that the address keeps rejecting, each with a cursor and a retry queue of
 *     its own, so that they hold up no others
 */
@Json
record WebhookProgress(
    String cursor,
    long fromMillis,
    int failures,
    List<Parcel> parcels,
    Map<String, String> deferred) {
  WebhookProgress {
    // Earlier releases stored none.
    deferred = deferred == null ? Map.of() : Map.copyOf(deferred);
  }

  static final WebhookProgress NONE = new WebhookProgress("", 0, 0, List.of(), Map.of());

  /** Statuses that say that the address is down or busy, and nothing about the change. */
  private static final Set<Integer> OUTAGES = Set.of(408, 429, 502, 503, 504);

  /** The capacity of a retry queue. Further changes stay in the change feed. */
  static final int MAX_WAITING = 100;

  private static final int MAX_DELIVERED = 20;
  private static final int MAX_ABANDONED = 100;
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofSeconds(5), Duration.ofHours(1));
  private static final long RETRY_WINDOW_MILLIS = Duration.ofDays(3).toMillis();
  private static final long PROBE_MILLIS = Duration.ofSeconds(30).toMillis();

  /**
   * The delivery of one change.
   *
   * @param nextMillis the time of the next attempt; 0 for none
   * @param hurried whether its delay was already cut short once, because the receiver recovered
   * @param throttled whether the receiver requested a pause: nothing is sent before this is due
   */
  @Json
  record Parcel(
      WorkspaceChange change,
      int attempts,
      int status,
      String fault,
      long firstMillis,
      long triedMillis,
      long nextMillis,
      boolean hurried,
      boolean throttled) {
    static Parcel of(WorkspaceChange change) {
      return new Parcel(change, 0, 0, "", 0, 0, 0, false, false);
    }

    boolean isPending() {
      return nextMillis != 0;
    }

    boolean isDelivered() {
      return new Receipt(status, fault).isDelivered();
    }

    Parcel afterAttempt(Receipt receipt, long nowMillis) {
      long first = attempts == 0 || !isPending() ? nowMillis : firstMillis;
      long pause = RETRIES.delay(attempts + 1, receipt.retryAfter()).toMillis();
      boolean over = receipt.isDelivered() || nowMillis - first >= RETRY_WINDOW_MILLIS;
      return new Parcel(
          change,
          attempts + 1,
          receipt.status(),
          receipt.fault(),
          first,
          nowMillis,
          over ? 0 : nowMillis + pause,
          hurried,
          receipt.isThrottled());
    }

    /** Not sent, because the receiver has just throttled another one. */
    Parcel postponeAfter(Parcel cause) {
      long next = Math.max(cause.nextMillis, cause.triedMillis);
      return new Parcel(
          change, attempts, cause.status, "", firstMillis, cause.triedMillis, next, hurried, true);
    }

    private boolean isRejected() {
      return isPending() && status >= 400 && !OUTAGES.contains(status);
    }

    private Parcel abandon() {
      return withNextAttempt(0, hurried);
    }

    private Parcel expediteRetry() {
      return isPending() && !hurried ? withNextAttempt(triedMillis, true) : this;
    }

    private Parcel withoutThrottle() {
      return isPending() && throttled ? withNextAttempt(triedMillis, hurried) : this;
    }

    private Parcel withNextAttempt(long millis, boolean isHurried) {
      return new Parcel(
          change, attempts, status, fault, firstMillis, triedMillis, millis, isHurried, false);
    }
  }

  static WebhookProgress startingAt(ChangeFeedCursor cursor, long fromMillis) {
    return new WebhookProgress(cursor.encode(), fromMillis, 0, List.of(), Map.of());
  }

  /** Begins again in another history, and tells the receiver to resynchronise. */
  WebhookProgress afterRestore(ChangeFeedCursor start, long sinceMillis, long nowMillis) {
    WorkspaceChange restoreChange =
        new WorkspaceChange(
            "chg_r" + Long.toUnsignedString(start.incarnation(), Character.MAX_RADIX),
            ChangeTypeFilter.RESTORED,
            Instant.ofEpochMilli(nowMillis).toString(),
            new ChangeData("", null, null, null, null, null, null, null, null));
    List<Parcel> queue = new ArrayList<>(parcels);
    queue.addFirst(new Parcel(restoreChange, 0, 0, "", 0, 0, nowMillis, false, false));
    return new WebhookProgress(start.encode(), sinceMillis, failures, queue, Map.of());
  }

  /** Returns the time of the latest delivery's change, or the start time if there is none. */
  long lastChangeMillis() {
    return parcels.isEmpty()
        ? fromMillis
        : Instant.parse(parcels.getLast().change.timestamp()).toEpochMilli();
  }

  /**
   * Scans are always included: they carry the time of a scanner that may have been offline for
   * long.
   */
  boolean shouldDeliver(WorkspaceChange change) {
    return change.type().startsWith("scan.")
        || Instant.parse(change.timestamp()).toEpochMilli() >= fromMillis;
  }

  List<Parcel> pendingDeliveries() {
    return parcels.stream().filter(Parcel::isPending).toList();
  }

  /** Whether the pause that the receiver asked for still lasts. */
  boolean isThrottled(long nowMillis) {
    return parcels.stream().anyMatch(parcel -> parcel.throttled && parcel.nextMillis > nowMillis);
  }

  WebhookProgress withoutThrottle() {
    List<Parcel> newParcels = parcels.stream().map(Parcel::withoutThrottle).toList();
    return new WebhookProgress(cursor, fromMillis, failures, newParcels, deferred);
  }

  /** Smaller after a failure, so that a failing receiver is not flooded. */
  int batchSize() {
    return failures == 0 ? MAX_WAITING : WebhookClient.MAX_IN_FLIGHT;
  }

  /** Free capacity of the retry queue that these types share. */
  int freeRetryCapacity(Set<String> types) {
    return MAX_WAITING
        - (int)
            pendingDeliveries().stream().filter(item -> types.contains(item.change.type())).count();
  }

  /** The wanted types that go by the main cursor. */
  Set<String> undeferredTypes(Set<String> types) {
    return types.stream().filter(type -> !deferred.containsKey(type)).collect(Collectors.toSet());
  }

  /**
   * Abandons deliveries that the filter no longer matches. If the main retry queue is full, defers
   * the types that were rejected.
   */
  WebhookProgress unblockRetryQueue(ChangeFilter filter) {
    Set<String> wantedTypes = filter.types().wanted();
    Map<String, String> lanes = new HashMap<>(deferred);
    lanes.keySet().retainAll(wantedTypes);
    List<Parcel> newParcels =
        parcels.stream()
            .map(parcel -> filter.matches(parcel.change) ? parcel : parcel.abandon())
            .toList();
    WebhookProgress left = new WebhookProgress(cursor, fromMillis, failures, newParcels, lanes);
    if (left.freeRetryCapacity(left.undeferredTypes(wantedTypes)) > 0) {
      return left;
    }
    newParcels.stream()
        .filter(Parcel::isRejected)
        .forEach(parcel -> lanes.putIfAbsent(parcel.change.type(), cursor));
    return new WebhookProgress(cursor, fromMillis, failures, newParcels, lanes);
  }

  /**
   * Returns the deliveries to retry now. While a full queue blocks new changes, an old one probes
   * whether the receiver has recovered.
   */
  List<Parcel> dueRetries(long nowMillis) {
    List<Parcel> parcels = pendingDeliveries();
    List<Parcel> dueParcels =
        parcels.stream()
            .filter(parcel -> parcel.nextMillis <= nowMillis)
            .limit(batchSize())
            .toList();
    boolean stuck =
        parcels.size() >= MAX_WAITING
            && parcels.stream().allMatch(parcel -> nowMillis - parcel.triedMillis >= PROBE_MILLIS);
    return dueParcels.isEmpty() && stuck
        ? List.of(Collections.min(parcels, Comparator.comparingLong(Parcel::triedMillis)))
        : dueParcels;
  }

  WebhookProgress afterRound(
      List<Parcel> attempts, String newCursor, Map<String, String> newDeferred) {
    SequencedMap<String, Parcel> byId = new LinkedHashMap<>();
    parcels.forEach(delivery -> byId.put(delivery.change.id(), delivery));
    boolean arrived = attempts.stream().anyMatch(Parcel::isDelivered);
    if (arrived && failures > 0) {
      byId.replaceAll((_, parcel) -> parcel.expediteRetry());
    }
    attempts.forEach(delivery -> byId.put(delivery.change.id(), delivery));
    List<Parcel> keptParcels = new ArrayList<>();
    int deliveredCount = 0;
    int givenUp = 0;
    for (Parcel parcel : byId.reversed().values()) {
      if (parcel.isPending()
          || (parcel.isDelivered()
              ? deliveredCount++ < MAX_DELIVERED
              : givenUp++ < MAX_ABANDONED)) {
        keptParcels.add(parcel);
      }
    }
    return new WebhookProgress(
        newCursor,
        fromMillis,
        arrived ? 0 : failures + attempts.size(),
        keptParcels.reversed(),
        newDeferred);
  }
}
