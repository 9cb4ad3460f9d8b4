package io.seatkeeper.server.personaldata.retention.policy;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.UndecidedEvents;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.KeepingRule;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The retention period of buyers' personal data: a number of days after their event, chosen by the
 * organiser.
 */
public final class BuyerRetentionPolicy {
  /** The retention period for an order that was not bought. */
  public static final Duration UNPAID = Duration.ofDays(2);

  /** The retention period for events without a date. */
  private static final Duration WITHOUT_DATE = Duration.ofDays(180);

  /** The time left to take back a change that ends a retention period at once. */
  private static final Duration GRACE = Duration.ofDays(1);

  private static final int DEFAULT_DAYS = 30;
  private static final int DEFAULT_INVOICE_YEARS = 10;
  private static final String KEY = "keep";

  private static final PersonalDataKind<StoredRule> STORED_RULE =
      PersonalDataStore.RULES.withType(StoredRule.class);

  private final TimeSource time;
  private final PersonalDataStore personalData;
  private final EventDetailsStore eventDetails;
  private final UndecidedEvents undecided;

  /** A {@link KeepingRule} with the time at which it was set. */
  @io.avaje.jsonb.Json
  record StoredRule(int days, @Nullable Integer invoiceYears, @Nullable Long changedWallMillis) {}

  public BuyerRetentionPolicy(
      PersonalDataStore personalData,
      EventDetailsStore eventDetails,
      UndecidedEvents undecided,
      TimeSource time) {
    this.undecided = undecided;
    this.personalData = personalData;
    this.eventDetails = eventDetails;
    this.time = time;
  }

  /** The workspace's rule, with all defaults filled in. */
  public KeepingRule rule(String workspace) {
    PersonalDataRecord record = personalData.record(workspace, PersonalDataStore.RULES, KEY);
    KeepingRule rule =
        record == null
            ? new KeepingRule(DEFAULT_DAYS, null)
            : PersonalDataStore.RULES.parse(record);
    return rule.invoiceYears() == null ? new KeepingRule(rule.days(), DEFAULT_INVOICE_YEARS) : rule;
  }

  public int invoiceYears(String workspace) {
    return Objects.requireNonNull(rule(workspace).invoiceYears());
  }

  /** The end of a period that begins at a time. */
  public long periodEndWallMillis(String workspace, long fromWallMillis) {
    return fromWallMillis + Duration.ofDays(rule(workspace).days()).toMillis();
  }

  /** When the rule was last set; 0 if never, and now if an earlier release has set it. */
  public long ruleChangedWallMillis(String workspace) {
    PersonalDataRecord record = personalData.record(workspace, STORED_RULE, KEY);
    return record == null
        ? 0
        : Objects.requireNonNullElse(STORED_RULE.parse(record).changedWallMillis, time.millis());
  }

  /** The last change of the rule or of some events' details, from which the day of grace counts. */
  public long changedWallMillis(String workspace, List<String> events) {
    return events.stream()
        .mapToLong(event -> eventDetails.get(workspace, event).storedWallMillis())
        .reduce(ruleChangedWallMillis(workspace), Math::max);
  }

  /**
   * The end that replaces a stored one. It is never brought closer than a day after the change, and
   * a record's last day is not cut short.
   */
  public long withGrace(long endWallMillis, long storedWallMillis, long changedWallMillis) {
    long now = time.millis();
    return Math.max(
        endWallMillis,
        storedWallMillis <= now + GRACE.toMillis()
            ? storedWallMillis
            : Math.min(changedWallMillis, now) + GRACE.toMillis());
  }

  /** Stores a rule, and returns it with the values that it leaves unchanged. */
  public KeepingRule setRule(String workspace, KeepingRule change) throws InterruptedException {
    KeepingRule rule =
        change.invoiceYears() == null
            ? new KeepingRule(change.days(), invoiceYears(workspace))
            : change;
    personalData.store(
        workspace,
        STORED_RULE,
        KEY,
        PersonalDataChange.ANY_REVISION,
        Long.MAX_VALUE,
        new StoredRule(rule.days(), rule.invoiceYears(), time.millis()));
    return rule;
  }

