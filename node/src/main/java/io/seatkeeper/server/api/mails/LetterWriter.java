package io.seatkeeper.server.api.mails;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.money.PaymentWays;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.shows.ProfileBook;
import io.seatkeeper.server.api.tickets.Evenings;
import io.seatkeeper.server.api.tickets.TicketBook;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.mail.GreetedName;
import io.seatkeeper.server.mail.Letter;
import io.seatkeeper.server.mail.LetterText;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.page.MailWords;
import io.seatkeeper.server.page.PageTexts;
import io.seatkeeper.server.people.Buyer;
import io.seatkeeper.server.people.MailBook.Waiting;
import io.seatkeeper.server.people.PeopleBook;
import io.seatkeeper.server.people.PeopleBook.Kept;
import io.seatkeeper.server.people.UnsentMail;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticket.TicketRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes mails about orders, with all that is known when they go. */
public final class LetterWriter {
  private final OrderBook orders;
  private final TicketLetters tickets;
  private final UnticketedLetters unticketed;
  private final PeopleBook people;
  private final PageTexts texts;
  private final MailSettings settings;
  private final OrdersLetter ofLostOrders;
  private final ProfileBook profiles;

  public LetterWriter(
      OrderBook orders,
      TicketBook tickets,
      PaymentWays ways,
      Evenings evenings,
      PeopleBook people,
      PageTexts texts,
      MailSettings settings,
      OrdersLetter ofLostOrders,
      ProfileBook profiles) {
    this.profiles = profiles;
    this.orders = orders;
    this.tickets = new TicketLetters(tickets, evenings, settings);
    this.unticketed = new UnticketedLetters(ways, evenings, settings);
    this.people = people;
    this.texts = texts;
    this.settings = settings;
    this.ofLostOrders = ofLostOrders;
  }

  /** The mail; null when nobody needs it any more. */
  @Nullable Letter write(Waiting waiting) {
    Letter letter = worded(waiting);
    if (letter != null) {
      letter.text().from(profiles.letterhead(waiting.workspace()));
    }
    return letter;
  }

  private @Nullable Letter worded(Waiting waiting) {
    UnsentMail mail = waiting.mail();
    Kept kept = people.buyer(waiting.workspace(), waiting.group(), mail.order());
    if (kept == null || kept.buyer().mail().isEmpty()) {
      return null;
    }
    Buyer buyer = kept.buyer();
    if (mail.kind().equals(MailDesk.ORDERS)) {
      return ofLostOrders.write(waiting, buyer);
    }
    OrderBook.Found found = find(waiting.workspace(), mail);
    boolean cancelled = mail.kind().equals(MailDesk.CANCELLED);
    if (found == null || (!cancelled && EventDirectory.isDeleted(found.event()))) {
      return null;
    }
    MailWords words = new MailWords(texts, buyer.language());
    LetterDraft draft =
        switch (mail.kind()) {
          case MailDesk.CANCELLED -> unticketed.ended(found, buyer, words);
          case MailDesk.RESERVATION -> unticketed.reservation(mail, found, buyer, words);
          case String kind
              when kind.equals(MailDesk.CHANGED) && OrderMails.isReserved(found.order()) ->
              unticketed.reservation(mail, found, buyer, words);
          case MailDesk.CONFIRMATION -> confirmation(found, buyer, words);
          default -> tickets.write(mail, found, buyer, words);
        };
    if (draft == null) {
      return null;
    }
    return new Letter(
        messageId(waiting, found.keys(), settings),
        buyer.mail(),
        draft.subject(),
        draft.text(),
        words.language(),
        draft.paper(),
        mail.order() + ".pdf",
        draft.told(),
        counts(found, waiting.group(), buyer));
  }

  /** Who pays, pays for the mail, too; nobody does in a test workspace. */
  private static List<String> counts(OrderBook.Found found, String group, Buyer buyer) {
    String order = MailLimit.ofOrder(group, buyer.order());
    if (!buyer.unconfirmed()) {
      return List.of();
    }
    return !found.order().isTaken() || found.event().mode() == Mode.TEST
        ? List.of(order, MailLimit.ofAddress(buyer.mail()))
        : List.of(order);
  }

  /** The order; null when its event is forgotten. */
  private OrderBook.@Nullable Found find(String workspace, UnsentMail mail) {
    try {
      return orders.find(Scope.of(workspace), mail.event(), mail.order());
    } catch (ProblemException e) {
      if (e.problem().status() == 404) {
        return null;
      }
      throw e;
    }
  }

  /** The same whenever a mail is sent again: readers then show it once. */
  static String messageId(Waiting waiting, OrderKeys keys, MailSettings settings) {
    UnsentMail mail = waiting.mail();
    String name = mail.kind() + "/" + mail.number();
    String domain = settings.from().substring(settings.from().lastIndexOf('@') + 1);
    return keys.mailId(waiting.group(), mail.order(), name) + "@" + domain;
  }

  static String greeting(Buyer buyer, MailWords words) {
    return words.greeting(GreetedName.of(buyer.name()));
  }

  /**
   * Asks whether an address is the buyer's. It goes to addresses that anybody has typed, and so has
   * nothing else that they typed; null when nobody needs to know any more.
   */
  private @Nullable LetterDraft confirmation(OrderBook.Found found, Buyer buyer, MailWords words) {
    OrderView order = found.order();
    if (!TicketRule.hasTickets(order) || !OrderMails.awaitsConfirmation(order, buyer)) {
      return null;
    }
    Order document = found.document(settings.pages());
    String code = found.keys().mailCode(found.event().group(), order.reference(), buyer.mail());
    // Behind the hash it is in no log, and no program that looks at links confirms anything.
    String page = document.url() + "#mail=" + code;
    LetterText text =
        new LetterText()
            .title(document.eventName())
            .paragraph(words.greeting(""))
            .paragraph(words.confirm())
            .link(words.confirmOpen(), page)
            .paragraph(words.confirmNot());
    return new LetterDraft(words.confirmSubject(document.eventName()), text, null, null);
  }
}
