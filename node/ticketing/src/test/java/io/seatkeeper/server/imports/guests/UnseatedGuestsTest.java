package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.imports.guests.BroughtLists.answering;
import static io.seatkeeper.server.imports.guests.BroughtLists.asked;
import static io.seatkeeper.server.imports.guests.BroughtLists.faults;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Guest lists that name no seats. */
class UnseatedGuestsTest {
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

  private Response confirm(String query, String list) {
    JsonObject question = asked(upload(query, list));
    assertThat(question.getString("code")).isEqualTo("NO_SEATS");
    return upload(query + answering(question), list);
  }

  private List<String> booked() {
    return Audience.attendees(shop, "name", "place").stream()
        .map(row -> String.join(" ", row).replace("Stalls-", ""))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Name,Tickets|One,2|Two,1 ; One A-3,One A-4,Two A-1
          Name,Table|One,B|Two,B ; One B-1,Two B-2
          Name,Section,Quantity|One,Stalls,1|Two,Floor,2 ; One A-1,Two Floor
          """)
  void shouldChooseFreeAdjacentSeats(String list, String seats) {
    shop.holdToken("Stalls-A-2");

    succeeded(confirm("", list));

    assertThat(booked()).containsExactlyInAnyOrder(seats.split(",", -1));
  }

  @Test
  void shouldKeepThePartysSeatsInALaterList() {
    succeeded(confirm("", "Name,Tickets|One,2|Two,1"));

    succeeded(confirm("update=true", "Name,Tickets|Three,1|Two,1|One,1"));

    assertThat(booked()).containsExactlyInAnyOrder("One A-1", "Two A-3", "Three A-4");
  }

  @Test
  void shouldNotSeatAPartyInAWheelchairSpace() {
    assertThat(faults(confirm("", "Name,Row,Tickets|One,B,9")))
        .singleElement()
        .asString()
        .contains("Too few seats");
  }
}
