package io.seatkeeper.server.webhooks.client;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the rule is asked: no name is looked up, and nothing is connected to. */
class WebhookUrlPolicyTest {
  private static final URI SECURE = URI.create("https://shop.example/");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "0.0.0.0",
        "10.1.2.3",
        "172.31.0.1",
        "192.168.1.1",
        "169.254.1.1",
        "100.64.0.1",
        "224.0.0.1",
        "::1",
        "::",
        "fd00::1",
        "fe80::1",
        "::ffff:10.0.0.1",
        "64:ff9b::a00:1",
        "2002:a00:1::"
      })
  void shouldRejectInternalAddresses(String address) {
    assertThatThrownBy(
            () -> WebhookUrlPolicy.PUBLIC.requireAllowed(SECURE, InetAddress.ofLiteral(address)))
        .hasMessageContaining("own network");
  }

  @ParameterizedTest
  @ValueSource(strings = {"203.0.113.7", "2001:db8::7"})
  void shouldAllowPublicAddressesOverHttpsOnly(String address) {
    InetAddress outside = InetAddress.ofLiteral(address);

    assertThatCode(() -> WebhookUrlPolicy.PUBLIC.requireAllowed(SECURE, outside))
        .doesNotThrowAnyException();
    assertThatThrownBy(() ->
            WebhookUrlPolicy.PUBLIC.requireAllowed(URI.create("http://shop.example/"), outside))
        .hasMessageContaining("Use https");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Shop.Example", "10.0.0.0/8", "10.1.2.3"})
  void shouldAllowConfiguredDestinations(String named) {
    assertThatCode(() ->
            WebhookUrlPolicy.allowingHosts(List.of(named))
                .requireAllowed(
                    URI.create("http://shop.example/"), InetAddress.ofLiteral("10.1.2.3")))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shop.example",
        "ftp://shop.example",
        "https://user:word@shop.example",
        "https://",
        "https://a b",
        "https://shop.example:99999"
      })
  void shouldExplainTheFormatOfAnAddress(String typed) {
    assertThatThrownBy(() -> WebhookUrlPolicy.parseUrl(typed))
        .hasMessageContaining("such as https://");
  }
}
