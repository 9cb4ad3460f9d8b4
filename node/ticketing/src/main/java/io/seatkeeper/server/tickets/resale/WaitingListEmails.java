package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.ContactMails.Draft;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import io.seatkeeper.server.tickets.resale.ResaleBodies.EntryOffer;
import io.seatkeeper.server.tickets.resale.ResaleBodies.OfferPrice;
import io.seatkeeper.server.tickets.resale.WaitingContacts.StoredContact;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.ResaleTexts;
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
  public @Nullable Draft compose(Waiting mail, String pages) {
    EventMetadata event =
        events.findOrNull(WorkspaceScope.of(mail.workspace()), mail.mail().event());
    long id = HexFormat.fromHexDigitsToLong(mail.mail().order());
    StoredContact record = event == null ? null : contacts.find(event, id);
    if (event == null || record == null) {
      return null;
    }
    EmailTexts words = new EmailTexts(texts, record.contact().language());
    EventDescription details = service.eventDetails(event);
    ResaleTexts resale = new ResaleTexts(words, details.name());
    EmailBody body =
        new EmailBody()
            .title(details.name(), details.show().picture())
            .paragraph(words.greeting(""));
    String link = pages + service.entryLink(event, id);
    if (mail.mail().kind().equals(WaitingListService.CONFIRMATION_MAIL)) {
      body.paragraph(resale.waitingConfirm())
          .button(resale.waitingLinkLabel(), link)
          .paragraph(resale.waitingIgnoreHint());
      return new Draft(
          record.contact().mail(),
          words,
          resale.waitingSubject(),
          body,
          MailAddress.mailbox(record.contact().mail()));
    }
    WaitingListEntry entry = service.findEntry(event, id);
    if (mail.mail().kind().equals(WaitingListService.CHANGED_MAIL)) {
      body.paragraph(resale.waitingChanged())
          .panel(ContactMails.formatEvent(details, words))
          .link(resale.waitingTitle(), link);
      return entry == null || !entry.status().isActive() || details.cancellation() != null
          ? null
          : new Draft(
              record.contact().mail(), words, words.changedSubject(details.name()), body, null);
    }
    EntryOffer offer = entry == null ? null : service.describeOffer(event, entry, false);
    OfferPrice price = offer == null ? null : offer.price();
    if (mail.mail().kind().equals(WaitingListService.ENDED_MAIL) && entry != null) {
      var cancellation = details.cancellation();
      if (cancellation != null) {
        body.paragraph(resale.waitingCancelled())
            .paragraph(cancellation.note())
            .panel(ContactMails.formatEvent(details, words));
        return new Draft(
            record.contact().mail(),
            words,
            words.eventCancelledSubject(details.name()),
            body,
            null);
      }
      body.paragraph(entry.status().isActive() ? resale.offerEnded() : resale.limitReached())
          .link(resale.waitingTitle(), link);
      boolean outdated = price != null || entry.status() == WaitingListEntry.Status.PURCHASED;
      return outdated
          ? null
          : new Draft(record.contact().mail(), words, resale.offerEndedSubject(), body, null);
    }
    if (offer == null || price == null) {
      return null;
    }
    Instant deadline =
        offer.expiresAt() == null ? service.offerDeadline(event) : Instant.parse(offer.expiresAt());
    String places =
        price.lines().stream()
            .map(line ->
                ContactMails.formatPlace(line, words)
                    + (line.ticketTypeName().isEmpty()
                            || line.ticketTypeName().equals(line.displayedLabel())
                        ? ""
                        : " (" + line.ticketTypeName() + ")"))
            .collect(Collectors.joining("\n"));
    body.paragraph(
            resale.offer(
                words.ticketTexts().formatStart(deadline, ZoneId.of(details.show().timeZone()))))
        .panel(ContactMails.formatEvent(details, words) + "\n" + places)
        .paragraph(
            price.total() == 0
                ? ""
                : resale.total(
                    words.formatAmount(price.total(), price.currency(), price.currencyDigits())))
        .button(resale.offerLinkLabel(), link)
        .paragraph(resale.offerDecline());
    return new Draft(record.contact().mail(), words, resale.offerSubject(), body, null);
  }
}
