package io.seatkeeper.server.payment.paylater;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IbanTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "DE02 1203 0000 0000 2020 51",
        "gb82west12345698765432",
        "CH93-0076-2011-6238-5295-7",
        "NO9386011117947"
      })
  void shouldAcceptIbansAsPeopleTypeThem(String typed) {
    assertThat(Iban.isValid(Iban.normalise(typed))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "DE02 1203 0000 0000 2020 15",
        "DE02 1203 0000 0000 2020 5",
        "12345678901234567"
      })
  void shouldDetectTypingErrors(String typed) {
    assertThat(Iban.isValid(Iban.normalise(typed))).isFalse();
  }
}
