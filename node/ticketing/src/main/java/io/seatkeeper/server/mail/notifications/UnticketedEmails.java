package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.mail.limits.MailHolds;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Instructions;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import io.seatkeeper.server.translations.EmailTexts;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Composes the emails about orders without tickets: reservations, and orders that have ended. */
record UnticketedEmails(
    PaymentMethods methods,
    OrderEventDetails orderEventDetails,
    MailHolds holds,
    MailSettings settings) {
  /** The reservation mail with payment instructions; null once the order is paid or ended. */
  @Nullable EmailDraft draftReservation(
      QueuedEmail email, LoadedOrder loadedOrder, Buyer buyer, EmailTexts texts) {
    OrderView order = loadedOrder.order();
    if (!OrderNotificationRule.isReserved(order)) {
      return null;
    }
    Order document = loadedOrder.toBody(settings.pages());
    List<EventDescription> shows = eventsOf(loadedOrder);
    EmailBody body =
        new EmailBody()
            .title(document.eventName(), TicketEmails.posterOf(shows, document.eventName()))
            .paragraph(OrderEmailComposer.greeting(buyer, texts));
    TicketEmails.addCancelledDates(body, orderEventDetails, loadedOrder, texts);
    boolean showChanged = email.kind().equals(MailKinds.CHANGED);
    boolean reminds = email.kind().equals(MailKinds.PAYMENT_REMINDER);
    if (showChanged) {
      body.paragraph(texts.eventChangedIntro());
      TicketEmails.addChangedStartTimes(body, shows, buyer, texts);
    } else if (reminds) {
      body.paragraph(texts.paymentReminder(order.reference()));
    } else {
      body.paragraph(texts.reservedIntro(order.reference(), email.number() > 1));
      body.paragraph(order.link().generation() == 0 ? "" : texts.reissuedLinkNotice());
    }
    for (EventDescription show : shows) {
      body.panel(
          (showChanged
                  ? TicketEmails.formatEvent(show, texts.ticketTexts())
                  : formatEvent(order.workspace(), show, texts))
              + "\n"
              + formatPlaces(document, show, texts));
    }
    Instructions instructions =
        methods.instructions(
            loadedOrder.event(), order, Objects.requireNonNull(OfflinePayment.deferredOf(order)));
    body.panel(formatPaymentDetails(instructions, texts))
        .paragraph(Objects.requireNonNullElse(instructions.text(), ""))
        .paragraph(texts.paymentHint(instructions.way()))
        .button(texts.confirmLinkLabel(), document.url());
    String subject =
        showChanged
            ? texts.changedSubject(document.eventName())
            : reminds
                ? texts.paymentReminderSubject(document.eventName())
                : texts.reservedSubject(document.eventName());
    boolean namesStarts =
        showChanged
            || shows.stream()
                .noneMatch(show -> holds.leavesDetailsInDoubt(order.workspace(), show.event()));
    return new EmailDraft(
        subject,
        body,
        null,
        OrderNotificationRule.notifiedStateOf(order)
            .withStarts(namesStarts ? TicketEmails.startTimes(shows) : null));
  }

  /** While a later date or venue is pending, the buyer may know better than the restored event. */
  private String formatEvent(String workspace, EventDescription show, EmailTexts texts) {
    return holds.leavesDetailsInDoubt(workspace, show.event())
        ? show.name()
        : TicketEmails.formatEvent(show, texts.ticketTexts());
  }

  private List<EventDescription> eventsOf(LoadedOrder loadedOrder) {
    return orderEventDetails.describe(
        loadedOrder.event(), loadedOrder.order().lines().stream().map(OrderLine::event).toList());
  }

  private static String formatPlaces(Order order, EventDescription show, EmailTexts texts) {
    return order.lines().stream()
        .filter(line -> line.event().equals(show.event()))
        .map(line ->
            formatPlace(line, texts)
                + texts.accessibilitySuffix(show.accessibilityOf(line.label())))
        .collect(Collectors.joining("\n"));
  }

  static String formatPlace(Line line, EmailTexts texts) {
    String row = (line.section().isEmpty() ? "" : line.section() + "-") + line.row() + "-";
    if (!line.row().isEmpty() && line.displayedLabel().startsWith(row)) {
      return texts.formatPlace(
          line.kind(), line.section(), line.row(), line.displayedLabel().substring(row.length()));
    }
    return (line.quantity() == 1 ? "" : line.quantity() + " × ") + line.displayedLabel();
  }

  private static String formatPaymentDetails(Instructions instructions, EmailTexts texts) {
    Map<String, @Nullable String> details = new LinkedHashMap<>();
    details.put(
        "amount",
        texts.formatAmount(
            instructions.amount(), instructions.currency(), instructions.currencyDigits()));
    details.put(
        "until",
        texts
            .ticketTexts()
            .formatStart(Instant.parse(instructions.until()), ZoneId.of(instructions.timeZone())));
    details.put("holder", instructions.holder());
    details.put("iban", instructions.iban());
    details.put("bic", instructions.bic());
    details.put("account", instructions.account());
    details.put("purpose", instructions.purpose());
    return details.entrySet().stream()
        .filter(detail -> detail.getValue() != null)
        .map(detail -> texts.paymentDetail(detail.getKey()) + ": " + detail.getValue())
        .collect(Collectors.joining("\n"));
  }

  /** States why the order has ended, then any refund that no earlier email has mentioned. */
  EmailDraft draftOrderEnded(LoadedOrder loadedOrder, Buyer buyer, EmailTexts texts) {
    OrderView order = loadedOrder.order();
    String name = loadedOrder.toBody(settings.pages()).eventName();
    List<EventDescription> shows = eventsOf(loadedOrder);
    List<CalledOff> cancellations =
        shows.stream().map(EventDescription::cancellation).filter(Objects::nonNull).toList();
    boolean partlyPaid = OrderPayment.endedPartlyPaid(order);
    OfflinePayment payment =
        order.wasCaptured() && !partlyPaid ? null : OfflinePayment.deferredOf(order);
    boolean wasReserved = partlyPaid || payment != null;
    EmailBody body =
        new EmailBody().title(name).paragraph(OrderEmailComposer.greeting(buyer, texts));
    String subject = texts.cancelledSubject(name);
    PaymentMethod lateMethod = OrderPayment.isLate(order) ? OrderPayment.methodOf(order) : null;
    if (lateMethod != null) {
      subject =
          cancellations.isEmpty() ? texts.paidLateSubject(name) : texts.eventCancelledSubject(name);
      body.paragraph(cancellations.isEmpty() ? "" : texts.eventCancelledNotice(order.reference()));
      body.paragraph(
          texts.paidLateNotice(
              order.reference(),
              formatAmount(order, order.charged(), texts),
              lateMethod.displayName()));
    } else if (!cancellations.isEmpty()) {
      subject = texts.eventCancelledSubject(name);
      body.paragraph(texts.eventCancelledNotice(order.reference()));
    } else if (OrderService.wasResoldLast(order)) {
      subject = texts.resoldSubject(name);
      body.paragraph(texts.resoldNotice(order.reference()));
    } else if (payment != null && order.changedWallMillis() >= payment.deadlineMillis(order)) {
      subject = texts.expiredSubject(name);
      body.paragraph(texts.expiredNotice(order.reference()));
    } else if (payment == null && partlyPaid) {
      // A deposit at a till has replaced the reference that held the deadline.
      subject = texts.reservationEndedSubject(name);
      body.paragraph(texts.reservationEnded(order.reference()));
    } else if (wasReserved) {
      body.paragraph(texts.reservationCancelled(order.reference()));
    } else if (Chargebacks.haveEnded(order)) {
      body.paragraph(texts.chargedBackNotice(order.reference()));
    } else {
      body.paragraph(texts.cancelledNotice(order.reference()));
    }
    cancellations.stream().map(CalledOff::note).distinct().forEach(body::paragraph);
    shows.forEach(show -> body.panel(formatEvent(order.workspace(), show, texts)));
    body.paragraph(wasReserved ? texts.doNotPay() : "");
    if (lateMethod == null) {
      addRefundDetails(body, order, buyer, texts);
    }
    return new EmailDraft(subject, body, null, OrderNotificationRule.notifiedStateOf(order));
  }

  /**
   * States that a restore has dropped an order or its payment.
   *
   * @param event null if it is gone too, which leaves only its key
   * @param number that of the email, which says what was paid
   * @param remains whether the order still exists, and awaits its payment again
   */
  EmailDraft draftDiscarded(
      @Nullable EventMetadata event, long number, boolean remains, Buyer buyer, EmailTexts texts) {
    List<EventDescription> shows =
        event == null ? List.of() : orderEventDetails.describe(event, List.of(event.number()));
    String name = shows.isEmpty() ? buyer.event() : shows.getFirst().name();
    boolean paid = number == OrderNotificationRule.DISCARDED_PAID;
    EmailBody body =
        new EmailBody().title(name).paragraph(OrderEmailComposer.greeting(buyer, texts));
    if (paid && remains) {
      body.paragraph(texts.discardedPaymentNotice(buyer.order()));
    } else {
      body.paragraph(texts.discardedNotice(buyer.order()))
          .paragraph(
              number == OrderNotificationRule.DISCARDED_FREE ? "" : texts.discardedHint(paid));
    }
    if (event != null) {
      for (EventDescription show : shows) {
        body.panel(formatEvent(event.workspace(), show, texts));
      }
    }
    return new EmailDraft(
        paid && remains ? texts.discardedPaymentSubject(name) : texts.cancelledSubject(name),
        body,
        null,
        null);
  }

  /** Asks for a bank account if the refund became due too late for the payment method. */
  static String refundNotice(OrderView order, long amount, EmailTexts texts) {
    PaymentMethod method = OrderPayment.methodOf(order);
    return method != null
            && order.refundDueOf(order.payment()) > 0
            && OrderPayment.isPastRefundPeriod(order, order.payment(), order.changedWallMillis())
        ? texts.manualRefundNotice(formatAmount(order, amount, texts), method.displayName())
        : texts.refundNotice(amount, order.currency(), Currencies.decimals(order.currency()));
  }

  private static String formatAmount(OrderView order, long amount, EmailTexts texts) {
    return texts.formatAmount(amount, order.currency(), Currencies.decimals(order.currency()));
  }

  /** The refund method of an order that was paid by bank transfer only; otherwise empty. */
  static String refundMethodText(OrderView order, EmailTexts texts) {
    boolean transferred =
        order.wasCaptured()
            && order.payments().stream()
                .map(payment -> OfflinePayment.of(payment.payment(), order.reference()))
                .allMatch(
                    payment -> payment != null && payment.method() == OfflinePayment.Way.TRANSFER);
    return transferred ? texts.refundByTransfer() : "";
  }

  /** A refund from before the cancellation is not promised again. */
  private static void addRefundDetails(
      EmailBody body, OrderView order, Buyer buyer, EmailTexts texts) {
    long untold = OrderNotificationRule.totalRefund(order) - buyer.notifiedRefund();
    // The provider may have been quicker than this mail: the last refund is still on its way.
    long last =
        order.movements().reversed().stream()
            .takeWhile(
                movement -> movement.stamp() == null || movement.kind() != Movement.Kind.REVERSAL)
            .filter(
                movement -> movement.returnsMoney() && movement.reference().equals(order.refund()))
            .mapToLong(Movement::amount)
            .sum();
    long coming = Math.min(untold, order.refundDue() > 0 ? order.refundDue() : last);
    int digits = Currencies.decimals(order.currency());
    if (coming > 0) {
      body.paragraph(refundNotice(order, coming, texts));
      body.paragraph(refundMethodText(order, texts));
    }
    if (untold > coming) {
      body.paragraph(texts.refundedEarlier(untold - coming, order.currency(), digits));
    }
  }
}
