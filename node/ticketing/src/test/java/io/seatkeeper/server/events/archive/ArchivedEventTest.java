package io.seatkeeper.server.events.archive;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.requests.Route;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An archived event answers and changes as it did in memory. */
@Tag("integration")
class ArchivedEventTest {
  private static final Duration PAST = Duration.ofDays(40);
  private static final String ARCHIVES = "audit/archive";

  /** Streams, files and links that say when they were made, and the node's own state. */
  private static final Pattern VARYING =
      Pattern.compile(".*(/stream|}/changes|/preview-link|\\.xlsx|\\.pdf|\\.sqlite)|/v1/cluster.*");

  /** A request's id, the clock, log positions and the last minutes' sales. */
  private static final Pattern OF_THE_MOMENT =
      Pattern.compile(
          "\"(requestId|now|cursor|token)\":\"[^\"]*\"|\"ageMillis\":\\d+|\"series\":\\{[^}]*}");

  enum Damage {
    ORDERS_AND_DOCUMENTS,
    DOCUMENTS
  }

  @TempDir private Path directory;
  @AutoClose private TestServer server;
  private TestShop shop;
  private Opened order;
  private String picture;

  @BeforeEach
  void sell() {
    // Links and their QR codes contain the port, so restarts must keep it.
    server = TestServer.start(TestServer.adjustableConfig(directory).onPort(FreePort.any()));
    server.awaitPersonalData();
    shop = TestShop.open(server, "gala");
    picture = server.sendPicture("RIFF    WEBPVP8 poster".getBytes(UTF_8));
    String starts = server.time().instant().truncatedTo(ChronoUnit.HOURS).toString();
    succeeded(
        server.put(
            shop.path("/show"), JsonObject.of("startsAt", starts, "picture", picture).encode()));
    succeeded(
        server.put(shop.path("/taxes"), "{\"included\":true,\"tickets\":{\"percent\":\"7\"}}"));
    order = shop.buy("Stalls-A-1", "Stalls-A-2");
    succeeded(server.put(orderPath("/buyer"), "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}"));
    succeeded(server.patch(shop.path(""), "{\"name\":\"Renamed\"}"));
    succeeded(TestShop.uploadScans(server, "gala", 0, 1));
  }

  private String orderPath(String rest) {
    return shop.path("/orders/" + order.order() + rest);
  }

  /** The response of every route that reads something of this event, by path. */
  private Map<String, String> answers() {
    LocalDate day = LocalDate.ofInstant(server.time().instant(), ZoneOffset.UTC);
    Map<String, String> answers = new TreeMap<>();
    for (Route route : server.allRoutes()) {
      String path =
          route
              .template()
              .replace("{event}", "gala")
              .replace("{order}", order.order())
              .replace("{label}", "Stalls-A-1")
              .replace("{picture}", picture)
              .replace("{chart}", "house")
              .replace("/v1/settlement", "/v1/settlement?from=2020-01-01&until=" + day.plusDays(1));
      if (route.method().equals(HttpMethod.GET)
          && path.matches("/(v1|seatsio)/[^{]*")
          && !VARYING.matcher(route.template()).matches()) {
        answers.put(path, answer(path));
      }
    }
    return answers;
  }

  private String answer(String path) {
    Response response = server.get(path);
    return response.status() + " " + OF_THE_MOMENT.matcher(response.body()).replaceAll("");
  }

  private void assertSame(String when, Map<String, String> before) {
    assertSoftly(all ->
        answers()
            .forEach((path, answer) ->
                all.assertThat(answer).as("%s: %s", when, path).isEqualTo(before.get(path))));
  }

  private void restart() {
    server = server.restarted(PaymentSettings.builtIn(server.time()));
    server.awaitPersonalData();
    shop = shop.on(server);
  }

  @Test
  void shouldServeEveryReadAsBefore() throws IOException {
    Map<String, String> before = answers();
    assertThat(before.values())
        .filteredOn(answer -> answer.startsWith("200"))
        .hasSizeGreaterThan(50);

    TestArchives.all(server, "gala");
    assertSame("archived", before);
    restart();
    assertSame("restarted", before);
    server.close();
    DurableFiles.deleteTree(server.readModel());
    restart();

    assertSame("with a new read model", before);
    assertThat(TestArchives.isArchived(server, "gala")).isTrue();
  }

  @Test
  void shouldRefundAnOrderAfterItsEventWasArchived() {
    server.advance(PAST);
    assertThat(TestArchives.isArchived(server, "gala")).isTrue();

    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refund", "{}"));
    server.advance(Duration.ofDays(2));

    assertThat(TestArchives.isArchived(server, "gala")).isTrue();
    assertThat(shop.state(order)).isEqualTo("refunded");
    assertThat(server.get(orderPath("/receipt")).body()).contains("GALA-000001-1");
  }

  @Test
  void shouldEraseABuyerWithoutTouchingTheArchive() throws IOException {
    TestArchives.all(server, "gala");

    succeeded(server.delete(orderPath("/buyer")));

    assertThat(server.post("/v1/people/search", "{\"text\":\"ada\"}").list("items")).isEmpty();
    assertThat(TestArchives.isArchived(server, "gala")).isTrue();
  }

