package io.seatkeeper.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Codes that a node knows by their signature. */
class SignedPromoCodesTest {
  private final SignedPromoCodes codes =
      new SignedPromoCodes(SignedPromoCodes.newKey(new SecureRandom()));

  @Test
  void shouldResolveEachOfItsCodesToItsNumber() {
    for (int number : new int[] {0, 1, 25, 26, 9999, SignedPromoCodes.MAX_CODES - 1}) {
      String plain = codes.code(number).replace("-", "");

      assertThat(plain).hasSize(SignedPromoCodes.CODE_LENGTH);
      assertThat(SignedPromoCodes.parseNumber(plain)).isEqualTo(number);
      assertThat(codes.isValid(plain)).isTrue();
    }
  }

  @Test
  void shouldMakeNoCodeTwice() {
    assertThat(IntStream.range(0, 10_000).mapToObj(codes::code)).doesNotHaveDuplicates();
  }

  @Test
  void shouldRejectACodeOfAnotherList() {
    SignedPromoCodes other = new SignedPromoCodes(SignedPromoCodes.newKey(new SecureRandom()));

    assertThat(codes.isValid(other.code(7).replace("-", ""))).isFalse();
  }

  @Test
  void shouldRejectAMalformedCode() {
    assertThat(SignedPromoCodes.parseNumber("SUMMER")).isNegative();
    assertThat(SignedPromoCodes.parseNumber("0000AAAAAAAA")).isNegative();
    assertThat(SignedPromoCodes.parseNumber("ÄÖÜßAAAAAAAA")).isNegative();
  }
}
