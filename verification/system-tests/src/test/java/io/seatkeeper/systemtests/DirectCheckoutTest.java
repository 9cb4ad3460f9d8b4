package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ticket list sells with two requests. */
@Tag("slow")
class DirectCheckoutTest {
  private static final String MAIL = "ada@example.org";
  private static final byte[] FLOOR =
      """
      {"name":"Club","categories":{"list":[{"key":"stalls","label":"Front"},{"key":"floor","label":"Back"}]},
       "subChart":{"generalAdmissionAreas":[
        {"label":"Front","capacity":50,"categoryKey":"stalls","center":{"x":0,"y":0},"width":100,"height":50},
        {"label":"Back","capacity":50,"categoryKey":"floor","center":{"x":0,"y":80},"width":100,"height":50}]}}
      """
          .getBytes(UTF_8);

  @Started private static BrowserFixture pages;

  private final List<String> writes = new ArrayList<>();
  private Show show;
  @AutoClose private PageVisitor buyer;

  @BeforeEach
  void putOnSale() {
    show = pages.show(FLOOR, "'purchaseLimit':20");
    show.put("/checkout", "{'ticketList':true}");
    buyer = show.newVisitor(Look.PHONE);
    buyer
        .page()
        .onRequest(request -> {
          if (!request.method().equals("GET")) {
            writes.add(request.url().replaceFirst(".*/", ""));
          }
        });
  }

  @Test
  void shouldSellWithTwoRequests() {
    checkOut(show.url());
    pay(MAIL);

    assertOneSale();
    assertThat(writes).containsExactly("purchases", "payment");
    buyer.assertContent();
  }

  @Test
  void shouldSellAfterAWaitingRoom() {
    checkOut(show.withWaitingRoom("").url());
    pay(MAIL);

    assertOneSale();
    assertThat(writes).endsWith("entries", "purchases", "payment");
  }

  @Test
  void shouldFindTheOrderOfALostResponseAfterAReload() {
    List<Integer> lost = new ArrayList<>();
    buyer
        .page()
        .route(
            "**/purchases",
            route -> {
              lost.add(route.fetch().status());
              route.abort();
            });
    checkOut(show.url());
    buyer.page().waitForCondition(() -> lost.contains(201));

    buyer.page().navigate("about:blank");
    buyer.page().unrouteAll();
    buyer.page().navigate(show.url());
    pay(MAIL);

    assertOneSale();
  }

  @Test
  void shouldLetTheBuyerCorrectAnAddressBeforePaying() {
    checkOut(show.url());
    // Otherwise the browser rejects the address first.
    buyer.find("#payment").evaluate("form => { form.noValidate = true; }");
    pay("ada,lovelace@example.org");
    buyer.awaitHeard("Please check your name and email address.");

    pay(MAIL);

    assertOneSale();
  }

  @Test
  void shouldStopOfferingAPaymentMethodThatWasRemoved() {
    show.put("/payment-ways", "{'counter':{'days':3}}");
    checkOut(show.url());
    buyer.click("input[value=counter]");
    buyer.find("#buyer-name").fill("Ada");
    buyer.picture("direct-checkout-phone");
    show.put("/payment-ways", "{}");

    pay(MAIL);

    buyer.awaitHeard("This payment method is no longer available.");
    buyer.page().waitForCondition(() -> buyer.find("input[value=counter]").count() == 0);
    buyer.page().setViewportSize(Look.DARK.width(), Look.DARK.height());
    buyer.picture("direct-checkout-desktop");
    pay(MAIL);
    assertOneSale();
  }

  private void checkOut(String url) {
    buyer.page().navigate(url);
    buyer.click("li[data-type=child] .add");
    buyer.click("#get-tickets");
  }

  private void pay(String mail) {
    buyer.find("#buyer-mail").fill(mail);
    buyer.click("#pay");
  }

  private void assertOneSale() {
    buyer.find("a.order").waitFor();
    JsonArray orders = new JsonObject(show.get("/orders")).getJsonArray("items");
    assertThat(orders).hasSize(1);
    JsonObject order = orders.getJsonObject(0);
    assertThat(order.getInteger("total")).isEqualTo(4150);
    assertThat(show.get("/orders/" + order.getString("order") + "/buyer")).contains(MAIL);
  }
}
