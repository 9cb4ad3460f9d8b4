package io.seatkeeper.server.api.inventory.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CsvTableTest {
  @Test
  void shouldEndRowsAndSeparateCellsAsTheStandardSays() {
    byte[] text = new CsvTable().headerRow("a", "", "c").cell(7).cell("x").endRow().drainBytes();

    assertThat(text).asString(UTF_8).isEqualTo("a,,c\r\n7,x\r\n");
  }

  @Test
  void shouldQuoteWhatWouldEndACell() {
    byte[] text =
        new CsvTable().headerRow("a,b", "say \"yes\"", "two\nlines", "plain").drainBytes();

    assertThat(text)
        .asString(UTF_8)
        .isEqualTo("\"a,b\",\"say \"\"yes\"\"\",\"two\nlines\",plain\r\n");
  }

  @Test
  void shouldKeepSpreadsheetProgramsFromReadingFormulas() {
    byte[] text =
        new CsvTable()
            .headerRow("=1+1", "+1", "-1", "@SUM(A1)", "\tx", "=\"x\",1", "a=1")
            .drainBytes();

    assertThat(text)
        .asString(UTF_8)
        .isEqualTo("'=1+1,'+1,'-1,'@SUM(A1),'\tx,\"'=\"\"x\"\",1\",a=1\r\n");
  }

  @Test
  void shouldPointAmountsAsTheirCurrencyDoes() {
    byte[] text =
        new CsvTable()
            .amountCell(6650, 2)
            .amountCell(5, 2)
            .amountCell(900, 0)
            .amountCell(1, 3)
            .endRow()
            .drainBytes();

    assertThat(text).asString(UTF_8).isEqualTo("66.50,0.05,900,0.001\r\n");
  }
}
