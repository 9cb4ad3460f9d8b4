package io.seatkeeper.server.state.readmodel;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.http.Pages;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The read model is derived: whatever happens to its files, the answers stay the same. */
@Tag("integration")
class ReadModelTest {
  private static final String TILL = "{\"name\":\"Foyer\",\"currency\":\"EUR\",\"change\":0}";

  @TempDir private Path directory;
  @AutoClose private TestServer server;
  private String till;

  /** A fault injected into the read model's files while the node is stopped. */
  enum Accident {
    NONE,
    DELETED,
    OVERWRITTEN,
    TRUNCATED,
    OUTDATED
  }

  @BeforeEach
  void start() {
    server = TestServer.start(TestServer.adjustableConfig(directory.resolve("data")));
    till = (String) succeeded(server.post("/v1/tills", TILL)).json("till");
  }

  private Opened sell(TestShop shop, String seat, String name) {
    Opened order = shop.order(seat);
    String payment =
        JsonObject.of("event", shop.event(), "order", order.order(), "way", "cash").encode();
    succeeded(server.post("/v1/tills/" + till + "/payments", payment));
    String buyer = JsonObject.of("name", name, "mail", name + "@example.org").encode();
    succeeded(server.put(shop.path("/orders/" + order.order() + "/buyer"), buyer));
    return order;
  }

  private List<String> answers() {
    LocalDate today = LocalDate.ofInstant(server.time().instant(), ZoneOffset.UTC);
    return Stream.concat(
            Stream.of(
                    "/v1/orders",
                    "/v1/orders?state=captured",
                    "/v1/events",
                    "/v1/upcoming-events",
                    "/v1/past-events",
                    "/v1/open-tills",
                    "/v1/settlement?from=%s&until=%s".formatted(today.minusDays(1), today))
                .map(path ->
                    succeeded(server.get(path)).body().replace("localhost:" + server.port(), "")),
            Stream.of(
                succeeded(server.get("/v1/changes")).list("items").toString(),
                succeeded(server.post("/v1/people/search", "{\"text\":\"example\"}")).body()))
        .toList();
  }

  /** Queries do not commit, so this waits for a refresh and for a query behind it. */
  private void stopWithCommittedReadModel() {
    answers();
    server.advance(Duration.ofSeconds(1));
    answers();
    server.close();
  }

  private void restart() {
    server = server.restarted(PaymentSettings.builtIn(server.time()));
  }

  @ParameterizedTest
  @EnumSource
  void shouldRespondTheSameAfterARestart(Accident accident) throws IOException {
    TestShop first = TestShop.open(server, "first");
    Opened cancelled = sell(first, "Stalls-A-1", "ada");
    succeeded(server.put(first.path("/show"), "{\"startsAt\":\"2001-01-01T19:00:00Z\"}"));
    server.createEvent("gone");
    stopWithCommittedReadModel();
    Path old = Files.createDirectory(directory.resolve("old"));
    copy(server.readModel(), old);
    restart();
    sell(TestShop.open(server, "second"), "Stalls-A-1", "grace");
    succeeded(first.on(server).step(cancelled, "cancellation", "{}"));
    succeeded(server.put(first.path("/show"), "{\"startsAt\":\"2099-01-01T19:00:00Z\"}"));
    succeeded(server.delete(first.path("/orders/" + cancelled.order() + "/buyer?force=true")));
    succeeded(server.patch("/v1/events/second", "{\"name\":\"Renamed\"}"));
    succeeded(server.delete("/v1/events/gone"));
    List<String> before = answers();
    stopWithCommittedReadModel();

    suffer(accident, old);
    restart();

    assertThat(answers()).isEqualTo(before);
    assertThat(before.getLast()).contains("grace").doesNotContain("ada@");
  }

  private void suffer(Accident accident, Path old) throws IOException {
    for (Path file : files(server.readModel())) {
      byte[] bytes = Files.readAllBytes(file);
      switch (accident) {
        case NONE -> {}
        case DELETED, OUTDATED -> Files.delete(file);
        case OVERWRITTEN -> Files.writeString(file, "no database ".repeat(1000));
        case TRUNCATED -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
      }
    }
    if (accident == Accident.OUTDATED) {
      copy(old, server.readModel());
    }
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    for (Path file : files(from)) {
      Files.copy(file, to.resolve(file.getFileName()));
    }
  }

  /** Sells a ticket, purges its event, and stops the node without a read model. */
  private void purgeASale() throws IOException {
    TestShop shop = TestShop.open(server, "purged");
    succeeded(shop.pay(shop.order("Stalls-A-1"), TestCard.SUCCEEDS));
    shop.delete();
    succeeded(server.delete("/v1/deleted-events/purged"));
    server.close();
    DurableFiles.deleteTree(server.readModel());
  }

  @Test
  void shouldFailOnlySettlementsWhenAPurgedEventIsDamaged() throws IOException {
    purgeASale();
    Files.writeString(files(directory.resolve("data/audit/deleted")).getFirst(), "damaged");
    restart();

    assertThat(server.get("/v1/orders").status()).isEqualTo(200);
    assertThat(server.get("/v1/settlement?from=2020-01-01&until=2020-01-31").status())
        .isEqualTo(500);
  }

