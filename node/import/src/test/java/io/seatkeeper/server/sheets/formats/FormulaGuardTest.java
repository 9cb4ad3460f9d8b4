package io.seatkeeper.server.sheets.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormulaGuardTest {
  private static final String LETTERS = "'''\"=+-@＝;,\t\r\n at1";

  private static List<String> lastRow(String csv) throws IOException {
    TableFile file = TableFile.read(csv.getBytes(UTF_8), "", _ -> RowInspector.NONE);
    return file.sheets().getFirst().lines().getLast().cells();
  }

  @Test
  void shouldRestoreAnyText() {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    for (int round = 0; round < 50_000; round++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(10), 0, LETTERS.length())
          .forEach(at -> text.append(LETTERS.charAt(at)));

      assertThat(FormulaGuard.unguard(FormulaGuard.guard(text.toString())))
          .as("seed %d", seed)
          .isEqualTo(text.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"'t Hart", "O'Neill", "'", "a;'b", "a=1", "a, -1", "a\r\n\r\nb"})
  void shouldLeaveHarmlessTextAlone(String text) {
    assertThat(FormulaGuard.guard(text)).isEqualTo(text);
    assertThat(FormulaGuard.unguard(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {";", "\t", "\r", "\n"})
  void shouldGuardAFormulaAfterASeparatorInTextThatBeginsHarmlessly(String separator) {
    assertThat(FormulaGuard.guard("a" + separator + "=1")).isEqualTo("a" + separator + "'=1");
  }

  @Test
  void shouldGuardTextThatLooksGuarded() {
    assertThat(FormulaGuard.guard("'=x")).isEqualTo("''=x");
  }

  @Test
  void shouldReadExportsThatGuardOnlyTheStartOfACell() throws IOException {
    assertThat(lastRow("a,b,c,d\r\n'@band;=1,'+49 30,'t Hart,'\t=x\r\n"))
        .containsExactly("@band;=1", "+49 30", "'t Hart", "=x");
  }

  @ParameterizedTest
  @ValueSource(strings = {";", "\t"})
  void shouldReadAnExportThatWasSavedWithAnotherSeparator(String separator) throws IOException {
    assertThat(lastRow("a|b|c\n\"Ann;'=1\"|'+ann@example.org|''=x\n".replace("|", separator)))
        .containsExactly("Ann;=1", "+ann@example.org", "'=x");
  }

  @Test
  void shouldUnwrapExcelsTextFormulaOnlyWithoutAGuard() throws IOException {
    assertThat(lastRow("a,b\n\"'=\"\"007\"\"\",\"=\"\"007\"\"\"\n"))
        .containsExactly("=\"007\"", "007");
  }
}
