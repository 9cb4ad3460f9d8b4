package io.seatkeeper.server.api.mails;

import io.seatkeeper.core.state.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.receipts.ReceiptBook;
import io.seatkeeper.server.api.shows.CallOffDocuments.CalledOff;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.api.tickets.Evenings;
import io.seatkeeper.server.api.tickets.Evenings.Evening;
import io.seatkeeper.server.api.tickets.TicketBook;
import io.seatkeeper.server.mail.LetterText;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.page.MailWords;
import io.seatkeeper.server.page.TicketWords;
import io.seatkeeper.server.people.Buyer;
import io.seatkeeper.server.people.Told;
import io.seatkeeper.server.people.UnsentMail;
import io.seatkeeper.server.ticket.TicketDocuments.Ticket;
import io.seatkeeper.server.ticket.TicketDocuments.TicketShow;
import io.seatkeeper.server.ticket.TicketDocuments.Tickets;
import io.seatkeeper.server.ticket.TicketPaper;
import io.vertx.core.buffer.Buffer;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the mails that have only a meaning while there are tickets. */
final class TicketLetters {
  /** More tickets are a link only: mail servers refuse large mails. */
  private static final int MOST_ATTACHED = 100;

  private final TicketBook tickets;
  private final Evenings evenings;
  private final MailSettings settings;

  TicketLetters(TicketBook tickets, Evenings evenings, MailSettings settings) {
    this.tickets = tickets;
    this.evenings = evenings;
    this.settings = settings;
  }

  /** The letter; null when there are no tickets. */
  @Nullable LetterDraft write(
      UnsentMail mail, OrderBook.Found found, Buyer buyer, MailWords words) {
    Tickets its = tickets.of(found.event(), found.order().reference(), settings.pages());
    String page = its.url();
    if (!its.state().equals("valid") || its.tickets().isEmpty() || page == null) {
      return null;
    }
    List<Integer> events = found.order().lines().stream().map(OrderLine::event).toList();
    Letter letter = new Letter(found, buyer, words, its, page, evenings.of(found.event(), events));
    return switch (mail.kind()) {
      case MailDesk.TICKETS -> letter.first();
      case MailDesk.UPDATED -> letter.updated();
      case MailDesk.CHANGED -> letter.changed(mail.number());
      default -> letter.reminder();
    };
  }

  /** Names the cancelled events of which an order has no places any more. */
  static void tellCancelledDates(
      LetterText text, Evenings evenings, OrderBook.Found found, MailWords words) {
    List<Integer> left = found.order().lines().stream().map(OrderLine::event).toList();
    List<Integer> ended =
        found.order().corrections().returned().stream()
            .map(OrderLine::event)
            .filter(event -> !left.contains(event))
            .toList();
    for (Evening evening : evenings.of(found.event(), ended)) {
      CalledOff said = evening.calledOff();
      if (said != null) {
        text.paragraph(words.calledOffPart())
            .paragraph(facts(evening, words.ofTickets()))
            .paragraph(said.note());
      }
    }
  }

  /** When and where a show is. */
  static String facts(Evening evening, TicketWords words) {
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
    return String.join("\n", lines);
  }

  /** One letter while it is written. */
  private final class Letter {
    private final OrderBook.Found found;
    private final Buyer buyer;
    private final MailWords words;
    private final Tickets its;
    private final String page;
    private final List<Evening> shows;
    private final LetterText text = new LetterText();

    Letter(
        OrderBook.Found found,
        Buyer buyer,
        MailWords words,
        Tickets its,
        String page,
        List<Evening> shows) {
      this.found = found;
      this.buyer = buyer;
      this.words = words;
      this.its = its;
      this.page = page;
      this.shows = shows;
      text.title(its.eventName()).paragraph(LetterWriter.greeting(buyer, words));
    }

    LetterDraft first() {
      text.paragraph(words.tickets(its.order()));
      Buffer paper = paper();
      text.paragraph(paper == null ? "" : words.attached());
      shows.forEach(show -> text.paragraph(facts(show, words.ofTickets())));
      links(paper != null);
      // It says nothing of money: what goes back is still news.
      Told told = new Told(OrderMails.told(found.order()).places(), buyer.knownMoneyBack());
      return new LetterDraft(words.ticketsSubject(its.eventName()), text, paper, told);
    }

    /** What the order has now, and what goes back since the last mail. */
    LetterDraft updated() {
      OrderView order = found.order();
      Told now = OrderMails.told(order);
      String currency = order.currency();
      int digits = PriceDocuments.digits(currency);
      long back = now.moneyBack() - buyer.knownMoneyBack();
      String money = back <= 0 ? "" : words.money(back, currency, digits);
      Told before = buyer.told();
      if (before != null && before.places() == now.places()) {
        text.paragraph(words.refunded(its.order())).paragraph(money).link(words.open(), page);
        return new LetterDraft(words.refundedSubject(its.eventName()), text, null, now);
      }
      tellCancelledDates(text, evenings, found, words);
      text.paragraph(words.updated(its.order()));
      shows.forEach(show -> text.paragraph(facts(show, words.ofTickets()) + "\n" + places(show)));
      text.paragraph(money);
      text.paragraph(order.owed() == 0 ? "" : words.owed(order.owed(), currency, digits));
      Buffer paper = paper();
      text.paragraph(paper == null ? "" : words.attached());
      links(paper != null);
      return new LetterDraft(words.updatedSubject(its.eventName()), text, paper, now);
    }

    private String places(Evening show) {
      return its.tickets().stream()
          .filter(ticket -> ticket.event().equals(show.event()))
          .map(this::place)
          .collect(Collectors.joining("\n"));
    }

    /** A change of a show, which is told first; the others are as they were. */
    LetterDraft changed(long revision) {
      List<Evening> news = shows.stream().filter(show -> show.revision() >= revision).toList();
      text.paragraph(words.changed());
      (news.isEmpty() ? shows : news)
          .forEach(show -> text.paragraph(facts(show, words.ofTickets())));
      if (!news.isEmpty() && news.size() < shows.size()) {
        text.paragraph(words.unchanged());
        shows.stream()
            .filter(show -> !news.contains(show))
            .forEach(show -> text.paragraph(facts(show, words.ofTickets())));
      }
      text.link(words.open(), page);
      return new LetterDraft(words.changedSubject(its.eventName()), text, null, null);
    }

    LetterDraft reminder() {
      text.paragraph(words.reminder());
      shows.forEach(show -> text.paragraph(facts(show, words.ofTickets())));
      text.link(words.open(), page);
      return new LetterDraft(words.reminderSubject(its.eventName()), text, null, null);
    }

    private @Nullable Buffer paper() {
      return its.tickets().size() > MOST_ATTACHED
          ? null
          : Buffer.buffer(
              new TicketPaper(words.ofTickets(), tickets.letterhead(found.event()))
                  .print(its.tickets()));
    }

    private void links(boolean each) {
      text.link(words.open(), page);
      if (!found.order().isFree()) {
        text.link(words.receipt(), ReceiptBook.page(page));
      }
      if (each && its.tickets().size() > 1) {
        text.paragraph(words.each());
        its.tickets().forEach(ticket -> text.link(place(ticket), ticket.url()));
      }
    }

    private String place(Ticket ticket) {
      String place = words.place(ticket.kind(), ticket.section(), ticket.row(), ticket.seat());
      return place.isEmpty() ? ticket.label() : place;
    }
  }
}
