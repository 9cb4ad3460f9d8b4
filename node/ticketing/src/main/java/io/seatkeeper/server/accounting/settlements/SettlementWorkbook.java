package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.server.accounting.settlements.SettlementBodies.Books;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksEvening;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksMoney;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksRow;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksSheet;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksSums;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksTax;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.payment.method.NamedPaymentMethod;
import io.seatkeeper.server.payment.tills.TillRequests.Till;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a settlement to one worksheet, with its tables in the same order as on its page. */
final class SettlementWorkbook {
  private static final int COLUMNS = 11;

  private final SettlementTexts texts;
  private final XlsxTable table;

  /**
   * @param zone for the tills' opening and closing times
   */
  SettlementWorkbook(SettlementTexts texts, ZoneId zone) {
    this.texts = texts;
    this.table = new XlsxTable(texts.text("title"), zone).fitToPageWidth();
  }

  /**
   * @param days empty for a single event
   */
  XlsxTable write(Books settlement, String organiser, String days) {
    String[] title = new String[COLUMNS];
    Arrays.fill(title, "");
    title[0] = texts.text("title");
    title[1] = organiser;
    table.headerRow(title);
    if (!days.isEmpty()) {
      table.boldRow(days);
    }
    for (BooksSheet sheet : settlement.sheets()) {
      writeEvents(sheet);
      writeSalesRows(sheet);
      writeTaxes(sheet);
      writePayments(sheet, days.isEmpty() ? "otherDates" : "onOtherDays");
    }
    int bookedWithoutOrder = Objects.requireNonNullElse(settlement.bookedWithoutOrder(), 0);
    if (bookedWithoutOrder > 0) {
      table.endRow().cell(texts.text("withoutOrder")).cell(bookedWithoutOrder).endRow();
    }
    if (!settlement.tills().isEmpty()) {
      table
          .endRow()
          .boldRow(
              texts.texts(
                  "till",
                  "opened",
                  "closed",
                  "float",
                  "cashTaken",
                  "cashReturned",
                  "terminalTaken",
                  "terminalReturned",
                  "counted",
                  "difference"));
      settlement.tills().forEach(this::writeTill);
    }
    return table;
  }

  private void writeEvents(BooksSheet sheet) {
    table
        .endRow()
        .boldRow(
            texts.text("evening"),
            texts.text("tickets"),
            (texts.text("total") + " " + sheet.currency()).strip());
    for (BooksEvening evening : sheet.evenings()) {
      table
          .cell(texts.eventTitle(evening.name(), evening.startsAt(), evening.timeZone()))
          .cell(evening.tickets());
      endRowWithAmounts(sheet.currencyDigits(), evening.total());
    }
  }

  private void writeSalesRows(BooksSheet sheet) {
    table
        .endRow()
        .boldRow(
            texts.texts(
                "category",
                "ticketType",
                "paidBy",
                "price",
                "sold",
                "returned",
                "sales",
                "fees",
                "refunds",
                "total",
                "tax"));
    for (BooksRow row : sheet.rows()) {
      boolean tickets = row.kind().equals("ticket");
      table
          .cell(tickets ? row.category() : texts.text("kind." + row.kind()))
          .cell(row.ticketType())
          .cell(methodLabel(row.paidBy(), row.paymentMethod()));
      writeSums(
          tickets ? table.amountCell(row.price(), sheet.currencyDigits()) : table.cell(""),
          row.sums(),
          sheet);
    }
    writeSums(table.cell(texts.text("total")).cell("").cell("").cell(""), sheet.sums(), sheet);
  }

  private void writeSums(XlsxTable row, BooksSums sums, BooksSheet sheet) {
    row.cell(sums.sold()).cell(sums.returned());
    endRowWithAmounts(
        sheet.currencyDigits(),
        sums.sales(),
        sums.fees(),
        sums.refunds(),
        sums.total(),
        sums.tax());
  }

  private void writeTaxes(BooksSheet sheet) {
    table.endRow().boldRow(texts.texts("rate", "net", "tax", "total"));
    for (BooksTax tax : sheet.taxes()) {
      table.cell(tax.percent() + " %");
      endRowWithAmounts(sheet.currencyDigits(), tax.net(), tax.tax(), tax.total());
    }
  }

  private void writePayments(BooksSheet sheet, String restName) {
    table.endRow().boldRow(texts.texts("money", "taken", "paidBack", "total"));
    for (BooksMoney money : sheet.money()) {
      table.cell(methodLabel(money.way(), money.paymentMethod()));
      endRowWithAmounts(
          sheet.currencyDigits(),
          money.taken(),
          money.returned(),
          money.taken() - money.returned());
    }
    writeBalanceRow("toPay", sheet.toPay(), sheet);
    writeBalanceRow("toReturn", -sheet.toReturn(), sheet);
    writeBalanceRow("returnedTwice", Objects.requireNonNullElse(sheet.returnedTwice(), 0L), sheet);
    writeBalanceRow(restName, sheet.otherDates(), sheet);
    table.cell(texts.text("total")).cell("").cell("");
    endRowWithAmounts(sheet.currencyDigits(), sheet.sums().total());
    writeBalanceRow("deposits", Objects.requireNonNullElse(sheet.deposits(), 0L), sheet);
  }

  private void writeBalanceRow(String name, long amount, BooksSheet sheet) {
    if (amount != 0) {
      table.cell(texts.text(name)).cell("").cell("");
      endRowWithAmounts(sheet.currencyDigits(), amount);
    }
  }

  private void writeTill(Till till) {
    table.cell(till.name()).timeCell(Instant.parse(till.openedAt()).toEpochMilli());
    String closedAt = till.closedAt();
    XlsxTable row =
        closedAt == null ? table.cell("") : table.timeCell(Instant.parse(closedAt).toEpochMilli());
    Stream.of(
            till.change(),
            till.sums().cash(),
            till.sums().cashReturned(),
            till.sums().terminal(),
            till.sums().terminalReturned(),
            till.counted(),
            till.difference())
        .filter(Objects::nonNull)
        .forEach(amount -> row.amountCell(amount, till.currencyDigits()));
    row.endRow();
  }

  private void endRowWithAmounts(int digits, long... amounts) {
    for (long amount : amounts) {
      table.amountCell(amount, digits);
    }
    table.endRow();
  }

  private String methodLabel(String way, @Nullable NamedPaymentMethod method) {
    return method == null ? texts.text("way." + (way.isEmpty() ? "free" : way)) : method.name();
  }
}
