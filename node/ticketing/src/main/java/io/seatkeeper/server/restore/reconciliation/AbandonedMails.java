package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.mail.limits.MailHolds;
import io.seatkeeper.server.mail.notifications.EventNotifications;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.MailOutbox.Addition;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.NotifiedState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.restore.records.EventChange;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterOrder;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The emails of a history that a restore has abandoned. Personal data is restored to its latest
 * state, so buyers' records still list them. Not for event loops.
 */
public final class AbandonedMails implements MailHolds {
  private static final Set<String> ABOUT_THE_ORDER =
      Set.of(MailKinds.RESERVATION, MailKinds.TICKETS, MailKinds.UPDATED, MailKinds.CANCELLED);

  /** Stands for places that no order has, so that the buyer is told of the real ones. */
  private static final int OTHER_PLACES = 0;

  private final Restores restores;
  private final DocumentStore<LaterEventChanges> undecided;
  private final PersonalDataStore personalData;
  private final MailOutbox outbox;

  public AbandonedMails(
      Restores restores,
      DocumentStore<LaterEventChanges> undecided,
      PersonalDataStore personalData,
      TimeSource time) {
    this.undecided = undecided;
    this.restores = restores;
    this.personalData = personalData;
    this.outbox = new MailOutbox(personalData, time);
  }

  @Override
  public boolean isAbandoned(BuyerMail mail) {
    return restores.isAbandoned(Instant.parse(mail.at()).toEpochMilli());
  }

  @Override
  public boolean isOnHold(Waiting mail) {
    return awaitsSale(mail) || awaitsEventChange(mail);
  }

  /** These emails are composed when they are sent, so they would announce the restored event. */
  private boolean awaitsEventChange(Waiting mail) {
    // The kinds of emails to the recipients of transfers have a prefix.
    String kind = mail.mail().kind();
    return (kind.endsWith(MailKinds.REMINDER) || kind.endsWith(MailKinds.CHANGED))
        && restores.isAbandoned(mail.mail().since())
        && undecided.getResident(mail.workspace(), mail.mail().event()).leavesEventInDoubt();
  }

  private boolean awaitsSale(Waiting mail) {
    // A notice is queued before its discard is recorded, so that no failure loses it. An
    // announcement is queued before it is known whether its order will exist.
    String kind = mail.mail().kind();
    return (restores.isAbandoned(mail.mail().since())
            || kind.equals(MailKinds.DISCARDED)
            || kind.equals(MailKinds.CHANGED))
        && restores.laterSales().findPending(mail.workspace(), mail.group(), mail.mail().order())
            != null;
  }

  /** If the order has gone another way than its later sale, that sale's emails no longer count. */
  @Override
  public boolean tryReleaseHold(OrderView order) throws InterruptedException {
    LaterSale sale =
        restores.laterSales().findPending(order.workspace(), order.group(), order.reference());
    LaterOrder laterOrder = sale == null ? null : sale.order();
    if (sale == null
        || laterOrder == null
        || laterOrder.changedMillis() == order.changedWallMillis()) {
      return true;
    }
    if (restores.laterSales().isOnHold(order)) {
      return false;
    }
    discardMailHistory(order.workspace(), sale);
    return true;
  }

  @Override
  public boolean leavesDetailsInDoubt(String workspace, String event) {
    return undecided.getResident(workspace, event).leavesDetailsInDoubt();
  }

  /**
   * Sends an event's details again if its buyers were told of a change that a restore undid.
   *
   * @param current the event's details after the decisions
   */
  public void retractChange(
      EventMetadata event,
      LaterEventChanges decided,
      Show current,
      EventNotifications notifications)
      throws InterruptedException {
    var change = new AbandonedChange(event.key(), decided.restored(), decided.later(), current);
    notifications.announceChangeToOtherHolders(
        event, retract(event, notifications.attendingBuyers(event), change));
  }

  /**
   * Queues an event's details for the buyers whom a change has misinformed, including those of
   * pending sales, and drops its queued announcements to the others.
   *
   * @param attendees the buyers of the orders that the event has now
   * @return the misinformed buyers
   */
  private List<Buyer> retract(
      EventMetadata event, Stream<StoredBuyer> attendees, AbandonedChange change)
      throws InterruptedException {
    Stream<String> pendingOrders =
        restores
            .laterSales()
            .listPending(event.workspace())
            .filter(sale ->
                sale.places().stream()
                    .anyMatch(place -> place.event() == event.number() && place.after() > 0))
            .map(LaterSale::reference);
    List<Buyer> misinformedBuyers = new ArrayList<>();
    for (List<String> batch :
        Stream.concat(attendees.map(attendee -> attendee.buyer().order()), pendingOrders)
            .distinct()
            .gather(Gatherers.windowFixed(NotificationService.BATCH))
            .toList()) {
      List<Addition> additions;
      do {
        additions = new ArrayList<>();
        for (String order : batch) {
          StoredBuyer record = personalData.buyer(event.workspace(), event.group(), order);
          if (record != null && isMisinformed(record.buyer(), change)) {
            additions.add(new Addition(event.workspace(), record, MailKinds.CHANGED, 1));
          } else if (record != null && change.leavesNoNewsFor(record.buyer())) {
            dropAnnouncement(event, order);
          }
        }
      } while (!additions.isEmpty() && !outbox.enqueue(additions));
      additions.forEach(addition -> misinformedBuyers.add(addition.stored().buyer()));
    }
    return misinformedBuyers;
  }

