package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.systemtests.lab.Alertmanager;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The operator's page on a cluster of three behind HAProxy, with a real Alertmanager. With {@code
 * -Dseatkeeper.pictures=../../docs/images} its states are written there as pictures.
 */
@Isolated
@Timeout(240)
class ClusterPageTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final double TIMEOUT_MILLIS = 60_000;
  private static final GeneratedVenue VENUE = new GeneratedVenue(1, 600, 0, 0, 0);
  private static final int ENOUGH = 60;

  /** What HAProxy may answer until it knows that a node is back or gone. */
  private static final int[] NOT_NOW = {502, 503, 504};

  private static final String PAGE = "/admin/cluster";

  @TempDir private static Path folder;
  private static Alertmanager alertmanager;
  private static RunningCluster cluster;
  private static Haproxy haproxy;
  @Started private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    RequiredProgram.haproxy().path();
    alertmanager = Alertmanager.start(folder);
    String settings = "monitoring:\n  alertmanager: " + alertmanager.address() + "\n";
    cluster = RunningCluster.start(folder, settings, RunningCluster.threePlaces());
    haproxy = Haproxy.start(folder.resolve("haproxy.log"), cluster.urls(), Map.of());
    haproxy.awaitNodes();
    Until.holds("Alertmanager is ready", TIMEOUT, alertmanager::isReady);
  }

  @AfterAll
  static void stop() {
    if (haproxy != null) {
      haproxy.close();
    }
    if (cluster != null) {
      cluster.close();
    }
    if (alertmanager != null) {
      alertmanager.close();
    }
  }

  private static BoxOfficeClerk operator(Look look, String base) throws Exception {
    BoxOfficeClerk operator = new BoxOfficeClerk(browser, look, base, cluster.secretKey());
    operator.logIn(PAGE);
    operator.find("#shard-main").waitFor();
    return operator;
  }

  private static String front() {
    return "http://127.0.0.1:" + haproxy.port();
  }

  private static void awaitNode(BoxOfficeClerk operator, String node, String state) {
    awaitText(operator.find("#node-" + node + " .pill").first(), state);
  }

  private static void awaitLeader(BoxOfficeClerk operator, String node) {
    awaitText(operator.find("#shard-main .pill").first(), "Led by " + node);
  }

  private static void awaitText(Locator found, String text) {
    found.filter(new Locator.FilterOptions().setHasText(text)).waitFor(patiently());
  }

  private static Locator.WaitForOptions patiently() {
    return new Locator.WaitForOptions().setTimeout(TIMEOUT_MILLIS);
  }

  private static String leaderShown(BoxOfficeClerk operator) {
    Locator led = operator.find("#shard-main .pill").first();
    awaitText(led, "Led by");
    return led.innerText().replaceAll("(?s).*Led by ", "").strip();
  }

  @Test
  void shouldShowALostNodeTheNewLeaderAndTheNodesReturn() throws Exception {
    String killed = cluster.leader();
    try (BoxOfficeClerk operator = operator(Look.DARK, front());
        BoxOfficeClerk atTheNode = operator(Look.LIGHT, cluster.url(killed).toString())) {
      for (String name : cluster.names()) {
        awaitNode(operator, name, "Ready");
      }
      awaitLeader(operator, killed);

      cluster.kill(killed);
      awaitNode(operator, killed, "Down");
      String next = cluster.leaderAmong(cluster.others(killed));
      awaitLeader(operator, next);
      awaitText(operator.find("#checks"), killed + " has not responded for");
      awaitText(operator.find("box-office .told"), killed + " is down");
      operator.checkLayout("office-cluster-gone");
      awaitText(atTheNode.find("#stale"), killed + ", which was serving this page");
      assertThat(atTheNode.find("#drain-" + next).isDisabled()).isTrue();
      atTheNode.checkLayout("office-cluster-unheard");

      cluster.startAgain(killed);
      awaitNode(operator, killed, "Ready");
      atTheNode.find("#stale").waitFor(patiently().setState(WaitForSelectorState.DETACHED));
      awaitNode(atTheNode, killed, "Ready");
    }
  }

  @Test
  void shouldHandALeadershipOverByAClick() throws Exception {
    try (BoxOfficeClerk operator = operator(Look.DARK, front())) {
      String from = leaderShown(operator);
      String to = cluster.others(from).getFirst();

      List<String> outcomes = new ArrayList<>();
      Until.holds(
          "the leadership is handed over",
          TIMEOUT,
          () -> {
            operator.click("#lead-main-" + to);
            awaitText(operator.find("#wish-title"), "Make " + to + " leader of main?");
            operator.click("#go");
            operator.find("#outcome").waitFor(patiently());
            outcomes.add(operator.find("#outcome span").innerText());
            return !outcomes.getLast().startsWith("Failed.");
          });

      assertThat(outcomes.getLast()).as("%s", outcomes).isEqualTo(to + " now leads main.");
      awaitLeader(operator, to);
      assertThat(cluster.leader()).isEqualTo(to);
      operator.assertContent(NOT_NOW);
    }
  }

  @Test
  void shouldDrainANodeByKeyboardAndEndThat() throws Exception {
    String node = cluster.leader();
    try (BoxOfficeClerk operator = operator(Look.DARK, cluster.url(node).toString())) {
      operator.find("#drain-" + node).focus();
      operator.page().keyboard().press("Enter");
      awaitText(operator.find("#wish"), "It will hand over main");
      operator.checkLayout("office-cluster-drain");
      operator.page().keyboard().press("Shift+Tab");
      operator.page().keyboard().press("Enter");

      awaitText(operator.find("#outcome"), "It is safe to stop");
      awaitNode(operator, node, "Draining");
      awaitText(operator.find("#own-drains"), "is serving this page and is draining");
      assertThat(cluster.isReady(node)).isFalse();
      assertThat(cluster.leader()).isNotEqualTo(node);

      operator.page().keyboard().press("Enter");
      awaitText(operator.find("#wish-title"), "Return " + node + " to service?");
      operator.page().keyboard().press("Shift+Tab");
      operator.page().keyboard().press("Enter");
      awaitNode(operator, node, "Ready");
      Until.holds(node + " is ready again", TIMEOUT, () -> cluster.isReady(node));
      operator.assertContent();
    }
  }

  @Test
  void shouldKeepTheFocusWhileThePageReceivesNothing() throws Exception {
    try (BoxOfficeClerk operator = operator(Look.DARK, cluster.url("n1").toString())) {
      awaitNode(operator, "n1", "Ready");
      operator.find("#drain-n1").focus();

      operator.page().route("**/v1/cluster", route -> route.abort());
      operator.find("#stale").waitFor(patiently());
      operator.page().keyboard().press("Enter");
      assertThat(operator.find("#wish-title").count()).isZero();
      operator.page().unroute("**/v1/cluster");
      operator.find("#stale").waitFor(patiently().setState(WaitForSelectorState.DETACHED));

      operator.page().keyboard().press("Enter");
      awaitText(operator.find("#wish-title"), "Drain n1?");
    }
  }

  @Test
  void shouldShowFiringAlertsFromAlertmanager() throws Exception {
    try (BoxOfficeClerk operator = operator(Look.DARK, front())) {
      awaitText(operator.find("#firing"), "No active alerts.");

      alertmanager.fire(
          """
          [{"labels":{"alertname":"SeatkeeperNoLeader","severity":"critical","shard":"main"},
            "annotations":{"summary":"Nobody leads main.",
             "runbook_url":"https://runbooks.example/no-leader"},
            "startsAt":"%s"}]
          """
              .formatted(Instant.now().minusSeconds(125)));

      Locator alert = operator.find("[data-alert=SeatkeeperNoLeader]");
      awaitText(alert, "Nobody leads main.");
      assertThat(alert.innerText())
          .contains("Critical", "shard=main")
          .containsPattern(Pattern.compile("for 2 min"));
      assertThat(alert.locator("a").getAttribute("href"))
          .isEqualTo("https://runbooks.example/no-leader");
      operator.find("office-plot .uplot").first().waitFor();
      awaitText(operator.find("cluster-view .pill").first(), "Action required");
      operator.checkLayout("office-cluster");
      operator.assertContent(NOT_NOW);
    }
  }

  @Test
  void shouldPlotBuyerActivity() throws Exception {
    cluster.putOnSale("night", VENUE);
    List<String> seats =
        IntStream.rangeClosed(1, VENUE.seats()).mapToObj(seat -> "R1-" + seat).toList();
    try (ClusterClient client =
            new ClusterClient(cluster.urls(), cluster.secretKey(), Duration.ofSeconds(10));
        SteadyBuyers buyers = SteadyBuyers.start(client, "night", seats);
        BoxOfficeClerk operator = operator(Look.DARK, front())) {
      operator.find("cluster-plots").getByText("1 minute").click();

      buyers.awaitMore(ENOUGH, TIMEOUT);

      operator
          .find("cluster-plots [role=img][aria-label^='Commands'][aria-label*=committed]")
          .waitFor();
      operator
          .page()
          .waitForFunction(
              "() => { const plots = document.querySelector('box-office').shadowRoot"
                  + ".querySelector('cluster-view').shadowRoot.querySelector('cluster-plots');"
                  + " return [...plots.seconds.values()].filter(({ holds, median, slow }) =>"
                  + " holds > 0 && median > 0 && slow >= median).length >= 3; }");
      operator.find("cluster-plots .plots").scrollIntoViewIfNeeded();
      operator.checkLayout("office-cluster-shards");
      operator.assertContent(NOT_NOW);
    }
  }

  @Test
  void shouldFitAPhoneAndTheLightTheme() throws Exception {
    for (Look look : List.of(Look.PHONE, Look.LIGHT)) {
      try (BoxOfficeClerk operator = operator(look, front())) {
        operator.find("office-plot .uplot").first().waitFor();
        operator.checkLayout(
            look.equals(Look.PHONE) ? "office-cluster-phone" : "office-cluster-light");
        operator.assertContent(NOT_NOW);
      }
    }
  }
}
