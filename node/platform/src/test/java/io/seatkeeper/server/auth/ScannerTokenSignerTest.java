package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.server.auth.ScannerToken.EventAccess;
import io.seatkeeper.server.keys.SigningKeys;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScannerTokenSignerTest {
  private static final Instant NOW = Instant.parse("2026-12-21T19:30:00Z");
  private static final ScannerTokenSigner PASSES = passes("main", "a secret");

  private final ScannerToken token =
      PASSES.issue(
          PASSES.issuerFingerprint("a key's hash"),
          List.of(new EventAccess("gala", 0), new EventAccess("gala.second", 7)),
          "Entrée nord",
          NOW.plusSeconds(60));

  private static ScannerTokenSigner passes(String workspace, String secret) {
    return new ScannerTokenSigner(workspace, SigningKeys.of(secret.getBytes(UTF_8)));
  }

  @Test
  void shouldCarryItsScope() {
    ScannerToken claimed = ScannerTokenSigner.parseUnverified(token.text());

    PASSES.verify(claimed, NOW);

    assertThat(claimed).isEqualTo(token);
    assertThat(token.text()).matches("[\\w-]+");
  }

  @Test
  void shouldNotCallATokenInvalidWhileTheNodeHasNoKey() {
    SigningKeys none = SigningKeys.of(new byte[SigningKeys.SALT_BYTES]);

    assertThatThrownBy(() -> new ScannerTokenSigner("main", none).verify(token, NOW))
        .hasMessageContaining("waiting for the sealing key");
  }

  @Test
  void shouldAcceptAScannerCodeOfAnEarlierBuild() {
    ScannerToken claimed =
        ScannerTokenSigner.parseUnverified(
            "AWspfnQEbWFpbgxFbnRyw6llIG5vcmQEZ2FsYQtnYWxhLnNlY29uZPxVyDtLr28hYQZ743vMzM8");

    PASSES.verify(claimed, NOW);

    assertThat(claimed.events()).containsExactly("gala", "gala.second");
    assertThat(claimed.issuer()).isZero();
  }

  @Test
  void shouldExpire() {
    assertThatThrownBy(() -> PASSES.verify(token, token.until()))
        .hasMessageContaining("is no longer valid");
  }

  @Test
  void shouldGrantNothingInAnotherWorkspace() {
    assertThatThrownBy(() -> passes("main", "another").verify(token, NOW))
        .hasMessageContaining("not issued here");
    assertThatThrownBy(() -> passes("other", "a secret").verify(token, NOW))
        .hasMessageContaining("not issued here");
  }

  @Test
  void shouldRejectAnAlteredScannerCode() {
    for (int at = 0; at < token.text().length() - 1; at++) {
      char other = token.text().charAt(at) == 'A' ? 'B' : 'A';
      String altered = token.text().substring(0, at) + other + token.text().substring(at + 1);

      assertThatThrownBy(() -> PASSES.verify(ScannerTokenSigner.parseUnverified(altered), NOW))
          .as(altered)
          .hasMessageContaining("not issued here");
    }
  }

  @Test
  void shouldRejectAMalformedScannerCode() {
    for (String text : List.of("", "x", "====", "AAAA", "A".repeat(3000))) {
      assertThatThrownBy(() -> ScannerTokenSigner.parseUnverified(text))
          .hasMessageContaining("not issued here");
    }
  }
}
