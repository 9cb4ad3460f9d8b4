package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way to the waiting list of an event that still has tickets, but none for this party. */
@Tag("slow")
class WaitingListLinkTest {
  @Started private static TestServer server;
  @Started private static Browser browser;

  @AutoClose private final PageVisitor buyer = new PageVisitor(browser, Look.PHONE);

  private void open(String path) {
    buyer.page().navigate("http://localhost:" + server.port() + path);
  }

  @Test
  void shouldFillInTheFormForAPairWhenOnlySingleSeatsRemain() {
    TestResale.open(server, "singles", 3).sell("ada@example.org", "A-2");
    open("/e/singles");

    buyer.click(".join-categories");

    assertThat(buyer.find("#quantity").inputValue()).isEqualTo("2");
    assertThat(buyer.find("[name=category]:checked").inputValue()).isEqualTo("1");
  }

  @Test
  void shouldNameTheDateThatTheListIsFor() {
    TestResale.open(server, "dated", 1);
    succeeded(
        server.put(
            "/v1/events/dated/show",
            "{\"startsAt\":\"2040-02-03T19:30:00Z\",\"timeZone\":\"UTC\"}"));

    open("/e/dated/waiting-list");

    assertThat(buyer.find("#starts").innerText()).contains("Friday", "February");
  }
}
