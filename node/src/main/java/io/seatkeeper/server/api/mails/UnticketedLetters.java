package io.seatkeeper.server.api.mails;

import io.seatkeeper.core.state.OrderLedger;
import io.seatkeeper.core.state.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.money.PaymentWays;
import io.seatkeeper.server.api.money.WayRequests.Instructions;
import io.seatkeeper.server.api.orders.OrderBook.Found;
import io.seatkeeper.server.api.orders.OrderDocuments.Line;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.shows.CallOffDocuments.CalledOff;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.api.tickets.Evenings;
import io.seatkeeper.server.api.tickets.Evenings.Evening;
import io.seatkeeper.server.mail.LetterText;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.page.MailWords;
import io.seatkeeper.server.payment.HousePayment;
import io.seatkeeper.server.people.Buyer;
import io.seatkeeper.server.people.UnsentMail;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the mails about orders without tickets: reservations, and orders that have ended. */
final class UnticketedLetters {
  private final PaymentWays ways;
  private final Evenings evenings;
  private final MailSettings settings;

  UnticketedLetters(PaymentWays ways, Evenings evenings, MailSettings settings) {
    this.ways = ways;
    this.evenings = evenings;
    this.settings = settings;
  }

  /** The reservation mail with payment instructions; null once the order is paid or ended. */
  @Nullable LetterDraft reservation(UnsentMail mail, Found found, Buyer buyer, MailWords words) {
    OrderView order = found.order();
    if (!OrderMails.isReserved(order)) {
      return null;
    }
    Order document = found.document(settings.pages());
    LetterText text =
        new LetterText().title(document.eventName()).paragraph(LetterWriter.greeting(buyer, words));
    TicketLetters.tellCancelledDates(text, evenings, found, words);
    boolean showChanged = mail.kind().equals(MailDesk.CHANGED);
    if (showChanged) {
      text.paragraph(words.changed());
    } else {
      text.paragraph(words.reserved(order.reference(), mail.number() > 1));
    }
    for (Evening show : showsOf(found)) {
      text.paragraph(TicketLetters.facts(show, words.ofTickets()) + "\n" + places(document, show));
    }
    Instructions how =
        ways.instructions(found.event(), order, Objects.requireNonNull(HousePayment.later(order)));
    text.paragraph(paymentDetails(how, words))
        .paragraph(Objects.requireNonNullElse(how.text(), ""))
        .paragraph(words.paymentHint(how.way()))
        .link(words.confirmOpen(), document.url());
    String subject =
        showChanged
            ? words.changedSubject(document.eventName())
            : words.reservedSubject(document.eventName());
    return new LetterDraft(subject, text, null, OrderMails.told(order));
  }

  private List<Evening> showsOf(Found found) {
    return evenings.of(
        found.event(), found.order().lines().stream().map(OrderLine::event).toList());
  }

  private static String places(Order order, Evening show) {
    return order.lines().stream()
        .filter(line -> line.event().equals(show.event()))
        .map(UnticketedLetters::place)
        .collect(Collectors.joining("\n"));
  }

  private static String place(Line line) {
    return (line.quantity() == 1 ? "" : line.quantity() + " × ") + line.displayedLabel();
  }

  private static String paymentDetails(Instructions how, MailWords words) {
    Map<String, @Nullable String> details = new LinkedHashMap<>();
    details.put("amount", words.amount(how.amount(), how.currency(), how.currencyDigits()));
    details.put(
        "until", words.ofTickets().starts(Instant.parse(how.until()), ZoneId.of(how.timeZone())));
    details.put("holder", how.holder());
    details.put("iban", how.iban());
    details.put("bic", how.bic());
    details.put("account", how.account());
    details.put("purpose", how.purpose());
    return details.entrySet().stream()
        .filter(detail -> detail.getValue() != null)
        .map(detail -> words.paymentDetail(detail.getKey()) + ": " + detail.getValue())
        .collect(Collectors.joining("\n"));
  }

  /** Says first why the order has ended, then the money that no mail has named before. */
  LetterDraft ended(Found found, Buyer buyer, MailWords words) {
    OrderView order = found.order();
    String name = found.document(settings.pages()).eventName();
    List<Evening> shows = showsOf(found);
    List<CalledOff> said = shows.stream().map(Evening::calledOff).filter(Objects::nonNull).toList();
    HousePayment unpaid = order.isTaken() ? null : HousePayment.later(order);
    LetterText text = new LetterText().title(name).paragraph(LetterWriter.greeting(buyer, words));
    String subject = words.cancelledSubject(name);
    if (!said.isEmpty()) {
      subject = words.calledOffSubject(name);
      text.paragraph(words.calledOff(order.reference()));
    } else if (unpaid != null && order.changedWallMillis() >= unpaid.untilMillis()) {
      subject = words.expiredSubject(name);
      text.paragraph(words.expired(order.reference()));
    } else if (unpaid != null) {
      text.paragraph(words.reservationCancelled(order.reference()));
    } else {
      text.paragraph(words.cancelled(order.reference()));
    }
    said.stream().map(CalledOff::note).distinct().forEach(text::paragraph);
    shows.forEach(show -> text.paragraph(TicketLetters.facts(show, words.ofTickets())));
    text.paragraph(unpaid == null ? "" : words.doNotPay());
    tellMoney(text, order, buyer, words);
    return new LetterDraft(subject, text, null, OrderMails.told(order));
  }

  /** A refund from before the cancellation is not promised again. */
  private static void tellMoney(LetterText text, OrderView order, Buyer buyer, MailWords words) {
    long untold = OrderMails.moneyBack(order) - buyer.knownMoneyBack();
    // The provider may have been quicker than this mail: the last refund is still on its way.
    long last =
        order.refunds().stream()
            .filter(each -> each.refund().equals(order.refund()))
            .mapToLong(OrderLedger.Refund::amount)
            .sum();
    long coming = Math.min(untold, order.refundDue() > 0 ? order.refundDue() : last);
    int digits = PriceDocuments.digits(order.currency());
    if (coming > 0) {
      text.paragraph(words.money(coming, order.currency(), digits));
    }
    if (untold > coming) {
      text.paragraph(words.refundedEarlier(untold - coming, order.currency(), digits));
    }
  }
}
