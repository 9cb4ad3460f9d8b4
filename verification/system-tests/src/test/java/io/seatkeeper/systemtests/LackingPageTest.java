package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The buyer's page comes in parts. Some come late, and after an upgrade some never do. */
@Tag("slow")
class LackingPageTest {
  private static final String NOTE = "#seatkeeper-lacks:visible";
  private static final String REST = "**/page-rest.js*";

  @Started private static BrowserFixture pages;

  private Show show;

  @BeforeEach
  void putOnSale() {
    show = pages.show("'purchaseLimit':20");
  }

  private static void notFound(Route route) {
    route.fulfill(new Route.FulfillOptions().setStatus(404));
  }

  private static void checkOut(PageVisitor buyer) {
    buyer.click("#best");
    buyer.click("#checkout");
  }

  @Test
  void shouldRequestTheEventOnceAndBeforeItsModulesLoad() {
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      List<Route> modules = new ArrayList<>();
      List<String> asked = new ArrayList<>();
      buyer.page().route("**/main.js", modules::add);
      buyer.page().onRequest(request -> asked.add(URI.create(request.url()).getPath()));
      buyer.page().evaluate("url => { location.href = url; }", show.url());
      buyer
          .page()
          .waitForCondition(
              () -> !modules.isEmpty() && asked.stream().anyMatch(path -> path.endsWith("/chart")));

      modules.getFirst().resume();
      buyer.find("#best").waitFor();

      assertThat(asked)
          .filteredOn(path -> path.matches(".*/(chart|overview|prices|show)"))
          .hasSize(2);
      buyer.assertContent();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"**/main.js", "**/page/texts/**"})
  void shouldReportMissingResourcesAndStartWhenTheyLoad(String files) {
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      buyer.page().route(files, Route::abort);
      buyer.page().navigate(show.url());
      buyer.find(NOTE).waitFor();
      buyer.picture("page-lacks");

      buyer.page().unroute(files);

      buyer.find("#best").waitFor();
      assertThat(buyer.find(NOTE).count()).isZero();
    }
  }

  @Test
  void shouldReloadThePageWithBackoff() {
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      buyer.page().route("**/main.js", LackingPageTest::notFound);
      buyer.page().navigate(show.url());

      buyer.page().waitForFunction("() => history.state?.tries === 2");
    }
  }

  @Test
  void shouldHoldSeatsBeforeThePaymentModuleLoadsAndPayAfter() {
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      buyer.page().route(REST, Route::abort);
      checkOut(buyer.open(show.url()));
      buyer.find(NOTE).waitFor();

      buyer.page().unroute(REST);
      buyer.click("#pay");

      buyer.find(".ticket").waitFor();
      assertThat(buyer.find(NOTE).count()).isZero();
    }
  }

  @Test
  void shouldContinueTheOrderOnThePageOfANewerRelease() {
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      buyer.page().route(REST, LackingPageTest::notFound);
      buyer.open(show.url());
      buyer.page().evaluate("() => { window.older = true; }");
      buyer
          .page()
          .route(
              show.url(),
              route -> {
                if (route.request().isNavigationRequest()) {
                  route.resume();
                } else {
                  route.fulfill(new Route.FulfillOptions().setBody("/page/0123456789ab/main.js"));
                }
              });

      checkOut(buyer);
      buyer.page().waitForFunction("() => !window.older");
      buyer.page().unrouteAll();

      buyer.click("#pay");
      buyer.find(".ticket").waitFor();
    }
  }

  @Test
  void shouldFollowTheMapWhenItsWorkerIsRequestedFromAnotherRelease() {
    try (PageVisitor buyer = show.newVisitor(Look.PHONE)) {
      List<String> rejected = new ArrayList<>();
      buyer
          .page()
          .context()
          .route(
              "**/page/*/map-worker.js",
              route -> {
                rejected.add(route.request().url());
                notFound(route);
              });

      buyer.open(show.url());

      assertThat(rejected).isNotEmpty();
      assertThat(buyer.status("S-A-1")).isEqualTo("free");
    }
  }
}
