package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.mail.limits.MailRateLimiter;
import io.seatkeeper.server.mail.notifications.OrderLinkRecovery.RecoveredOrder;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.route.KeyedLinks;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Composes the email with links to all orders of an address. Anyone can request it, and anyone
 * could have entered the address, so it contains no other user input.
 */
public final class OrderLinksEmail {
  private final OrderLinkRecovery linkRecovery;
  private final EventDetailsStore eventDetails;
  private final PageTexts texts;
  private final MailSettings settings;

  public OrderLinksEmail(
      OrderLinkRecovery linkRecovery,
      EventDetailsStore eventDetails,
      PageTexts texts,
      MailSettings settings) {
    this.linkRecovery = linkRecovery;
    this.eventDetails = eventDetails;
    this.texts = texts;
    this.settings = settings;
  }

  /** Returns null if the address has no orders any more. */
  @Nullable EmailMessage compose(
      Waiting waiting, Buyer buyer, Function<OrderKeys, String> messageId)
      throws InterruptedException {
    List<RecoveredOrder> orders = linkRecovery.ordersOfAddress(waiting.workspace(), buyer.mail());
    if (orders.isEmpty()) {
      return null;
    }
    EmailTexts emailTexts = new EmailTexts(texts, buyer.language());
    EmailBody body =
        new EmailBody().paragraph(emailTexts.greeting("")).paragraph(emailTexts.ordersIntro());
    orders.forEach(order -> addOrderLink(body, order, emailTexts));
    body.paragraph(emailTexts.ordersIgnoreHint());
    return new EmailMessage(
        messageId.apply(orders.getFirst().access().keys()),
        buyer.mail(),
        emailTexts.ordersSubject(),
        body,
        emailTexts.language(),
        null,
        "",
        null,
        List.of(MailRateLimiter.addressKey(buyer.mail())));
  }

  private void addOrderLink(EmailBody body, RecoveredOrder entry, EmailTexts emailTexts) {
    OrderAccess.AuthorisedOrder access = entry.access();
    Order order =
        access
            .mapper()
            .toBody(access.order(), access.keys(), access.logMillis(), false, settings.pages());
    ShowTimeParser parser =
        ShowTimeParser.of(eventDetails.get(access.workspace(), order.event()).record());
    Instant starts = parser.starts();
    Instant ends = parser.lastsSeveralDays() ? parser.ends() : null;
    String date =
        starts == null
            ? ""
            : ", " + emailTexts.ticketTexts().formatTimes(starts, ends, parser.zone());
    body.link(
        emailTexts.orderLinkLabel(order.eventName(), order.order()) + date, orderUrl(entry, order));
  }

  /** The same link lets buyers confirm the address, where they have not done so yet. */
  private static String orderUrl(RecoveredOrder recoveredOrder, Order order) {
    Buyer buyer = recoveredOrder.stored().buyer();
    return OrderNotificationRule.awaitsConfirmation(recoveredOrder.access().order(), buyer)
        ? KeyedLinks.withFragment(
            order.url(),
            "mail="
                + recoveredOrder
                    .access()
                    .keys()
                    .mailCode(recoveredOrder.stored().group(), order.order(), buyer.mail()))
        : order.url();
  }
}
