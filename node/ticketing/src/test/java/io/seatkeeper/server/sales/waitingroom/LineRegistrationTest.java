package io.seatkeeper.server.sales.waitingroom;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.server.http.TestLine;
import io.seatkeeper.server.http.TestLine.Kept;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One place and one turn for each address, phone and code. */
class LineRegistrationTest {

  private static final String PAGES = "https://tickets.example";
  private static final Pattern LINK = Pattern.compile(PAGES + "/e/\\S+#registration=([\\w-]{22})");
  private static final String REGISTER = "/line/registrations";
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory)
                .withMail(smtp.settings(PAGES))
                .withOrigins(AllowedOrigins.of(List.of("https://shop.example"))));
    server.createEvent("house-is-there");
  }

  private static TestLine line(String ways) {
    TestLine line =
        TestLine.open(server, "gala-" + EVENTS.incrementAndGet(), ",'insideMillis':60000");
    succeeded(line.put("/waiting-room/registration", ways));
    server.advanceUntil(
        "the line says so",
        Duration.ofSeconds(1),
        () -> line.read("/line").containsKey("registration"));
    return line;
  }

  private static List<String> mailed(TestLine line) {
    return smtp.emails().stream()
        .map(letter -> letter.text("text/plain"))
        .filter(text -> text.matches("(?s).*/e/" + line.event() + "[#?].*"))
        .toList();
  }

  private static String registrationIn(String text) {
    return LINK.matcher(text).results().findFirst().orElseThrow().group(1);
  }

  private static String code(TestLine line) {
    return succeeded(line.post("/waiting-room/codes", "{'count':1}"))
        .list("codes")
        .getFirst()
        .toString();
  }

  private static String registered(TestLine line, String code) {
    return succeeded(line.ask(REGISTER, "{'code':'" + code + "'}")).json("registration").toString();
  }

  @Test
  void shouldKeepARegistrationUntilTheOldSigningKeysAreEnded() {
    TestLine line = line("{'code':true}");
    String code = code(line);
    String before = registered(line, code);

    succeeded(server.post("/v1/signing-keys", "{}"));
    assertThat(registered(line, code)).isEqualTo(before);

    succeeded(server.post("/v1/signing-keys", "{\"endOld\":true}"));
    assertThat(line.ask(REGISTER, "{'code':'" + code + "'}").code()).isEqualTo("CODE_UNKNOWN");
  }

  @Test
  void shouldSendNoLinkForACancelledEvent() {
    TestLine line = line("{'mail':true}");
    succeeded(line.put("/calling-off", "{'note':'Storm.'}"));

    assertThat(line.ask(REGISTER, "{'mail':'ina@example.org'}").code()).isEqualTo("SALE_CLOSED");
    assertThat(mailed(line)).isEmpty();
  }

  @Test
  void shouldAdmitOnlyTheRecipientOfTheEmailedLink() {
    TestLine line = line("{'mail':true}");

    Response response =
        succeeded(
            line.ask(
                REGISTER,
                "{'mail':' zoe@example.org ','language':'de','shop':'https://shop.example/a b'}"));

    assertThat(response.body()).isEqualTo("{}");
    assertThat(mailed(line).getFirst())
        .contains(
            "einen Platz in der Schlange für Gala", "?shop=https%3A%2F%2Fshop.example%2Fa+b#");
    succeeded(
        line.hold(
            line.enter(line.joinRegistered(registrationIn(mailed(line).getFirst()))),
            "Stalls-A-1"));
    assertThat(line.join().place().code()).isEqualTo("REGISTRATION_NEEDED");
    assertThat(line.joinRegistered(TestLine.secret()).place().code())
        .isEqualTo("REGISTRATION_NEEDED");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "call-me",
        "https://call-me.example/",
        "https://shop.example.call-me.example/",
        "https://shop.example@call-me.example/"
      })
  void shouldLeaveAnUnlistedShopOutOfTheLink(String shop) {
    TestLine line = line("{'mail':true}");

    succeeded(line.ask(REGISTER, "{'mail':'zoe@example.org','shop':'" + shop + "'}"));

    assertThat(mailed(line).getFirst()).contains(line.event() + "#registration=");
  }

  @Test
  void shouldKeepOnlyTheOriginOfALongShopAddress() {
    TestLine line = line("{'mail':true}");
    String shop = "https://shop.example/" + "call-me".repeat(30);

    succeeded(line.ask(REGISTER, "{'mail':'zoe@example.org','shop':'" + shop + "'}"));

    assertThat(mailed(line).getFirst()).contains("?shop=https%3A%2F%2Fshop.example#");
  }

  @Test
  void shouldTreatAllSpellingsOfAnAddressAsOnePerson() {
    TestLine line = line("{'mail':true}");

    Stream.of(
            "zoe.m@gmail.com",
            "Zoe.M+2@Gmail.com",
            "zoem@googlemail.com",
            "zoe.m@example.org",
            "zoem@example.org")
        .forEach(mail -> succeeded(line.ask(REGISTER, "{'mail':'" + mail + "'}")));

    assertThat(mailed(line).stream().map(LineRegistrationTest::registrationIn))
        .hasSize(3)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zoe",
        "zoe@example",
        "a@b.org, c@d.org",
        "a@b.org\\r\\nBcc: c@d.org",
        "zoe@a..org"
      })
  void shouldRejectAnInvalidAddress(String typed) {
    assertThat(line("{'mail':true}").ask(REGISTER, "{'mail':'" + typed + "'}").json("pointer"))
        .isEqualTo("/mail");
  }

  @Test
  void shouldRejectARegistrationMethodThatIsNotOffered() {
    TestLine line = line("{'code':true}");

    assertThat(line.ask(REGISTER, "{'mail':'zoe@example.org'}").code())
        .isEqualTo("REGISTRATION_NOT_OFFERED");
    assertThat(line.ask(REGISTER, "{}").code()).isEqualTo("FIELDS_IN_CONFLICT");
  }

  @Test
  void shouldAcceptACodeAsTypedAndOnlyAtItsOwnEvent() {
    TestLine line = line("{'code':true}");
    TestLine other = line("{'code':true}");
    String code = code(line);
    code(other);

    String registration = registered(line, code);

    assertThat(registered(line, code.toLowerCase(Locale.ROOT).replace("-", " ")))
        .isEqualTo(registration);
    assertThat(registered(line, code(line))).isNotEqualTo(registration);
    assertThat(other.ask(REGISTER, "{'code':'" + code + "'}").code()).isEqualTo("CODE_UNKNOWN");
    assertThat(other.joinRegistered(registration).place().code()).isEqualTo("REGISTRATION_NEEDED");
  }

  @Test
  void shouldGiveOneTurnHoweverOftenSomebodyJoins() {
    TestLine line = line("{'code':true}");
    String registration = registered(line, code(line));
    Kept first = line.joinRegistered(registration);
    Kept second = line.joinRegistered(registration);
    String token = line.enter(first);

    server.advanceUntil(
        "the time is over", Duration.ofSeconds(10), () -> line.leftMillis(token) == 0);

    server.advanceUntil(
        "the turn is used", Duration.ofSeconds(1), () -> line.tryEntry(second).status() == 410);
    assertThat(line.tryEntry(line.joinRegistered(registration)).code()).isEqualTo("SLIP_USED");
  }

  @Test
  void shouldHandTheLinkForAPhoneToTheOrganisersSender() throws IOException {
    List<JsonObject> texts = new CopyOnWriteArrayList<>();
    HttpServer sender =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    sender.createContext(
        "/",
        exchange -> {
          try (exchange) {
            texts.add(
                new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                    .put("signed", exchange.getRequestHeaders().getFirst("webhook-signature")));
            exchange.sendResponseHeaders(texts.size() == 1 ? 500 : 204, -1);
          }
        });
    sender.start();
    try {
      TestLine line =
          line("{'smsUrl':'http://127.0.0.1:" + sender.getAddress().getPort() + "/sms'}");

      assertThat(line.ask(REGISTER, "{'phone':'07700 900123'}").json("pointer"))
          .isEqualTo("/phone");
      assertThat(line.ask(REGISTER, "{'phone':'+44 7700 900123'}").status()).isEqualTo(503);
      succeeded(line.ask(REGISTER, "{'phone':'+44 (0)7700 900-123'}"));
      succeeded(line.ask(REGISTER, "{'phone':'0044 7700900123'}"));

      assertThat(texts)
          .hasSize(2)
          .allMatch(text ->
              text.getString("phone").equals("+447700900123")
                  && text.getString("signed").startsWith("v1,"));
      succeeded(line.joinRegistered(registrationIn(texts.getLast().getString("text"))).place());
      assertThat(line.read("/waiting-room").encode()).doesNotContain("whsec_", "/sms");
    } finally {
      sender.stop(0);
    }
  }
}
