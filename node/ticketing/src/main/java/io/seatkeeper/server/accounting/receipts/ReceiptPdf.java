package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipt;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptLine;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeat;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptTax;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipts;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Recipient;
import io.seatkeeper.server.files.pdf.PdfDocument;
import io.seatkeeper.server.files.pdf.PdfPageFlow;
import io.seatkeeper.server.files.pdf.PdfTextWriter.Style;
import io.seatkeeper.server.payment.method.NamedPaymentMethod;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A receipt as an A4 PDF, on as many pages as its lines need. */
public final class ReceiptPdf {
  private static final Style TITLE = new Style(20, true, 0);
  private static final Style NAME = new Style(12, true, 0);
  private static final Style PLAIN = new Style(10, false, 0.1f);
  private static final Style BOLD = new Style(10, true, 0);
  private static final Style SMALL = new Style(8.5f, false, 0.3f);

  private static final int ADDRESS_LINES = 6;

  private final ReceiptTexts texts;

  public ReceiptPdf(ReceiptTexts texts) {
    this.texts = texts;
  }

  public byte[] print(Receipts order, Receipt receipt) {
    PdfDocument document =
        new PdfDocument(texts.title(receipt.corrects() != null) + " " + receipt.number());
    PdfPageFlow flow = new PdfPageFlow(document);
    writeHeader(flow, order, receipt);
    writeLines(flow, order, receipt);
    writeTotals(flow, order, receipt);
    return document.toBytes();
  }

  private void writeHeader(PdfPageFlow flow, Receipts order, Receipt receipt) {
    ReceiptSeller seller = order.seller();
    flow.writeAtRight(
        List.of(
            texts.formatDate(receipt.date()),
            texts.order(order.order()),
            order.test() ? texts.testNotice() : ""),
        PLAIN);
    flow.writeText(seller.name(), NAME, 2);
    flow.writeText(seller.address(), PLAIN, ADDRESS_LINES);
    flow.writeText(
        seller.taxNumber().isEmpty() ? "" : texts.taxNumber(seller.taxNumber()), SMALL, 1);
    flow.writeText(
        seller.vatNumber().isEmpty() ? "" : texts.vatNumber(seller.vatNumber()), SMALL, 1);
    flow.addSpace(22);
    Recipient recipient = order.recipient();
    if (recipient != null) {
      flow.writeText(recipient.name(), BOLD, 2);
      flow.writeText(recipient.address(), PLAIN, ADDRESS_LINES);
      flow.writeText(
          recipient.vatNumber().isEmpty() ? "" : texts.vatNumber(recipient.vatNumber()), SMALL, 1);
      flow.addSpace(22);
    }
    String corrects = receipt.corrects();
    flow.writeText(texts.title(corrects != null) + " " + receipt.number(), TITLE, 2);
    flow.writeText(corrects == null ? "" : texts.correctionNote(corrects), PLAIN, 1);
    flow.addSpace(14);
  }

  private void writeLines(PdfPageFlow flow, Receipts order, Receipt receipt) {
    int digits = order.currencyDigits();
    String taxName = taxName(order);
    flow.writeRow(
        "",
        receipt.taxes() == null ? "" : taxName,
        texts.unitPriceHeading(),
        texts.amountHeading() + " " + order.currency(),
        SMALL);
    flow.drawRule();
    String show = "";
    for (ReceiptLine line : receipt.lines()) {
      String lineHeading = eventHeading(line);
      if (!lineHeading.isEmpty() && !lineHeading.equals(show)) {
        flow.writeText(lineHeading, BOLD, 2);
      }
      show = lineHeading;
      ReceiptSeat seat = line.seat();
      String place =
          seat == null ? line.place() : texts.seat(seat.section(), seat.row(), seat.number());
      String name =
          Stream.of(place, line.ticketTypeName())
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(", "));
      String percent = line.percent();
      flow.writeRow(
          line.quantity() + " × " + (name.isEmpty() ? texts.chargeLabel(line.kind()) : name),
          percent == null ? "" : texts.formatPercent(percent),
          texts.formatAmount(line.price(), digits),
          texts.formatAmount(line.amount(), digits),
          PLAIN);
    }
    flow.drawRule();
  }

  /** The event's name and start; empty for a line that applies to the whole order. */
  private String eventHeading(ReceiptLine line) {
    String starts = line.startsAt();
    return starts == null
        ? line.eventName()
        : line.eventName()
            + ", "
            + texts.formatStart(
                OffsetDateTime.parse(starts).toInstant(), ZoneId.of(line.timeZone()));
  }

  private void writeTotals(PdfPageFlow flow, Receipts order, Receipt receipt) {
    int digits = order.currencyDigits();
    String total = texts.formatAmount(receipt.total(), digits) + " " + order.currency();
    List<ReceiptTax> taxes = Objects.requireNonNullElse(receipt.taxes(), List.of());
    List<String> reasons = new ArrayList<>();
    if (!taxes.isEmpty()) {
      flow.writeTotal(texts.net(), texts.formatAmount(receipt.net(), digits), PLAIN);
    }
    for (ReceiptTax tax : taxes) {
      String rate = taxName(order) + " " + texts.formatPercent(tax.percent());
      flow.writeTotal(
          texts.taxOn(rate, texts.formatAmount(tax.net(), digits)),
          texts.formatAmount(tax.tax(), digits),
          PLAIN);
      if (!tax.reason().isEmpty()) {
        reasons.add(rate + ": " + tax.reason());
      }
    }
    flow.writeTotal(texts.total(), total, NAME);
    flow.addSpace(14);
    for (String reason : reasons) {
      flow.writeText(reason, SMALL, 3);
    }
    String way = order.paidBy();
    if (way != null && receipt.corrects() == null) {
      NamedPaymentMethod method = order.paymentMethod();
      flow.writeText(method == null ? texts.paidBy(way) : texts.paidWith(method.name()), PLAIN, 1);
    }
  }

  private String taxName(Receipts order) {
    return Objects.requireNonNullElseGet(order.taxName(), texts::vat);
  }
}
