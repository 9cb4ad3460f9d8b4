package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.api.inventory.shows.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Line;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Order;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.api.shop.payments.PaymentMethodRequests.Instructions;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails.Evening;
import io.seatkeeper.server.mail.EmailBody;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.payment.OfflinePayment;
import io.seatkeeper.server.ticketing.page.EmailTexts;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.QueuedEmail;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Composes the emails about orders without tickets: reservations, and orders that have ended. */
final class UnticketedEmails {
  private final PaymentMethods methods;
  private final OrderEventDetails orderEventDetails;
  private final MailSettings settings;

  UnticketedEmails(
      PaymentMethods methods, OrderEventDetails orderEventDetails, MailSettings settings) {
    this.methods = methods;
    this.orderEventDetails = orderEventDetails;
    this.settings = settings;
  }

  /** The reservation mail with payment instructions; null once the order is paid or ended. */
  @Nullable EmailDraft reservation(QueuedEmail email, Found found, Buyer buyer, EmailTexts texts) {
    OrderView order = found.order();
    if (!OrderNotificationRule.isReserved(order)) {
      return null;
    }
    Order document = found.document(settings.pages());
    EmailBody body =
        new EmailBody()
            .title(document.eventName())
            .paragraph(OrderEmailComposer.greeting(buyer, texts));
    TicketEmails.tellCancelledDates(body, orderEventDetails, found, texts);
    List<Evening> shows = showsOf(found);
    boolean showChanged = email.kind().equals(NotificationService.CHANGED);
    boolean reminds = email.kind().equals(NotificationService.PAYMENT_REMINDER);
    if (showChanged) {
      body.paragraph(texts.changed());
      TicketEmails.tellNewStarts(body, shows, buyer, texts);
    } else if (reminds) {
      body.paragraph(texts.paymentReminder(order.reference()));
    } else {
      body.paragraph(texts.reserved(order.reference(), email.number() > 1));
    }
    for (Evening show : shows) {
      body.panel(
          TicketEmails.facts(show, texts.ofTickets()) + "\n" + places(document, show, texts));
    }
    Instructions how =
        methods.instructions(
            found.event(), order, Objects.requireNonNull(OfflinePayment.later(order)));
    body.panel(paymentDetails(how, texts))
        .paragraph(Objects.requireNonNullElse(how.text(), ""))
        .paragraph(texts.paymentHint(how.way()))
        .button(texts.confirmOpen(), document.url());
    String subject =
        showChanged
            ? texts.changedSubject(document.eventName())
            : reminds
                ? texts.paymentReminderSubject(document.eventName())
                : texts.reservedSubject(document.eventName());
    return new EmailDraft(
        subject,
        body,
        null,
        OrderNotificationRule.told(order).withStarts(TicketEmails.starts(shows)));
  }

  private List<Evening> showsOf(Found found) {
    return orderEventDetails.of(
        found.event(), found.order().lines().stream().map(OrderLine::event).toList());
  }

  private static String places(Order order, Evening show, EmailTexts texts) {
    return order.lines().stream()
        .filter(line -> line.event().equals(show.event()))
        .map(line -> place(line, texts))
        .collect(Collectors.joining("\n"));
  }

  static String place(Line line, EmailTexts texts) {
    String row = (line.section().isEmpty() ? "" : line.section() + "-") + line.row() + "-";
    if (!line.row().isEmpty() && line.displayedLabel().startsWith(row)) {
      return texts.place(
          line.kind(), line.section(), line.row(), line.displayedLabel().substring(row.length()));
    }
    return (line.quantity() == 1 ? "" : line.quantity() + " × ") + line.displayedLabel();
  }

  private static String paymentDetails(Instructions how, EmailTexts texts) {
    Map<String, @Nullable String> details = new LinkedHashMap<>();
    details.put("amount", texts.amount(how.amount(), how.currency(), how.currencyDigits()));
    details.put(
        "until", texts.ofTickets().starts(Instant.parse(how.until()), ZoneId.of(how.timeZone())));
    details.put("holder", how.holder());
    details.put("iban", how.iban());
    details.put("bic", how.bic());
    details.put("account", how.account());
    details.put("purpose", how.purpose());
    return details.entrySet().stream()
        .filter(detail -> detail.getValue() != null)
        .map(detail -> texts.paymentDetail(detail.getKey()) + ": " + detail.getValue())
        .collect(Collectors.joining("\n"));
  }

  /** States why the order has ended, then any refund that no earlier email has mentioned. */
  EmailDraft ended(Found found, Buyer buyer, EmailTexts texts) {
    OrderView order = found.order();
    String name = found.document(settings.pages()).eventName();
    List<Evening> shows = showsOf(found);
    List<CalledOff> said = shows.stream().map(Evening::calledOff).filter(Objects::nonNull).toList();
    OfflinePayment unpaid = order.isTaken() ? null : OfflinePayment.later(order);
    EmailBody body =
        new EmailBody().title(name).paragraph(OrderEmailComposer.greeting(buyer, texts));
    String subject = texts.cancelledSubject(name);
    if (!said.isEmpty()) {
      subject = texts.calledOffSubject(name);
      body.paragraph(texts.calledOff(order.reference()));
    } else if (OrderService.wasResoldLast(order)) {
      subject = texts.resoldSubject(name);
      body.paragraph(texts.resold(order.reference()));
    } else if (unpaid != null && order.changedWallMillis() >= unpaid.deadlineMillis(order)) {
      subject = texts.expiredSubject(name);
      body.paragraph(texts.expired(order.reference()));
    } else if (unpaid != null) {
      body.paragraph(texts.reservationCancelled(order.reference()));
    } else {
      body.paragraph(texts.cancelled(order.reference()));
    }
    said.stream().map(CalledOff::note).distinct().forEach(body::paragraph);
    shows.forEach(show -> body.panel(TicketEmails.facts(show, texts.ofTickets())));
    body.paragraph(unpaid == null ? "" : texts.doNotPay());
    tellMoney(body, order, buyer, texts);
    return new EmailDraft(subject, body, null, OrderNotificationRule.told(order));
  }

  /** The refund method for a bank transfer; empty for other payment methods. */
  static String refundMethod(OrderView order, EmailTexts texts) {
    OfflinePayment paid = OfflinePayment.of(order);
    return paid != null && paid.way() == OfflinePayment.Way.TRANSFER
        ? texts.refundByTransfer()
        : "";
  }

  /** A refund from before the cancellation is not promised again. */
  private static void tellMoney(EmailBody body, OrderView order, Buyer buyer, EmailTexts texts) {
    long untold = OrderNotificationRule.moneyBack(order) - buyer.knownMoneyBack();
    // The provider may have been quicker than this mail: the last refund is still on its way.
    long last =
        order.refunds().stream()
            .filter(each -> each.refund().equals(order.refund()))
            .mapToLong(OrderLedger.Refund::amount)
            .sum();
    long coming = Math.min(untold, order.refundDue() > 0 ? order.refundDue() : last);
    int digits = PriceBodies.digits(order.currency());
    if (coming > 0) {
      body.paragraph(texts.money(coming, order.currency(), digits));
      body.paragraph(refundMethod(order, texts));
    }
    if (untold > coming) {
      body.paragraph(texts.refundedEarlier(untold - coming, order.currency(), digits));
    }
  }
}
