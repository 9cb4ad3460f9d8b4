package io.seatkeeper.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationTest {
  private static final Path DOCUMENT = Repository.path("docs/operators/configuration.md");

  @TempDir private Path folder;

  @Test
  void shouldDocumentEverySettingWithItsDefault() throws IOException {
    Configuration documented = Configuration.read(file(example()));

    assertThat(documented)
        .usingRecursiveComparison()
        .withEqualsForType((one, other) -> one.time().equals(other.time()), Scheduler.class)
        .isEqualTo(Configuration.read(null));
    assertThat(example().lines().map(String::strip))
        .as("settings in the example")
        .filteredOn(line -> line.matches("[a-z-]+: \\S.*"))
        .hasSize(53);
  }

  @Test
  void shouldRejectAQueueThatIsSmallerThanABatch() throws IOException {
    Path file = file("log:\n  batch-bytes: 2000\n  queue-bytes: 1999\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageEndingWith(
            ", line 3: 'log.queue-bytes' must be at least 'log.batch-bytes', which is 2000.");
  }

  @Test
  void shouldReadStripesRateLimit() throws IOException {
    Path keys =
        Files.writeString(folder.resolve("keys"), "secret: sk_test_a\npublishable: pk_test_b");
    Path file = file("payments: {stripe-keys: '%s', stripe-rate-limit: 500}".formatted(keys));

    assertThat(Configuration.read(file).stripe())
        .hasFieldOrPropertyWithValue("callsPerSecond", 500);
  }

  @Test
  void shouldRejectARateLimitWithoutKeys() throws IOException {
    Path file = file("payments: {stripe-rate-limit: 500}");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining("'payments.stripe-rate-limit' needs 'stripe-keys'");
  }

  @Test
  void shouldReadTheAddressOfAnAlertmanager() throws IOException {
    Configuration configuration =
        Configuration.read(file("monitoring:\n  alertmanager: https://alerts.example/am/\n"));

    assertThat(configuration.telemetry().alertmanager())
        .isEqualTo(URI.create("https://alerts.example/am/"));
    assertThat(Configuration.read(null).telemetry().alertmanager()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alerts:9093",
        "ftp://alerts",
        "http://",
        "http:///x",
        "http://me:word@alerts",
        "http://alerts?x=1",
        "'http://a b'"
      })
  void shouldRejectAnInvalidAlertmanagerUrl(String address) throws IOException {
    Path file = file("monitoring:\n  alertmanager: " + address + "\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining(", line 2: 'monitoring.alertmanager' must be a URL such as");
  }

  @Test
  void shouldTakeTheNameForACertificateOrItsRejection() throws IOException {
    assertThat(Configuration.read(file("https: Tickets.Example\n")).integrations().acme().name())
        .isEqualTo("tickets.example");
    assertThat(Configuration.read(file("https: off\n")).integrations().acme())
        .isEqualTo(AcmeSettings.OFF);
  }

  @Test
  void shouldRejectTwoWaysToACertificate() throws IOException {
    Path file = file("https: tickets.example\nhttp:\n  tls: {certificate: a.pem, key: a.key}\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining("remove one of the conflicting settings");
  }

  @Test
  void shouldReadTheCertificateForBrowsers() throws IOException {
    Configuration configuration =
        Configuration.read(file("http:\n  tls: {certificate: a.pem, key: a.key}\n"));

    assertThat(configuration.https())
        .isEqualTo(new HttpsSettings(8443, Path.of("a.pem"), Path.of("a.key")));
  }

  @Test
  void shouldRequireTheKeyOfTheCertificateForBrowsers() throws IOException {
    Path file = file("http:\n  tls: {certificate: a.pem}\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining(": 'http.tls.key' is missing: specify a PEM file");
  }

  @Test
  void shouldReadSettingsFromTheFile() throws IOException {
    Configuration configuration =
        Configuration.read(
            file(
                """
                data: /d
                port: 0
                keys-file: k
                workspace: {name: hall, mode: live}
                log:
                  tick-millis: 50
                http:
                  causal-millis: 0
                  live-address-requests: 50
                  public-key-burst: 7
                  admission-requests: 900
                  trusted-proxies: ["10.0.0.0/8", "::1"]
                  signed-buyers: true
                  allowed-origins: ["https://shop.example", "http://localhost:3000"]
                retries:
                  outcomes: 5000000
                metrics: {enabled: false}
                """));

    assertThat(configuration.node().dataDirectory()).isEqualTo(Path.of("/d"));
    assertThat(configuration.node().maintenance().tickMillis()).isEqualTo(50);
    assertThat(configuration.node().batching()).isEqualTo(NodeConfig.Batching.DEFAULT);
    assertThat(configuration.port()).isZero();
    assertThat(configuration.keysFile()).isEqualTo(Path.of("k"));
    assertThat(configuration.workspace()).isEqualTo("hall");
    assertThat(configuration.mode()).isEqualTo(Mode.LIVE);
    assertThat(configuration.http().causalMillis()).isZero();
    assertThat(configuration.limits())
        .isEqualTo(
            new RateLimits(
                Rate.UNLIMITED,
                new Rate(50, 100),
                Rate.UNLIMITED,
                new Rate(0, 100),
                new Rate(0, 7),
                new Rate(900, 1000),
                TrustedProxies.of(List.of("10.0.0.0/8", "::1")),
                true));
    assertThat(configuration.origins().listed())
        .containsExactlyInAnyOrder("https://shop.example", "http://localhost:3000");
    assertThat(configuration.retries().outcomes()).isEqualTo(5_000_000);
    assertThat(configuration.retries().windowMillis()).isEqualTo(86_400_000);
    assertThat(configuration.telemetry().metered()).isFalse();
  }

  @Test
  void shouldLimitByAddressOnlyWhenOnlyAnAddressRateIsSet() throws IOException {
    RateLimits written =
        Configuration.read(file("http:\n  live-address-requests: 30\n  live-address-burst: 100\n"))
            .limits();
    RateLimits lifted = Configuration.read(file("http:\n  live-address-requests: 0\n")).limits();
    RateLimits both =
        Configuration.read(file("http:\n  live-address-burst: 9\n  live-buyer-requests: 5\n"))
            .limits();

    assertThat(written.liveAddress()).isEqualTo(new Rate(30, 100));
    assertThat(written.liveBuyer()).isEqualTo(Rate.UNLIMITED);
    assertThat(written.liveTokens()).isEqualTo(Rate.UNLIMITED);
    assertThat(lifted.liveAddress().isLimited()).isFalse();
    assertThat(lifted.liveBuyer().isLimited()).isFalse();
    assertThat(both.liveAddress()).isEqualTo(new Rate(30, 9));
    assertThat(both.liveBuyer()).isEqualTo(new Rate(5, 100));
  }

  @Test
  void shouldLetTheCommandLineWin() throws IOException {
    Configuration configuration =
        Configuration.read(
            file("data: /d\nhost: 0.0.0.0\nport: 1\nkeys-file: k\n"),
            Path.of("/e"),
            "::1",
            2,
            Path.of("l"));

    assertThat(configuration.node().dataDirectory()).isEqualTo(Path.of("/e"));
    assertThat(configuration.host()).isEqualTo("::1");
    assertThat(configuration.port()).isEqualTo(2);
    assertThat(configuration.keysFile()).isEqualTo(Path.of("l"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shop.example",
        "https://shop.example/",
        "https://Shop.example",
        "https://shop.example:443",
        "ftp://shop.example",
        "null",
        "*"
      })
  void shouldRejectAnInvalidOrigin(String origin) throws IOException {
    Path file = file("http:\n  allowed-origins: [\"https://other.example\", \"" + origin + "\"]\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining("line 2: 'http.allowed-origins' has '" + origin + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"proxy.example", "10.0.0.0/33", "10.0.0.1/", "::1/129", "10.0.0"})
  void shouldRejectAnInvalidProxyAddress(String proxy) throws IOException {
    Path file = file("http:\n  trusted-proxies: [\"10.0.0.1\", \"" + proxy + "\"]\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining("line 2: 'http.trusted-proxies' has '" + proxy + "'");
  }

  @Test
  void shouldRejectAnInvalidWorkspace() throws IOException {
    Path file = file("workspace:\n  name: Main Hall\n");

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(file))
        .withMessageContaining("line 2: 'workspace.name' must match");
  }

  @Test
  void shouldRejectAPortThatDoesNotExist() {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> Configuration.read(null, null, null, 65_536, null))
        .withMessageContaining("--port must be from 0 to 65535");
  }

  private static String example() throws IOException {
    Matcher block =
        Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(DOCUMENT));
    assertThat(block.find()).isTrue();
    return block.group(1);
  }

  private Path file(String yaml) throws IOException {
    return Files.writeString(folder.resolve("node.yaml"), yaml);
  }
}
