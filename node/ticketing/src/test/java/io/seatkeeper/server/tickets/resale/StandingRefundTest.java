package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which of an order's three standing tickets staff take back. Each costs 66.50. */
class StandingRefundTest {
  private static final JsonObject ANY_ONE =
      JsonObject.of("returned", List.of(JsonObject.of("label", "Floor")));

  @Started private static ResaleNode node;
  private static int events;

  private TestResale resale;
  private Opened order;

  @BeforeEach
  void sell() {
    resale = TestResale.openStanding(node.server(), "floor" + ++events, 10);
    order = resale.sellStanding("buyer@example.org", 3);
  }

  private Response correct(JsonObject body) {
    return resale.shop().step(order, "corrections", body.encode());
  }

  private JsonObject naming(int... numbers) {
    return JsonObject.of(
        "tickets", Arrays.stream(numbers).mapToObj(n -> order.order() + "-" + n).toList());
  }

  private JsonObject holders() {
    return new JsonObject(succeeded(node.server().get(resale.path(order, "/holders"))).body());
  }

  private List<String> validNumbers() {
    return shorten(
        holders().getJsonArray("items").stream()
            .map(ticket -> ((JsonObject) ticket).getString("number")));
  }

  private List<String> shorten(Stream<?> numbers) {
    return numbers.map(number -> number.toString().replace(order.order() + "-", "")).toList();
  }

  private String nameOf(int number) {
    return resale.tickets(order).get(number - 1).getString("ticket");
  }

  private void invite(int number) {
    succeeded(
        node.server()
            .put(
                resale.path(order, "/tickets/" + nameOf(number) + "/transfer"),
                JsonObject.of("mail", "friend" + events + "@example.org").encode()));
  }

  @Test
  void shouldSpareATicketThatWasUsed() {
    node.scan(resale, order, nameOf(3));

    succeeded(correct(ANY_ONE));

    assertThat(validNumbers()).containsExactly("1", "3");
  }

  @Test
  void shouldSpareATicketThatWasSentToAFriend() {
    invite(3);

    succeeded(correct(ANY_ONE));

    assertThat(validNumbers()).containsExactly("1", "3");
  }

  @Test
  void shouldListOwnTicketsFirstAndUsedOnesLast() {
    node.scan(resale, order, nameOf(3));
    invite(2);

    assertThat(shorten(holders().getJsonArray("returnOrder").stream()))
        .containsExactly("1", "2", "3");
  }

  @Test
  void shouldRefundTheNamedTicketAtItsOwnPrice() {
    succeeded(
        correct(JsonObject.of("taken", List.of(JsonObject.of("label", "Floor", "price", 700)))));

    Response corrected = succeeded(correct(naming(4, 2)));

    assertThat(validNumbers()).containsExactly("1", "3");
    assertThat(new JsonObject(corrected.body()).getLong("refundDue")).isEqualTo(6650);
  }

  @Test
  void shouldReturnNamedTicketsBesidesUnnamedOnes() {
    succeeded(correct(naming(3).mergeIn(ANY_ONE)));

    assertThat(validNumbers()).containsExactly("1");
  }

  @Test
  void shouldLeaveATypedItemItsTicketWhenAnUntypedOneComesFirst() {
    JsonObject child = JsonObject.of("label", "Floor", "ticketType", "child");
    succeeded(correct(JsonObject.of("taken", List.of(child))));
    JsonObject adults = JsonObject.of("label", "Floor", "ticketType", "adult", "quantity", 3);

    succeeded(correct(JsonObject.of("returned", List.of(JsonObject.of("label", "Floor"), adults))));

    assertThat(validNumbers()).isEmpty();
  }

  @Test
  void shouldRejectATicketThatWasAlreadyReturned() {
    succeeded(correct(naming(1)));

    assertThat(correct(naming(1)).json("code")).isEqualTo("NOT_BOOKED_BY_ORDER");
    assertThat(validNumbers()).containsExactly("2", "3");
  }

  @Test
  void shouldRejectAnUnknownOrRepeatedNumber() {
    assertThat(correct(naming(9)).body()).contains("/tickets/0");
    assertThat(correct(naming(1, 1)).body()).contains("/tickets/1");
    assertThat(validNumbers()).hasSize(3);
  }

  @Test
  void shouldReturnNothingMoreOnARetry() {
    Map<String, String> key = TestServer.freshKey();
    String path = resale.path(order, "/corrections");
    for (int attempt = 0; attempt < 2; attempt++) {
      succeeded(
          node.server().send("POST", path, node.server().secretKey(), naming(2).encode(), key));
    }

    assertThat(validNumbers()).containsExactly("1", "3");
  }
}
