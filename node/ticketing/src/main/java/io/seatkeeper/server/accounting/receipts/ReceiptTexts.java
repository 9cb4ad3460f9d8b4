package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.server.text.Languages;
import io.seatkeeper.server.translations.PageTexts;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Locale;

/** The texts of PDF receipts in one language. */
public final class ReceiptTexts {
  private final PageTexts texts;
  private final String language;
  private final Locale locale;

  /** Falls back to English for an unsupported language. */
  public ReceiptTexts(PageTexts texts, String language) {
    this.texts = texts;
    this.language = Languages.orDefault(language);
    this.locale = this.language.equals("en") ? Locale.UK : Locale.of(this.language);
  }

  private String text(String name) {
    return texts.text(language, name);
  }

  public String title(boolean correction) {
    return correction ? text("receipt.correction") : text("receipt.title");
  }

  public String correctionNote(String number) {
    return text("receipt.corrects").replace("{number}", number);
  }

  /** A seat in a row; its section may be empty. */
  public String seat(String section, String row, String number) {
    return (section.isEmpty() ? text("receipt.seatInRow") : text("receipt.seatOfSection"))
        .replace("{seat}", number)
        .replace("{row}", row)
        .replace("{section}", section);
  }

  public String testNotice() {
    return text("receipt.test");
  }

  public String order(String reference) {
    return text("order.order").replace("{order}", reference);
  }

  public String taxNumber(String number) {
    return text("receipt.taxNumber").replace("{number}", number);
  }

  public String vatNumber(String number) {
    return text("receipt.vatNumber").replace("{number}", number);
  }

  /** The label of a charge that is not for a seat. */
  public String chargeLabel(String kind) {
    return switch (kind) {
      case "fee" -> text("order.bookingFee");
      case "kept" -> text("order.keptFee");
      case "allowance" -> text("order.allowance");
      default -> text("ticket.ticket");
    };
  }

  /** The default name of the tax. */
  public String vat() {
    return text("receipt.vat");
  }

  public String unitPriceHeading() {
    return text("receipt.price");
  }

  public String amountHeading() {
    return text("receipt.amount");
  }

  public String net() {
    return text("receipt.net");
  }

  /**
   * The label of one rate's tax.
   *
   * @param tax its name and rate
   * @param net the taxable amount
   */
  public String taxOn(String tax, String net) {
    return text("receipt.taxOn").replace("{tax}", tax).replace("{net}", net);
  }

  public String total() {
    return text("order.total");
  }

  public String paidWith(String method) {
    return text("receipt.byMethod").replace("{method}", method);
  }

  public String paidBy(String way) {
    return switch (way) {
      case "card" -> text("receipt.byCard");
      case "transfer" -> text("receipt.byTransfer");
      case "counter" -> text("receipt.atCounter");
      case "cash" -> text("receipt.inCash");
      case "terminal" -> text("receipt.atTerminal");
      default -> text("receipt.paid");
    };
  }

  /** An amount in minor units, without its currency. */
  public String formatAmount(long minorUnits, int digits) {
    NumberFormat format = NumberFormat.getNumberInstance(locale);
    format.setMinimumFractionDigits(digits);
    format.setMaximumFractionDigits(digits);
    return format.format(BigDecimal.valueOf(minorUnits, digits));
  }

  /** A rate such as {@code 8.875}. */
  public String formatPercent(String percent) {
    NumberFormat format = NumberFormat.getNumberInstance(locale);
    format.setMaximumFractionDigits(3);
    return format.format(new BigDecimal(percent)) + (language.equals("en") ? "%" : "\u00a0%");
  }

  /** A day such as {@code 2027-01-16}. */
  public String formatDate(String date) {
    return DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
        .withLocale(locale)
        .format(LocalDate.parse(date));
  }

  public String formatStart(Instant time, ZoneId zone) {
    return DateTimeFormatter.ofLocalizedDateTime(FormatStyle.LONG, FormatStyle.SHORT)
        .withLocale(locale)
        .format(time.atZone(zone));
  }
}
