package io.seatkeeper.testsupport.incremental;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NameSuggestionsTest {
  @Test
  void shouldSuggestTheClosestNamesFirst() {
    List<String> names = List.of("OrderTest", "HoldTokensTest", "SaleTest");

    assertThat(NameSuggestions.closestTo("HoldTokenTest", names))
        .first()
        .isEqualTo("HoldTokensTest");
  }

  @Test
  void shouldSuggestNamesThatContainAPartOfTheName() {
    assertThat(NameSuggestions.closestTo("tokens", List.of("SaleTest", "HoldTokensTest")))
        .first()
        .isEqualTo("HoldTokensTest");
  }
}
