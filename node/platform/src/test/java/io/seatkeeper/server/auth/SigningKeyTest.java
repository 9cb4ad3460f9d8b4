package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class SigningKeyTest {
  /** Enough to include signatures with a leading zero byte. */
  private static final int MESSAGES = 1000;

  /** Made with the JDK's ECDSA. Printed tickets must keep matching their order pages. */
  private static final String DIGEST_OF_EARLIER_RELEASES =
      "fdadef50c225922364ad397a4b849660a77dcedfb36da60dc213c68c6aef45b0";

  @Test
  void shouldSignAsEarlierReleasesDid() {
    SigningKey key = SigningKey.ofTickets("a secret".getBytes(UTF_8));
    MessageDigest signatures = WorkspaceKeys.sha256();

    for (int number = 0; number < MESSAGES; number++) {
      signatures.update(key.sign(("ticket " + number).getBytes(UTF_8)));
    }

    assertThat(HexFormat.of().formatHex(signatures.digest())).isEqualTo(DIGEST_OF_EARLIER_RELEASES);
  }
}
