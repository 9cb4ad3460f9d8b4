package io.seatkeeper.server.api.shop.settlements;

import io.seatkeeper.server.api.inventory.export.XlsxTable;
import io.seatkeeper.server.api.shop.payments.TillRequests.Till;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.Books;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.BooksEvening;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.BooksMoney;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.BooksRow;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.BooksSheet;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.BooksSums;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.BooksTax;
import io.seatkeeper.server.ticketing.page.SettlementTexts;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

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
    this.table = new XlsxTable(texts.of("title"), zone).onOnePage();
  }

  /**
   * @param days empty for a single event
   */
  XlsxTable write(Books books, String house, String days) {
    String[] title = new String[COLUMNS];
    Arrays.fill(title, "");
    title[0] = texts.of("title");
    title[1] = house;
    table.head(title);
    if (!days.isEmpty()) {
      table.heading(days);
    }
    for (BooksSheet sheet : books.sheets()) {
      evenings(sheet);
      rows(sheet);
      taxes(sheet);
      money(sheet);
    }
    if (!books.tills().isEmpty()) {
      table
          .end()
          .heading(
              texts.all(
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
      books.tills().forEach(this::till);
    }
    return table;
  }

  private void evenings(BooksSheet sheet) {
    table
        .end()
        .heading(
            texts.of("evening"),
            texts.of("tickets"),
            (texts.of("total") + " " + sheet.currency()).strip());
    for (BooksEvening evening : sheet.evenings()) {
      table
          .cell(texts.evening(evening.name(), evening.startsAt(), evening.timeZone()))
          .cell(evening.tickets());
      amounts(sheet.currencyDigits(), evening.total());
    }
  }

  private void rows(BooksSheet sheet) {
    table
        .end()
        .heading(
            texts.all(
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
          .cell(tickets ? row.category() : texts.of("kind." + row.kind()))
          .cell(row.ticketType())
          .cell(texts.of("way." + (row.paidBy().isEmpty() ? "free" : row.paidBy())));
      sums(
          tickets ? table.amount(row.price(), sheet.currencyDigits()) : table.cell(""),
          row.sums(),
          sheet);
    }
    sums(table.cell(texts.of("total")).cell("").cell("").cell(""), sheet.sums(), sheet);
  }

  private void sums(XlsxTable row, BooksSums sums, BooksSheet sheet) {
    row.cell(sums.sold()).cell(sums.returned());
    amounts(
        sheet.currencyDigits(),
        sums.sales(),
        sums.fees(),
        sums.refunds(),
        sums.total(),
        sums.tax());
  }

  private void taxes(BooksSheet sheet) {
    table.end().heading(texts.all("rate", "net", "tax", "total"));
    for (BooksTax tax : sheet.taxes()) {
      table.cell(tax.percent() + " %");
      amounts(sheet.currencyDigits(), tax.net(), tax.tax(), tax.total());
    }
  }

  private void money(BooksSheet sheet) {
    table.end().heading(texts.all("money", "taken", "paidBack", "total"));
    for (BooksMoney money : sheet.money()) {
      table.cell(texts.of("way." + money.way()));
      amounts(
          sheet.currencyDigits(),
          money.taken(),
          money.returned(),
          money.taken() - money.returned());
    }
    rest("toPay", sheet.toPay(), sheet);
    rest("toReturn", -sheet.toReturn(), sheet);
    rest("otherDates", sheet.otherDates(), sheet);
    table.cell(texts.of("total")).cell("").cell("");
    amounts(sheet.currencyDigits(), sheet.sums().total());
  }

  private void rest(String name, long amount, BooksSheet sheet) {
    if (amount != 0) {
      table.cell(texts.of(name)).cell("").cell("");
      amounts(sheet.currencyDigits(), amount);
    }
  }

  private void till(Till till) {
    table.cell(till.name()).time(Instant.parse(till.openedAt()).toEpochMilli());
    String closedAt = till.closedAt();
    XlsxTable row =
        closedAt == null ? table.cell("") : table.time(Instant.parse(closedAt).toEpochMilli());
    Stream.of(
            till.change(),
            till.sums().cash(),
            till.sums().cashReturned(),
            till.sums().terminal(),
            till.sums().terminalReturned(),
            till.counted(),
            till.difference())
        .filter(Objects::nonNull)
        .forEach(amount -> row.amount(amount, till.currencyDigits()));
    row.end();
  }

  private void amounts(int digits, long... amounts) {
    for (long amount : amounts) {
      table.amount(amount, digits);
    }
    table.end();
  }
}
