package io.seatkeeper.server.appearance.theme;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebsiteTest {
  @ParameterizedTest
  @CsvSource({
    "example.org, https://example.org",
    "' HTTPS://WWW.Example.ORG:443/a?b=@c#d ', https://example.org",
    "example.org., https://example.org",
    "http://example.org:8080/, http://example.org:8080",
    "localhost:3000, http://localhost:3000",
    "BÜHNE.example/straße, https://bühne.example",
    "xn--bhne-0ra.example, https://bühne.example",
    "xn--strae-oqa.example, https://xn--strae-oqa.example",
    "www.example, https://www.example"
  })
  void shouldParseTypedOrPastedAddresses(String typed, String canonical) {
    assertThat(Website.parse(typed).map(Website::canonical)).contains(canonical);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "*",
        "*.example.org",
        "a.example b.example",
        "a.example;",
        "a\n.example",
        "me@example.org",
        "ftp://example.org",
        "a..example",
        "example.org:0",
        "example.org:70000",
        "straße.example"
      })
  void shouldRejectAnythingButOneWebsite(String typed) {
    assertThat(Website.parse(typed)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a.example, www.a.example, true",
    "http://a.example, https://a.example, true",
    "a.example, http://a.example, false",
    "a.example, blog.a.example, false",
    "a.example, a.example:8443, false",
    "a.example, a.example.org, false"
  })
  void shouldCoverOnlyItsWwwAndHttpsForms(String allowed, String other, boolean covered) {
    assertThat(Website.parse(allowed).orElseThrow().covers(Website.parse(other).orElseThrow()))
        .isEqualTo(covered);
  }
}
