package io.seatkeeper.server.api.resale;

import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.mails.ContactMails;
import io.seatkeeper.server.api.mails.ContactMails.Draft;
import io.seatkeeper.server.api.resale.ResaleBodies.EntryOffer;
import io.seatkeeper.server.api.resale.WaitingContacts.StoredContact;
import io.seatkeeper.server.api.tickets.OrderEventDetails.Evening;
import io.seatkeeper.server.mail.EmailBody;
import io.seatkeeper.server.ticketing.page.EmailTexts;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Waiting;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Words the emails to fans on a waiting list, from the entry's state at the time of sending. */
record WaitingListEmails(
    EventDirectory events, WaitingListService service, WaitingContacts contacts, PageTexts texts)
    implements ContactMails.Writer {
  @Override
  public @Nullable Draft write(Waiting mail, String pages) {
    EventMetadata event =
        events.findOrNull(WorkspaceScope.of(mail.workspace()), mail.mail().event());
    long id = HexFormat.fromHexDigitsToLong(mail.mail().order());
    StoredContact stored = event == null ? null : contacts.find(event, id);
    if (event == null || stored == null) {
      return null;
    }
    EmailTexts words = new EmailTexts(texts, stored.contact().language());
    Evening details = service.details(event);
    EmailTexts.Resale resale = new EmailTexts.Resale(words, details.name());
    EmailBody body = new EmailBody().title(details.name()).paragraph(words.greeting(""));
    String link = pages + service.link(event, id);
    if (mail.mail().kind().equals(WaitingListService.CONFIRMATION_MAIL)) {
      body.paragraph(resale.waitingConfirm())
          .button(resale.waitingOpen(), link)
          .paragraph(resale.waitingNot());
      return new Draft(stored.contact().mail(), words, resale.waitingSubject(), body, true);
    }
    WaitingListEntry entry = service.entry(event, id);
    EntryOffer offer = entry == null ? null : service.offer(event, entry, false);
    if (offer == null) {
      return null;
    }
    Instant deadline =
        offer.expiresAt() == null ? service.deadline(event) : Instant.parse(offer.expiresAt());
    String places =
        offer.places().stream()
            .map(
                place ->
                    (place.quantity() == 1 ? "" : place.quantity() + " × ")
                        + place.displayedLabel()
                        + " ("
                        + place.categoryName()
                        + ")")
            .collect(Collectors.joining("\n"));
    body.paragraph(
            resale.offer(words.ofTickets().starts(deadline, ZoneId.of(details.show().timeZone()))))
        .panel(ContactMails.facts(details, words) + "\n" + places)
        .button(resale.offerOpen(), link)
        .paragraph(resale.offerDecline());
    return new Draft(stored.contact().mail(), words, resale.offerSubject(), body, false);
  }
}
