package io.seatkeeper.server.tickets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.server.auth.SigningKey;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Makes codes, reads them, and forges them. */
class TicketCodeTest {
  private static final SigningKey KEY = key("a secret");
  private static final TicketCode CODE =
      new TicketCode(
          TicketCode.eventNumber("gala"),
          70_000,
          3,
          TicketCode.orderNumber("K7Q2-9XFD"),
          1,
          4_000_000_000L);

  @Test
  void shouldRoundTripASignedCode() {
    String digits = CODE.signed(KEY);

    assertThat(digits).matches("1[0-9]{200}");
    assertThat(TicketCode.verify(digits, KEY.publicKey())).isEqualTo(CODE);
  }

  @Test
  void shouldHaveTheSameDigitsEachTime() {
    assertThat(CODE.signed(KEY)).isEqualTo(CODE.signed(key("a secret")));
  }

  @Test
  void shouldCarrySmallestAndLargestValues() {
    TicketCode smallest = new TicketCode(0, 0, 0, 0, 0, 0);
    TicketCode largest =
        new TicketCode(0xFFFFFFFFL, 0xFFFFFF, 0xFFFF, 0xFFFFFFFFFFL, 255, 0xFFFFFFFFL);

    assertThat(TicketCode.verify(smallest.signed(KEY), KEY.publicKey())).isEqualTo(smallest);
    assertThat(TicketCode.verify(largest.signed(KEY), KEY.publicKey())).isEqualTo(largest);
  }

  @Test
  void shouldRejectACodeWithAnyDigitChanged() {
    String digits = CODE.signed(KEY);

    assertThat(IntStream.range(0, digits.length()))
        .allSatisfy(at -> {
          char changed = digits.charAt(at) == '9' ? '0' : (char) (digits.charAt(at) + 1);
          String forged = digits.substring(0, at) + changed + digits.substring(at + 1);
          assertThat(TicketCode.verify(forged, KEY.publicKey())).isNull();
        });
  }

  @Test
  void shouldRejectCodesOfAnotherWorkspace() {
    String digits = CODE.signed(key("another secret"));

    assertThat(TicketCode.decodeDigits(digits)).isNotNull();
    assertThat(TicketCode.verify(digits, KEY.publicKey())).isNull();
  }

  @Test
  void shouldDetectMalformedCodes() {
    String digits = CODE.signed(KEY);

    assertThat(
            new String[] {
              "",
              "1",
              "https://example.org",
              digits + "0",
              digits.substring(1),
              "2" + digits.substring(1),
              "1" + "9".repeat(200),
              "1-" + digits.substring(2),
              "1" + "٣".repeat(200)
            })
        .allSatisfy(text -> {
          assertThat(TicketCode.decodeDigits(text)).isNull();
          assertThat(TicketCode.verify(text, KEY.publicKey())).isNull();
        });
  }

  @Test
  void shouldRejectValuesThatDoNotFit() {
    assertThatThrownBy(() -> new TicketCode(0, 1 << 24, 0, 0, 0, 0))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new TicketCode(0, -1, 0, 0, 0, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static SigningKey key(String secret) {
    return SigningKey.ofTickets(secret.getBytes(UTF_8));
  }
}
