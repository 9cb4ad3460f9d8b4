package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The example's shop keeps its database in step with three nodes, whatever fails. With {@code
 * -Dseatkeeper.shopDownSeconds=600} it is away for longer.
 */
@Tag("long")
@Timeout(1800)
class ExpressShopTest {
  private static final Duration DOWN =
      Duration.ofSeconds(Long.getLong("seatkeeper.shopDownSeconds", 5));
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String MAP = "document.getElementById('map')";

  private final int port = FreePort.any();
  private final int providerPort = FreePort.any();

  @TempDir private Path folder;
  private NpmProject project;
  private RunningCluster cluster;

  @BeforeEach
  void start() throws Exception {
    NpmProject.bring(folder, "openapi.json");
    NpmProject.install(folder, "clients/typescript").run("npm pack");
    project = NpmProject.install(folder, "examples/express-shop");
    project.run("npm run check");
    cluster = RunningCluster.stable(folder, "webhooks:\n  own-network: [127.0.0.1]\n");
  }

  @Test
  void shouldHaveEveryOrderOnceWhileNodesDieAndTheShopIsDown() throws Exception {
    try (RunningCluster _ = cluster;
        Chromium chromium = new Chromium();
        Program provider = project.start("node pretended-provider.js", "PORT=" + providerPort);
        Buyers reader = new Buyers(cluster.secretKey())) {
      putOnSale();
      provider.awaitOutput("the provider is open", said -> said.contains("is open"));
      Browser browser = chromium.launch();
      List<String> sold = new ArrayList<>();

      try (Program _ = openShop()) {
        buyAfterASecondThought(browser);
        sold.addAll(sellAtTheCounter(browser, cluster.leader(), 2));
        sold.addAll(sellWithoutTheLeader(browser));
      }
      long back = System.nanoTime() + DOWN.toNanos();
      do {
        sold.addAll(sellWithoutTheLeader(browser));
      } while (System.nanoTime() < back);
      try (Program _ = openShop()) {
        sold.addAll(sellWithoutTheLeader(browser));

        Map<String, String> orders = ordersOfTheNodes(reader);
        Until.holds("the shop has " + orders, TIMEOUT, () -> ordersOfTheShop().equals(orders));
        assertThat(orders).hasSize(sold.size() + 2).containsKeys(sold.toArray(String[]::new));
        assertThat(orders.values()).filteredOn(state -> !state.equals("captured")).hasSize(1);
        System.out.println(orders.size() + " orders, " + sold.size() + " of them at the counter");
      }
    }
  }

  private void putOnSale() throws Exception {
    try (EventSetup setup = new EventSetup(cluster.urls(), cluster.secretKey())) {
      setup.importDrawing("gala", SmallHall.withFloorFor(2000));
      setup.createEvent("gala", "gala", "Gala");
      setup.setPrices("gala");
      setup.awaitEverywhere("gala");
    }
  }

  private Program openShop() throws IOException {
    Program shop =
        project.start(
            "node server.js",
            "PORT=" + port,
            "PROVIDER=http://127.0.0.1:" + providerPort,
            "SECRET=" + cluster.secretKey(),
            "PUBLIC=" + cluster.publicKey(),
            "NODES=" + String.join(",", cluster.urls().stream().map(URI::toString).toList()));
    shop.awaitOutput("the shop is open", said -> said.contains("is open"));
    return shop;
  }

  /** Goes to the provider with one seat, comes back for another, and pays for both. */
  private void buyAfterASecondThought(Browser browser) {
    try (PageVisitor buyer = new PageVisitor(browser, Look.PHONE)) {
      buyer.page().navigate("http://127.0.0.1:" + port);
      choose(buyer, "S-B-4", "adult");
      buyer.click("#buy");
      buyer.click("#back");
      buyer.page().waitForFunction("() => " + MAP + "?.held");
      choose(buyer, "S-B-5", "young");
      buyer.picture("express-shop");
      buyer.click("#buy");
      buyer.click("#pay");
      buyer.awaitText("seat 5");
      buyer.assertContent();
    }
    Until.holds("the shop is told", TIMEOUT, () -> ordersOfTheShop().containsValue("captured"));
  }

  private static void choose(PageVisitor buyer, String label, String type) {
    buyer.page().waitForFunction("() => " + MAP + "?.ready && " + MAP + ".shop.prices");
    buyer.page().evaluate("label => " + MAP + ".pick(" + MAP + ".chart.indexOf(label))", label);
    buyer.click("dialog button[value=" + type + "]");
    buyer.page().waitForFunction("() => " + MAP + ".selection.length === 1");
  }

  private List<String> sellWithoutTheLeader(Browser browser) throws Exception {
    String killed = cluster.leader();
    cluster.kill(killed);
    List<String> sold = sellAtTheCounter(browser, cluster.leaderAmong(cluster.others(killed)), 3);
    cluster.startAgain(killed);
    return sold;
  }

  private List<String> sellAtTheCounter(Browser browser, String node, int orders)
      throws IOException {
    List<String> sold = new ArrayList<>();
    try (BoxOfficeClerk clerk =
        new BoxOfficeClerk(
            browser, Look.LIGHT, cluster.url(node).toString(), cluster.secretKey())) {
      clerk.logIn().go("event/gala/till");
      clerk.fill("#till-name", "Till " + System.nanoTime());
      clerk.click("#open-till");
      while (sold.size() < orders) {
        clerk.click("#best");
        clerk.click("#to-pay");
        clerk.click("#terminal");
        sold.add("gala/" + clerk.find("#sold code").textContent());
        clerk.page().reload();
      }
    }
    return sold;
  }

  private Map<String, String> ordersOfTheNodes(Buyers reader) {
    Map<String, String> states = new TreeMap<>();
    for (String after = ""; after != null; ) {
      String path = "/v1/events/gala/orders?limit=100&consistency=linearizable";
      JsonObject page =
          reader.get(cluster.url("n1"), path + (after.isEmpty() ? "" : "&after=" + after)).json();
      for (Object each : page.getJsonArray("items")) {
        JsonObject order = (JsonObject) each;
        states.put("gala/" + order.getString("order"), order.getString("state"));
      }
      after = page.getString("next");
    }
    return states;
  }

  private Map<String, String> ordersOfTheShop() {
    Path database = project.folder().resolve("orders.json");
    Map<String, String> states = new TreeMap<>();
    try {
      new JsonObject(Files.exists(database) ? Files.readString(database) : "{}")
          .forEach(
              row -> states.put(row.getKey(), ((JsonObject) row.getValue()).getString("state")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return states;
  }
}
