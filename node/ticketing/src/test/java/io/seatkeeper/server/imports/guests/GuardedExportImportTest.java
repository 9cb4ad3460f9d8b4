package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CSV exports import again without their formula guards. */
class GuardedExportImportTest {
  private static final String LIST = "/code-lists/members";
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @Started private static TestServer server;

  private static TestShop newShop() {
    return TestShop.open(server, "guarded-" + EVENTS.incrementAndGet());
  }

  private static TestShop withGuests(String csv) {
    TestShop shop = newShop();
    succeeded(BroughtLists.send(shop, "POST", "/guest-imports", csv.getBytes(UTF_8)));
    return shop;
  }

  private static TestShop withCodes(String csv) {
    TestShop shop = newShop();
    succeeded(
        server.put(
            shop.path(LIST), "{\"name\":\"Members\",\"codes\":0,\"terms\":{\"percent\":10}}"));
    succeeded(BroughtLists.send(shop, "PUT", LIST + "/codes", csv.getBytes(UTF_8)));
    return shop;
  }

  private static String export(TestShop shop, String path) {
    return succeeded(server.get(shop.path(path))).body();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/orders.csv", "/attendees.csv"})
  void shouldKeepAGuestsNameAndAddress(String path) {
    TestShop first = withGuests("Name,Email,Seat\n@choir;=Ada,+ada@example.org,A1\n");

    TestShop second = withGuests(export(first, path));

    assertThat(server.get(second.path("/orders/" + second.orderOf("Stalls-A-1") + "/buyer")).json())
        .containsEntry("name", "@choir;=Ada")
        .containsEntry("mail", "+ada@example.org");
  }

  @Test
  void shouldKeepACodeAndItsHolder() {
    TestShop first = withCodes("Code,Name,Uses\n-M1001,@choir;=Ada,2\n");

    TestShop second = withCodes(export(first, LIST + "/codes.csv"));

    assertThat(export(second, LIST + "/codes.csv")).contains("\n'-M1001,", ",'@choir;'=Ada,2,");
  }
}
