package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.systemtests.RunningCluster.Place;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Twenty fans with a browser each, before three nodes behind HAProxy: the sale is postponed after
 * the draw, its leader is killed, and it is paused for longer than people may choose seats.
 */
@Isolated
@Tag("long")
@Timeout(900)
class WaitingEveningTest {

  private static final String EVENT = "/v1/events/gala";
  private static final int EARLY = 12;
  private static final int NEWCOMERS = 8;
  private static final int FIRST_IN = 5;
  private static final int INSIDE_SECONDS = 60;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path folder;

  @AutoClose private RunningCluster cluster;
  @AutoClose private Haproxy haproxy;
  @AutoClose private Chromium chromium;
  @AutoClose private ApiClient organiser;
  private Browser browser;

  @BeforeEach
  void start() throws Exception {
    cluster =
        RunningCluster.start(
            folder,
            "",
            Stream.of("n1", "n2", "n3")
                .map(name -> new Place(name, "127.0.0.1", Surroundings.NONE))
                .toList());
    haproxy = Haproxy.start(folder.resolve("haproxy.log"), cluster.urls(), Map.of());
    chromium = new Chromium();
    browser = chromium.launch();
    haproxy.awaitNodes();
    organiser =
        new ApiClient(
            cluster.url(cluster.others(cluster.leader()).getFirst()), cluster.secretKey());
    organiser.putOnSale("hall", "A small show", SmallHall.drawing(), "");
    organiser.post("/v1/events", "{'key':'gala','chart':'hall','name':'Gala','draft':true}");
  }

  private void room(long drawBeforeSeconds) {
    organiser.put(
        EVENT + "/waiting-room",
        "{'on':true,'drawBeforeMillis':%d,'insideMillis':%d}"
            .formatted(drawBeforeSeconds * 1000, INSIDE_SECONDS * 1000));
  }

  private void opensIn(long seconds) {
    organiser.put(
        EVENT + "/sale/schedule", "{'onSaleAt':'" + Instant.now().plusSeconds(seconds) + "'}");
  }

  private void turn(String state) {
    organiser.put(EVENT + "/sale/state", "{'state':'" + state + "'}");
  }

  private long figure(String name) {
    return new JsonObject(organiser.get(EVENT + "/waiting-room"))
        .getJsonObject("figures")
        .getLong(name);
  }

  private List<PageVisitor> come(int fans) {
    return Stream.generate(() -> new PageVisitor(browser, Look.PHONE))
        .limit(fans)
        .peek(fan -> fan.page().setDefaultTimeout((double) PATIENCE.toMillis()))
        .peek(fan -> fan.page().navigate("http://127.0.0.1:" + haproxy.port() + "/e/gala"))
        .toList();
  }

  private static void allRead(List<PageVisitor> fans, String... sentences) {
    fans.forEach(fan -> Stream.of(sentences).forEach(fan::awaitText));
  }

  private static int place(PageVisitor fan) {
    return Integer.parseInt(fan.find("dt:text-is('Your place') + dd").textContent());
  }

  private static List<Integer> places(List<PageVisitor> fans) {
    return fans.stream().map(WaitingEveningTest::place).toList();
  }

  @Test
  void shouldLoseNobodysPlaceAndTellEverybodyWhatIsSo() throws Exception {
    room(4);
    organiser.put(EVENT + "/waiting-room/door", "{'paused':true}");
    opensIn(3000);
    List<PageVisitor> early = come(EARLY);
    allRead(early, "You are in the draw", "12 people");
    room(2900);
    opensIn(2800);
    allRead(early, "You have a place in the queue");
    List<Integer> drawn = places(early);
    assertThat(drawn).allMatch(place -> place <= EARLY);

    room(4);
    opensIn(86_400);
    allRead(early, "The sale has been postponed", "You will keep your place.");
    early.getFirst().picture("line-postponed-phone");
    List<PageVisitor> newcomers = come(NEWCOMERS);
    allRead(newcomers, "The sale has been postponed", "until the queue opens", "device awake");
    assertThat(figure("people")).isEqualTo(EARLY);
    opensIn(3000);
    allRead(newcomers, "You are in the draw", "8 people");

    String killed = cluster.leader();
    cluster.kill(killed);
    organiser.close();
    organiser =
        new ApiClient(
            cluster.url(cluster.leaderAmong(cluster.others(killed))), cluster.secretKey());
    turn("on-sale");
    List<PageVisitor> fans = Stream.concat(early.stream(), newcomers.stream()).toList();
    allRead(fans, "The queue is paused", "Your place");
    assertThat(places(early)).isEqualTo(drawn);
    assertThat(places(newcomers)).allMatch(place -> place > EARLY && place <= EARLY + NEWCOMERS);

    int last = drawn.stream().sorted().toList().get(FIRST_IN - 1);
    List<PageVisitor> first = fans.stream().filter(fan -> place(fan) <= last).toList();
    List<PageVisitor> others = fans.stream().filter(fan -> !first.contains(fan)).toList();
    others.forEach(fan -> fan.lookAway(true));
    organiser.put(EVENT + "/waiting-room/door", "{'paused':true}");
    organiser.post(
        EVENT + "/waiting-room/calls", "{'people':" + Math.max(last, first.size()) + "}");
    Until.holds("the first are inside", PATIENCE, () -> figure("came") == first.size());
    turn("paused");
    allRead(first, "timer stopped while sales are paused");
    outlastTheTimeInside(first.getFirst());
    turn("on-sale");
    first.forEach(fan -> buy(fan, fans.indexOf(fan)));

    organiser.put(EVENT + "/waiting-room/door", "{'paused':false}");
    allRead(others, "We’re holding your turn.");
    assertThat(figure("came")).isEqualTo(first.size());
    for (PageVisitor fan : others) {
      fan.lookAway(false);
      buy(fan, fans.indexOf(fan));
    }
    assertThat(List.of(figure("people"), figure("came"))).containsOnly((long) fans.size());
  }

  private static void outlastTheTimeInside(PageVisitor fan) {
    Object paused = fan.page().evaluate("() => performance.now()");
    fan.page()
        .waitForFunction(
            "([paused, seconds]) => performance.now() - paused > 1000 * seconds",
            List.of(paused, INSIDE_SECONDS));
  }

  private static void buy(PageVisitor fan, int number) {
    String seat = SmallHall.seats().get(number);
    fan.find("seat-page").waitFor();
    fan.awaitMap("map?.ready && !map.shop.shut && map.isFree(map.chart.indexOf('" + seat + "'))");
    fan.askMap("map.select('" + seat + "')");
    fan.click("#hold");
    fan.awaitHeard("Held for you");
    fan.click("#book");
    fan.awaitHeard("Booked. Enjoy the show!");
    fan.close();
  }
}
