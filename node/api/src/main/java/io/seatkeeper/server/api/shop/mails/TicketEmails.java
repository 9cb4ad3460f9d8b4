package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.api.inventory.shows.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.receipts.ReceiptService;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails.Evening;
import io.seatkeeper.server.api.shop.tickets.TicketService;
import io.seatkeeper.server.mail.EmailBody;
import io.seatkeeper.server.mail.GreetingName;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.ticketing.page.EmailTexts;
import io.seatkeeper.server.ticketing.page.TicketTexts;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.NotifiedState;
import io.seatkeeper.server.ticketing.personaldata.QueuedEmail;
import io.seatkeeper.server.ticketing.ticket.ResaleTexts;
import io.seatkeeper.server.ticketing.ticket.TicketBodies.Ticket;
import io.seatkeeper.server.ticketing.ticket.TicketBodies.TicketShow;
import io.seatkeeper.server.ticketing.ticket.TicketBodies.Tickets;
import io.seatkeeper.server.ticketing.ticket.TicketPdf;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Composes the emails about orders that have tickets. */
final class TicketEmails {
  /** Larger orders get only a link, because mail servers reject large emails. */
  private static final int MAX_ATTACHED = 100;

  private final TicketService tickets;
  private final OrderEventDetails orderEventDetails;
  private final MailSettings settings;

  TicketEmails(TicketService tickets, OrderEventDetails orderEventDetails, MailSettings settings) {
    this.tickets = tickets;
    this.orderEventDetails = orderEventDetails;
    this.settings = settings;
  }

  /** Returns null if the order has no tickets. */
  @Nullable EmailDraft write(
      QueuedEmail email, OrderService.Found found, Buyer buyer, EmailTexts words) {
    Tickets its = tickets.of(found.event(), found.order().reference(), settings.pages());
    String page = its.url();
    if (!its.state().equals("valid")
        || (its.tickets().isEmpty() && its.transferred() == null)
        || page == null) {
      return null;
    }
    List<Integer> events = found.order().lines().stream().map(OrderLine::event).toList();
    Letter letter =
        new Letter(found, buyer, words, its, page, orderEventDetails.of(found.event(), events));
    return switch (email.kind()) {
      case NotificationService.TICKETS -> letter.first();
      case NotificationService.UPDATED -> letter.updated();
      case NotificationService.CHANGED -> letter.changed(email.number());
      case NotificationService.TRANSFERRED, NotificationService.NOT_RESOLD ->
          letter.notice(email.kind());
      default -> letter.reminder();
    };
  }

  /** Names the cancelled events of which an order has no places any more. */
  static void tellCancelledDates(
      EmailBody body,
      OrderEventDetails orderEventDetails,
      OrderService.Found found,
      EmailTexts words) {
    List<Integer> left = found.order().lines().stream().map(OrderLine::event).toList();
    List<Integer> ended =
        found.order().corrections().returned().stream()
            .map(OrderLine::event)
            .filter(event -> !left.contains(event))
            .toList();
    for (Evening evening : orderEventDetails.of(found.event(), ended)) {
      CalledOff said = evening.calledOff();
      if (said != null) {
        body.paragraph(words.calledOffPart())
            .panel(facts(evening, words.ofTickets()))
            .paragraph(said.note());
      }
    }
  }

  /** The start times that an email about these events names. */
  static Map<String, String> starts(List<Evening> shows) {
    return shows.stream()
        .filter(each -> each.show().startsAt() != null)
        .collect(
            Collectors.toMap(
                Evening::event, each -> Objects.requireNonNull(each.show().startsAt())));
  }

