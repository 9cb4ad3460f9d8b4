package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packed npm package in the examples' Vite project: with React, with Vue and with neither. */
@Tag("slow")
class MapPackageTest {
  private static final String MAP = "document.getElementById('map')";
  private static final int PORT = FreePort.any();

  @TempDir private static Path folder;
  @Started private static Browser browser;
  private static RunningServer server;
  private static Program vite;
  private static int shows;

  private SmallShow show;
  @AutoClose private PageVisitor visitor;

  @BeforeAll
  static void start() throws Exception {
    NpmProject.bring(folder, "seatkeeper-map.tgz");
    NpmProject project = NpmProject.install(folder, "examples/map");
    // Checks the types, too.
    project.run("npm run build");
    // Only while it is developed does React mount everything twice, and warn.
    vite = project.start("npm run dev -- --host 127.0.0.1 --port " + PORT, "NO_COLOR=1");
    server = new RunningServer(folder.resolve("house"), Mode.TEST);
    vite.awaitOutput("Vite is ready", said -> said.contains(":" + PORT));
  }

  @AfterAll
  static void stop() {
    if (vite != null) {
      vite.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void come() {
    show = new SmallShow(server, "show" + ++shows);
    show.putOnSale();
    show.setPrices(4500);
    visitor = new PageVisitor(browser, shows % 2 == 0 ? Look.PHONE : Look.LIGHT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"react", "vue", "index"})
  void shouldHoldSeatsWithTheTicketTypesThatAreLeft(String page) {
    open(page);
    pick("S-B-4");
    visitor.click("dialog button[value=child]");
    visitor.awaitText("Chosen: 1.");
    pick("S-B-5");
    assertThat(visitor.find("dialog button[value=child]").isDisabled()).isTrue();
    Accessibility.assertAccessible(visitor.page(), "the question for a ticket type");
    visitor.picture("map-package-" + page);
    visitor.click("dialog button[value=adult]");
    visitor.awaitText("Chosen: 2.");
    visitor.click("#hold");
    visitor.awaitText("Held: 2.");

    assertThat(ask("map.held.items.map(({ ticketType }) => ticketType)"))
        .isEqualTo(List.of("child", "adult"));
    assertThat(show.status("S-B-5")).isEqualTo("held");
    Accessibility.assertAccessible(visitor.page(), "the map with " + page);
    visitor.assertContent();
  }

  @Test
  void shouldBeLiveAgainWhenReactMountsItAgain() {
    open("react");
    visitor.click("#show");
    visitor.awaitGone("seatkeeper-map");
    // Playwright updates its list of workers only during one of its own waits.
    visitor.page().waitForCondition(() -> visitor.page().workers().isEmpty());
    server.post(show.path("/bookings"), "{'objects':['S-A-1']}");
    visitor.click("#show");
    await("map?.ready");
    server.post(show.path("/bookings"), "{'objects':['S-A-2']}");

    await("['S-A-1', 'S-A-2'].every((label) => map.locate(label).status === 'booked')");
    await("document.querySelector('seatkeeper-list').map === map");
    visitor.assertContent();
  }

  @Test
  void shouldRequestOnlyItsOwnEventWhenReactMountsItAgain() {
    open("react");
    visitor.click("#show");
    visitor.awaitGone("seatkeeper-map");
    ask(
        "{ const real = fetch; window.fetched = []; window.fetch = (address, options) => {"
            + " fetched.push(String(address)); return real(address, options); }; }");

    visitor.click("#show");
    await("map?.ready");

    assertThat(ask("fetched.filter((address) => address.includes('/v1/events/'))"))
        .asInstanceOf(InstanceOfAssertFactories.list(String.class))
        .isNotEmpty()
        .allMatch(address -> address.startsWith(server.url(show.path(""))));
  }

  @Test
  void shouldBeginWithTheSeatsAndTheTokenOfThePage() {
    String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
    open("index");
    // The page asks for the hold while the map is still looking the token up.
    ask(
        "{ const real = fetch; const held = new Promise((go) => (window.resume = go)); window.fetch"
            + " = (url, options) => String(url).includes('/hold-tokens/') ? held.then(() =>"
            + " real(url, options)) : real(url, options); }");
    ask(
        "{ const next = Object.assign(document.createElement('seatkeeper-map'), { id: 'map', node:"
            + " map.node, event: map.event, publicKey: map.publicKey, selectable: true, holdToken:"
            + " '%s', startSelection: ['S-A-3', 'S-A-4'] }); map.replaceWith(next); }"
                .formatted(token));
    await("map.selection?.length === 2");
    ask("Promise.all([map.hold(), window.resume()]).then(() => null)");

    server.post(
        show.path("/bookings"), "{'holdToken':'" + token + "','objects':['S-A-3','S-A-4']}");
    assertThat(show.status("S-A-4")).isEqualTo("booked");
  }

  @Test
  void shouldNotifyWhenTheHoldHasEnded() {
    open("index");
    String token =
        new JsonObject(server.post("/v1/hold-tokens", "{'holdMillis':5000}"))
            .getString("holdToken");
    ask("map.addEventListener('expired', ({ detail }) => (window.ended = detail.objects))");
    ask("map.holdToken = '" + token + "'");
    await("map.ready");
    ask("{ map.select('S-A-3'); return map.hold(); }");

    await("window.ended?.[0].label === 'S-A-3' && !map.held");
  }

  @Test
  void shouldLetThePagePreventAChoiceInTheList() {
    open("index");
    ask(
        "{ map.askTicketType = false; map.addEventListener('pick', (event) => event.detail.label"
            + " === 'S-A-1' && event.preventDefault()); }");
    Locator items = visitor.find("seatkeeper-list [role=treeitem]");
    items.filter(new Locator.FilterOptions().setHasText("Section S")).first().click();
    items.filter(new Locator.FilterOptions().setHasText("Row A")).first().click();
    items.filter(new Locator.FilterOptions().setHasText("Seat 1")).first().click();
    items.filter(new Locator.FilterOptions().setHasText("Seat 2")).first().click();

    visitor.awaitText("Chosen: 1.");
    assertThat(ask("map.selection.map(({ label }) => label)")).isEqualTo(List.of("S-A-2"));
  }

  @Test
  void shouldRunWhereThePageAllowsOnlyBlobsAsWorkers() {
    if (server.get("/page/map-worker.js").contains("from './")) {
      throw RequiredProgram.npm().missing("the pages are not bundled: run mvn verify");
    }
    allowWorkers("blob:");
    open("index");
    server.post(show.path("/bookings"), "{'objects':['S-A-2']}");

    await("map.locate('S-A-2').status === 'booked'");
  }

  @Test
  void shouldReportThatItFailedWhereThePageForbidsItsWorker() {
    allowWorkers("'none'");
    visitor.page().navigate(url("index"));

    await("window.failed && document.querySelector('#said').textContent");
  }

  private void allowWorkers(String sources) {
    visitor
        .page()
        .addInitScript(
            """
            addEventListener('failed', () => (window.failed = true), true);
            addEventListener('DOMContentLoaded', () => document.head.append(Object.assign(
              document.createElement('meta'),
              { httpEquiv: 'Content-Security-Policy', content: "worker-src %s" })));
            """
                .formatted(sources));
  }

  private String url(String page) {
    return "http://127.0.0.1:%d/%s.html?node=%s&event=%s&key=%s"
        .formatted(PORT, page, server.url(""), show.key(), server.publicKey());
  }

  private void open(String page) {
    visitor.page().navigate(url(page));
    await("map?.ready && map.shop.prices");
  }

  private void pick(String label) {
    ask("map.pick(map.chart.indexOf('" + label + "'))");
  }

  private Object ask(String function) {
    return visitor.page().evaluate("() => ((map) => " + function + ")(" + MAP + ")");
  }

  private void await(String condition) {
    visitor.page().waitForFunction("() => ((map) => " + condition + ")(" + MAP + ")");
  }
}
