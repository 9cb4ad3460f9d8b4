package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Request;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.systemtests.lab.Balancer;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A shortened hour before a sale, behind nginx as a cache: first with few people, then with many.
 * Only their joins may reach the node. {@code -Dseatkeeper.people} and {@code -Dseatkeeper.seconds}
 * make it larger.
 */
@Isolated
@Tag("long")
@Timeout(1800)
class CachedLineTest {

  private static final int FEW = 1000;
  private static final int MANY = Integer.getInteger("seatkeeper.people", 10_000);
  private static final Duration HOUR =
      Duration.ofSeconds(Integer.getInteger("seatkeeper.seconds", 40));

  @TempDir private Path folder;

  @AutoClose private RunningNode node;
  @AutoClose private ApiClient organiser;

  @BeforeEach
  void start() throws Exception {
    node = RunningNode.start(folder);
    organiser = new ApiClient(node.url(), node.secretKey());
    organiser.putOnSale("hall", "A small show", SmallHall.drawing(), "");
  }

  @Test
  void shouldSendTheNodeNoMoreRequestsForALongLineThanAShortOne() throws Exception {
    double few = hour("few", FEW);
    double many = hour("many", MANY);

    assertThat(many).isLessThan(few * 1.5);
  }

  /** How many requests reached the node in a second, apart from joins. */
  private double hour(String event, int people) throws Exception {
    String path = "/v1/events/" + event;
    organiser.post("/v1/events", "{'key':'" + event + "','chart':'hall','draft':true}");
    organiser.put(path + "/waiting-room", "{'on':true,'puzzleBits':0}");
    organiser.put(
        path + "/sale/schedule", "{'onSaleAt':'" + Instant.now().plusSeconds(3000) + "'}");
    Path asked = folder.resolve(event + "-asked");
    List<String> files = filesOf(event);
    try (Balancer cache = Balancer.nginxCache(folder.resolve(event), node.url().getPort(), asked);
        CachedCrowd crowd = new CachedCrowd(cache.port(), event, files)) {
      Until.holds("the cache listens", () -> listens(cache.port()));
      Duration before = processorTime();
      Instant end = Instant.now().plus(HOUR);

      crowd.come(people, HOUR.multipliedBy(3).dividedBy(4));
      Until.holds(
          "the hour is over",
          HOUR.multipliedBy(3),
          () ->
              !crowd.failures.isEmpty()
                  || (Instant.now().isAfter(end) && crowd.joined.get() == people));

      assertThat(crowd.failures).isEmpty();
      long seconds = Duration.between(end.minus(HOUR), Instant.now()).toSeconds();
      long reached = Files.readAllLines(asked).size() - (long) people;
      System.out.printf(
          Locale.ROOT,
          "[cache] %,d people in %d s: %,d files and %,d looks, of which %,d reached the node; with"
              + " their joins it worked %.1f s%n",
          people,
          seconds,
          crowd.pages.get(),
          crowd.looks.get(),
          reached,
          processorTime().minus(before).toMillis() / 1000.0);
      return (double) reached / seconds;
    }
  }

  /** All that a real browser reads until it is in the draw, but the line. */
  private List<String> filesOf(String event) {
    try (Chromium chromium = new Chromium();
        PageVisitor visitor = new PageVisitor(chromium.launch(), Look.PHONE)) {
      List<Request> requests = new ArrayList<>();
      visitor.page().onRequest(requests::add);
      visitor.page().navigate(node.url() + "/e/" + event);
      visitor.awaitText("You are in the draw");
      return requests.stream()
          .map(request -> request.url().substring(node.url().toString().length()))
          .filter(path -> !path.endsWith("/line"))
          .distinct()
          .toList();
    }
  }

  private Duration processorTime() {
    return ProcessHandle.of(node.process().pid())
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow();
  }

  private static boolean listens(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
