package io.seatkeeper.server.appearance;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.appearance.theme.Palette;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestMailServer.Received;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class AppearanceTest {
  private static final String PATH = "/v1/appearance";
  private static final String COLOR = "#7a1fa2";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;
  private static TestShop shop;
  private static String picture;

  @BeforeAll
  static void start() throws IOException {
    server = smtp.serverIn(directory);
    shop = TestShop.open(server, "gala");
    picture = setAppearance(server);
    succeeded(
        server.put(shop.path("/show"), JsonObject.of("listed", true, "picture", picture).encode()));
    server.createEvent("queued");
    succeeded(server.put("/v1/events/queued/waiting-room", "{\"on\":true}"));
  }

  /** Returns the name of a black picture, which is both logo and header image. */
  private static String setAppearance(TestServer node) throws IOException {
    ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(900, 900, BufferedImage.TYPE_INT_RGB), "jpeg", jpeg);
    String name = node.sendPicture(jpeg.toByteArray());
    succeeded(
        node.put("/v1/profile", JsonObject.of("name", "\"Q\" <{{lang}}>", "logo", name).encode()));
    succeeded(node.put(PATH, JsonObject.of("color", COLOR, "headerImage", name).encode()));
    return name;
  }

  private static List<String> findAll(String pattern, String text) {
    return Pattern.compile(pattern, Pattern.DOTALL)
        .matcher(text)
        .results()
        .map(each -> each.group(1))
        .toList();
  }

  private static Received ticketEmail(String... seats) {
    String order = shop.buy(seats).order();
    String address = order.toLowerCase(Locale.ROOT) + "@example.org";
    succeeded(
        server.put(
            shop.path("/orders/" + order + "/buyer"), JsonObject.of("mail", address).encode()));
    return smtp.awaitEmail(address, 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/orders",
        "/e/gala",
        "/e/queued",
        "/e/gala/waiting-list",
        "/o/gala/A",
        "/o/gala/A/1-0",
        "/o/gala/A/receipt"
      })
  void shouldStyleEachBuyersPageWithinItsSecurityPolicy(String path) {
    Response page = server.get(path);

    String style = findAll("<style>(.*?)</style>", page.body()).getFirst();
    assertThat(style).contains("--accent: " + COLOR);
    assertThat(page.header("content-security-policy"))
        .contains(Base64.getEncoder().encodeToString(PageFile.sha256(style.getBytes(UTF_8))))
        .doesNotContain("unsafe");
    assertThat(page.body())
        .contains(
            "data-venue=\"&quot;Q&quot; &lt;{{lang}}&gt;\"",
            "data-header-image=\"/v1/pictures/" + picture);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/admin", "/door", "/map/1/page.css"})
  void shouldLeaveStaffPagesAndEmbeddedFilesAlone(String path) {
    assertThat(server.get(path).body()).contains("--accent").doesNotContain(COLOR);
  }

  @Test
  void shouldServeTheWaitingRoomsImagesAsStaticFiles() {
    assertThat(findAll("<img [^>]*src=\"(.*?)\"", server.get("/e/queued").body()))
        .hasSize(2)
        .allMatch(url -> url.startsWith("/page/"))
        .allSatisfy(
            url -> assertThat(server.get(url).header("cache-control")).contains("immutable"));
  }

  @ParameterizedTest
  @CsvSource({"color, red", "color, #12345", "color, #123456;}*{top:0", "headerImage, none.png"})
  void shouldRejectAnInvalidValue(String field, String value) {
    for (Response response :
        List.of(
            server.put(PATH, JsonObject.of(field, value).encode()),
            server.post(PATH + "/previews", JsonObject.of(field, value).encode()))) {
      assertThat(response.body()).contains("VALUE_INVALID", "/" + field);
    }
  }

  @Test
  void shouldPreviewWithoutStoring() {
    Response preview =
        succeeded(
            server.post(
                PATH + "/previews", JsonObject.of("color", "#006400", "logo", picture).encode()));

    assertThat(preview.body())
        .contains("\"accent\":\"#006400\"", "background:#006400", "data:image/jpeg")
        .doesNotContain("cid:");
    assertThat(server.get(PATH).json("color")).isEqualTo(COLOR);
  }

  @Test
  void shouldSurviveANewProfileGoingLiveAndARestart(@TempDir Path other) throws IOException {
    ServerConfig config = TestServer.config(other);
    TestServer first = TestServer.start(config);
    try (first) {
      String logo = setAppearance(first);
      succeeded(first.put("/v1/profile", JsonObject.of("name", "Renamed", "logo", logo).encode()));
      succeeded(first.post("/v1/real-workspace", "{\"endTrial\":true}"));
    }

    try (TestServer again = first.joinedBy(config)) {
      assertThat(again.get("/orders").body())
          .contains(COLOR, "Renamed", "data-logo", "data-header-image");
    }
  }

  @Test
  void shouldPutTheColorAndPosterInTheEmailAndItsPdf() throws Exception {
    Received email = ticketEmail("Stalls-A-1");

    assertThat(email.text("text/html")).contains("background:" + COLOR, "cid:banner", "cid:poster");
    assertThat(email.images("image/jpeg"))
        .extracting(BufferedImage::getWidth)
        .containsExactlyInAnyOrder(800, 240, 900);
    BufferedImage sheet = email.pdf().pages().getFirst();
    assertThat(sheet.getRGB(25, 150) & 0xFFFFFF).isEqualTo(Palette.rgb(COLOR));
    assertThat(sheet.getRGB(100, 180) & 0xFFFFFF).isZero();
  }

  @Test
  void shouldShowScannableCodesInsteadOfALinkPerTicket() throws Exception {
    Received email = ticketEmail("Stalls-A-2", "Stalls-A-3", "Stalls-A-4");

    assertThat(email.images("image/png").stream().flatMap(image -> ParsedPdf.codes(image).stream()))
        .hasSize(3)
        .containsExactlyElementsOf(email.pdf().codes());
    assertThat(findAll("<a [^>]*>(.*?)</a>", email.text("text/html")))
        .containsExactly("View tickets", "Receipt");
  }

  @Test
  void shouldMarkAWheelchairSpaceInTheEmailAndItsPdf() {
    Received email = ticketEmail("Stalls-B-8", "Stalls-B-9");

    assertThat(email.text("text/plain")).containsOnlyOnce("Wheelchair space");
    assertThat(email.pdf().text()).containsOnlyOnce("Wheelchair space");
  }

  @Test
  void shouldEmailARecipientTheirOwnCodeOnlyAfterTheyAccept() throws Exception {
    succeeded(server.put(shop.path("/resale"), "{\"transfers\":true}"));
    Opened order = shop.buy("Stalls-A-5");
    String path = shop.path("/orders/" + order.order() + "/tickets");
    String sendersTickets = server.get(path).body();
    String transfer =
        path + "/" + findAll("\"ticket\":\"(.*?)\"", sendersTickets).getFirst() + "/transfer";
    succeeded(
        server.put(transfer, JsonObject.of("mail", "to@example.org", "key", order.key()).encode()));
    Received invitation = smtp.awaitEmail("to@example.org", 1);
    String key = findAll("#transfer=([\\w-]+)", invitation.text("text/plain")).getFirst();

    succeeded(server.put(transfer + "/acceptance", JsonObject.of("key", key).encode()));

    assertThat(invitation.images("image/png")).isEmpty();
    assertThat(ParsedPdf.codes(smtp.awaitEmail("to@example.org", 2).images("image/png").getFirst()))
        .hasSize(1)
        .noneMatch(sendersTickets::contains);
  }
}
