package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shop's page, the example as it is, with the map of a node on another origin. */
@Tag("slow")
class MapEmbedTest {
  private static final Path EXAMPLE = Repository.path("examples/embed.html");
  private static final String MAP = "document.getElementById('map')";

  @TempDir private static Path folder;
  @Started private static Browser browser;
  private static HttpServer shop;
  private static HttpServer stranger;
  private static RunningServer node;

  @BeforeAll
  static void start() throws IOException {
    shop = serve();
    stranger = serve();
    node =
        new RunningServer(
            folder.resolve("house"), Mode.TEST, AllowedOrigins.of(List.of(origin(shop))));
    node.putOnSale("show", "A small show", SmallHall.drawing(), "'purchaseLimit':20");
  }

  @AfterAll
  static void stop() {
    if (shop != null) {
      shop.stop(0);
      stranger.stop(0);
    }
    if (node != null) {
      node.close();
    }
  }

  private static HttpServer serve() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String page = Files.readString(EXAMPLE);
    serve(server, "/embed.html", page);
    serve(
        server,
        "/italian.html",
        page.replace("<div class=\"choice\">", "<div class=\"choice\" lang=\"it-IT\">"));
    server.createContext(
        "/favicon.ico",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static void serve(HttpServer server, String path, String page) {
    byte[] bytes = page.getBytes(UTF_8);
    server.createContext(
        path,
        exchange -> {
          exchange.getResponseHeaders().set("content-type", "text/html; charset=utf-8");
          exchange.sendResponseHeaders(200, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
  }

  private static String origin(HttpServer server) {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static String url(HttpServer server) {
    return origin(server)
        + "/embed.html?node="
        + node.url("")
        + "&event=show&key="
        + node.publicKey();
  }

  @Test
  void shouldSellOnTheShopsPage() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.LIGHT)) {
      Page page = visitor.page();
      page.navigate(url(shop));
      page.waitForFunction("() => " + MAP + ".ready === true");
      visitor.awaitText("Small hall is on sale.");

      Map<?, ?> seat = (Map<?, ?>) page.evaluate("() => " + MAP + ".locate('S-B-4')");
      page.mouse().click(number(seat.get("x")), number(seat.get("y")));
      visitor.awaitText("Chosen: S-B-4 (Stalls)");
      Accessibility.assertAccessible(page, "the map on a shop's page");
      visitor.picture("map-embedded");

      node.post("/v1/events/show/bookings", "{'objects':['S-B-4']}");
      visitor.awaitText("Section S, row B, seat 4 has just gone to someone else.");
      visitor.click("#instead");
      visitor.awaitText("Chosen: S-B-");
      visitor.click("#hold");
      visitor.awaitText("Held for you: S-B-");
      visitor.awaitText("Hold token for your server");
      visitor.assertContent();
    }
  }

  @Test
  void shouldSpeakTheLanguageOfThePageAroundIt() {
    try (PageVisitor visitor = PageVisitor.reading("de-DE", browser, Look.LIGHT)) {
      Page page = visitor.page();
      page.navigate(url(shop).replace("/embed.html", "/italian.html"));
      page.getByLabel("Piantina dei posti.").waitFor();
      page.getByText("Solo posti liberi").waitFor();
      page.waitForFunction("() => " + MAP + ".ready === true");
      page.evaluate(
          "() => "
              + MAP
              + ".addEventListener('pick', ({ detail }) => (window.picked = detail.status))");
      page.evaluate("() => " + MAP + ".pick(" + MAP + ".chart.indexOf('S-C-2'))");

      assertThat(page.evaluate("() => window.picked")).as("words for programs").isEqualTo("free");
      page.navigate(url(shop));
      page.getByLabel("Seat map.").waitFor();
    }
  }

  @Test
  void shouldSendEventsToTheShopsPage() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.LIGHT)) {
      Page page = visitor.page();
      page.navigate(url(shop));
      page.waitForFunction("() => " + MAP + ".ready === true");
      page.evaluate(
          "() => { window.told = []; for (const name of ['selection', 'pick', 'age']) "
              + MAP
              + ".addEventListener(name, ({ detail }) => window.told.push({ name, detail })); }");

      page.evaluate("() => " + MAP + ".select('S-C-1', 'nowhere')");
      page.waitForFunction("() => window.told.some(({ name }) => name === 'age')");
      // The map may still be telling that nothing was chosen at first.
      String chosen =
          "() => window.told.find(({ name, detail }) => name === 'selection'"
              + " && detail.selection.length > 0)?.detail.selection";
      page.waitForFunction(chosen);

      assertThat(page.evaluate(chosen))
          .isEqualTo(
              List.of(
                  Map.ofEntries(
                      entry("label", "S-C-1"),
                      entry("kind", "seat"),
                      entry("section", "S"),
                      entry("row", "C"),
                      entry("seat", "1"),
                      entry("category", "stalls"),
                      entry("categoryLabel", "Stalls"),
                      entry("accessible", false),
                      entry("companion", false),
                      entry("restrictedView", false),
                      entry("quantity", 1))));
      page.evaluate("() => " + MAP + ".clear()");
      assertThat(page.evaluate("() => " + MAP + ".selection.length")).isEqualTo(0);
    }
  }

  @Test
  void shouldEndAHoldQuietlyWhenTheShopsServerHasBookedIt() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.LIGHT)) {
      Page page = visitor.page();
      page.navigate(url(shop));
      page.waitForFunction("() => " + MAP + ".ready === true");
      page.evaluate("() => " + MAP + ".select('S-A-1', 'S-A-2')");
      Object token = page.evaluate("async () => (await " + MAP + ".hold()).holdToken");
      page.evaluate(
          "() => { window.said = []; "
              + MAP
              + ".addEventListener('say', ({ detail }) => window.said.push(detail.text)); }");

      node.post(
          "/v1/events/show/bookings", "{'holdToken':'" + token + "','objects':['S-A-1','S-A-2']}");

      page.waitForFunction("() => " + MAP + ".held === null");
      assertThat(page.evaluate("() => window.said")).isEqualTo(List.of());
      visitor.assertContent();
    }
  }

  @Test
  void shouldNotifyTheShopsPageOfTheSaleState() {
    node.createEvent("paused", "show", "Paused", "");
    try (PageVisitor visitor = new PageVisitor(browser, Look.LIGHT)) {
      Page page = visitor.page();
      page.navigate(url(shop).replace("event=show", "event=paused"));
      page.waitForFunction("() => " + MAP + ".sale?.state === 'on-sale'");
      page.evaluate(
          "() => { window.told = []; "
              + MAP
              + ".addEventListener('sale', ({ detail }) => window.told.push(detail.state)); }");

      node.put("/v1/events/paused/sale/state", "{'state':'paused'}");
      page.waitForFunction("() => window.told.length > 0");

      assertThat(page.evaluate("() => window.told")).isEqualTo(List.of("paused"));
      assertThat(page.evaluate("() => " + MAP + ".sale.opened")).isEqualTo(true);
    }
  }

  @Test
  void shouldNotLoadOnAPageThatIsNotAllowedTo() {
    try (PageVisitor visitor = new PageVisitor(browser, Look.LIGHT)) {
      Page page = visitor.page();
      page.navigate(url(stranger));

      page.waitForCondition(() -> !visitor.consoleErrors().isEmpty());
      assertThat(visitor.consoleErrors()).anyMatch(text -> text.contains("CORS"));
      assertThat(page.evaluate("() => customElements.get('seatkeeper-map') === undefined"))
          .isEqualTo(true);
    }
  }

  private static double number(@Nullable Object value) {
    return value instanceof Number number ? number.doubleValue() : Double.NaN;
  }
}
