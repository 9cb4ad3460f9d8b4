package io.seatkeeper.server.files.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.seatkeeper.server.sheets.formats.RowInspector;
import io.seatkeeper.server.sheets.formats.TableFile;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTableTest {
  @Test
  void shouldEndRowsAndSeparateCellsPerTheStandard() {
    byte[] text = new CsvTable().headerRow("a", "", "c").cell(7).cell("x").endRow().drainBytes();

    assertThat(text).asString(UTF_8).isEqualTo("a,,c\r\n7,x\r\n");
  }

  @Test
  void shouldQuoteCellsThatContainDelimiters() {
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
  void shouldGuardFormulasAfterSemicolonsTabsAndLineBreaks() {
    byte[] text = new CsvTable().headerRow("a;=1;b", "a\t+1", "a\n@b", "a;\"=1").drainBytes();

    assertThat(text).asString(UTF_8).isEqualTo("a;'=1;b,a\t'+1,\"a\n'@b\",\"a;'\"\"=1\"\r\n");
  }

  @ParameterizedTest
  @ValueSource(chars = {',', ';', '\t'})
  @SuppressWarnings("removal")
  void shouldYieldNoFormulaWhicheverSeparatorSplitsTheRow(char separator) throws IOException {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    for (int round = 0; round < 2_000; round++) {
      String[] cells = randomCells(random, "'\"=+-@;,\t\r\n a");
      String text = new String(new CsvTable().headerRow(cells).drainBytes(), UTF_8);

      try (CsvReader<CsvRecord> records =
          CsvReader.builder()
              .fieldSeparator(separator)
              .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
              .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
              .allowExtraCharsAfterClosingQuote(true)
              .ofCsvRecord(text)) {
        assertThat(records.stream().flatMap(row -> row.getFields().stream()))
            .as("seed %d: %s", seed, text)
            .noneMatch(cell -> cell.matches("(?s) *[-=+@].*"));
      }
    }
  }

  /** Without white space, which an import collapses in any file. */
  @Test
  void shouldBeImportedWithTheSameCells() throws IOException {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    for (int round = 0; round < 2_000; round++) {
      String[] cells = randomCells(random, "''\"=+-@;;,|at");
      byte[] text = new CsvTable().headerRow("a", "b", "c").headerRow(cells).drainBytes();

      TableFile file = TableFile.read(text, "", _ -> RowInspector.NONE);

      assertThat(file.sheets().getFirst().lines().getLast().cells())
          .as("seed %d", seed)
          .isEqualTo(List.of(cells));
    }
  }

  private static String[] randomCells(Random random, String letters) {
    return Stream.generate(() ->
            random
                .ints(1 + random.nextInt(8), 0, letters.length())
                .mapToObj(at -> letters.substring(at, at + 1))
                .collect(Collectors.joining()))
        .limit(3)
        .toArray(String[]::new);
  }

  @Test
  void shouldFormatAmountsWithTheDecimalsOfTheirCurrency() {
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
