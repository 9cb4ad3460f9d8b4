package io.seatkeeper.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmountInputTest {
  @ParameterizedTest
  @CsvSource({
    "93, 9300, 2",
    "93.5, 9350, 2",
    "'93,50', 9350, 2",
    "'1,234.50', 123450, 2",
    "'1.234,50', 123450, 2",
    "1 234.50, 123450, 2",
    "'1.234', 123400, 2",
    "'1.234', 1234, 3",
    "4500, 4500, 0"
  })
  void shouldRecogniseAnAmountHoweverItIsTyped(String typed, long amount, int digits) {
    assertThat(AmountInput.parseCandidates(typed))
        .usingElementComparator(BigDecimal::compareTo)
        .contains(BigDecimal.valueOf(amount, digits));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "K7Q2-9XFD", "9", "93.51", "935", "93.50.", "-93.50"})
  void shouldNotMatchOtherText(String typed) {
    assertThat(AmountInput.parseCandidates(typed))
        .noneMatch(amount -> amount.compareTo(BigDecimal.valueOf(9350, 2)) == 0);
  }
}
