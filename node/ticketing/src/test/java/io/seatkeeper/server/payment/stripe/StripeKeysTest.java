package io.seatkeeper.server.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file with an account's keys, as people write and copy it. */
class StripeKeysTest {
  private static final String GOOD = "secret: sk_live_a\npublishable: pk_live_b\n";

  @TempDir private Path folder;

  private StripeKeys read(String text) throws IOException {
    return StripeKeys.read(Files.writeString(folder.resolve("keys"), text));
  }

  @Test
  void shouldReadKeysHoweverTheyAreTyped() throws IOException {
    StripeKeys keys =
        read("\uFEFF# Stripe\r\n\r\n Secret : \"rk_live_a\" \r\npublishable: 'pk_live_b'\r\n\r\n");

    assertThat(keys).isEqualTo(new StripeKeys("rk_live_a", "pk_live_b"));
    assertThat(keys.mode()).isEqualTo(Mode.LIVE);
  }

  @Test
  void shouldReadSeveralSecretsOfWebhooks() throws IOException {
    StripeKeys keys = read(GOOD + "webhook: whsec_new\nWebhook: \"whsec_old\"\n");

    assertThat(keys.signingSecrets()).containsExactly("whsec_new", "whsec_old");
  }

  @Test
  void shouldKeepKeysOutOfLogs() throws IOException {
    assertThat(read(GOOD + "webhook: whsec_a").toString())
        .doesNotContain("sk_live", "pk_live", "whsec");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "publishable: pk_live_b | one line \"secret",
        "secret: pk_live_a;publishable: pk_live_b | begin with sk_live_",
        "secret: sk_live_a;publishable: sk_live_a | begin with pk_live_",
        "secret: sk_live_a;publishable: pk_test_b | the other for test mode",
        "sk_live_a | Line 1",
        "secret: sk_live_a;publishable: pk_live_b;private: x | Line 3",
        "secret: sk_live_a;publishable: pk_live_b;webhook: we_1 | begin with whsec_",
      })
  void shouldReportAnInvalidFile(String lines, String expectedMessage) {
    assertThatThrownBy(() -> read(lines.replace(";", "\n")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(expectedMessage);
  }

  @Test
  void shouldReportAFileInAnUnknownEncoding() throws IOException {
    Path file = folder.resolve("keys");
    Files.write(file, "secret: ä".getBytes(UTF_16));

    assertThatThrownBy(() -> StripeKeys.read(file)).hasMessageContaining("UTF-8");
  }
}
