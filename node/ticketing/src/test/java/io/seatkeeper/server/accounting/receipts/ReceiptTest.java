package io.seatkeeper.server.accounting.receipts;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Taxes and receipts, over HTTP. */
class ReceiptTest {
  private static final String EUROPE =
      """
      {"included":true,"tickets":{"percent":"7"},"fees":{"percent":"19"},
       "ticketTypes":[{"ticketType":"child","percent":"0","reason":"Exempt"}]}
      """;

  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    server.put(
        "/v1/seller",
        "{\"name\":\"Theatre Ltd\",\"address\":\"Quay 1\\nRiverton\",\"vatNumber\":\"DE123\"}");
  }

  private static TestShop shop(String event, String taxes) {
    TestShop shop = TestShop.open(server, event);
    succeeded(server.put(shop.path("/taxes"), taxes));
    return shop;
  }

  private static Response receipts(TestShop shop, Opened order) {
    return succeeded(server.get(shop.path("/orders/" + order.order() + "/receipt")));
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> receipt(Response receipts, int at) {
    return (Map<String, Object>) receipts.list("receipts").get(at);
  }

  private static long number(Map<String, Object> of, String field) {
    return ((Number) of.getOrDefault(field, Long.MIN_VALUE)).longValue();
  }

  private static String paper(TestShop shop, Opened order, String query) throws IOException {
    String path = shop.path("/orders/" + order.order() + "/receipt.pdf?" + query);
    try (InputStream pdf = server.download(path)) {
      return ParsedPdf.of(pdf.readAllBytes()).text();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void shouldItemiseTheTaxByRate() {
    TestShop shop = shop("rates", EUROPE);
    Response receipts = receipts(shop, shop.buy("Stalls-A-1", "Stalls-A-2"));

    Map<String, Object> receipt = receipt(receipts, 0);
    assertThat(receipts.json("state")).isEqualTo("paid");
    assertThat(receipts.json("paidBy")).isEqualTo("card");
    assertThat(number(receipt, "total")).isEqualTo(13_400);
    // 130.00 with 7 %, and 4.00 of fees with 19 %.
    assertThat(number(receipt, "tax")).isEqualTo(850 + 64);
    assertThat(number(receipt, "net")).isEqualTo(13_400 - 914);
  }

  @Test
  void shouldCountReceiptsWithoutGaps() {
    TestShop shop = shop("counted", EUROPE);
    Opened first = shop.buy("Stalls-A-1");
    succeeded(shop.pay(shop.order("Stalls-A-2"), TestCard.DECLINED));
    Opened second = shop.buy("Stalls-A-3");

    assertThat(receipt(receipts(shop, first), 0)).containsEntry("number", "COUNTED-000001");
    assertThat(receipt(receipts(shop, second), 0)).containsEntry("number", "COUNTED-000002");
  }

  @Test
  void shouldKeepTheRatesOfItsTime() {
    TestShop shop = shop("later", EUROPE);
    Opened before = shop.buy("Stalls-A-1");
    Map<String, Object> originalReceipt = receipt(receipts(shop, before), 0);
    succeeded(
        server.put(shop.path("/taxes"), "{\"included\":true,\"tickets\":{\"percent\":\"19\"}}"));
    Opened after = shop.buy("Stalls-A-2");

    assertThat(receipt(receipts(shop, before), 0)).isEqualTo(originalReceipt);
    assertThat(number(receipt(receipts(shop, after), 0), "tax")).isEqualTo(1078);
  }

  @Test
  void shouldShowNetPricesWhereTheTaxComesOnTop() {
    TestShop shop =
        shop(
            "on-top",
            "{\"included\":false,\"name\":\"Sales tax\",\"tickets\":{\"percent\":\"8.875\"}}");
    Response receipts = receipts(shop, shop.buy("Stalls-A-1"));

    Map<String, Object> receipt = receipt(receipts, 0);
    assertThat(receipts.json("taxName")).isEqualTo("Sales tax");
    // 65.00, 1.50 and 1.00, each without its tax.
    assertThat(number(receipt, "net")).isEqualTo(5970 + 138 + 92);
    assertThat(number(receipt, "net") + number(receipt, "tax")).isEqualTo(6750);
  }

  @Test
  void shouldPrintAReceipt() throws IOException {
    TestShop shop = shop("paper", EUROPE);
    succeeded(
        server.put(
            shop.path("/show"),
            "{\"startsAt\":\"2027-01-16T18:30:00Z\",\"timeZone\":\"Europe/Berlin\"}"));
    Opened order = shop.buy("Stalls-A-1");
    String recipient =
        "{\"name\":\"Example Ltd\",\"address\":\"Main Street 2\",\"key\":\"" + order.key() + "\"}";
    String path = shop.path("/orders/" + order.order() + "/receipt/recipient");
    succeeded(server.send("PUT", path, null, recipient, Map.of()));

    String text = paper(shop, order, "lang=de");

    assertThat(text)
        .contains("Theatre Ltd", "Quay 1", "Riverton", "USt-IdNr. DE123")
        .contains("Example Ltd", "Main Street 2")
        .contains("Beleg PAPER-", "Bestellung " + order.order())
        .contains("16. Januar 2027", "19:30", "Stalls, Reihe A, Platz 1, Adult", "67,50 EUR")
        .contains("Mit Karte bezahlt.");
  }

  @Test
  void shouldCorrectTheFirstReceipt() throws IOException {
    TestShop shop = shop("corrected", EUROPE);
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    Map<String, Object> first = receipt(receipts(shop, order), 0);
    succeeded(
        shop.step(
            order, "corrections", "{\"returned\":[{\"label\":\"Stalls-A-2\"}],\"kept\":150}"));
    succeeded(shop.step(order, "cancellation", "{}"));

    Response receipts = receipts(shop, order);

    assertThat(receipts.list("receipts")).hasSize(3);
    assertThat(receipt(receipts, 0)).isEqualTo(first);
    assertThat(receipt(receipts, 1))
        .containsEntry("number", first.get("number") + "-1")
        .containsEntry("corrects", first.get("number"));
    assertThat(number(receipt(receipts, 1), "total")).isEqualTo(-6500);
    assertThat(number(receipt(receipts, 1), "tax")).isEqualTo(-425);
    // What was kept for the second seat stays.
    assertThat(number(receipt(receipts, 2), "total")).isEqualTo(-13_400 + 6500 + 150);
    assertThat(paper(shop, order, "correction=1"))
        .contains("Correction " + first.get("number") + "-1", "-65.00");
  }

  @Test
  void shouldHaveNoReceiptBeforeTheMoneyHasCome() {
    TestShop shop = shop("unpaid", EUROPE);
    Opened order = shop.order("Stalls-A-1");

    Response receipts = receipts(shop, order);

    assertThat(receipts.json("state")).isEqualTo("unpaid");
    assertThat(receipts.number("toPay")).isEqualTo(6750);
    assertThat(receipts.list("receipts")).isEmpty();
    assertThat(server.get(shop.path("/orders/" + order.order() + "/receipt.pdf")).code())
        .isEqualTo("RECEIPT_NOT_READY");
  }

  @Test
  void shouldStateThePaymentMethod() {
    TestShop shop = shop("transfer", EUROPE);
    succeeded(
        server.put(
            shop.path("/payment-ways"),
            "{\"transfer\":{\"days\":7,\"holder\":\"Theatre\",\"account\":\"1\"}}"));
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.step(order, "payment", "{\"way\":\"transfer\"}"));
    assertThat(receipts(shop, order).json("state")).isEqualTo("unpaid");
    Object payment = shop.getAsShop(order).json("payment");

    succeeded(shop.step(order, "payments", "{\"payment\":\"" + payment + "\"}"));

    assertThat(receipts(shop, order).json("paidBy")).isEqualTo("transfer");
    assertThat(receipts(shop, order).list("receipts")).hasSize(1);
  }

  @Test
  void shouldGiveFurtherDatesTheSameTaxes() {
    TestShop shop = shop("dates", EUROPE);
    succeeded(server.put(shop.path("/show"), "{\"startsAt\":\"2027-01-16T18:30:00Z\"}"));

    Response copied =
        succeeded(
            server.post(
                shop.path("/copies"), "{\"dates\":[{\"startsAt\":\"2027-01-17T18:30:00Z\"}]}"));

    Object key = ((Map<?, ?>) copied.list("items").getFirst()).get("key");
    assertThat(server.get("/v1/events/" + key + "/taxes").json("taxes"))
        .isEqualTo(server.get(shop.path("/taxes")).json("taxes"));
  }

  @Test
  void shouldShowAReceiptToItsBuyerAlone() {
    TestShop shop = shop("alone", EUROPE);
    Opened order = shop.buy("Stalls-A-1");
    String path = shop.path("/orders/" + order.order() + "/receipt");

    assertThat(server.send("GET", path, null, null, Map.of()).code()).isEqualTo("ORDER_KEY_NEEDED");
    succeeded(server.send("GET", path + "?key=" + order.key(), null, null, Map.of()));
  }

  @Test
  void shouldHideBuyersFromAReader() {
    TestShop shop = shop("reader", EUROPE);
    Opened order = shop.buy("Stalls-A-1");
    Response keyResponse =
        succeeded(server.post("/v1/keys", "{\"name\":\"reader\",\"role\":\"reader\"}"));
    String reader = String.valueOf(keyResponse.json("key"));
    String receipt = shop.path("/orders/" + order.order() + "/receipt");

    assertThat(server.send("GET", receipt, reader, null, Map.of()).code())
        .isEqualTo("ROLE_TOO_SMALL");
    succeeded(server.send("GET", shop.path("/receipts.csv"), reader, null, Map.of()));
  }

  @Test
  void shouldKeepAnInvoicesRecipientWhenTheBuyerIsErased() {
    TestShop shop = shop("forgotten", EUROPE);
    Opened order = shop.buy("Stalls-A-1");
    String path = shop.path("/orders/" + order.order());
    succeeded(server.put(path + "/receipt/recipient", "{\"name\":\"Example Ltd\"}"));
    succeeded(server.put(path + "/buyer", "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}"));
    assertThat(receipts(shop, order).json("recipient").toString()).contains("Example Ltd");

    Response erased =
        succeeded(server.post("/v1/people/removal", "{\"mail\":\"ADA@example.org\"}"));

    assertThat(erased.number("invoicesKept")).isEqualTo(1);
    assertThat(erased.list("invoiceOrders"))
        .containsExactly(Map.of("event", "forgotten", "order", order.order()));
    assertThat(receipts(shop, order).json("recipient").toString()).contains("Example Ltd");
  }

  @Test
  void shouldStillMarkAnInvoiceAsRetainedAfterTheSellerCorrectsIt() {
    TestShop shop = shop("corrected-invoice", EUROPE);
    Opened order = shop.buy("Stalls-A-1");
    String path = shop.path("/orders/" + order.order());
    succeeded(server.put(path + "/receipt/recipient", "{\"name\":\"Example Ltd\"}"));
    succeeded(server.put(path + "/buyer", "{\"mail\":\"grace@example.org\"}"));
    assertThat(receipts(shop, order).body()).doesNotContain("retained");
    succeeded(server.delete(path + "/buyer"));

    succeeded(server.put(path + "/receipt/recipient", "{\"name\":\"Example plc\"}"));

    assertThat(receipts(shop, order).body()).contains("Example plc", "\"retained\":true");
  }

  @Test
  void shouldStillHaveTheReceiptsOfADeletedEvent() {
    TestShop shop = shop("deleted", EUROPE);
    Opened order = shop.buy("Stalls-A-1");
    Map<String, Object> before = receipt(receipts(shop, order), 0);
    shop.delete();
    TestShop again = shop("deleted", EUROPE);
    Opened other = again.buy("Stalls-A-1");

    assertThat(receipt(receipts(shop, order), 0))
        .containsEntry("number", before.get("number"))
        .containsEntry("taxes", before.get("taxes"));
    assertThat(String.valueOf(receipt(receipts(again, other), 0).get("number")))
        .startsWith("DELETED/2-");
    assertThat(server.get("/v1/receipts.csv").body())
        .contains(before.get("number") + ",", "DELETED/2-");
  }

  @Test
  void shouldRejectRatesThatNameNoTax() {
    TestShop shop = TestShop.open(server, "refused");
    for (String rate :
        List.of("{\"percent\":\"7 %\"}", "{\"percent\":\"100\"}", "{\"percent\":\"0\"}")) {
      String body = "{\"included\":true,\"tickets\":" + rate + "}";

      assertThat(server.put(shop.path("/taxes"), body).code()).as(rate).isEqualTo("VALUE_INVALID");
    }
  }
}
