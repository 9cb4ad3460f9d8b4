package io.seatkeeper.server.personaldata.retention;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.orders.checkout.AddressLimit;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.sales.codes.PromoCodeHolderStore;
import io.seatkeeper.testsupport.Started;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The records beside a buyer's, and the buyers of events that are gone, follow the same rules. */
@Tag("integration")
class RetentionLeftoversTest {
  private static final Duration ROUND = Duration.ofSeconds(61);
  private static final String ADA = "{'mail':'ada@example.org'}";

  @Started("startAdjustable")
  private TestServer server;

  private TestShop shop;

  @BeforeEach
  void start() {
    shop = TestShop.open(server, "gala");
    dateIn(1);
  }

  @Test
  void shouldEraseTheAddressThatAnAbandonedOrderCountedTowards() {
    limitByAddress();
    var _ = shop.pay(orderForAda(), TestCard.DECLINED);
    assertThat(records()).anyMatch(AddressLimit.KIND::matches);

    passDays(1);
    passDays(3);

    assertThat(copyOfAda()).isEmpty();
  }

  @Test
  void shouldApplyAShorterPeriodToTheAddressOfALimitThatWasLifted() {
    limitByAddress();
    succeeded(shop.pay(orderForAda(), TestCard.SUCCEEDS));
    succeeded(server.patch(shop.path(""), "{\"settings\":{\"purchaseLimit\":0}}"));

    put("/v1/people/rule", "{'days':5}");
    passDays(0);
    passDays(7);

    assertThat(copyOfAda()).isEmpty();
  }

  @Test
  void shouldLeaveNoHashOfAnErasedAddress() {
    limitByAddress();
    succeeded(shop.pay(orderForAda(), TestCard.SUCCEEDS));
    String key =
        records().stream().filter(AddressLimit.KIND::matches).findFirst().orElseThrow().key();

    succeeded(server.post("/v1/people/removal", json(ADA)));

    assertThat(records()).noneMatch(record -> record.key().contains(key.split("/", 2)[0]));
  }

  @Test
  void shouldCountTheDayOfGraceFromTheChangeOfTheRule() {
    Opened order = paidOrder();
    dateIn(-10);
    passDays(2);

    put("/v1/people/rule", "{'days':5}");
    passDays(2);

    assertThat(name(order)).isEqualTo("");
  }

  @Test
  void shouldGiveAnEarlierDateItsOwnDayOfGrace() {
    Opened order = paidOrder();
    put("/v1/people/rule", "{'days':5}");
    dateIn(20);
    passDays(3);

    dateIn(-10);
    passDays(0);

    assertThat(name(order)).isEqualTo("Ada");
  }

  @Test
  void shouldKeepMembersNamesWhenAShorterPeriodIsTakenBack() {
    importMembers();
    put("/v1/people/rule", "{'days':1}");
    passDays(0);
    put("/v1/people/rule", "{'days':30}");
    passDays(0);

    passDays(10);

    assertThat(hasMembers()).isTrue();
  }

  @Test
  void shouldKeepMembersNamesUntilAPeriodAfterAPostponedEvent() {
    importMembers();
    passDays(0);
    dateIn(100);
    passDays(0);

    passDays(129);
    assertThat(hasMembers()).isTrue();

    passDays(2);
    assertThat(hasMembers()).isFalse();
  }

  @Test
  void shouldKeepTheInvoiceOfAPurgedEvent() {
    Opened order = paidOrder();
    put(shop.path(order, "/receipt/recipient"), "{'name':'Example Ltd'}");
    passDays(2);
    shop.delete();
    succeeded(server.delete("/v1/deleted-events/gala"));

    passDays(40);

    assertThat(copyOfAda()).isEmpty();
    assertThat(succeeded(server.get(shop.path(order, "/receipt"))).body()).contains("Example Ltd");
  }

  @Test
  void shouldKeepTheInvoiceOfARefundedOrder() {
    Opened order = paidOrder();
    put(shop.path(order, "/receipt/recipient"), "{'name':'Example Ltd'}");
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"back-1\"}"));

    passDays(40);

    assertThat(copyOfAda()).isEmpty();
    assertThat(succeeded(server.get(shop.path(order, "/receipt"))).body()).contains("Example Ltd");
  }

  private void limitByAddress() {
    put(shop.path("/checkout"), "{'limitByMail':true}");
    succeeded(server.patch(shop.path(""), "{\"settings\":{\"purchaseLimit\":2}}"));
  }

  private Opened orderForAda() {
    Opened order = shop.order("Stalls-A-1");
    put(shop.path(order, "/buyer"), "{'name':'Ada','mail':'ada@example.org'}");
    return order;
  }

  private Opened paidOrder() {
    Opened order = orderForAda();
    succeeded(shop.step(order, "payments", "{\"payment\":\"charge-1\"}"));
    return order;
  }

  private void importMembers() {
    String list = shop.path("/code-lists/members");
    put(list, "{'name':'Members','codes':0,'terms':{'percent':10}}");
    succeeded(
        server.send(
            "PUT",
            list + "/codes",
            server.secretKey(),
            "Code,Name\nM-1001,Some Member",
            Map.of("Content-Type", "text/csv")));
  }

  private boolean hasMembers() {
    // Their record expires when the log applies an entry.
    put("/v1/people/rule", "{'days':30}");
    return records().stream().anyMatch(PromoCodeHolderStore.KIND::matches);
  }

  private List<PersonalDataRecord> records() {
    return server.personalData().read(PersonalDataView::all);
  }

  private List<Object> copyOfAda() {
    return succeeded(server.post("/v1/people/copy", json(ADA))).list("items");
  }

  private void dateIn(int days) {
    Instant start =
        server.time().instant().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS);
    put(shop.path("/show"), "{'startsAt':'" + start + "'}");
  }

  /** Jumps, as after a long stop, and lets the tasks run. */
  private void passDays(int days) {
    server.advance(Duration.ofDays(days));
    for (int round = 0; round < 3; round++) {
      server.advance(ROUND);
    }
  }

  private Object name(Opened order) {
    return succeeded(server.get(shop.path(order, "/buyer"))).json("name");
  }

  private Response put(String path, String body) {
    return succeeded(server.put(path, json(body)));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
