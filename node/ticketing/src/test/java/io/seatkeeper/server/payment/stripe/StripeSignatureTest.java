package io.seatkeeper.server.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signatures of webhooks, made with OpenSSL as Stripe describes them. */
class StripeSignatureTest {
  private static final long SIGNED = 1_790_000_000;
  private static final byte[] BODY = "{\"id\":\"evt_1\",\"name\":\"é\"}".getBytes(UTF_8);

  /** {@code printf '1790000000.{"id":"evt_1","name":"é"}' | openssl dgst -sha256 -hmac whsec_a} */
  private static final String RIGHT =
      "403d24bb96cce93aa00e0653cab0ebb5d83dd1dc845de06783f2420f8c6f214e";

  private static final String HEADER = "t=" + SIGNED + ",v1=" + RIGHT;

  private static @Nullable String fault(@Nullable String header, long now, String... secrets) {
    return StripeSignature.verify(header, BODY, List.of(secrets), now);
  }

  @Test
  void shouldAcceptASignatureByAnyOfTheSecrets() {
    assertThat(fault(HEADER, SIGNED, "whsec_b", "whsec_a")).isNull();
  }

  @Test
  void shouldAcceptOneOfSeveralSignatures() {
    String rolled = "t=" + SIGNED + ", v0=1, v1=" + "0".repeat(64) + ", v1=" + RIGHT + ", x=1";

    assertThat(fault(rolled, SIGNED + 300, "whsec_a")).isNull();
  }

  @Test
  void shouldRejectAnOldSignature() {
    assertThat(fault(HEADER, SIGNED + 301, "whsec_a")).contains("five minutes");
  }

  @Test
  void shouldRejectAReserialisedBody() {
    byte[] same = new String(BODY, UTF_8).replace("é", "\\u00e9").getBytes(UTF_8);

    assertThat(StripeSignature.verify(HEADER, same, List.of("whsec_a"), SIGNED))
        .contains("changed in transit");
  }

  @Test
  void shouldReportThatThereIsNoSecret() {
    assertThat(fault(HEADER, SIGNED)).contains("has no signing secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {" | missing", "t=1790000000 | missing", "v1=00 | missing", "t=x,v1=00 | missing"})
  void shouldReportTheMissingPartOfAHeader(@Nullable String header, String expectedMessage) {
    assertThat(fault(header, SIGNED, "whsec_a")).contains(expectedMessage);
  }
}
