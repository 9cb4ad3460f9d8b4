package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.resale.WaitingContacts.StoredContact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The fans on an event's waiting list, who are notified of its changes like buyers. */
record WaitingFans(WaitingListService lists, WaitingContacts contacts, TimeSource time)
    implements ContactMails.Audience {

  @Override
  public List<ContactMails.Holder> ticketHolders(EventMetadata event, String kind) {
    List<ContactMails.Holder> fans = new ArrayList<>();
    if (kind.equals(MailKinds.CHANGED)) {
      for (long id : contacts.matchingIds(event, WaitingContacts.Contact::confirmed)) {
        WaitingListEntry entry = lists.findEntry(event, id);
        StoredContact record = contacts.find(event, id);
        if (entry != null && entry.status().isActive() && record != null) {
          fans.add(toHolder(event, id, record));
        }
      }
    }
    return fans;
  }

  private ContactMails.Holder toHolder(EventMetadata event, long id, StoredContact record) {
    Long edition = record.contact().notifiedEdition();
    return new ContactMails.Holder(
        PersonalDataStore.normaliseAddress(record.contact().mail()),
        edition == null ? null : new BuyerMail(MailKinds.CHANGED, edition, MailState.SENT, "", ""),
        number ->
            WaitingContacts.emailChanges(
                event,
                id,
                record,
                record.contact().withNotifiedEdition(number),
                WaitingListService.CHANGED_MAIL,
                number,
                time.millis()));
  }

  @Override
  public void sendLinks(String workspace, String address, Duration pause) {
    // A fan has no tickets, and gets a new link by joining again.
  }
}
