package io.seatkeeper.server.receipt;

import io.seatkeeper.server.page.ReceiptWords;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipt;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptLine;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptSeat;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptSeller;
import io.seatkeeper.server.receipt.ReceiptDocuments.ReceiptTax;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipts;
import io.seatkeeper.server.receipt.ReceiptDocuments.Recipient;
import io.seatkeeper.server.ticket.PaperLetters;
import io.seatkeeper.server.ticket.PaperPen.Style;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDDocumentInformation;

/** A receipt as a PDF: A4, on as many sheets as its lines need. */
public final class ReceiptPaper {
  private static final Style TITLE = new Style(20, true, 0);
  private static final Style NAME = new Style(12, true, 0);
  private static final Style PLAIN = new Style(10, false, 0.1f);
  private static final Style BOLD = new Style(10, true, 0);
  private static final Style SMALL = new Style(8.5f, false, 0.3f);

  private static final int ADDRESS_LINES = 6;

  private final ReceiptWords words;

  public ReceiptPaper(ReceiptWords words) {
    this.words = words;
  }

  /** One of an order's receipts. */
  public byte[] print(Receipts order, Receipt receipt) {
    try (PDDocument document = new PDDocument()) {
      PDDocumentInformation about = new PDDocumentInformation();
      about.setTitle(words.title(receipt.corrects() != null) + " " + receipt.number());
      about.setCreator("Seatkeeper");
      document.setDocumentInformation(about);
      try (ReceiptSheets sheets = new ReceiptSheets(document, new PaperLetters(document))) {
        head(sheets, order, receipt);
        lines(sheets, order, receipt);
        sums(sheets, order, receipt);
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      document.save(bytes);
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void head(ReceiptSheets sheets, Receipts order, Receipt receipt) throws IOException {
    ReceiptSeller seller = order.seller();
    sheets.beside(
        List.of(
            words.date(receipt.date()),
            words.order(order.order()),
            order.test() ? words.test() : ""),
        PLAIN);
    sheets.text(seller.name(), NAME, 2);
    sheets.text(seller.address(), PLAIN, ADDRESS_LINES);
    sheets.text(seller.taxNumber().isEmpty() ? "" : words.taxNumber(seller.taxNumber()), SMALL, 1);
    sheets.text(seller.vatNumber().isEmpty() ? "" : words.vatNumber(seller.vatNumber()), SMALL, 1);
    sheets.space(22);
    Recipient recipient = order.recipient();
    if (recipient != null) {
      sheets.text(recipient.name(), BOLD, 2);
      sheets.text(recipient.address(), PLAIN, ADDRESS_LINES);
      sheets.text(
          recipient.vatNumber().isEmpty() ? "" : words.vatNumber(recipient.vatNumber()), SMALL, 1);
      sheets.space(22);
    }
    String corrects = receipt.corrects();
    sheets.text(words.title(corrects != null) + " " + receipt.number(), TITLE, 2);
    sheets.text(corrects == null ? "" : words.corrects(corrects), PLAIN, 1);
    sheets.space(14);
  }

  private void lines(ReceiptSheets sheets, Receipts order, Receipt receipt) throws IOException {
    int digits = order.currencyDigits();
    String taxName = taxName(order);
    sheets.row(
        "",
        receipt.taxes() == null ? "" : taxName,
        words.price(),
        words.amount() + " " + order.currency(),
        SMALL);
    sheets.rule();
    String show = "";
    for (ReceiptLine line : receipt.lines()) {
      String its = show(line);
      if (!its.isEmpty() && !its.equals(show)) {
        sheets.text(its, BOLD, 2);
      }
      show = its;
      ReceiptSeat seat = line.seat();
      String place =
          seat == null ? line.place() : words.seat(seat.section(), seat.row(), seat.number());
      String name =
          Stream.of(place, line.ticketTypeName())
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(", "));
      String percent = line.percent();
      sheets.row(
          line.quantity() + " × " + (name.isEmpty() ? words.charge(line.kind()) : name),
          percent == null ? "" : words.percent(percent),
          words.amount(line.price(), digits),
          words.amount(line.amount(), digits),
          PLAIN);
    }
    sheets.rule();
  }

  /** The name of a show and when it is; empty for what is of the whole order. */
  private String show(ReceiptLine line) {
    String starts = line.startsAt();
    return starts == null
        ? line.eventName()
        : line.eventName()
            + ", "
            + words.starts(OffsetDateTime.parse(starts).toInstant(), ZoneId.of(line.timeZone()));
  }

  private void sums(ReceiptSheets sheets, Receipts order, Receipt receipt) throws IOException {
    int digits = order.currencyDigits();
    String total = words.amount(receipt.total(), digits) + " " + order.currency();
    List<ReceiptTax> taxes = Objects.requireNonNullElse(receipt.taxes(), List.of());
    List<String> reasons = new ArrayList<>();
    if (!taxes.isEmpty()) {
      sheets.sum(words.net(), words.amount(receipt.net(), digits), PLAIN);
    }
    for (ReceiptTax tax : taxes) {
      String rate = taxName(order) + " " + words.percent(tax.percent());
      sheets.sum(
          words.taxOn(rate, words.amount(tax.net(), digits)),
          words.amount(tax.tax(), digits),
          PLAIN);
      if (!tax.reason().isEmpty()) {
        reasons.add(rate + ": " + tax.reason());
      }
    }
    sheets.sum(words.total(), total, NAME);
    sheets.space(14);
    for (String reason : reasons) {
      sheets.text(reason, SMALL, 3);
    }
    String way = order.paidBy();
    if (way != null && receipt.corrects() == null) {
      sheets.text(words.paidBy(way), PLAIN, 1);
    }
  }

  private String taxName(Receipts order) {
    return Objects.requireNonNullElseGet(order.taxName(), words::vat);
  }
}