  @Test
  void shouldCancelTheOrdersOfACancelledArchivedEvent() {
    succeeded(server.put(shop.path("/sale/state"), "{\"state\":\"closed\"}"));
    TestArchives.all(server, "gala");

    succeeded(server.put(shop.path("/calling-off"), "{\"note\":\"Storm.\",\"returnMoney\":true}"));

    server.advanceUntil(
        "it is refunded", Duration.ofSeconds(1), () -> shop.state(order).equals("refunded"));
  }

  @Test
  void shouldKeepItsKeyTaken() {
    TestArchives.all(server, "gala");

    Response again =
        server.post("/v1/events", "{\"key\":\"gala\",\"chart\":\"house\",\"name\":\"X\"}");

    assertThat(again.code()).isEqualTo("EVENT_EXISTS");
  }

  @Test
  void shouldKeepThePosterOfAnArchivedEventAsAFile() {
    server.advance(PAST);
    server.advance(Duration.ofDays(2));

    assertThat(
            server
                .shard()
                .<List<StoredDocument>>read(view -> view.indexes().residentDocuments("main", "")))
        .extracting(StoredDocument::name)
        .noneMatch(name -> name.matches("(picture|show|scan|taxes|wording)/.*"));
    assertThat(server.get("/v1/pictures/" + picture).body()).endsWith("poster");
  }

  @Test
  void shouldFailOnlyRequestsThatNeedADamagedArchive() throws IOException {
    String sold = LocalDate.ofInstant(server.time().instant(), ZoneOffset.UTC).toString();
    server.advance(PAST);
    Path aside = restartWithoutArchives();
    TestShop next = TestShop.open(server, "next");
    succeeded(next.pay(next.order("Stalls-A-1"), TestCard.SUCCEEDS));
    String today = LocalDate.ofInstant(server.time().instant(), ZoneOffset.UTC).toString();
    String ofTheSale = "/v1/settlement?from=2020-01-01&until=" + sold;

    assertThat(server.get(orderPath("")).body()).contains("group/gala", "backup");
    assertThat(server.get(ofTheSale).status()).isEqualTo(503);
    assertThat(server.get("/v1/settlement?from=%1$s&until=%1$s".formatted(today)).status())
        .isEqualTo(200);
    assertThat(server.get("/v1/orders").list("items")).hasSize(1);
    assertThat(server.get("/metrics").body())
        .containsPattern("seatkeeper_archives_damaged\\{shard=\"main\"} [1-9]");

    Files.move(aside, directory.resolve(ARCHIVES));
    assertThat(server.get("/v1/orders").list("items")).hasSize(2);
    assertThat(succeeded(server.get(ofTheSale)).body()).contains("gala");
    assertThat(server.get("/v1/past-events").body()).contains("gala");
  }

  @ParameterizedTest
  @EnumSource
  void shouldFindBuyersOfADamagedArchive(Damage damage) throws IOException {
    damageArchiveWithSecondBuyer(damage);

    Response found = succeeded(server.post("/v1/people/search", "{\"text\":\"Ada\"}"));

    assertThat(found.list("items")).hasSize(2);
  }

  @Test
  void shouldKeepPaidBuyersForTheFullPeriodWhileTheirEventsDateIsUnreadable() throws IOException {
    Object keptUntil = server.get(orderPath("/buyer")).json("keptUntil");
    damageArchiveWithSecondBuyer(Damage.DOCUMENTS);
    server.advance(Duration.ofDays(3));

    Response found = succeeded(server.post("/v1/people/search", "{\"text\":\"Ada\"}"));

    assertThat(found.list("items")).extracting("keptUntil").containsExactly(keptUntil, keptUntil);
  }

  @ParameterizedTest
  @EnumSource
  void shouldUpdateTheRetentionOfOtherEventsThanADamagedOne(Damage damage) throws IOException {
    damageArchiveWithSecondBuyer(damage);
    TestShop next = TestShop.open(server, "next");
    String buyer = next.path("/orders/" + next.buy("Stalls-A-1").order() + "/buyer");
    succeeded(server.put(buyer, "{\"name\":\"Grace\"}"));

    succeeded(server.put(next.path("/show"), "{\"startsAt\":\"2099-03-05T19:30:00Z\"}"));
    server.advance(Duration.ofSeconds(61));

    assertThat(server.get(buyer).json("keptUntil")).isEqualTo("2099-04-04T19:30:00Z");
  }

  /** The second buyer is not marked as bought, so their retention depends on the archive. */
  private void damageArchiveWithSecondBuyer(Damage damage) throws IOException {
    Opened second = shop.order("Stalls-B-1");
    succeeded(server.put(shop.path("/orders/" + second.order() + "/buyer"), "{\"name\":\"Ada\"}"));
    switch (damage) {
      case ORDERS_AND_DOCUMENTS -> {
        succeeded(shop.step(second, "cancellation", "{}"));
        server.advance(Duration.ofHours(1));
        TestArchives.all(server, "gala");
      }
      case DOCUMENTS -> {
        succeeded(shop.pay(second, TestCard.SUCCEEDS));
        TestArchives.documents(server, "gala");
      }
    }
    var _ = restartWithoutArchives();
  }

  /** Returns where the archives are now. */
  private Path restartWithoutArchives() throws IOException {
    server.close();
    DurableFiles.deleteTree(server.readModel());
    Path aside = Files.move(directory.resolve(ARCHIVES), directory.resolve("audit/aside"));
    restart();
    return aside;
  }
}
