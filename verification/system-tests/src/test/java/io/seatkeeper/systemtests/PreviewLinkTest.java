package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A draft in browsers: hidden from strangers, and shown to staff and to those with a link. */
@Tag("slow")
class PreviewLinkTest {
  @Started private static BrowserFixture pages;

  @Test
  void shouldShowADraftOnlyWithTheLinkFromTheBoxOffice() {
    Show show = pages.draft();
    String link;
    try (BoxOfficeClerk clerk = pages.clerk(Look.DARK)) {
      clerk.logIn().go("event/" + show.event() + "/live");
      link = clerk.find("#preview-link").inputValue();
      clerk.checkLayout("office-preview-link");
      clerk.resizeToPhone();
      clerk.find("#preview-link").scrollIntoViewIfNeeded();
      clerk.checkLayout("office-preview-link-phone");
    }
    try (PageVisitor guest = show.newVisitor(Look.PHONE)) {
      List<String> requested = new ArrayList<>();
      guest.page().onRequest(request -> requested.add(request.url()));
      guest
          .page()
          .waitForResponse(
              response -> response.url().endsWith("/chart") && response.status() == 404,
              () -> guest.page().navigate(show.url()));
      guest.page().navigate("about:blank");

      guest.open(link);

      guest.awaitText("A small show");
      guest.picture("page-preview-phone");
      String token = link.substring(link.indexOf("#preview=") + "#preview=".length());
      assertThat(requested).noneMatch(url -> url.split("#", -1)[0].contains(token));
    }
  }

  @Test
  void shouldShowStaffTheMapAndTheBuyersPageOfADraft() {
    Show show = pages.draft();
    try (BoxOfficeClerk clerk = pages.clerk(Look.DARK)) {
      clerk.logIn().go("event/" + show.event() + "/map").awaitMap();

      clerk.page().navigate(show.url());

      clerk.find("seat-page .doors").waitFor();
      clerk.assertContent();
    }
  }

  @Test
  void shouldNameADraftOnThePageOfOneOfItsOrders() {
    Show show = pages.draft();
    try (PageVisitor holder = show.newVisitor(Look.DARK)) {
      holder.page().navigate(show.orderUrl("'S-A-1'"));

      holder.page().waitForFunction("() => document.querySelector('order-page')?.key");
      holder.awaitText("A small show");
      holder.picture("order-of-draft");
    }
  }
}
