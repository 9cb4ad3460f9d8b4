package io.seatkeeper.server.api.mails;

import io.seatkeeper.server.api.mails.LostOrders.Lost;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowTimes;
import io.seatkeeper.server.mail.Letter;
import io.seatkeeper.server.mail.LetterText;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.page.MailWords;
import io.seatkeeper.server.page.PageTexts;
import io.seatkeeper.server.people.Buyer;
import io.seatkeeper.server.people.MailBook.Waiting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the mail with the links to all orders of an address. Anybody can ask for it, and anybody
 * can have typed the address: so it has nothing else that somebody typed.
 */
public final class OrdersLetter {
  private final LostOrders lost;
  private final ShowBook shows;
  private final PageTexts texts;
  private final MailSettings settings;

  public OrdersLetter(LostOrders lost, ShowBook shows, PageTexts texts, MailSettings settings) {
    this.lost = lost;
    this.shows = shows;
    this.texts = texts;
    this.settings = settings;
  }

  /** The mail; null when there is no order any more. */
  @Nullable Letter write(Waiting waiting, Buyer buyer) {
    List<Lost> orders = lost.of(waiting.workspace(), buyer.mail());
    if (orders.isEmpty()) {
      return null;
    }
    MailWords words = new MailWords(texts, buyer.language());
    LetterText text = new LetterText().paragraph(words.greeting("")).paragraph(words.orders());
    orders.forEach(order -> add(text, order, words));
    text.paragraph(words.ordersNot());
    return new Letter(
        LetterWriter.messageId(waiting, orders.getFirst().shown().keys(), settings),
        buyer.mail(),
        words.ordersSubject(),
        text,
        words.language(),
        null,
        "",
        null,
        List.of(MailLimit.ofAddress(buyer.mail())));
  }

  private void add(LetterText text, Lost lost, MailWords words) {
    OrderBook.Shown shown = lost.shown();
    Order order =
        shown
            .words()
            .document(shown.order(), shown.keys(), shown.logMillis(), false, settings.pages());
    ShowTimes times = ShowTimes.of(shows.of(shown.workspace(), order.event()).record());
    String when =
        times.starts() == null ? "" : ", " + words.ofTickets().starts(times.starts(), times.zone());
    text.link(words.order(order.eventName(), order.order()) + when, page(lost, order));
  }

  /** The same link lets buyers confirm the address, where they have not done so yet. */
  private static String page(Lost lost, Order order) {
    Buyer buyer = lost.kept().buyer();
    return OrderMails.awaitsConfirmation(lost.shown().order(), buyer)
        ? order.url()
            + "#mail="
            + lost.shown().keys().mailCode(lost.kept().group(), order.order(), buyer.mail())
        : order.url();
  }
}
