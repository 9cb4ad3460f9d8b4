package io.seatkeeper.server.accounting.receipts;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipt;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptLine;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptState;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipts;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.server.translations.PageTexts;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints receipts and reads the paper. */
@Tag("integration")
class ReceiptPdfTest {
  private static ReceiptLine line(String place) {
    return new ReceiptLine(
        "ticket", "gala", "Gala", null, "UTC", place, null, "", 1, 100, 100, null);
  }

  private static ParsedPdf print(ReceiptLine... lines) throws IOException {
    long total = 100L * lines.length;
    Receipt receipt =
        new Receipt("GALA-000001", null, "2027-01-16", List.of(lines), null, total, 0, total);
    Receipts order =
        new Receipts(
            "K7Q2-9XFD",
            "gala",
            ReceiptState.PAID,
            0,
            "JPY",
            0,
            false,
            new ReceiptSeller("Theatre\u0007 Ltd", "", "", ""),
            null,
            null,
            null,
            "cash",
            List.of(receipt),
            "/o/gala",
            "http://localhost/o/gala",
            null);
    ReceiptTexts texts = new ReceiptTexts(new PageTexts(), "en");
    return ParsedPdf.of(new ReceiptPdf(texts).print(order, receipt));
  }

  @Test
  void shouldContinueOnTheNextSheet() throws IOException {
    ReceiptLine[] lines =
        IntStream.range(0, 100).mapToObj(seat -> line("A-" + seat)).toArray(ReceiptLine[]::new);

    ParsedPdf pdf = print(lines);

    assertThat(pdf.pages()).hasSize(3);
    assertThat(pdf.text()).contains("1 × A-0", "1 × A-50", "1 × A-99", "10,000 JPY");
  }

  @Test
  void shouldShowNoTaxWhenNoneIsSet() throws IOException {
    ParsedPdf pdf = print(line("A-1"));

    assertThat(pdf.text()).contains("Total", "Paid in cash.").doesNotContain("VAT", "Net");
  }
}
