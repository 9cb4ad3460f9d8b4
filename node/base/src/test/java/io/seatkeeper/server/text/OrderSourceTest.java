package io.seatkeeper.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OrderSourceTest {
  private static OrderSource ref(String value) {
    return OrderSource.sanitise(Map.of("ref", value));
  }

  @Test
  void shouldStoreKnownParametersInAFixedForm() {
    OrderSource source =
        OrderSource.sanitise(Map.of("ref", "a=b", "utm_source", " @Venue ", "key", "secret"));

    assertThat(source.encode()).isEqualTo("utm_source=@Venue\nref=a=b");
    assertThat(OrderSource.decode(source.encode())).isEqualTo(source);
    assertThat(source.name()).isEqualTo("@venue");
  }

  @Test
  void shouldDropAddressesAndControlCharacters() {
    assertThat(
            List.of(
                "ada@example.org",
                "ada%40example.org",
                "ada%2540example.org",
                "a".repeat(200) + "@example.org",
                "a\nref=b",
                "\uD800",
                " "))
        .allMatch(value -> ref(value).equals(OrderSource.NONE));
  }

  @Test
  void shouldCutBetweenCharacters() {
    assertThat(ref("a" + "🎭".repeat(200)).name()).isEqualTo("a" + "🎭".repeat(99));
  }

  @Test
  void shouldEscapeValuesInLinks() {
    assertThat(ref("\"a&b").appendTo("/?page=2")).isEqualTo("/?page=2&ref=%22a%26b");
  }
}
