package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testbed.stripe.FakeStripeServer.FailureMode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code seatkeeper admin test-stripe}, against the fake Stripe. */
@Tag("integration")
class StripeCommandTest {
  private static final String SECRET = "sk_test_sandbox";

  @TempDir Path directory;
  @AutoClose private FakeStripeServer stripe;
  private final StringWriter output = new StringWriter();
  private boolean approves = true;

  @BeforeEach
  void start() throws IOException {
    stripe = new FakeStripeServer(SECRET);
  }

  private String keyFile(String secret) throws IOException {
    String lines = "secret: " + secret + "\npublishable: " + secret.replace("sk_", "pk_");
    return Files.writeString(directory.resolve("stripe.keys"), lines).toString();
  }

  private int run(String keys, String... options) {
    PrintWriter operator =
        new PrintWriter(output) {
          @Override
          public void println(String line) {
            super.println(line);
            if (approves && line.startsWith("Approve")) {
              stripe.approve(line.substring(line.indexOf('#') + 1), true);
            }
          }
        };
    List<String> arguments =
        new ArrayList<>(
            List.of("admin", "test-stripe", "--stand-in", stripe.url(), "--keys", keys));
    arguments.addAll(List.of(options));
    return CommandLineFactory.seatkeeper()
        .setOut(operator)
        .setErr(operator)
        .execute(arguments.toArray(String[]::new));
  }

  @Test
  void shouldPayAndRefundWithEveryMethod() throws IOException {
    assertThat(run(keyFile(SECRET), "--wait-seconds", "60")).as("%s", output).isZero();

    assertThat(output.toString())
        .contains("OK        TWINT: pay and refund", "Skipped: 1. Mismatches: 0.");
    assertThat(stripe.taken().values()).hasSize(9).containsOnly(0L);
  }

  @Test
  void shouldOnlyCancelRedirectsWithoutAWait() throws IOException {
    assertThat(run(keyFile(SECRET), "--methods", "ideal")).as("%s", output).isZero();

    assertThat(output.toString())
        .contains("OK        iDEAL: redirect and cancel", "SKIPPED   iDEAL: pay")
        .doesNotContain("PayPal", "_secret_");
  }

  @Test
  void shouldCancelUnapprovedPayments() throws IOException {
    approves = false;

    assertThat(run(keyFile(SECRET), "--methods", "eps", "--wait-seconds", "1")).isZero();

    assertThat(output.toString()).contains("nobody approved it in time");
    assertThat(stripe.calls().getLast()).endsWith("/cancel");
  }

  @Test
  void shouldReportEveryMismatch() throws IOException {
    stripe.setFailureSource(() -> Optional.of(FailureMode.NO_CAPTURE));
    stripe.dashboard().setUnavailable("eps");

    assertThat(run(keyFile(SECRET), "--methods", "eps,ideal")).isEqualTo(1);

    assertThat(output.toString())
        .contains(
            "expected Taken after the capture, but got GivenUp",
            "MISMATCH  EPS: not available",
            "OK        iDEAL",
            "Mismatches: 3.");
  }

  @Test
  void shouldReportARejectedKeyWithoutPrintingIt() throws IOException {
    assertThat(run(keyFile("sk_test_wrong"))).isEqualTo(1);

    assertThat(output.toString())
        .contains("rejects the secret key")
        .doesNotContain("sk_test_wrong");
  }

  @Test
  void shouldRejectLiveKeysAndBadArgumentsBeforeAnyCall() throws IOException {
    assertThat(run(keyFile("sk_live_1"))).isEqualTo(2);
    assertThat(run(SECRET)).isEqualTo(2);
    assertThat(run(keyFile(SECRET), "--methods", "sepa_debit")).isEqualTo(2);
    assertThat(run(keyFile(SECRET), "--currency", "euros")).isEqualTo(2);

    assertThat(output.toString())
        .contains("live keys", "readable file", "--methods takes", "ISO 4217")
        .doesNotContain(SECRET);
    assertThat(stripe.calls()).isEmpty();
  }
}
