package io.seatkeeper.server.events.rescheduling;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A node with a mail server for each class of tests, and the steps that they share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReschedulingFixture {
  static final String TIMES =
      "'doorsAt':'2099-03-05T18:00:00Z','endsAt':'2099-03-05T22:00:00Z',"
          + "'saleEndsAt':'2099-03-05T17:00:00Z','timeZone':'Europe/Zurich'";
  static final String MARCH = "'startsAt':'2099-03-05T19:00:00Z'";

  /** The same local time as in March, with summer time in between. */
  static final String JULY = "'startsAt':'2099-07-05T18:00:00Z'";

  @AutoClose TestServer server;
  @AutoClose TestMailServer smtp;

  @BeforeAll
  void start(@TempDir Path directory) {
    smtp = TestMailServer.open();
    server =
        TestServer.start(
            TestServer.adjustableConfig(directory).withMail(smtp.settings("https://t.example")));
  }

  Response put(TestShop shop, String path, String... fields) {
    return server.put(shop.path(path), ("{" + String.join(",", fields) + "}").replace('\'', '"'));
  }

  JsonObject describe(TestShop shop, String... fields) {
    return new JsonObject(succeeded(put(shop, "/show", fields)).body()).getJsonObject("show");
  }

  Instant inDays(int days) {
    return server.time().instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(days));
  }

  String startsAt(Instant time) {
    return "'startsAt':'" + time + "'";
  }

  void await(String what, BooleanSupplier condition) {
    server.advanceUntil(what, Duration.ofSeconds(1), condition);
  }

  boolean hasFollowUp(TestShop shop, String containing) {
    String name = PendingFollowUp.KIND.prefix() + shop.event();
    return server
        .shard()
        .read(view ->
            Stream.ofNullable(view.document(view.workspaces().getFirst().workspace(), name))
                .anyMatch(document ->
                    new String(document.bytes().toArray(), UTF_8).contains(containing)));
  }

  void awaitFollowUp(TestShop shop) {
    await("nothing is left to do", () -> !hasFollowUp(shop, ""));
  }

  /** For a change after which the baseline is kept. */
  void awaitWork(TestShop shop) {
    await("only the baseline is left", () -> !hasFollowUp(shop, "\"previousBaseline\":{"));
  }

  void awaitSale(TestShop shop, String state) {
    await("the sale is " + state, () -> state.equals(server.get(shop.path("/sale")).json("state")));
  }

  List<String> updatesTo(String address) {
    return smtp.emailsTo(address).stream()
        .filter(email -> email.subject().startsWith("Event update"))
        .map(email -> email.text("text/plain"))
        .toList();
  }

  void setTier(TestShop shop, String times) {
    String tier = "\"Child\",\"tier\":{" + times.replace('\'', '"') + "}";
    succeeded(server.put(shop.path("/prices"), TestShop.PRICES.replace("\"Child\"", tier)));
  }

  Opened reserve(TestShop shop, int startsInDays) {
    describe(shop, startsAt(inDays(startsInDays)));
    succeeded(put(shop, "/payment-ways", "'counter':{'hoursBefore':2}"));
    return reserve(shop);
  }

  Opened reserve(TestShop shop) {
    Opened order = shop.order("Stalls-A-1");
    String choice =
        JsonObject.of(
                "key",
                order.key(),
                "way",
                "counter",
                "buyer",
                JsonObject.of("mail", "r@example.org"))
            .encode();
    succeeded(
        server.post(
            shop.path("/orders/" + order.order() + "/payment"), choice, server.publicKey()));
    return order;
  }

  Instant deadline(TestShop shop, Opened order) {
    return Instant.parse(
        new JsonObject(shop.getAsShop(order).body()).getJsonObject("awaited").getString("until"));
  }

  /** Replaces the follow-up with one in the form that had no baseline. */
  void storeOldFollowUp(TestShop shop, String start, JsonObject fields) {
    JsonObject document =
        JsonObject.of(
                "facts",
                List.of(start, "", "", "", ""),
                "tiers",
                List.of(),
                "notifiesBuyers",
                false)
            .mergeIn(fields);
    StoreDocument store =
        new StoreDocument(
            server.shard().read(view -> view.workspaces().getFirst().workspace()),
            PendingFollowUp.KIND.prefix() + shop.event(),
            DocumentCommand.ANY_REVISION,
            Bytes.copyOf(document.encode().getBytes(UTF_8)));
    var _ = server.shard().submit(Request.unkeyed(store));
    await("it is stored", () -> hasFollowUp(shop, document.encode()));
  }

  String until(Instant time) {
    return "\"until\":\"" + time + "\"";
  }
}
