package io.seatkeeper.server.api.books;

import io.seatkeeper.server.api.books.SettlementDocuments.Books;
import io.seatkeeper.server.api.books.SettlementDocuments.BooksEvening;
import io.seatkeeper.server.api.books.SettlementDocuments.BooksMoney;
import io.seatkeeper.server.api.books.SettlementDocuments.BooksRow;
import io.seatkeeper.server.api.books.SettlementDocuments.BooksSheet;
import io.seatkeeper.server.api.books.SettlementDocuments.BooksSums;
import io.seatkeeper.server.api.books.SettlementDocuments.BooksTax;
import io.seatkeeper.server.api.money.TillRequests.Till;
import io.seatkeeper.server.api.table.Spreadsheet;
import io.seatkeeper.server.page.BooksWords;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/** A settlement on one sheet of a workbook, table below table as its page has them. */
final class SettlementWorkbook {
  private static final int COLUMNS = 11;

  private final BooksWords words;
  private final Spreadsheet table;

  /**
   * @param zone in which the times of tills are told
   */
  SettlementWorkbook(BooksWords words, ZoneId zone) {
    this.words = words;
    this.table = new Spreadsheet(words.of("title"), zone).onOnePage();
  }

  /**
   * @param days empty for an evening
   */
  Spreadsheet write(Books books, String house, String days) {
    String[] title = new String[COLUMNS];
    Arrays.fill(title, "");
    title[0] = words.of("title");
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
              words.all(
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
            words.of("evening"),
            words.of("tickets"),
            (words.of("total") + " " + sheet.currency()).strip());
    for (BooksEvening evening : sheet.evenings()) {
      table
          .cell(words.evening(evening.name(), evening.startsAt(), evening.timeZone()))
          .cell(evening.tickets());
      amounts(sheet.currencyDigits(), evening.total());
    }
  }

  private void rows(BooksSheet sheet) {
    table
        .end()
        .heading(
            words.all(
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
          .cell(tickets ? row.category() : words.of("kind." + row.kind()))
          .cell(row.ticketType())
          .cell(words.of("way." + (row.paidBy().isEmpty() ? "free" : row.paidBy())));
      sums(
          tickets ? table.amount(row.price(), sheet.currencyDigits()) : table.cell(""),
          row.sums(),
          sheet);
    }
    sums(table.cell(words.of("total")).cell("").cell("").cell(""), sheet.sums(), sheet);
  }

  private void sums(Spreadsheet row, BooksSums sums, BooksSheet sheet) {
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
    table.end().heading(words.all("rate", "net", "tax", "total"));
    for (BooksTax tax : sheet.taxes()) {
      table.cell(tax.percent() + " %");
      amounts(sheet.currencyDigits(), tax.net(), tax.tax(), tax.total());
    }
  }

  private void money(BooksSheet sheet) {
    table.end().heading(words.all("money", "taken", "paidBack", "total"));
    for (BooksMoney money : sheet.money()) {
      table.cell(words.of("way." + money.way()));
      amounts(
          sheet.currencyDigits(),
          money.taken(),
          money.returned(),
          money.taken() - money.returned());
    }
    rest("toPay", sheet.toPay(), sheet);
    rest("toReturn", -sheet.toReturn(), sheet);
    rest("otherDates", sheet.otherDates(), sheet);
    table.cell(words.of("total")).cell("").cell("");
    amounts(sheet.currencyDigits(), sheet.sums().total());
  }

  private void rest(String name, long amount, BooksSheet sheet) {
    if (amount != 0) {
      table.cell(words.of(name)).cell("").cell("");
      amounts(sheet.currencyDigits(), amount);
    }
  }

  private void till(Till till) {
    table.cell(till.name()).time(Instant.parse(till.openedAt()).toEpochMilli());
    String closedAt = till.closedAt();
    Spreadsheet row =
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

  /** Ends a row with amounts. */
  private void amounts(int digits, long... amounts) {
    for (long amount : amounts) {
      table.amount(amount, digits);
    }
    table.end();
  }
}
