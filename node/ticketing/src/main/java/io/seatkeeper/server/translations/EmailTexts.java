package io.seatkeeper.server.translations;

import io.seatkeeper.server.text.Languages;
import java.time.Instant;
import java.time.ZoneId;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The texts of buyers' emails in one language. */
public final class EmailTexts {

  private final PageTexts texts;
  private final String language;

  /** Falls back to English for an unsupported language. */
  public EmailTexts(PageTexts texts, String language) {
    this.texts = texts;
    this.language = Languages.orDefault(language);
  }

  public String text(String name) {
    return texts.text(language, name);
  }

  public String resoldSubject(String event) {
    return text("mail.resoldSubject").replace("{event}", event);
  }

  public String resoldNotice(String order) {
    return text("mail.resold").replace("{order}", order);
  }

  public String language() {
    return language;
  }

  public TicketTexts ticketTexts() {
    return new TicketTexts(texts, language);
  }

  public String greeting(String name) {
    return name.isEmpty() ? text("mail.hello") : text("mail.helloName").replace("{name}", name);
  }

  public String ticketsSubject(String event) {
    return text("mail.ticketsSubject").replace("{event}", event);
  }

  public String reissuedNotice() {
    return text("mail.reissued");
  }

  public String reissuedLinkNotice() {
    return text("mail.reissuedLink");
  }

  public String ticketsIntro(String order) {
    return text("mail.tickets").replace("{order}", order);
  }

  public String pdfAttachedNote() {
    return text("mail.attached");
  }

  public String openLinkLabel() {
    return text("mail.open");
  }

  /** Follows the name of a wheelchair space or a companion seat; empty for other places. */
  public String accessibilitySuffix(@Nullable String kind) {
    return kind == null ? "" : " · " + ticketTexts().accessibility(kind);
  }

  public String qrCodeLabel(String ticket) {
    return text("ticket.code").replace("{number}", ticket);
  }

  public String receiptLinkLabel() {
    return text("mail.receipt");
  }

  public String ticketLinksIntro() {
    return text("mail.each");
  }

  public String confirmSubject(String event) {
    return text("mail.confirmSubject").replace("{event}", event);
  }

  public String confirmIntro() {
    return text("mail.confirm");
  }

  public String confirmLinkLabel() {
    return text("mail.confirmOpen");
  }

  public String confirmIgnoreHint() {
    return text("mail.confirmNot");
  }

  public String cancelledSubject(String event) {
    return text("mail.cancelledSubject").replace("{event}", event);
  }

  public String cancelledNotice(String order) {
    return text("mail.cancelled").replace("{order}", order);
  }

  public String chargedBackNotice(String order) {
    return text("mail.chargedBack").replace("{order}", order);
  }

  public String discardedNotice(String order) {
    return text("mail.discarded").replace("{order}", order);
  }

  public String discardedPaymentNotice(String order) {
    return text("mail.discardedPayment").replace("{order}", order);
  }

  public String discardedPaymentSubject(String event) {
    return text("mail.discardedPaymentSubject").replace("{event}", event);
  }

  /** What the buyer of a discarded order should do about its price. */
  public String discardedHint(boolean paid) {
    return paid ? text("mail.discardedPaid") : text("mail.discardedUnpaid");
  }

  public String eventCancelledSubject(String event) {
    return text("mail.calledOffSubject").replace("{event}", event);
  }

  public String eventCancelledNotice(String order) {
    return text("mail.calledOff").replace("{order}", order);
  }

  /** The notice that one of an order's several events is cancelled. */
  public String partlyCancelledNotice() {
    return text("mail.calledOffPart");
  }

  public String reservedSubject(String event) {
    return text("mail.reservedSubject").replace("{event}", event);
  }

  /** The introduction to the seats of an order that is to be paid later. */
  public String reservedIntro(String order, boolean changed) {
    return (changed ? text("mail.reservationChanged") : text("mail.reserved"))
        .replace("{order}", order);
  }

  /** The label of a payment instruction, such as {@code iban}. */
  public String paymentDetail(String name) {
    return text("order.pay." + name);
  }

  public String paymentReminderSubject(String event) {
    return text("mail.paymentReminderSubject").replace("{event}", event);
  }

  public String paymentReminder(String order) {
    return text("mail.paymentReminder").replace("{order}", order);
  }

  public String refundByTransfer() {
    return text("mail.refundByTransfer");
  }

  /** The consequence of missing the deadline for a transfer or counter payment. */
  public String paymentHint(String way) {
    return text(way.equals("transfer") ? "order.transferHint" : "order.counterHint");
  }

  public String expiredSubject(String event) {
    return text("mail.expiredSubject").replace("{event}", event);
  }

  public String expiredNotice(String order) {
    return text("mail.expired").replace("{order}", order);
  }

  public String reservationEndedSubject(String event) {
    return text("mail.reservationEndedSubject").replace("{event}", event);
  }

  public String reservationEnded(String order) {
    return text("mail.reservationEnded").replace("{order}", order);
  }

  public String reservationCancelled(String order) {
    return text("mail.reservationCancelled").replace("{order}", order);
  }