  /**
   * Returns the end of retention for an event's buyers; null if the event has no date. While a
   * restore leaves two dates possible, the later end counts, and none if either is missing.
   */
  public @Nullable Instant retentionEnd(String workspace, String event) {
    Show show = eventDetails.get(workspace, event).record();
    Instant last = Instant.MIN;
    for (Show candidate : undecided.possibleDates(workspace, event, show)) {
      String end = candidate.endsAt() == null ? candidate.startsAt() : candidate.endsAt();
      if (end == null) {
        return null;
      }
      last = Collections.max(List.of(last, Instant.parse(end)));
    }
    return last.plus(Duration.ofDays(rule(workspace).days()));
  }

  /** Adjusts the buyer's event and retention period after an exchange. */
  public void updateAfterExchange(LoadedOrder loadedOrder) throws InterruptedException {
    EventMetadata event = loadedOrder.event();
    StoredBuyer record =
        personalData.buyer(event.workspace(), event.group(), loadedOrder.order().reference());
    List<String> eventKeys = loadedOrder.eventKeys();
    if (record == null
        || eventKeys.isEmpty()
        || eventKeys.equals(List.of(record.buyer().event()))) {
      return;
    }
    Buyer movedBuyer =
        eventKeys.contains(record.buyer().event())
            ? record.buyer()
            : record.buyer().withEvent(eventKeys.getFirst());
    personalData.saveBuyer(
        event.workspace(),
        event.group(),
        record.revision(),
        endWallMillis(loadedOrder, movedBuyer.bought()),
        movedBuyer);
  }

  /**
   * The end of the retention period of an order's buyer, by the last of its events. An open order
   * counts as bought until it has ended: the cluster may stop for days right after its payment.
   */
  public long endWallMillis(LoadedOrder order, boolean bought) {
    String workspace = order.event().workspace();
    boolean full = bought || order.isBought() || order.order().state() == OrderState.OPEN;
    return order.eventKeys().stream()
        .mapToLong(event -> endWallMillis(workspace, event, full))
        .max()
        .orElseGet(() -> endWallMillis(workspace, order.event().key(), full));
  }

  /**
   * The time by which a buyer is erased, unless they pay before.
   *
   * @param order shows a payment before the background task has marked the buyer as bought
   */
  public long erasedByWallMillis(StoredBuyer record, @Nullable LoadedOrder order) {
    if (record.buyer().bought()) {
      return record.endsWallMillis();
    }
    if (order == null || !order.isBought()) {
      return Math.min(record.endsWallMillis(), time.instant().plus(UNPAID).toEpochMilli());
    }
    try {
      return endWallMillis(order, true);
    } catch (ArchiveDamagedException _) {
      // The stored end applies until the event's date can be read again.
      return record.endsWallMillis();
    }
  }

  /** Returns the end of retention for a buyer who is stored now. */
  public long endWallMillis(String workspace, String event, boolean bought) {
    return endWallMillis(workspace, event, bought, time.instant());
  }

  /** The same for one who is stored at another time. */
  public long endWallMillis(String workspace, String event, boolean bought, Instant now) {
    if (!bought) {
      return now.plus(UNPAID).toEpochMilli();
    }
    Instant end = retentionEnd(workspace, event);
    // An address that is corrected after that time is still kept for a day.
    Instant earliestEnd = now.plus(GRACE);
    return (end == null ? now.plus(WITHOUT_DATE) : end.isBefore(earliestEnd) ? earliestEnd : end)
        .toEpochMilli();
  }

  /** The documents that can change when an event ends, besides its details. */
  public DocumentKind<?> undecidedKind() {
    return undecided.kind();
  }
}
