package io.seatkeeper.server.workspace.connections;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mail server, card keys and a logo that the owner sets while the node runs. */
@Tag("integration")
class ConnectionsTest {
  private static final String MAIL = "/v1/connections/mail";
  private static final String ACCOUNT =
      "{'host':'127.0.0.1','port':9,'security':'none','user':'box','from':'a@example.org'";

  @TempDir Path directory;
  private final TestMailServer smtp = TestMailServer.open();
  private TestServer server;

  @BeforeEach
  void start() {
    server = TestServer.start(directory);
  }

  @AfterEach
  void close() {
    server.close();
    smtp.close();
  }

  private Response put(String path, String body) {
    return server.put(path, body.replace('\'', '"'));
  }

  private TestMailServer.Received buyTickets() {
    TestShop shop = TestShop.open(server, "gala");
    TestShop.Opened order = shop.order("Stalls-A-1");
    Until.holds(
        "the buyer is kept",
        () ->
            put(
                        shop.path("/orders/" + order.order() + "/buyer"),
                        "{'name':'Ada','mail':'ada@example.org'}")
                    .status()
                == 200);
    succeeded(shop.pay(order, TestCard.SUCCEEDS));
    Until.holds("the tickets come", () -> !smtp.emails().isEmpty());
    return smtp.emails().getFirst();
  }

  @Test
  void shouldSendTicketsWithoutARestart() {
    succeeded(put("/v1/connections/address", "{'address':'tickets.example/'}"));
    succeeded(put(MAIL, smtp.account()));

    assertThat(buyTickets().text("text/plain")).contains("https://tickets.example/o/gala/");
  }

  @Test
  void shouldStillSendTicketsAfterARestart() {
    succeeded(put(MAIL, smtp.account()));
    server.close();
    server = server.joinedBy(TestServer.config(directory));

    assertThat(buyTickets().subject()).contains("Show");
  }

  @Test
  void shouldPutTheOrganiserOnEmailsAndTickets() throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    BufferedImage red = new BufferedImage(40, 40, BufferedImage.TYPE_INT_RGB);
    IntStream.range(0, 1600).forEach(point -> red.setRGB(point % 40, point / 40, 0xFF0000));
    ImageIO.write(red, "png", png);
    Map<String, String> headers = new HashMap<>(TestServer.freshKey());
    headers.put("Content-Type", "image/png");
    Object logo =
        succeeded(
                server.sendBytes(
                    "POST", "/v1/pictures", server.secretKey(), png.toByteArray(), headers))
            .json("picture");
    succeeded(put("/v1/profile", "{'name':'Bühne <am> Fluss','logo':'" + logo + "'}"));
    succeeded(put(MAIL, smtp.account()));

    TestMailServer.Received letter = buyTickets();

    assertThat(letter.text("text/html")).contains("Bühne &lt;am&gt; Fluss", "cid:");
    assertThat(letter.pdf().text()).contains("Bühne <am> Fluss");
    BufferedImage sheet = letter.pdf().pages().getFirst();
    assertThat(sheet.getRGB(sheet.getWidth() * 43 / 595, sheet.getHeight() * 35 / 842) & 0xFFFFFF)
        .isEqualTo(0xFF0000);
  }

  @Test
  void shouldSendATestMail() {
    succeeded(put(MAIL, smtp.account()));

    assertThat(server.post(MAIL + "/tests", "{\"to\":\"me@example.org\"}").json("result"))
        .isEqualTo("works");
    assertThat(smtp.emails())
        .singleElement()
        .satisfies(letter -> assertThat(letter.header("To")).isEqualTo("me@example.org"));
  }

  @Test
  void shouldReportThatAServerCannotBeReached() {
    succeeded(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));

    assertThat(server.post(MAIL + "/tests", "{\"to\":\"me@example.org\"}").json("result"))
        .isEqualTo("unreachable");
  }

  @Test
  void shouldNeverShowASecretAgain() {
    Response mail = succeeded(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));
    Response cards =
        succeeded(
            put(
                "/v1/connections/cards",
                "{'secret':'sk_test_77','publishable':'pk_test_1','webhook':'whsec_88'}"));

    assertThat(mail.body() + cards.body() + server.get("/v1/connections").body())
        .contains("pk_test_1")
        .doesNotContain("sesame", "sk_test_77", "whsec_88");
  }

  private Response connectStripe(String publishable, String more) {
    return put(
        "/v1/connections/cards",
        "{'secret':'sk_test_77','publishable':'" + publishable + "'" + more + "}");
  }

  @Test
  void shouldKeepTheRateLimitForItsOwnAccountOnly() {
    succeeded(connectStripe("pk_test_1", ",'rateLimit':500"));

    assertThat(connectStripe("pk_test_1", "").body()).contains("\"rateLimit\":500}");
    assertThat(connectStripe("pk_test_2", "").body()).contains("\"rateLimit\":25}");
  }

  @Test
  void shouldKeepTheWebhookSecretWhenOnlyTheLimitChanges() {
    succeeded(connectStripe("pk_test_1", ",'webhook':'whsec_88'"));

    succeeded(connectStripe("pk_test_1", ",'rateLimit':500"));
    assertThat(isWebhookAccepted("whsec_88")).isTrue();

    succeeded(connectStripe("pk_test_1", ",'webhook':''"));
    assertThat(isWebhookAccepted("whsec_88")).isFalse();
  }

  private boolean isWebhookAccepted(String secret) {
    long now = Instant.now().getEpochSecond();
    byte[] signature = Hmac.sign(Hmac.key(secret.getBytes(UTF_8)), (now + ".{}").getBytes(UTF_8));
    Map<String, String> headers =
        Map.of("Stripe-Signature", "t=" + now + ",v1=" + HexFormat.of().formatHex(signature));
    return server.send("POST", "/v1/payments/webhook", null, "{}", headers).status() < 300;
  }

  @Test
  void shouldRejectARateLimitOfZero() {
    assertThat(connectStripe("pk_test_1", ",'rateLimit':0").json("pointer"))
        .isEqualTo("/rateLimit");
  }

  @Test
  void shouldKeepThePasswordForItsOwnServerOnly() {
    succeeded(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));

    assertThat(put(MAIL, ACCOUNT + ",'fromName':'Box office'}").status()).isEqualTo(200);
    assertThat(put(MAIL, ACCOUNT.replace("127.0.0.1", "127.0.0.2") + "}").json("pointer"))
        .isEqualTo("/password");
  }

  @Test
  void shouldTakeNoRealMoneyInTestMode() {
    assertThat(
            put("/v1/connections/cards", "{'secret':'sk_live_1','publishable':'pk_live_1'}").body())
        .contains("this workspace is in test mode");
  }

  @Test
  void shouldGiveTheConfigurationPrecedence() {
    succeeded(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));
    server.close();
    server =
        server.joinedBy(
            TestServer.config(directory).withMail(smtp.settings("https://file.example")));

    assertThat(put(MAIL, smtp.account()).code()).isEqualTo("SET_IN_CONFIGURATION");
    assertThat(buyTickets().text("text/plain")).contains("https://file.example/o/gala/");
  }
}
