package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.buy;
import static io.seatkeeper.systemtests.TwoCells.column;
import static io.seatkeeper.systemtests.TwoCells.createIn;
import static io.seatkeeper.systemtests.TwoCells.open;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cell that is cut off from the primary cell. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class IsolatedCellTest {
  @AutoClose private TwoCells cells;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    cells = new TwoCells(folder, 1, null);
    open(cells.eu, "west", "america");
  }

  @AfterEach
  void heal() {
    cells.heal();
  }

  @Test
  void shouldSellMailAndCheckInOnBothSidesAfterARestart() {
    cells.cut();
    cells.us = cells.us.restarted(PaymentSettings.builtIn(cells.us.time()));
    TestShop west = new TestShop(cells.us, "west", 600_000);

    Opened there = buy(west, "Stalls-A-1", "west@example.org");
    Opened here = buy(new TestShop(cells.eu, "early", 600_000), "Stalls-A-1", "east@example.org");
    succeeded(
        cells.us.post("/v1/hold-tokens/" + west.holdToken("Stalls-A-2") + "/extensions", "{}"));
    succeeded(TestShop.uploadScans(cells.us, "west", 0, 1));
    cells.awaitEmail("west@example.org");
    cells.awaitEmail("east@example.org");
    cells.heal();

    assertThat(column(cells.eu.get("/v1/orders"), "order"))
        .containsOnlyOnce(there.order(), here.order());
  }

  @Test
  void shouldServeRequestsThatConcernOnlyItsOwnEvents() {
    TestShop shop = open(cells.us, "alone", "america");
    cells.cut();

    JsonObject items =
        JsonObject.of(
            "holdToken",
            shop.holdToken("Stalls-A-1"),
            "items",
            List.of(Map.of("event", "alone", "label", "Stalls-A-1")));
    Object basket = succeeded(cells.us.post("/v1/baskets", items.encode())).json("basket");

    assertThat(
            cells
                .us
                .post("/v1/baskets/" + basket + "/payments", "{\"payment\":\"p1\"}")
                .json("state"))
        .isEqualTo("captured");
    Until.holds(
        "the feed has the order",
        () -> column(cells.us.get("/v1/changes?event=alone"), "type").contains("order.paid"));
    assertThat(cells.us.delete("/admin/session").status()).isEqualTo(204);
  }

  @Test
  void shouldAdmitFromItsWaitingRoom() {
    TestShop shop = open(cells.us, "queued", "america");
    succeeded(cells.us.put(shop.path("/waiting-room"), "{\"on\":true,\"puzzleBits\":0}"));
    byte[] secret = "0123456789abcdef".getBytes(UTF_8);
    cells.cut();

    Response place =
        succeeded(
            cells.us.post(
                shop.path("/line"),
                JsonObject.of("slip", new QueueDrawHasher().entryHash("queued", secret)).encode(),
                cells.us.publicKey()));
    String entry =
        JsonObject.of(
                "secret",
                secret,
                "batch",
                place.json("batch"),
                "leaf",
                place.json("leaf"),
                "path",
                place.json("path"))
            .encode();
    Supplier<Response> enter =
        () -> cells.us.post(shop.path("/line/entries"), entry, cells.us.publicKey());
    cells.us.advanceUntil(
        "the buyer is admitted", Duration.ofSeconds(1), () -> enter.get().status() == 201);

    assertThat(shop.hold((String) enter.get().json("holdToken"), "Stalls-A-1").status())
        .isEqualTo(201);
  }

  @Test
  void shouldListItsOwnEventsAndNameTheMissingCell() {
    assertThat(cells.us.get("/v1/reachable-events").body())
        .contains("early", "\"unreachableCells\":[]");
    cells.cut();

    Response partial = cells.us.get("/v1/reachable-events");

    assertThat(column(partial, "key")).contains("west").doesNotContain("early");
    assertThat(partial.list("unreachableCells")).isEqualTo(List.of("default"));
    assertThat(column(cells.us.get("/v1/reachable-events?past=true"), "key")).isEmpty();
  }

  @Test
  void shouldRemoveOnlyPicturesThatNoCellUses() {
    String used = cells.us.sendPicture("RIFF0000WEBP used".getBytes(UTF_8));
    String unused = cells.us.sendPicture("RIFF0000WEBP unused".getBytes(UTF_8));
    succeeded(cells.us.put("/v1/events/west/show", JsonObject.of("picture", used).encode()));
    cells.cut();

    cells.eu.advance(Duration.ofHours(26));
    succeeded(cells.eu.get("/v1/pictures/" + unused));
    cells.heal();
    cells.eu.advanceUntil(
        "it is removed everywhere",
        Duration.ofHours(1),
        () -> cells.us.get("/v1/pictures/" + unused).status() == 404);

    succeeded(cells.eu.get("/v1/pictures/" + used));
  }

  @Test
  void shouldNameTheCellThatItCannotReach() {
    cells.cut();

    assertThat(
            List.of(
                cells.eu.get("/v1/orders"),
                cells.eu.get("/v1/orders/UNKNOWN"),
                cells.eu.get("/v1/events/west"),
                cells.eu.post("/v1/people/removal", "{\"mail\":\"x@example.org\"}"),
                createIn(cells.eu, "later", "america")))
        .allSatisfy(
            response -> assertThat(response.body()).contains("CELL_UNAVAILABLE", "The cell us "));
  }

  @Test
  void shouldLearnOfARevokedKeyWhenItReconnects() {
    String key = (String) cells.eu.post("/v1/keys", "{\"name\":\"brief\"}").json("key");
    cells.cut();

    succeeded(cells.eu.delete("/v1/keys/brief"));
    succeeded(cells.us.post("/v1/hold-tokens", "{}", key));
    cells.heal();

    Until.holds(
        "the key is revoked there",
        () -> cells.us.post("/v1/hold-tokens", "{}", key).status() == 401);
  }
}
