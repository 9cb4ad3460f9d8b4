package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Later versions of a guest list that was imported before. */
class RepeatedGuestImportTest {
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @Started private static TestServer server;
  private TestShop shop;

  @BeforeEach
  void createEvent() {
    shop = TestShop.open(server, "guests-" + EVENTS.incrementAndGet());
  }

  private Response upload(String query, String list) {
    return BroughtLists.importGuests(shop, query, list);
  }

  private Response update(String list) {
    return succeeded(upload("update=true", list));
  }

  private long standing() {
    return server.get("/seatsio/events/" + shop.event() + "/objects/Floor").number("numBooked");
  }

  private List<String> types() {
    return Audience.attendees(shop, "ticket type", "tickets").stream()
        .flatMap(
            row -> Collections.nCopies(Integer.parseInt(row.getLast()), row.getFirst()).stream())
        .toList();
  }

  private void correctHere(String seat, String change) {
    succeeded(server.post(shop.path("/orders/" + shop.orderOf(seat) + "/corrections"), change));
  }

  @Test
  void shouldGiveAPartyItsStandingPlacesBack() {
    for (int quantity : List.of(3, 2, 4, 4, 1, 3)) {
      update("Name,Section,Quantity|One,Floor," + quantity);

      assertThat(standing()).isEqualTo(quantity);
    }
  }

  @Test
  void shouldGiveASeatBackOnlyWithUpdate() {
    update("Name,Row,Seat|One,A,4-6");
    update("Name,Row,Seat|One,A,4-5");

    assertThat(succeeded(upload("", "Name,Row,Seat|One,A,4-6")).number("outdated")).isEqualTo(1);
    assertThat(shop.status("Stalls-A-6")).isEqualTo("free");
    update("Name,Row,Seat|One,A,4-6");

    assertThat(shop.status("Stalls-A-6")).isEqualTo("booked");
    assertThat(succeeded(upload("", "Name,Row,Seat|One,A,4-6")).list("notes")).isEmpty();
  }

  @Test
  void shouldBookAGuestAgainWhomAnEarlierListCancelled() {
    String list = "Name,Seat,Status|One,A1,paid";
    update(list);
    update(list.replace("paid", "refunded"));

    assertThat(succeeded(upload("", list)).number("outdated")).isEqualTo(1);
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
    update(list);

    assertThat(shop.status("Stalls-A-1")).isEqualTo("booked");
    assertThat(update(list).list("notes")).isEmpty();
  }

  @Test
  void shouldNotGiveBackASeatThatStaffRemoved() {
    update("Name,Row,Seat|One,A,4-6");
    update("Name,Row,Seat|One,A,4-5");
    correctHere("Stalls-A-5", "{\"returned\":[{\"label\":\"Stalls-A-5\"}]}");

    Response again = update("Name,Row,Seat|One,A,4-6");

    assertThat(List.of(shop.status("Stalls-A-5"), shop.status("Stalls-A-6")))
        .containsExactly("free", "booked");
    assertThat(again.body()).contains("were changed here");
  }

  @Test
  void shouldChangeATicketTypeOnlyWithUpdate() {
    String list = "Name,Seat,Ticket type|One,A1,";
    update(list + "Adult");

    assertThat(succeeded(upload("", list + "Child")).number("outdated")).isEqualTo(1);
    assertThat(update(list + "Child").number("changed")).isEqualTo(1);
    assertThat(types()).containsExactly("Child");
    update(list + "Adult");

    assertThat(types()).containsExactly("Adult");
  }

  @Test
  void shouldChangeTypesAndQuantitiesTogether() {
    update("Name,Row,Seat,Ticket type|One,A,1-2,Adult|One,A,3,Child");

    update("Name,Row,Seat,Ticket type|One,A,2-3,Child");

    assertThat(types()).containsExactly("Child", "Child");
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldChangeTheTypesOfStandingPlaces() {
    succeeded(
        server.put(
            shop.path("/prices"),
            ("{'currency':'EUR','feePerTicket':0,'feePerOrder':0,'ticketTypes':[{'key':'adult','name':'Adult'},{'key':'child','name':'Child'}],"
                 + "'prices':[{'category':'2','ticketType':'adult','amount':900},{'category':'2','ticketType':'child','amount':500}]}")
                .replace('\'', '"')));
    String list = "Name,Section,Quantity,Ticket type|";
    update(list + "One,Floor,2,Adult|One,Floor,1,Child");

    update(list + "One,Floor,2,Child");

    assertThat(types()).containsExactly("Child", "Child");
  }

  @Test
  void shouldKeepATicketTypeThatTheListDoesNotName() {
    update("Name,Seat,Ticket type|One,A1,Child");

    assertThat(update("Name,Seat|One,A1").number("changed")).isZero();
  }

  @Test
  void shouldChangeALanguageOnlyIfTheRowNamesOne() {
    update("Name,Seat,Language|One,A1,fr");
    assertThat(succeeded(upload("update=true&language=de", "Name,Seat|One,A1")).number("changed"))
        .isZero();

    update("Name,Seat,Language|One,A1,it");

    assertThat(
            server
                .get(shop.path("/orders/" + shop.orderOf("Stalls-A-1") + "/buyer"))
                .json("language"))
        .isEqualTo("it");
  }

  @Test
  void shouldBookAListOnceThatIsSentTwiceAtOnce() {
    String list = "Name,Section,Quantity|One,Floor,2|Two,Floor,2";
    CompletableFuture<Response> first = CompletableFuture.supplyAsync(() -> upload("", list));

    Response second = succeeded(upload("", list));

    assertThat(List.of(succeeded(first.join()).number("orders"), second.number("orders")))
        .containsExactlyInAnyOrder(2L, 0L);
    assertThat(List.of(first.join().number("failed"), second.number("failed"))).containsOnly(0L);
    assertThat(standing()).isEqualTo(4);
  }
}
