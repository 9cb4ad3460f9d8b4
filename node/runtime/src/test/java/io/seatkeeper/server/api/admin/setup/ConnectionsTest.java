package io.seatkeeper.server.api.admin.setup;

import static io.seatkeeper.server.http.TestShop.sound;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestPost;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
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
  private final TestPost post = TestPost.open();
  private TestServer server;

  @BeforeEach
  void start() {
    server = TestServer.start(directory);
  }

  @AfterEach
  void close() {
    server.close();
    post.close();
  }

  private Response put(String path, String body) {
    return server.send("PUT", path, server.secretKey(), body.replace('\'', '"'), Map.of());
  }

  private TestPost.Received buyTickets() {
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
    sound(shop.pay(order, TestCard.SUCCEEDS));
    Until.holds("the tickets come", () -> !post.letters().isEmpty());
    return post.letters().getFirst();
  }

  @Test
  void shouldSendTicketsWithoutARestart() {
    sound(put("/v1/connections/address", "{'address':'tickets.example/'}"));
    sound(put(MAIL, post.account()));

    assertThat(buyTickets().text("text/plain")).contains("https://tickets.example/o/gala/");
  }

  @Test
  void shouldStillSendThemAfterARestart() {
    sound(put(MAIL, post.account()));
    server.close();
    server = server.joinedBy(TestServer.config(directory));

    assertThat(buyTickets().subject()).contains("Show");
  }

  @Test
  void shouldPutTheHouseOnMailAndTickets() throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    BufferedImage red = new BufferedImage(40, 40, BufferedImage.TYPE_INT_RGB);
    IntStream.range(0, 1600).forEach(point -> red.setRGB(point % 40, point / 40, 0xFF0000));
    ImageIO.write(red, "png", png);
    Map<String, String> headers = new HashMap<>(TestServer.freshKey());
    headers.put("Content-Type", "image/png");
    Object logo =
        sound(
                server.sendBytes(
                    "POST", "/v1/pictures", server.secretKey(), png.toByteArray(), headers))
            .json("picture");
    sound(put("/v1/profile", "{'name':'Bühne <am> Fluss','logo':'" + logo + "'}"));
    sound(put(MAIL, post.account()));

    TestPost.Received letter = buyTickets();

    assertThat(letter.text("text/html")).contains("Bühne &lt;am&gt; Fluss", "cid:");
    assertThat(letter.paper().text()).contains("Bühne <am> Fluss");
    BufferedImage sheet = letter.paper().sheets().getFirst();
    assertThat(sheet.getRGB(sheet.getWidth() * 43 / 595, sheet.getHeight() * 35 / 842) & 0xFFFFFF)
        .isEqualTo(0xFF0000);
  }

  @Test
  void shouldSendATestMail() {
    sound(put(MAIL, post.account()));

    assertThat(server.post(MAIL + "/tests", "{\"to\":\"me@example.org\"}").json("result"))
        .isEqualTo("works");
    assertThat(post.letters())
        .singleElement()
        .satisfies(letter -> assertThat(letter.header("To")).isEqualTo("me@example.org"));
  }

  @Test
  void shouldSayThatAServerCannotBeReached() {
    sound(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));

    assertThat(server.post(MAIL + "/tests", "{\"to\":\"me@example.org\"}").json("result"))
        .isEqualTo("unreachable");
  }

  @Test
  void shouldNeverShowASecretAgain() {
    Response mail = sound(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));
    Response cards =
        sound(
            put(
                "/v1/connections/cards",
                "{'secret':'sk_test_77','publishable':'pk_test_1','webhook':'whsec_88'}"));

    assertThat(mail.body() + cards.body() + server.get("/v1/connections").body())
        .contains("pk_test_1")
        .doesNotContain("sesame", "sk_test_77", "whsec_88");
  }

  @Test
  void shouldKeepThePasswordForItsOwnServerOnly() {
    sound(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));

    assertThat(put(MAIL, ACCOUNT + ",'fromName':'Box office'}").status()).isEqualTo(200);
    assertThat(put(MAIL, ACCOUNT.replace("127.0.0.1", "127.0.0.2") + "}").json("pointer"))
        .isEqualTo("/password");
  }

  @Test
  void shouldTakeNoRealMoneyInATrial() {
    assertThat(
            put("/v1/connections/cards", "{'secret':'sk_live_1','publishable':'pk_live_1'}").body())
        .contains("this workspace is in test mode");
  }

  @Test
  void shouldLetTheConfigurationGoFirst() {
    sound(put(MAIL, ACCOUNT + ",'password':'open sesame'}"));
    server.close();
    server =
        server.joinedBy(
            TestServer.config(directory).withMail(post.settings("https://file.example")));

    assertThat(put(MAIL, post.account()).code()).isEqualTo("SET_IN_CONFIGURATION");
    assertThat(buyTickets().text("text/plain")).contains("https://file.example/o/gala/");
  }
}
