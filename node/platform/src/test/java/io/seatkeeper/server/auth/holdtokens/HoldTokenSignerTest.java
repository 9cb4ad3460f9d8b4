package io.seatkeeper.server.auth.holdtokens;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.problem.ProblemException;
import java.security.SecureRandom;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** Makes tokens and tampers with them. */
class HoldTokenSignerTest {
  private final SecureRandom random = new SecureRandom();
  private final HoldTokenSigner signer =
      new HoldTokenSigner("main", SigningKeys.of("a secret of the node".getBytes(UTF_8)));

  @Test
  void shouldVerifyItsOwnTokens() {
    HoldToken issuedToken = signer.issue(random, 5000, 900_000, "buyer-7");

    HoldToken verified = signer.verify(issuedToken.text());

    assertThat(verified).isEqualTo(issuedToken);
    assertThat(verified.lease().deadlineLogMillis()).isEqualTo(905_000);
    assertThat(verified.lease().buyer()).isEqualTo("buyer-7");
    assertThat(verified.lease().workspace()).isEqualTo("main");
  }

  @Test
  void shouldCountTheTokenItselfWhenThereIsNoBuyer() {
    HoldToken one = signer.issue(random, 0, 1000, "");
    HoldToken other = signer.issue(random, 0, 1000, "");

    assertThat(one.lease().buyer()).startsWith("token:").isNotEqualTo(other.lease().buyer());
    assertThat(signer.verify(one.text()).lease().buyer()).isEqualTo(one.lease().buyer());
  }

  @Test
  void shouldRejectATokenWithAnyByteChanged() {
    byte[] signed = Base64.getUrlDecoder().decode(signer.issue(random, 5000, 900_000, "b").text());

    for (int index = 0; index < signed.length; index++) {
      byte[] changed = signed.clone();
      changed[index] ^= 1;
      String text = Base64.getUrlEncoder().withoutPadding().encodeToString(changed);

      assertThat(rejection(signer, text))
          .as("byte %d", index)
          .isIn("HOLD_TOKEN_INVALID", "TOKEN_OF_ANOTHER_WORKSPACE");
    }
  }

  @Test
  void shouldRejectATokenOfAnotherNodeOrWorkspace() {
    HoldToken issuedToken = signer.issue(random, 5000, 900_000, "");

    assertThat(
            rejection(
                new HoldTokenSigner("main", SigningKeys.of(new byte[] {1})), issuedToken.text()))
        .isEqualTo("HOLD_TOKEN_INVALID");
    assertThat(
            rejection(
                new HoldTokenSigner(
                    "other", SigningKeys.of("a secret of the node".getBytes(UTF_8))),
                issuedToken.text()))
        .isEqualTo("TOKEN_OF_ANOTHER_WORKSPACE");
  }

  @Test
  void shouldRejectAMalformedToken() {
    for (String text : new String[] {"", "x", "!!!!", "A".repeat(401), "AQ", "A".repeat(200)}) {
      assertThat(rejection(signer, text)).as(text).isEqualTo("HOLD_TOKEN_INVALID");
    }
  }

  private static String rejection(HoldTokenSigner signer, String text) {
    return catchThrowableOfType(ProblemException.class, () -> signer.verify(text)).problem().code();
  }
}
