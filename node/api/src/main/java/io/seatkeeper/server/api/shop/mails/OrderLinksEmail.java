package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.shop.mails.OrderLinkRecovery.Lost;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Order;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.mail.EmailBody;
import io.seatkeeper.server.mail.EmailMessage;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.ticketing.page.EmailTexts;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Waiting;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Composes the email with links to all orders of an address. Anyone can request it, and anyone
 * could have entered the address, so it contains no other user input.
 */
public final class OrderLinksEmail {
  private final OrderLinkRecovery lost;
  private final EventDetailsStore shows;
  private final PageTexts texts;
  private final MailSettings settings;

  public OrderLinksEmail(
      OrderLinkRecovery lost, EventDetailsStore shows, PageTexts texts, MailSettings settings) {
    this.lost = lost;
    this.shows = shows;
    this.texts = texts;
    this.settings = settings;
  }

  /** Returns null if the address has no orders any more. */
  @Nullable EmailMessage write(
      Waiting waiting, Buyer buyer, Function<OrderKeys, String> messageId) {
    List<Lost> orders = lost.of(waiting.workspace(), buyer.mail());
    if (orders.isEmpty()) {
      return null;
    }
    EmailTexts emailTexts = new EmailTexts(texts, buyer.language());
    EmailBody body =
        new EmailBody().paragraph(emailTexts.greeting("")).paragraph(emailTexts.orders());
    orders.forEach(order -> add(body, order, emailTexts));
    body.paragraph(emailTexts.ordersNot());
    return new EmailMessage(
        messageId.apply(orders.getFirst().shown().keys()),
        buyer.mail(),
        emailTexts.ordersSubject(),
        body,
        emailTexts.language(),
        null,
        "",
        null,
        List.of(MailRateLimiter.ofAddress(buyer.mail())));
  }

  private void add(EmailBody body, Lost lost, EmailTexts emailTexts) {
    OrderService.Shown shown = lost.shown();
    Order order =
        shown
            .words()
            .document(shown.order(), shown.keys(), shown.logMillis(), false, settings.pages());
    ShowTimeParser parser = ShowTimeParser.of(shows.of(shown.workspace(), order.event()).record());
    String when =
        parser.starts() == null
            ? ""
            : ", " + emailTexts.ofTickets().starts(parser.starts(), parser.zone());
    body.link(emailTexts.order(order.eventName(), order.order()) + when, page(lost, order));
  }

  /** The same link lets buyers confirm the address, where they have not done so yet. */
  private static String page(Lost lost, Order order) {
    Buyer buyer = lost.kept().buyer();
    return OrderNotificationRule.awaitsConfirmation(lost.shown().order(), buyer)
        ? order.url()
            + "#mail="
            + lost.shown().keys().mailCode(lost.kept().group(), order.order(), buyer.mail())
        : order.url();
  }
}
