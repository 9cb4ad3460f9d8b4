package io.seatkeeper.server.payment.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StripeAmountTest {
  @ParameterizedTest
  @CsvSource({
    "EUR, 4500, 4500",
    "JPY, 4500, 4500",
    "ISK, 4500, 450000",
    "UGX, 1, 100",
    "MGA, 4500, 45",
    "KWD, 4500, 4500",
    "IDR, 4500, 4500",
    "COP, 4500, 4500",
    "LBP, 4500, 4500",
    "LAK, 4500, 4500",
    "UZS, 4500, 4500"
  })
  void shouldConvertMinorUnitsToStripesUnitForTheCurrency(
      String currency, long minorUnits, long amount) {
    assertThat(StripeAmount.fromMinorUnits(currency, minorUnits)).isEqualTo(amount);
  }

  @ParameterizedTest
  @CsvSource({
    "MGA, 4501, whole amounts",
    "KWD, 4501, third decimal",
    "IDR, 1000000000000, above Stripe's maximum",
    "EUR, 49, below Stripe's minimum",
    "HUF, 17499, below Stripe's minimum"
  })
  void shouldReportAmountsThatStripeRejects(
      String currency, long minorUnits, String expectedMessage) {
    assertThat(StripeAmount.validate(currency, minorUnits)).contains(expectedMessage);
  }

  @ParameterizedTest
  @CsvSource({
    "MGA, 4500",
    "KWD, 4500",
    "EUR, 99999999",
    "EUR, 50",
    "VND, 1",
    "IDR, 999999999999",
    "COP, 100000000",
    "LBP, 9000000000",
    "LAK, 2000000000",
    "UZS, 1200000000"
  })
  void shouldAcceptValidAmounts(String currency, long minorUnits) {
    assertThat(StripeAmount.validate(currency, minorUnits)).isNull();
  }
}