  /** Names each start time that differs from the one in the buyer's last email. */
  static void tellNewStarts(EmailBody body, List<Evening> shows, Buyer buyer, EmailTexts words) {
    NotifiedState told = buyer.told();
    Map<String, String> known = told == null || told.starts() == null ? Map.of() : told.starts();
    for (Evening evening : shows) {
      String was = known.get(evening.event());
      String now = evening.show().startsAt();
      if (was != null && now != null && !Instant.parse(was).equals(Instant.parse(now))) {
        body.paragraph(
            words.newStart(
                Instant.parse(now), Instant.parse(was), ZoneId.of(evening.show().timeZone())));
      }
    }
  }

  static String facts(Evening evening, TicketTexts words) {
    TicketShow show = evening.show();
    ZoneId zone = ZoneId.of(show.timeZone());
    List<String> lines = new ArrayList<>(List.of(evening.name()));
    if (show.startsAt() != null) {
      lines.add(words.starts(OffsetDateTime.parse(show.startsAt()).toInstant(), zone));
    }
    if (show.doorsAt() != null) {
      lines.add(words.doors(OffsetDateTime.parse(show.doorsAt()).toInstant(), zone));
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

  private final class Letter {
    private final OrderService.Found found;
    private final Buyer buyer;
    private final EmailTexts words;
    private final Tickets its;
    private final String page;
    private final List<Evening> shows;
    private final EmailBody body = new EmailBody();

    Letter(
        OrderService.Found found,
        Buyer buyer,
        EmailTexts words,
        Tickets its,
        String page,
        List<Evening> shows) {
      this.found = found;
      this.buyer = buyer;
      this.words = words;
      this.its = its;
      this.page = page;
      this.shows = shows;
      body.title(its.eventName()).paragraph(OrderEmailComposer.greeting(buyer, words));
    }

    EmailDraft first() {
      body.paragraph(words.tickets(its.order()));
      Buffer paper = paper();
      body.paragraph(paper == null ? "" : words.attached());
      shows.forEach(show -> body.panel(facts(show, words.ofTickets()) + "\n" + places(show)));
      OrderView order = found.order();
      body.paragraph(
          order.isFree()
              ? ""
              : words.paid(order.total(), order.currency(), PriceBodies.digits(order.currency())));
      links(paper != null);
      // It says nothing of refunds, which are therefore still news.
      NotifiedState notifiedState =
          new NotifiedState(
              OrderNotificationRule.told(found.order()).places(),
              buyer.knownMoneyBack(),
              starts(shows));
      return new EmailDraft(words.ticketsSubject(its.eventName()), body, paper, notifiedState);
    }

    /** Lists the order's current tickets, and the refund since the last email. */
    EmailDraft updated() {
      OrderView order = found.order();
      NotifiedState now = OrderNotificationRule.told(order);
      String currency = order.currency();
      int digits = PriceBodies.digits(currency);
      long back = now.moneyBack() - buyer.knownMoneyBack();
      String money = back <= 0 ? "" : words.money(back, currency, digits);
      NotifiedState before = buyer.told();
      if (before != null && before.places() == now.places()) {
        body.paragraph(words.refunded(its.order())).paragraph(money).button(words.open(), page);
        return new EmailDraft(words.refundedSubject(its.eventName()), body, null, now);
      }
      tellCancelledDates(body, orderEventDetails, found, words);
      boolean resold = OrderService.wasResoldLast(order);
      ResaleTexts resale = new ResaleTexts(words, its.eventName());
      body.paragraph(
          resold
              ? words.resold(its.order()) + " " + resale.remaining()
              : words.updated(its.order()));
      shows.forEach(show -> body.panel(facts(show, words.ofTickets()) + "\n" + places(show)));
      body.paragraph(money)
          .paragraph(order.refundDue() > 0 ? UnticketedEmails.refundMethod(order, words) : "");
      body.paragraph(order.owed() == 0 ? "" : words.owed(order.owed(), currency, digits));
      Buffer paper = paper();
      body.paragraph(paper == null ? "" : words.attached());
      links(paper != null);
      return new EmailDraft(
          resold ? resale.soldSubject() : words.updatedSubject(its.eventName()),
          body,
          paper,
          now.withStarts(starts(shows)));
    }

    private String places(Evening show) {
      return its.tickets().stream()
          .filter(ticket -> ticket.event().equals(show.event()))
          .map(
              ticket ->
                  ticket.ticketTypeName().isEmpty()
                      ? place(ticket)
                      : place(ticket) + " (" + ticket.ticketTypeName() + ")")
          .collect(Collectors.groupingBy(line -> line, LinkedHashMap::new, Collectors.counting()))
          .entrySet()
          .stream()
          .map(line -> (line.getValue() == 1 ? "" : line.getValue() + " × ") + line.getKey())
          .collect(Collectors.joining("\n"));
    }

    /** Lists the changed events first, then the unchanged ones. */
    EmailDraft changed(long revision) {
      List<Evening> news = shows.stream().filter(show -> show.revision() >= revision).toList();
      body.paragraph(words.changed());
      tellNewStarts(body, shows, buyer, words);
      (news.isEmpty() ? shows : news).forEach(show -> body.panel(facts(show, words.ofTickets())));
      if (!news.isEmpty() && news.size() < shows.size()) {
        body.paragraph(words.unchanged());
        shows.stream()
            .filter(show -> !news.contains(show))
            .forEach(show -> body.panel(facts(show, words.ofTickets())));
      }
      body.button(words.open(), page);
      NotifiedState told = buyer.told();
      return new EmailDraft(
          words.changedSubject(its.eventName()),
          body,
          null,
          told == null ? null : told.withStarts(starts(shows)));
    }

    @Nullable EmailDraft notice(String kind) {
      List<OrderLine> lines = new ArrayList<>();
      OrderNotificationRule.noticed(found.order(), kind)
          .forEach(
              each ->
                  new OrderLine(each.event(), each.object(), 1, each.ticketType(), 0, 0)
                      .appendTo(lines));
      ResaleTexts resale = new ResaleTexts(words, its.eventName());
      boolean transferred = kind.equals(NotificationService.TRANSFERRED);
      body.paragraph(transferred ? resale.accepted() : resale.notResold())
          .panel(
              found.words().lines(lines).stream()
                  .map(line -> ContactMails.place(line, words))
                  .collect(Collectors.joining("\n")))
          .button(words.confirmOpen(), page);
      return lines.isEmpty()
          ? null
          : new EmailDraft(
              transferred ? resale.acceptedSubject() : resale.notResoldSubject(), body, null, null);
    }

    EmailDraft reminder() {
      body.paragraph(words.reminder());
      shows.forEach(show -> body.panel(facts(show, words.ofTickets())));
      body.button(words.open(), page);
      return new EmailDraft(words.reminderSubject(its.eventName()), body, null, null);
    }

    private @Nullable Buffer paper() {
      return its.tickets().isEmpty() || its.tickets().size() > MAX_ATTACHED
          ? null
          : Buffer.buffer(
              new TicketPdf(words.ofTickets(), tickets.letterhead(found.event()))
                  .print(its.tickets(), GreetingName.of(buyer.name())));
    }

    private void links(boolean each) {
      body.button(words.open(), page);
      if (!found.order().isFree()) {
        body.link(words.receipt(), ReceiptService.page(page));
      }
      if (shows.size() == 1 && shows.getFirst().show().startsAt() != null) {
        body.link(
            words.calendar(), settings.pages() + "/e/" + shows.getFirst().event() + "/show.ics");
      }
      if (each && its.tickets().size() > 1) {
        body.paragraph(words.each());
        its.tickets()
            .forEach(
                ticket ->
                    body.link(
                        ticket.kind().equals("area")
                            ? words.ofTickets().ticket() + " " + ticket.number()
                            : place(ticket),
                        ticket.url()));
      }
    }

    private String place(Ticket ticket) {
      String place = words.place(ticket.kind(), ticket.section(), ticket.row(), ticket.seat());
      return place.isEmpty() ? ticket.label() : place;
    }
  }
}
