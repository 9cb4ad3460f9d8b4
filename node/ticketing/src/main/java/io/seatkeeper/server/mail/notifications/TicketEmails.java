package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.ReceiptService;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.GreetingName;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.NotifiedState;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import io.seatkeeper.server.tickets.TicketBodies.Ticket;
import io.seatkeeper.server.tickets.TicketBodies.TicketShow;
import io.seatkeeper.server.tickets.TicketBodies.Tickets;
import io.seatkeeper.server.tickets.TicketBodies.TicketsState;
import io.seatkeeper.server.tickets.TicketPdf;
import io.seatkeeper.server.tickets.TicketQrCode;
import io.seatkeeper.server.tickets.TicketService;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.ResaleTexts;
import io.seatkeeper.server.translations.TicketTexts;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Composes the emails about orders that have tickets. */
record TicketEmails(
    TicketService tickets, OrderEventDetails orderEventDetails, MailSettings settings) {
  /** Larger orders get only a link, because mail servers reject large emails. */
  private static final int MAX_ATTACHED = 100;

  /** More codes are easier to show from the PDF or the order page. */
  private static final int MAX_INLINE_CODES = 6;

  /** Returns null if the order has no tickets. */
  @Nullable EmailDraft compose(
      QueuedEmail email, OrderService.LoadedOrder loadedOrder, Buyer buyer, EmailTexts words) {
    Tickets orderTickets =
        tickets.ticketsForEmail(
            loadedOrder.event(), loadedOrder.order().reference(), settings.pages());
    String page = orderTickets.url();
    if (orderTickets.state() != TicketsState.VALID
        || (orderTickets.tickets().isEmpty() && orderTickets.transferred() == null)
        || page == null) {
      return null;
    }
    List<Integer> events = loadedOrder.order().lines().stream().map(OrderLine::event).toList();
    DraftBuilder builder =
        new DraftBuilder(
            loadedOrder,
            buyer,
            words,
            orderTickets,
            page,
            orderEventDetails.describe(loadedOrder.event(), events));
    return switch (email.kind()) {
      case MailKinds.TICKETS -> builder.draftTickets();
      case MailKinds.UPDATED -> builder.draftOrderUpdate();
      case MailKinds.CHANGED -> builder.draftEventChange(email.number());
      case MailKinds.TRANSFERRED, MailKinds.NOT_RESOLD -> builder.draftNotice(email.kind());
      default -> builder.draftReminder(email.number());
    };
  }

  /** Names the cancelled events of which an order has no places any more. */
  static void addCancelledDates(
      EmailBody body,
      OrderEventDetails orderEventDetails,
      OrderService.LoadedOrder loadedOrder,
      EmailTexts words) {
    List<Integer> left = loadedOrder.order().lines().stream().map(OrderLine::event).toList();
    List<Integer> endedEvents =
        loadedOrder.order().corrections().returned().stream()
            .map(OrderLine::event)
            .filter(event -> !left.contains(event))
            .toList();
    for (EventDescription details : orderEventDetails.describe(loadedOrder.event(), endedEvents)) {
      CalledOff cancellation = details.cancellation();
      if (cancellation != null) {
        body.paragraph(words.partlyCancelledNotice())
            .panel(formatEvent(details, words.ticketTexts()))
            .paragraph(cancellation.note());
      }
    }
  }

  /** The poster of the event in an email's title; null for none. */
  static @Nullable String posterOf(List<EventDescription> events, String title) {
    return events.stream()
        .filter(event -> event.name().equals(title))
        .findFirst()
        .map(event -> event.show().picture())
        .orElse(null);
  }

  /** The start times that an email about these events names. */
  static Map<String, String> startTimes(List<EventDescription> shows) {
    return shows.stream()
        .filter(details -> details.show().startsAt() != null)
        .collect(
            Collectors.toMap(
                EventDescription::event,
                description -> Objects.requireNonNull(description.show().startsAt())));
  }

  /** Names each start time that differs from the one in the buyer's last email. */
  static void addChangedStartTimes(
      EmailBody body, List<EventDescription> shows, Buyer buyer, EmailTexts words) {
    NotifiedState notifiedState = buyer.told();
    Map<String, String> knownStarts =
        notifiedState == null || notifiedState.starts() == null ? Map.of() : notifiedState.starts();
    for (EventDescription details : shows) {
      String oldStart = knownStarts.get(details.event());
      String now = details.show().startsAt();
      if (oldStart != null && now != null && !Instant.parse(oldStart).equals(Instant.parse(now))) {
        body.paragraph(
            words.newStart(
                Instant.parse(now), Instant.parse(oldStart), ZoneId.of(details.show().timeZone())));
      }
    }
  }

  static String formatEvent(EventDescription details, TicketTexts words) {
    TicketShow show = details.show();
    ZoneId zone = ZoneId.of(show.timeZone());
    List<String> lines = new ArrayList<>(List.of(details.name()));
    Optional.ofNullable(show.formatTimes(words)).ifPresent(lines::add);
    if (show.doorsAt() != null) {
      lines.add(words.doorsOpenAt(OffsetDateTime.parse(show.doorsAt()).toInstant(), zone));
    }
    lines.add(
        Stream.of(show.house(), show.street(), show.town())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", ")));
    if (show.ageLimit() != null) {
      lines.add(words.ageLimit(show.ageLimit()));
    }
    return String.join("\n", lines);
  }

  /** A ticket's place, with its type unless that repeats the place. */
  static String formatTicket(Ticket ticket, EmailTexts words) {
    String label = words.formatPlace(ticket.kind(), ticket.section(), ticket.row(), ticket.seat());
    String place = label.isEmpty() ? ticket.label() : label;
    String type = ticket.ticketTypeName();
    return place
        + (type.isEmpty() || type.equals(place) ? "" : " (" + type + ")")
        + words.accessibilitySuffix(ticket.accessibility());
  }

  /** Adds nothing for a ticket that is no longer valid. */
  static void addQrCode(EmailBody body, Ticket ticket, boolean withEvent, EmailTexts words) {
    String code = ticket.code();
    if (code == null) {
      return;
    }
    TicketTexts texts = words.ticketTexts();
    List<String> heading = new ArrayList<>();
    if (withEvent) {
      heading.add(ticket.eventName());
      Optional.ofNullable(ticket.show().formatTimes(texts)).ifPresent(heading::add);
    }
    heading.add(formatTicket(ticket, words));
    body.qrCode(
        TicketQrCode.of(code).png(),
        String.join(" · ", heading),
        words.qrCodeLabel(ticket.number()) + (ticket.test() ? " · " + texts.testNotice() : ""));
  }

  private final class DraftBuilder {
    private final OrderService.LoadedOrder loadedOrder;
    private final Buyer buyer;
    private final String buyerName;
    private final EmailTexts words;
    private final Tickets orderTickets;
    private final String page;
    private final List<EventDescription> shows;
    private final EmailBody body = new EmailBody();

    DraftBuilder(
        OrderService.LoadedOrder loadedOrder,
        Buyer buyer,
        EmailTexts words,
        Tickets orderTickets,
        String page,
        List<EventDescription> shows) {
      this.loadedOrder = loadedOrder;
      this.buyer = buyer;
      this.buyerName = GreetingName.sanitise(buyer.name());
      this.words = words;
      this.orderTickets = orderTickets;
      this.page = page;
      this.shows = shows;
      body.title(orderTickets.eventName(), posterOf(shows, orderTickets.eventName()))
          .paragraph(words.greeting(buyerName));
    }

    EmailDraft draftTickets() {
      body.paragraph(words.ticketsIntro(orderTickets.order()));
      body.paragraph(loadedOrder.order().link().generation() == 0 ? "" : words.reissuedNotice());
      Buffer pdf = renderPdf();
      body.paragraph(pdf == null ? "" : words.pdfAttachedNote());
      shows.forEach(
          show -> body.panel(formatEvent(show, words.ticketTexts()) + "\n" + formatPlaces(show)));
      OrderView order = loadedOrder.order();
      body.paragraph(
          order.isFree()
              ? ""
              : words.paidNotice(
                  order.total(), order.currency(), Currencies.decimals(order.currency())));
      addTicketsAndLinks();
      // It says nothing of refunds, which are therefore still news.
      NotifiedState notifiedState =
          new NotifiedState(
              OrderNotificationRule.notifiedStateOf(loadedOrder.order()).places(),
              buyer.notifiedRefund(),
              startTimes(shows));
      return new EmailDraft(
          words.ticketsSubject(orderTickets.eventName()), body, pdf, notifiedState);
    }

    /** Lists the order's current tickets, and the refund since the last email. */
    EmailDraft draftOrderUpdate() {
      OrderView order = loadedOrder.order();
      NotifiedState now = OrderNotificationRule.notifiedStateOf(order);
      String currency = order.currency();
      int digits = Currencies.decimals(currency);
      long newRefund = now.moneyBack() - buyer.notifiedRefund();
      String money = newRefund <= 0 ? "" : UnticketedEmails.refundNotice(order, newRefund, words);
      NotifiedState before = buyer.told();
      if (before != null && before.places() == now.places()) {
        body.paragraph(words.refundedIntro(orderTickets.order()))
            .paragraph(money)
            .button(words.openLinkLabel(), page);
        return new EmailDraft(words.refundedSubject(orderTickets.eventName()), body, null, now);
      }
      addCancelledDates(body, orderEventDetails, loadedOrder, words);
      boolean resold = OrderService.wasResoldLast(order);
      ResaleTexts resale = new ResaleTexts(words, orderTickets.eventName());
      body.paragraph(
          resold
              ? words.resoldNotice(orderTickets.order()) + " " + money
              : words.updatedIntro(orderTickets.order()));
      body.paragraph(resold ? resale.remainingTicketsIntro() : "");
      shows.forEach(
          show -> body.panel(formatEvent(show, words.ticketTexts()) + "\n" + formatPlaces(show)));
      body.paragraph(resold ? "" : money)
          .paragraph(order.refundDue() > 0 ? UnticketedEmails.refundMethodText(order, words) : "");
      body.paragraph(order.owed() == 0 ? "" : words.owedNotice(order.owed(), currency, digits));
      Buffer pdf = renderPdf();
      body.paragraph(pdf == null ? "" : words.pdfAttachedNote());
      addTicketsAndLinks();
      return new EmailDraft(
          resold ? resale.soldSubject() : words.updatedSubject(orderTickets.eventName()),
          body,
          pdf,
          now.withStarts(startTimes(shows)));
    }

    private String formatPlaces(EventDescription show) {
      return orderTickets.tickets().stream()
          .filter(ticket -> ticket.event().equals(show.event()))
          .map(ticket -> formatTicket(ticket, words))
          .collect(Collectors.groupingBy(line -> line, LinkedHashMap::new, Collectors.counting()))
          .entrySet()
          .stream()
          .map(line -> (line.getValue() == 1 ? "" : line.getValue() + " × ") + line.getKey())
          .collect(Collectors.joining("\n"));
    }

    /** Lists the changed events first, then the unchanged ones. */
    EmailDraft draftEventChange(long revision) {
      List<EventDescription> news =
          shows.stream().filter(show -> show.revision() >= revision).toList();
      body.paragraph(words.eventChangedIntro());
      addChangedStartTimes(body, shows, buyer, words);
      (news.isEmpty() ? shows : news)
          .forEach(show -> body.panel(formatEvent(show, words.ticketTexts())));
      if (!news.isEmpty() && news.size() < shows.size()) {
        body.paragraph(words.unchangedEventsIntro());
        shows.stream()
            .filter(show -> !news.contains(show))
            .forEach(show -> body.panel(formatEvent(show, words.ticketTexts())));
      }
      body.button(words.openLinkLabel(), page);
      NotifiedState notifiedState = buyer.told();
      return new EmailDraft(
          words.changedSubject(orderTickets.eventName()),
          body,
          null,
          notifiedState == null ? null : notifiedState.withStarts(startTimes(shows)));
    }

    @Nullable EmailDraft draftNotice(String kind) {
      List<OrderLine> lines = new ArrayList<>();
      OrderNotificationRule.changesForNotice(loadedOrder.order(), kind)
          .forEach(change ->
              new OrderLine(change.event(), change.object(), 1, change.ticketType(), 0, 0)
                  .appendTo(lines));
      ResaleTexts resale = new ResaleTexts(words, orderTickets.eventName());
      boolean transferred = kind.equals(MailKinds.TRANSFERRED);
      body.paragraph(transferred ? resale.transferAccepted() : resale.notResold())
          .panel(
              loadedOrder.mapper().mapLines(lines).stream()
                  .map(line -> ContactMails.formatPlace(line, words))
                  .collect(Collectors.joining("\n")))
          .button(words.confirmLinkLabel(), page);
      return lines.isEmpty()
          ? null
          : new EmailDraft(
              transferred ? resale.acceptedSubject() : resale.notResoldSubject(), body, null, null);
    }

    @Nullable EmailDraft draftReminder(long number) {
      if (shows.stream().noneMatch(show -> EventReminders.isForStartOf(show, number))) {
        return null;
      }
      body.paragraph(words.reminder());
      shows.forEach(show -> body.panel(formatEvent(show, words.ticketTexts())));
      body.button(words.openLinkLabel(), page);
      return new EmailDraft(words.reminderSubject(orderTickets.eventName()), body, null, null);
    }

    private @Nullable Buffer renderPdf() {
      return orderTickets.tickets().isEmpty() || orderTickets.tickets().size() > MAX_ATTACHED
          ? null
          : Buffer.buffer(
              new TicketPdf(
                      words.ticketTexts(), tickets.letterhead(loadedOrder.event()), tickets::poster)
                  .print(orderTickets.tickets(), buyerName));
    }

    private void addTicketsAndLinks() {
      body.button(words.openLinkLabel(), page);
      if (orderTickets.tickets().size() <= MAX_INLINE_CODES) {
        orderTickets.tickets().forEach(ticket -> addQrCode(body, ticket, shows.size() > 1, words));
      }
      if (!loadedOrder.order().isFree()) {
        body.footerLink(words.receiptLinkLabel(), ReceiptService.pageLink(page));
      }
      if (shows.size() == 1 && shows.getFirst().show().startsAt() != null) {
        body.footerLink(
            words.calendarLinkLabel(),
            settings.pages() + "/e/" + shows.getFirst().event() + "/show.ics");
      }
    }
  }
}
