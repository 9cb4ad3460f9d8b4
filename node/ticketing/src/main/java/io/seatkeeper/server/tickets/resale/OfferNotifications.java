package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.resale.WaitingContacts.Contact;
import io.seatkeeper.server.tickets.resale.WaitingContacts.StoredContact;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the time of an offer only while it can be bought, and tells its fan when it begins and when
 * it is lost.
 */
final class OfferNotifications {

  /** The tokens of offers are odd. */
  static final long CANCELLATION = 2;

  private final PersonalDataStore personalData;
  private final ActiveMailServer mailServer;
  private final TimeSource time;
  private final WaitingListService lists;
  private final WaitingContacts contacts;
  private final CheckoutGuard checkoutGuard;
  private final EventCancellationStore cancellations;
  private final MailOutbox outbox;

  /**
   * An event in its last round, with the entries that had offers. Without one, all contacts are
   * read.
   */
  record LastRound(List<Long> entries, boolean cancelled) {}

  OfferNotifications(
      PersonalDataStore personalData,
      ActiveMailServer mailServer,
      TimeSource time,
      WaitingListService lists,
      WaitingContacts contacts,
      CheckoutGuard checkoutGuard,
      EventCancellationStore cancellations) {
    this.personalData = personalData;
    this.mailServer = mailServer;
    this.time = time;
    this.lists = lists;
    this.contacts = contacts;
    this.checkoutGuard = checkoutGuard;
    this.cancellations = cancellations;
    this.outbox = new MailOutbox(personalData, time);
  }

  @Nullable LastRound advanceOffers(EventMetadata event, @Nullable LastRound before)
      throws InterruptedException {
    long cancelledAt = cancellations.cancelledAtMillis(event);
    boolean cancelled = cancelledAt != Long.MAX_VALUE;
    if (cancelledAt < time.millis() - NotificationService.MAX_NOTICE_AGE.toMillis()) {
      return null;
    }
    List<Long> offers =
        lists.readEvent(event, (_, view) -> view.waitingList().offers()).stream()
            .map(WaitingListEntry::id)
            .toList();
    for (int left = offers.size(); left > 0; left--) {
      long token = lists.readEvent(event, OfferQuotes::nextOverdrawnOffer);
      if (token == 0
          || !trySubmit(event, new WaitingListCommand.SuspendOffer(event.number(), token))) {
        break;
      }
    }

    Set<Long> ids = new LinkedHashSet<>(offers);
    ids.addAll(
        before != null && before.cancelled == cancelled
            ? before.entries
            : contacts.matchingIds(event, contact -> cancelled || contact.notified() != 0));
    List<PersonalDataChange> emails = new ArrayList<>();
    List<Long> next = new ArrayList<>();
    for (long id : ids) {
      WaitingListEntry entry = lists.findEntry(event, id);
      if (entry != null && entry.status().isActive()) {
        emails.addAll(advanceEntry(event, entry, cancelled));
        if (entry.status().hasOffer()) {
          next.add(id);
        }
      }
    }
    ResaleTask.applyInBatches(personalData, emails.stream());
    return new LastRound(next, cancelled);
  }

  /** Takes an entry's next step, and returns the changes that queue its email. */
  private List<PersonalDataChange> advanceEntry(
      EventMetadata event, WaitingListEntry entry, boolean cancelled) throws InterruptedException {
    boolean buyable =
        !cancelled && entry.status().hasOffer() && lists.quoteOffer(event, entry) != null;
    if (buyable && entry.status() == Status.OFFERED) {
      return List.of();
    }
    StoredContact record = contacts.find(event, entry.id());
    if (record == null) {
      removeIfErased(event, entry);
      return List.of();
    }
    long notified = record.contact().notified();
    if (cancelled) {
      return notified == CANCELLATION
          ? List.of()
          : notificationChanges(event, entry, record, WaitingListService.ENDED_MAIL, CANCELLATION);
    }
    if (buyable) {
      return beginOffer(event, entry, record);
    }
    return suspendOffer(event, entry) && notified != 0 && notified != CANCELLATION
        ? notificationChanges(event, entry, record, WaitingListService.ENDED_MAIL, 0)
        : List.of();
  }

  /** The person's data was erased, unless it has not reached this node yet. */
  private void removeIfErased(EventMetadata event, WaitingListEntry entry)
      throws InterruptedException {
    if (entry.status() == Status.ALLOCATED) {
      personalData.catchUp(event.workspace());
      if (contacts.find(event, entry.id()) == null) {
        lists.leave(event, entry.id());
      }
    }
  }

  /** Starts an offer once its email has left the outbox. */
  private List<PersonalDataChange> beginOffer(
      EventMetadata event, WaitingListEntry entry, StoredContact record)
      throws InterruptedException {
    if (record.contact().notified() == entry.token()) {
      if (!outbox.isQueued(
          event.workspace(),
          event.group(),
          WaitingListService.OFFER_MAIL,
          WaitingContacts.formatId(entry.id()))) {
        CommandDispatcher.tryRun(
            () -> lists.startOffer(event, entry),
            Rejection.OFFER_ENDED,
            Rejection.ORDER_STILL_OPEN);
      }
      return List.of();
    }
    if (checkoutGuard.isWithinLimit(event, record.contact().mail(), entry.demand().quantity())) {
      return notificationChanges(
          event, entry, record, WaitingListService.OFFER_MAIL, entry.token());
    }
    return trySubmit(event, new WaitingListCommand.LeaveWaitingList(event.number(), entry.id()))
        ? notificationChanges(event, entry, record, WaitingListService.ENDED_MAIL, 0)
        : List.of();
  }

  /** Returns whether the entry has no running offer now. */
  private boolean suspendOffer(EventMetadata event, WaitingListEntry entry)
      throws InterruptedException {
    boolean rests =
        entry.status() != Status.OFFERED
            && !lists.readEvent(
                event,
                (view, eventView) -> new OfferQuotes(view, eventView, entry.token()).isRevoked());
    return rests
        || trySubmit(event, new WaitingListCommand.SuspendOffer(event.number(), entry.token()));
  }

  private boolean trySubmit(EventMetadata event, WaitingListCommand command)
      throws InterruptedException {
    return CommandDispatcher.tryRun(() -> lists.submit(event, command), Rejection.ORDER_STILL_OPEN);
  }

  private List<PersonalDataChange> notificationChanges(
      EventMetadata event,
      WaitingListEntry entry,
      StoredContact record,
      String kind,
      long notified) {
    Contact next = record.contact().withNotified(notified);
    return !mailServer.isEnabled()
        ? List.of()
        : WaitingContacts.emailChanges(
            event, entry.id(), record, next, kind, entry.sequence(), time.millis());
  }
}
