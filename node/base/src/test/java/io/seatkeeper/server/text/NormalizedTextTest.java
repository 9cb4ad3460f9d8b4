package io.seatkeeper.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NormalizedTextTest {
  @ParameterizedTest
  @CsvSource({
    "FRÜHLING, frühling",
    "FRÜHLING, FRU\u0308HLING",
    "FRÜHLING, '\u00a0Frühling\u2009'",
    "FRÜHLING, '\ufeffFRÜH\u00adLING\u200b'",
    "ABC-12, ＡＢＣ－１２",
    "A-1, A\u20131",
    "A-1, A\u20111",
    "A-1, A\u22121",
    "A--1, A\u20141",
    "A-1, ' A - 1'",
    "ROW 5, 'row\u00a0 5'",
    "STRASSE, straße",
    "STRAẞE, straße",
    "İSTANBUL, istanbul",
    "ISPARTA, ısparta",
    "ΟΔΟΣ, οδος",
    "ROCK'N'ROLL, Rock\u2019n\u2019Roll",
    "ﬁnale, FINALE"
  })
  void shouldNormaliseEquivalentTextsToTheSame(String one, String other) {
    assertThat(NormalizedText.fold(other)).isEqualTo(NormalizedText.fold(one));
  }

  @ParameterizedTest
  @CsvSource({"A-1, A1", "A-1, A-11", "A 1, A1", "A-1, Á-1", "O, 0", "FRUHLING, FRÜHLING"})
  void shouldKeepDifferentTextsDistinct(String one, String other) {
    assertThat(NormalizedText.fold(other)).isNotEqualTo(NormalizedText.fold(one));
  }
}