  private boolean isMisinformed(Buyer buyer, AbandonedChange change) {
    return !buyer.mail().isEmpty()
        && change.hasMisinformed(buyer, buyer.mails().stream().filter(this::isAbandoned).toList());
  }

  private void dropAnnouncement(EventMetadata event, String order) throws InterruptedException {
    while (true) {
      StoredBuyer record = personalData.buyer(event.workspace(), event.group(), order);
      BuyerMail mail = record == null ? null : record.buyer().latestMail(MailKinds.CHANGED);
      if (record == null
          || mail == null
          || mail.state() != MailState.WAITING
          || !isAbandoned(mail)
          || !isOnlyAbout(event, record.buyer())
          || outbox.removeMails(event.workspace(), record, List.of(mail), record.buyer().told())) {
        return;
      }
    }
  }

  /** An order of several dates has one announcement, which may be about another of them. */
  private static boolean isOnlyAbout(EventMetadata event, Buyer buyer) {
    NotifiedState notifiedState = buyer.told();
    Map<String, String> starts = notifiedState == null ? null : notifiedState.starts();
    return starts == null || starts.keySet().stream().allMatch(event.key()::equals);
  }

  /** Removes the record of a buyer's emails about a later sale that will not be applied. */
  public void discardMailHistory(String workspace, LaterSale sale) throws InterruptedException {
    LaterOrder laterOrder = sale.order();
    while (laterOrder != null) {
      StoredBuyer record = personalData.buyer(workspace, sale.group(), sale.reference());
      if (record == null) {
        return;
      }
      Buyer buyer = record.buyer();
      List<BuyerMail> mails =
          buyer.mails().stream()
              .filter(mail -> ABOUT_THE_ORDER.contains(mail.kind()) && isAbandoned(mail))
              .toList();
      NotifiedState notifiedState = buyer.told();
      NotifiedState newState =
          mails.stream().anyMatch(mail -> mail.state() == MailState.SENT)
              ? new NotifiedState(
                  OTHER_PLACES,
                  Math.min(buyer.notifiedRefund(), laterOrder.moneyBackBefore()),
                  notifiedState == null ? null : notifiedState.starts())
              : notifiedState;
      if (mails.isEmpty() || outbox.removeMails(workspace, record, mails, newState)) {
        return;
      }
    }
  }

  /**
   * A date or venue from after a restore point that an event does not keep.
   *
   * @param event its key
   * @param restored its details at the restore point
   * @param later its details at the end of the backup
   * @param current its details after the decisions
   */
  record AbandonedChange(String event, Show restored, Show later, Show current) {
    private static final Set<String> WITH_DETAILS =
        Set.of(
            MailKinds.TICKETS,
            MailKinds.RESERVATION,
            MailKinds.PAYMENT_REMINDER,
            MailKinds.UPDATED,
            MailKinds.CHANGED);

    /**
     * Whether a buyer may have been emailed details that no longer apply.
     *
     * @param abandonedMails the buyer's emails from after the restore point
     */
    boolean hasMisinformed(Buyer buyer, List<BuyerMail> abandonedMails) {
      List<BuyerMail> mails =
          abandonedMails.stream().filter(mail -> WITH_DETAILS.contains(mail.kind())).toList();
      Instant knownStart = startKnownTo(buyer);
      if (knownStart != null && !knownStart.equals(startOf(current))) {
        return knownStart.equals(startOf(later)) || !mails.isEmpty();
      }
      // Only the start that an email names is recorded, so any other detail may have been in it.
      boolean isRecorded = knownStart != null && isPostponement();
      return mails.stream()
          .filter(mail -> mail.state() == MailState.SENT)
          .anyMatch(mail -> !isRecorded || mail.kind().equals(MailKinds.CHANGED));
    }

    /** Whether an announcement from after the restore point has no news for a buyer any more. */
    boolean leavesNoNewsFor(Buyer buyer) {
      Instant knownStart = startKnownTo(buyer);
      return isPostponement()
          && (knownStart == null || knownStart.equals(startOf(current)))
          && !EventChange.DATE.separates(current, restored)
          && !EventChange.VENUE.separates(current, restored);
    }

    /** Whether the start was moved, in either direction, and the venue was not. */
    private boolean isPostponement() {
      return !Objects.equals(startOf(current), startOf(later))
          && !EventChange.VENUE.separates(current, later);
    }

    private @Nullable Instant startKnownTo(Buyer buyer) {
      NotifiedState notifiedState = buyer.told();
      Map<String, String> starts = notifiedState == null ? null : notifiedState.starts();
      String start = starts == null ? null : starts.get(event);
      return start == null ? null : Instant.parse(start);
    }

    private static @Nullable Instant startOf(Show show) {
      return ShowTimeParser.of(show).starts();
    }
  }
}
