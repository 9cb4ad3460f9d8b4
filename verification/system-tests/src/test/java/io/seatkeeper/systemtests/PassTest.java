package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The examples in docs/developers/waiting-room.md open a shop's own pages to those only who were
 * let in.
 */
class PassTest {
  private static final String SECRET_KEY = "sk_test_of_a_shop";
  private static final String LINE = ManualShop.NODE + "/e/gala?shop=" + ManualShop.SHOP + "/gala";

  private final long now = Instant.now().getEpochSecond();

  @TempDir private Path folder;
  @AutoClose private final HttpClient browser = HttpClient.newHttpClient();
  private final String key = WorkspaceKeys.hash(SECRET_KEY);
  private final BuyerSignatures signatures = new BuyerSignatures(key);

  @Test
  void shouldOpenPagesOfANodeJsShop() throws IOException {
    int port = FreePort.any();
    // The addresses stay those of the manual.
    try (ManualShop shop = ManualShop.inNodeJs(folder, port, SECRET_KEY, "in", ManualShop.NODE)) {
      assertOpensToThoseLetIn(shop, LINE.replace(ManualShop.SHOP, shop.url("")));
    }
  }

  @Test
  void shouldOpenPagesBehindHaproxy() throws IOException {
    try (ManualShop shop = ManualShop.behindHaproxy(folder, key)) {
      assertOpensToThoseLetIn(shop, LINE);
    }
  }

  private void assertOpensToThoseLetIn(ManualShop shop, String line) {
    Until.holds("the shop answers", () -> ask(shop, "/gala", "") != null);
    String pass = signatures.issueAdmissionJwt("gala", now + 600);

    HttpResponse<String> brought = answer(shop, "/gala?seatkeeper_pass=" + pass, "");
    assertThat(brought.statusCode()).isEqualTo(302);
    assertThat(brought.headers().firstValue("location")).hasValue("/gala");
    assertThat(brought.headers().firstValue("set-cookie").orElseThrow())
        .startsWith("seatkeeper_pass=" + pass + ";");
    assertThat(answer(shop, "/gala", pass).body()).isEqualTo("in");
    for (String wrong :
        List.of(
            "",
            "no-pass",
            signatures.issueAdmissionJwt("gala", now - 5),
            signatures.issueAdmissionJwt("other", now + 600),
            new BuyerSignatures("0".repeat(64)).issueAdmissionJwt("gala", now + 600))) {
      for (HttpResponse<String> rejected :
          List.of(
              answer(shop, "/gala", wrong), answer(shop, "/gala?seatkeeper_pass=" + wrong, ""))) {
        assertThat(rejected.statusCode()).as(wrong).isEqualTo(302);
        assertThat(rejected.headers().firstValue("location")).hasValue(line);
      }
    }
  }

  private HttpResponse<String> answer(ManualShop shop, String path, String pass) {
    return Objects.requireNonNull(ask(shop, path, pass), "the shop does not answer");
  }

  /** What a shop answers to somebody with a pass in a cookie; null for nothing. */
  private @Nullable HttpResponse<String> ask(ManualShop shop, String path, String pass) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(shop.url(path)))
            .header("Cookie", "seatkeeper_pass=" + pass)
            .build();
    return HttpCalls.attempt(browser, request).orElse(null);
  }
}
