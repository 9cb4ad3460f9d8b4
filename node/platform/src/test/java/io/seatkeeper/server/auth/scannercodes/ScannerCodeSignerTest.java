package io.seatkeeper.server.auth.scannercodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.server.auth.scannercodes.ScannerCode.EventAccess;
import io.seatkeeper.server.keys.SigningKeys;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScannerCodeSignerTest {
  private static final Instant NOW = Instant.parse("2026-12-21T19:30:00Z");
  private static final ScannerCodeSigner PASSES = passes("main", "a secret");

  private final ScannerCode scannerCode =
      PASSES.issue(
          PASSES.issuerFingerprint("a key's hash"),
          List.of(new EventAccess("gala", 0), new EventAccess("gala.second", 7)),
          "Entrée nord",
          NOW.plusSeconds(60));

  private static ScannerCodeSigner passes(String workspace, String secret) {
    return new ScannerCodeSigner(workspace, SigningKeys.of(secret.getBytes(UTF_8)));
  }

  @Test
  void shouldCarryItsScope() {
    ScannerCode claimed = ScannerCodeSigner.parseUnverified(scannerCode.text());

    PASSES.verify(claimed, NOW);

    assertThat(claimed).isEqualTo(scannerCode);
    assertThat(scannerCode.text()).matches("[\\w-]+");
  }

  @Test
  void shouldNotCallATokenInvalidWhileTheNodeHasNoKey() {
    SigningKeys none = SigningKeys.of(new byte[SigningKeys.SALT_BYTES]);

    assertThatThrownBy(() -> new ScannerCodeSigner("main", none).verify(scannerCode, NOW))
        .hasMessageContaining("waiting for the sealing key");
  }

  @Test
  void shouldAcceptAScannerCodeOfAnEarlierBuild() {
    ScannerCode claimed =
        ScannerCodeSigner.parseUnverified(
            "AWspfnQEbWFpbgxFbnRyw6llIG5vcmQEZ2FsYQtnYWxhLnNlY29uZPxVyDtLr28hYQZ743vMzM8");

    PASSES.verify(claimed, NOW);

    assertThat(claimed.events()).containsExactly("gala", "gala.second");
    assertThat(claimed.issuer()).isZero();
  }

  @Test
  void shouldRejectAScannerCodeAtItsExpiryTime() {
    assertThatThrownBy(() -> PASSES.verify(scannerCode, scannerCode.until()))
        .hasMessageContaining("is no longer valid");
  }

  @Test
  void shouldGrantNothingInAnotherWorkspace() {
    assertThatThrownBy(() -> passes("main", "another").verify(scannerCode, NOW))
        .hasMessageContaining("not issued here");
    assertThatThrownBy(() -> passes("other", "a secret").verify(scannerCode, NOW))
        .hasMessageContaining("not issued here");
  }

  @Test
  void shouldRejectAnAlteredScannerCode() {
    for (int at = 0; at < scannerCode.text().length() - 1; at++) {
      char other = scannerCode.text().charAt(at) == 'A' ? 'B' : 'A';
      String altered =
          scannerCode.text().substring(0, at) + other + scannerCode.text().substring(at + 1);

      assertThatThrownBy(() -> PASSES.verify(ScannerCodeSigner.parseUnverified(altered), NOW))
          .as(altered)
          .hasMessageContaining("not issued here");
    }
  }

  @Test
  void shouldRejectAMalformedScannerCode() {
    for (String text : List.of("", "x", "====", "AAAA", "A".repeat(3000))) {
      assertThatThrownBy(() -> ScannerCodeSigner.parseUnverified(text))
          .hasMessageContaining("not issued here");
    }
  }
}