  public String doNotPay() {
    return text("mail.doNotPay");
  }

  /** The notice of an earlier refund, whose amount is in minor units. */
  public String refundedEarlier(long amount, String currency, int digits) {
    return text("mail.refundedEarlier").replace("{amount}", formatAmount(amount, currency, digits));
  }

  public String updatedSubject(String event) {
    return text("mail.updatedSubject").replace("{event}", event);
  }

  public String refundedSubject(String event) {
    return text("mail.refundedSubject").replace("{event}", event);
  }

  public String refundedIntro(String order) {
    return text("mail.refunded").replace("{order}", order);
  }

  public String updatedIntro(String order) {
    return text("mail.updated").replace("{order}", order);
  }

  /** The notice of a refund, whose amount is in minor units. */
  public String refundNotice(long amount, String currency, int digits) {
    return text("mail.money").replace("{amount}", formatAmount(amount, currency, digits));
  }

  /** The notice of a refund that its payment method no longer allows. */
  public String manualRefundNotice(String amount, String method) {
    return text("mail.refundPeriodEnded").replace("{amount}", amount).replace("{method}", method);
  }

  public String paidLateSubject(String event) {
    return text("mail.paidLateSubject").replace("{event}", event);
  }

  public String paidLateNotice(String order, String amount, String method) {
    return text("mail.paidLate")
        .replace("{amount}", amount)
        .replace("{method}", method)
        .replace("{order}", order);
  }

  /** The notice of an outstanding amount, in minor units. */
  public String owedNotice(long amount, String currency, int digits) {
    return text("mail.owed").replace("{amount}", formatAmount(amount, currency, digits));
  }

  /** Formats an amount given in minor units. */
  public String formatAmount(long amount, String currency, int digits) {
    return ticketTexts().formatAmount(amount, currency, digits);
  }

  public String changedSubject(String event) {
    return text("mail.changedSubject").replace("{event}", event);
  }

  public String eventChangedIntro() {
    return text("mail.changed");
  }

  public String newStart(Instant now, Instant before, ZoneId zone) {
    return text("mail.newStart")
        .replace("{now}", ticketTexts().formatStart(now, zone))
        .replace("{was}", ticketTexts().formatStart(before, zone));
  }

  public String unchangedEventsIntro() {
    return text("mail.unchanged");
  }

  public String reminderSubject(String event) {
    return text("mail.reminderSubject").replace("{event}", event);
  }

  public String reminder() {
    return text("mail.reminder");
  }

  public String queueSubject(String event) {
    return text("mail.lineSubject").replace("{event}", event);
  }

  public String queueIntro(String event) {
    return text("mail.line").replace("{event}", event);
  }

  public String queueLinkLabel() {
    return text("mail.lineOpen");
  }

  public String queueIgnoreHint() {
    return text("mail.lineNot");
  }

  public String testSubject() {
    return text("mail.testSubject");
  }

  public String testBody() {
    return text("mail.test");
  }

  public String ordersSubject() {
    return text("mail.ordersSubject");
  }

  public String ordersIntro() {
    return text("mail.orders");
  }

  public String ordersIgnoreHint() {
    return text("mail.ordersNot");
  }

  public String orderLinkLabel(String event, String order) {
    return text("mail.order").replace("{event}", event).replace("{order}", order);
  }

  /** Empty parts are left out. */
  public String formatPlace(String kind, String section, String row, String seat) {
    TicketTexts ticketTexts = ticketTexts();
    return Stream.of(
            section,
            row.isEmpty() ? "" : ticketTexts.row() + " " + row,
            seat.isEmpty() || kind.equals("area")
                ? seat
                : ticketTexts.placeLabel(kind) + " " + seat)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** The total that was paid, in minor units. */
  public String paidNotice(long amount, String currency, int digits) {
    return text("mail.paid").replace("{amount}", formatAmount(amount, currency, digits));
  }

  public String calendarLinkLabel() {
    return text("shop.showCalendar");
  }

  /** The name of a legal page: {@code terms}, {@code privacy} or {@code imprint}. */
  public String legalPage(String name) {
    return text("common.legal." + name);
  }

  public String messageReason(String event) {
    return text("mail.messageReason").replace("{event}", event);
  }

  /** The sentence beside the checkout's marketing checkbox. */
  public String marketingConsent(String organiser) {
    return organiser.isEmpty()
        ? text("shop.marketingConsent")
        : text("shop.marketingConsentOf").replace("{organiser}", organiser);
  }

  /** A text of the emails to staff, such as {@code invitedSubject}. */
  public String staffText(String name, String organiser) {
    String text =
        switch (name) {
          case "invitedSubject" -> text("mail.staffInvitedSubject");
          case "invited" -> text("mail.staffInvited");
          case "resetSubject" -> text("mail.staffResetSubject");
          case "reset" -> text("mail.staffReset");
          case "changedSubject" -> text("mail.staffChangedSubject");
          case "changed" -> text("mail.staffChanged");
          default -> text("mail.staffSetPassword");
        };
    return text.replace("{organiser}", organiser.isEmpty() ? "Seatkeeper" : organiser);
  }
}
