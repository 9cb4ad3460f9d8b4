package io.seatkeeper.server.files.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class XlsxTableTest {
  @Test
  void shouldKeepTextsThatLookLikeSomethingElse() throws IOException {
    String[] texts = {
      "1-2",
      "0012",
      "0049170",
      "20261219000012345678",
      "1E5",
      "=1+1",
      "+1",
      "65.50",
      "TRUE",
      "Köln <&\"日本"
    };
    XlsxTable table = utc().headerRow(texts);

    Row row = sheets(table.finish()).getFirst().read().getFirst();

    assertThat(row.stream().map(Cell::getType)).containsOnly(CellType.STRING);
    assertThat(row.stream().map(Cell::asString)).containsExactly(texts);
  }

  @Test
  void shouldGiveAmountsTheDigitsOfTheirCurrency() throws IOException {
    XlsxTable table = utc().headerRow("EUR", "JPY", "KWD", "EUR");
    table
        .amountCell(6550, 2)
        .amountCell(900, 0)
        .amountCell(1, 3)
        .amountCell(1_000_000_000_000L, 2)
        .endRow();

    Row row = sheets(table.finish()).getFirst().read().get(1);

    assertThat(row.stream().map(Cell::asNumber))
        .containsExactly(
            new BigDecimal("65.50"),
            new BigDecimal("900"),
            new BigDecimal("0.001"),
            new BigDecimal("10000000000.00"));
    assertThat(row.stream().map(Cell::getDataFormatString))
        .containsExactly("#,##0.00", "#,##0", "#,##0.000", "#,##0.00");
  }

  @Test
  void shouldWriteTimesInTheVenuesTimeZone() throws IOException {
    XlsxTable table = new XlsxTable("Orders", ZoneId.of("Europe/Zurich"));
    table.headerRow("opened" + table.timeZoneSuffix());
    table.timeCell(Instant.parse("2026-07-01T18:30:05.900Z").toEpochMilli()).endRow();

    List<Row> rows = sheets(table.finish()).getFirst().read();

    assertThat(rows.getFirst().getCellText(0)).isEqualTo("opened (Europe/Zurich)");
    assertThat(rows.get(1).getCellAsDate(0)).contains(LocalDateTime.of(2026, 7, 1, 20, 30, 5));
    assertThat(rows.get(1).getCell(0).getDataFormatString()).isEqualTo("yyyy-mm-dd hh:mm:ss");
  }

  @Test
  void shouldFreezeTheHeaderAndFitColumnsToTheirTexts(@TempDir Path folder) throws IOException {
    XlsxTable table = utc().headerRow("place").cell("Block 104, row 12, seat 14").endRow();
    Path file = Files.write(folder.resolve("orders.xlsx"), table.finish());

    try (ZipFile parts = new ZipFile(file.toFile())) {
      InputStream sheet = parts.getInputStream(parts.getEntry("xl/worksheets/sheet1.xml"));
      assertThat(new String(sheet.readAllBytes(), UTF_8))
          .contains("ySplit=\"1\"", "state=\"frozen\"", "width=\"28.0\"");
    }
  }

  @Test
  void shouldContinueOnAnotherSheetWhenOneIsFull() throws IOException {
    XlsxTable table = new XlsxTable("Orders", ZoneOffset.UTC, 3).headerRow("number");
    for (int number = 1; number <= 4; number++) {
      table.cell(number).endRow();
    }

    List<Sheet> sheets = sheets(table.finish());

    assertThat(sheets).extracting(Sheet::getName).containsExactly("Orders", "Orders 2");
    assertThat(sheets.get(1).read())
        .extracting(row -> row.getCellText(0))
        .containsExactly("number", "3", "4");
  }

  @Test
  void shouldStreamRowsWhileTheTableGrows() throws IOException {
    XlsxTable table = utc().headerRow("order", "total");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    int largest = 0;
    for (int row = 1; row <= 100_000; row++) {
      table.cell("order-" + row).amountCell(row, 2).endRow();
      if (row % 100 == 0) {
        byte[] part = table.drainBytes();
        largest = Math.max(largest, part.length);
        file.writeBytes(part);
      }
    }
    file.writeBytes(table.finish());

    assertThat(largest).isLessThan(file.size() / 10);
    assertThat(sheets(file.toByteArray()).getFirst().read().getLast().getCellText(0))
        .isEqualTo("order-100000");
  }

  private static XlsxTable utc() {
    return new XlsxTable("Orders", ZoneOffset.UTC);
  }

  private static List<Sheet> sheets(byte[] file) throws IOException {
    ReadingOptions options = new ReadingOptions(true, false);
    return new ReadableWorkbook(new ByteArrayInputStream(file), options).getSheets().toList();
  }
}
