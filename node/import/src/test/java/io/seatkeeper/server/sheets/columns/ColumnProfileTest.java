package io.seatkeeper.server.sheets.columns;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnProfileTest {
  private static boolean mayMatter(Stream<String> cells) {
    return new ColumnProfile(1, "", cells.map(cell -> new SheetRow(0, List.of("", cell))).toList())
        .mayMatter();
  }

  private static boolean mayMatter(IntFunction<String> cell) {
    return mayMatter(IntStream.range(0, 5_000).mapToObj(cell));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tak|nie",
        "да|нет|да",
        "有効|無効",
        "✓|",
        "x||x",
        "Paid|none",
        "1|2",
        "2.0|3.0|1.0",
        "101|5",
        "Le Cid|Don Juan|Le Cid",
        "Friday evening at eight|Saturday matinee at three|Friday evening at eight",
        "15:00|20:00|17:00|11:00|12:30",
        "20h30|15h|11h|12h|13h",
        "2027年3月5日|2027年3月6日|2027年3月7日|2027年3月8日|2027年3月9日",
        "5 marca 2027|6 marca 2027|7 marca 2027|8 marca 2027|9 marca 2027",
        "Mar 5, 2027|Mar 6, 2027|Mar 7, 2027|Mar 8, 2027|Mar 9, 2027",
        "46100|46230|46001|46377|46012",
        "2027-03-01|never|2027-04-01|2027-05-01|2027-06-01",
        "Jan 2023|Feb 2024|Mar 2025|Apr 2026|May 2027",
        "01/24|02/25|03/26|04/27|05/28",
        "05.03.|06.03.",
        "3月5日(金)|3月6日(土)|3月7日(日)|3月8日(月)|3月9日(火)",
        "vrijdag 5 maart (avond)|zaterdag 6 maart (middag)",
        "1 kaart|2 kaarten|3 kaarten|4 kaarten|5 kaarten",
        "١|٢|٣|٤|٥",
        "12.50|13.75|0.00|99.10|41.00",
        "Le Cid|Don Juan|La Traviata|Le Cid",
        "Betaald via iDEAL|Nog niet betaald",
        "|||2026-11-20 09:00"
      })
  void shouldDetectAColumnThatMayMatter(String cells) {
    assertThat(mayMatter(Stream.of(cells.split("\\|", -1)))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "||",
        "No|no|NO",
        "2|2|2",
        "2027-03-01|2027-03-01",
        "Ina Roth|Udo Lenz",
        "Zoé de Morel|Ludwig van Roth|",
        "Ina|Udo|Eva|Zoé|Léo",
        "ina@example.org|ina@example.org|udo@example.org",
        "+49 30 555 0101|030 5550102",
        "https://example.org/t/1|https://example.org/t/2",
        "HK3F9Q2X1|HK3F9Q2X2",
        "Needs a seat near the exit||Vegetarian"
      })
  void shouldIgnoreNamesNotesAndConstants(String cells) {
    assertThat(mayMatter(Stream.of(cells.split("\\|", -1)))).isFalse();
  }

  @Test
  void shouldDetectOneDifferentValueAtTheEndOfALongList() {
    assertThat(mayMatter(row -> row == 4_999 ? "storno" : "")).isTrue();
  }

  @Test
  void shouldDetectTheManyPerformancesOfASeason() {
    assertThat(mayMatter(row -> "The evening of the play number " + row % 60)).isTrue();
  }

  @Test
  void shouldIgnoreASingleWordThatIsHeadedAsANote() {
    List<SheetRow> lines = List.of(new SheetRow(2, List.of("vegan")), new SheetRow(3, List.of("")));

    assertThat(new ColumnProfile(0, "Notes", lines).mayMatter()).isFalse();
  }

  @Test
  void shouldIgnoreARunningNumber() {
    assertThat(mayMatter(row -> Integer.toString(row + 1))).isFalse();
  }
}