  @Test
  void shouldSettleAPurgedEventFromItsFiles() throws IOException {
    purgeASale();
    restart();
    LocalDate today = LocalDate.ofInstant(server.time().instant(), ZoneOffset.UTC);

    String settlement =
        server.get("/v1/settlement?from=%s&until=%s".formatted(today.minusDays(1), today)).body();

    assertThat(settlement).contains("purged", "\"total\":6750");
  }

  private void restartWithoutReadModel() throws IOException {
    server.close();
    DurableFiles.deleteTree(server.readModel());
    Files.writeString(server.readModel(), "in the way");
    restart();
  }

  private Response saveAddress(TestShop shop, Opened order, String mail) {
    String buyer = JsonObject.of("key", order.key(), "mail", mail).encode();
    String path = shop.path("/orders/" + order.order() + "/buyer");
    return server.send("PUT", path, server.publicKey(), buyer, Map.of());
  }

  private Response payAs(TestShop shop, Opened order, String mail) {
    succeeded(saveAddress(shop, order, mail));
    return shop.pay(order, TestCard.SUCCEEDS);
  }

  @Test
  void shouldCorrectAnAddressUnderALimitWhileItCannotBeWritten() throws IOException {
    TestShop before = TestShop.open(server, "gala");
    succeeded(server.patch(before.path(""), "{\"settings\":{\"purchaseLimit\":1}}"));
    Opened order = before.order("Stalls-A-1");
    succeeded(payAs(before, order, "mistyped@example.org"));
    restartWithoutReadModel();
    TestShop shop = before.on(server);

    succeeded(saveAddress(shop, order, "ada@example.org"));

    succeeded(payAs(shop, shop.order("Stalls-A-2"), "mistyped@example.org"));
    assertThat(payAs(shop, shop.order("Stalls-A-3"), "ada@example.org").code())
        .isEqualTo("PURCHASE_LIMIT_EXCEEDED");
  }

  @Test
  void shouldLetABuyerRemoveTheAddressWhileItCannotBeWritten() throws IOException {
    restartWithoutReadModel();
    TestShop shop = TestShop.open(server, "gala");
    Opened order = shop.order("Stalls-A-1");
    succeeded(payAs(shop, order, "ada@example.org"));

    succeeded(saveAddress(shop, order, ""));

    assertThat(server.get(shop.path("/orders/" + order.order() + "/buyer")).body())
        .doesNotContain("ada@");
  }

  @Test
  void shouldKeepSellingWhileItCannotBeWritten() throws IOException {
    restartWithoutReadModel();
    TestShop shop = TestShop.open(server, "gala");
    succeeded(server.put(shop.path("/show"), "{\"listed\":true,\"subtitle\":\"Tonight\"}"));
    Opened order = sell(shop, "Stalls-A-1", "ada");

    Response rejected = server.get("/v1/orders");
    String page = server.send("GET", "/", null, null, Map.of()).body();
    Files.delete(server.readModel());
    server.advance(Duration.ofSeconds(31));

    assertThat(rejected.status()).isEqualTo(503);
    assertThat(rejected.body()).contains("search index");
    assertThat(page).contains("Tonight");
    assertThat(Pages.values(server, "/v1/orders?limit=5", "order")).containsExactly(order.order());
  }

  @Test
  void shouldReportEveryLimitThatTheManualLists() throws IOException {
    sell(TestShop.open(server, "gala"), "Stalls-A-1", "ada");
    String metrics = server.get("/metrics").body();

    assertThat(matches("seatkeeper_limit_max\\{limit=\"(\\w+)\"", metrics))
        .containsExactlyInAnyOrderElementsOf(
            matches(
                "(?m)^\\| `(?!limit`)(\\w+)` \\|",
                Files.readString(Repository.path("docs/operators/limits.md"))));
    assertThat(metrics).contains("seatkeeper_limit_used{limit=\"orders\",shard=\"main\"} 1.0");
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  @Test
  void shouldFindAnOrderByItsReferenceAsTyped() {
    Opened order = sell(TestShop.open(server, "gala"), "Stalls-A-1", "ada");
    String typed = order.order().replace("-", "").toLowerCase(Locale.ROOT);

    assertThat(server.get("/v1/orders/" + typed).list("items"))
        .singleElement()
        .asString()
        .contains(order.order());
    assertThat(server.get("/v1/orders/AAAA-AAAA").code()).isEqualTo("ORDER_UNKNOWN");
  }

  @Test
  void shouldPageThroughOpenAndClosedTills() {
    List<String> closed = new ArrayList<>();
    for (int number = 0; number < 5; number++) {
      server.advance(Duration.ofSeconds(number % 2));
      String id = (String) succeeded(server.post("/v1/tills", TILL)).json("till");
      succeeded(server.post("/v1/tills/" + id + "/closing", "{\"counted\":0}"));
      closed.add(id);
    }

    assertThat(Pages.values(server, "/v1/closed-tills?limit=2", "till"))
        .containsExactlyInAnyOrderElementsOf(closed);
    assertThat(Pages.values(server, "/v1/closed-tills?limit=2", "openedAt"))
        .isSortedAccordingTo(Comparator.reverseOrder());
    assertThat(Pages.values(server, "/v1/open-tills?limit=2", "till")).containsExactly(till);
  }
}
