package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.charts.demo.DemoArena;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.systemtests.PhoneNetwork.Visit;
import io.seatkeeper.testsupport.Chromium;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * What the buyers' pages ask of a {@link PhoneNetwork}. It prints the figures: of several people,
 * the one with the middle time. {@code -Dseatkeeper.previous=JAR} measures another build beside
 * this one.
 */
@Isolated
@Tag("long")
@Timeout(1800)
class PageVisitsTest {
  private static final int PEOPLE = Integer.getInteger("seatkeeper.people", 3);
  private static final int MAX_REQUESTS = 12;
  private static final int MAX_BYTES = 80_000;

  @TempDir private Path folder;
  @AutoClose private final Chromium chromium = new Chromium();

  @Test
  void shouldRequestLittleBeforeTheFirstButton() throws Exception {
    TlsFiles certificate = TestCertificates.in(folder.resolve("certificate"));
    // Browsers keep nothing from nodes whose certificate they only put up with.
    Browser browser =
        chromium.launchWith("--ignore-certificate-errors-spki-list=" + keyHash(certificate));
    String previous = System.getProperty("seatkeeper.previous");
    if (previous != null) {
      visitAll("before", ProgramClasspath.at(Path.of(previous)), certificate, browser);
    }

    Map<String, Visit> first = visitAll("now", ProgramClasspath.STARTERS, certificate, browser);

    assertThat(first.values())
        .allSatisfy(visit -> assertThat(visit.requests()).isBetween(1L, (long) MAX_REQUESTS));
    // An arena's drawing is larger than its page.
    first.remove("arena");
    assertThat(first.values()).allSatisfy(visit -> assertThat(visit.bytes()).isLessThan(MAX_BYTES));
  }

  private static String keyHash(TlsFiles files) throws Exception {
    try (InputStream file = Files.newInputStream(files.certificate())) {
      byte[] key =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(file)
              .getPublicKey()
              .getEncoded();
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-256").digest(key));
    }
  }

  /** Visits a build's pages by both protocols; the first visits by HTTP/1.1. */
  private Map<String, Visit> visitAll(
      String name, ProgramClasspath build, TlsFiles certificate, Browser browser) throws Exception {
    Path home = Files.createDirectories(folder.resolve(name));
    int port = FreePort.any();
    Path config =
        Files.writeString(
            home.resolve("node.yaml"),
            "http: {tls: {certificate: %s, key: %s, port: %d}}"
                .formatted(certificate.certificate(), certificate.key(), port));
    Map<String, Visit> first = new LinkedHashMap<>();
    try (RunningNode node =
            RunningNode.start(
                home, Surroundings.NONE.running(build), "--config", config.toString());
        PhoneNetwork plain = new PhoneNetwork("http", node.url().getPort());
        PhoneNetwork encrypted = new PhoneNetwork("https", port)) {
      pages(node)
          .forEach((page, path) -> {
            first.put(page, visit(name + ", " + page + ", HTTP/1.1", browser, plain, path));
            visit(name + ", " + page + ", HTTP/2", browser, encrypted, path);
          });
    }
    return first;
  }

  /** Sets the pages up; their paths by their names. */
  private static Map<String, String> pages(RunningNode node) throws Exception {
    try (ApiClient shop = new ApiClient(node.url(), node.secretKey())) {
      shop.putOnSale("show", "A small show", SmallHall.drawing(), "");
      shop.putOnSale("arena", "A large show", DemoArena.drawing(), "");
      shop.createEvent("crowd", "show", "A crowded show", "");
      shop.put(
          "/v1/events/crowd/waiting-room",
          "{'on':true,'opensBeforeMillis':60000,'drawBeforeMillis':2000}");
      shop.put("/v1/events/crowd/waiting-room/door", "{'paused':true}");
      String token = shop.token(60_000);
      String seats = "'S-A-1','S-A-2'";
      shop.post(
          "/v1/events/show/holds", "{'holdToken':'%s','objects':[%s]}".formatted(token, seats));
      JsonObject order =
          new JsonObject(
              shop.post("/v1/events/show/orders", "{'holdToken':'%s'}".formatted(token)));
      shop.post("/v1/events/show/orders/%s/payment".formatted(order.getString("order")), "{}");
      Map<String, String> pages = new LinkedHashMap<>();
      pages.put("event", "/e/show");
      pages.put("arena", "/e/arena");
      pages.put("line", "/e/crowd");
      pages.put("order", order.getString("link"));
      return pages;
    }
  }

  /** Has some people open a page twice; the middle one of their first visits. */
  private static Visit visit(String what, Browser browser, PhoneNetwork network, String path) {
    List<Visit> first = new ArrayList<>();
    List<Visit> second = new ArrayList<>();
    for (int each = 0; each < PEOPLE; each++) {
      try (BrowserContext person =
          browser.newContext(new Browser.NewContextOptions().setViewportSize(390, 844))) {
        first.add(network.visit(person, path));
        second.add(network.visit(person, path));
      }
    }
    System.out.printf("[pages] %s: first %s, second %s%n", what, middle(first), middle(second));
    return middle(first);
  }

  private static Visit middle(List<Visit> visits) {
    return visits.stream().sorted(Comparator.comparingLong(Visit::millis)).toList().get(PEOPLE / 2);
  }
}
