package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.imports.guests.BroughtLists.answering;
import static io.seatkeeper.server.imports.guests.BroughtLists.asked;
import static io.seatkeeper.server.imports.guests.BroughtLists.question;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions about guest lists, and their answers. Answered headings are not reused. */
class GuestQuestionsTest {
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @Started private static TestServer server;
  private TestShop shop;

  @BeforeEach
  void createEvent() {
    shop = TestShop.open(server, "asked-" + EVENTS.incrementAndGet());
  }

  private Response upload(String query, String list) {
    return BroughtLists.importGuests(shop, query, list);
  }

  private List<String> booked() {
    return Audience.attendees(shop).stream().map(row -> String.join(" ", row)).toList();
  }

  @Test
  void shouldAskForTheEncodingOfNamesThatCanBeReadInSeveralWays() {
    byte[] list = "Name,Seat\nMădălina,A1\n".getBytes(Charset.forName("windows-1250"));

    JsonObject question = asked(BroughtLists.send(shop, "POST", "/guest-imports", list));
    assertThat(question.getString("code")).isEqualTo("ENCODING");
    assertThat(question.getJsonArray("choices").encode()).contains("Mădălina", "Mãdãlina");
    assertThat(booked()).isEmpty();

    succeeded(BroughtLists.send(shop, "POST", "/guest-imports?encoding=windows-1250", list));
    assertThat(booked()).singleElement().asString().contains("Mădălina");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Name,Seat,Paid|One,A1,Yes|Two,A2,No ; name,seat,status:no=no ; 1
          Name,Seat,Paid|One,A1,x|Two,A2, ; name,seat,status:x=yes|=no ; 1
          Name,Seat,ticket_invalidated|One,A1,No|Two,A2,Yes ; name,seat,cancelled ; 1
          Name,Seat,Status|One,A1,paid|Two,A2, ; name,seat,status:=yes ; 2
          Name,Seat,Attending|One,A1,✓|Two,A2,x ; name,seat,active:x=no ; 1
          Name,Seat,Status|One,A1,✓|Two,A2,✗ ; name,seat,status:✗=no ; 1
          Name,Seat,Cancelled|One,A1,nie|Two,A2,tak|Three,A3,nie ; name,seat,cancelled:nie=no|tak=yes ; 2
          Name,Section,Adult,Child|One,Floor,2,1|Two,Floor,0,2 ; name,section,count,count ; 5
          Name,Section,Osoby|One,Floor,2|Two,Floor,3 ; name,section,count ; 5
          Name,Section,Guests|One,Floor,0|Two,Floor,2 ; name,section,companions ; 4
          Name,Section,Guests|One,Floor,|Two,Floor,2 ; name,section,companions ; 4
          Name,Section,Quantity,Tickets|One,Floor,2,3 ; name,section,count, ; 2
          Name,Sedačka|One,A1|Two,B2 ; name,seat ; 2
          Name,Seat,Order date|One,A1,2026-11-01|Two,A2,2026-11-02 ; name,seat, ; 2
          Gość,Sektor,Rząd,Krzesło|Ina Roth,Stalls,A,1|Udo Lenz,Stalls,A,2 ; name,section,row,seat ; 2
          Kto,Rola,Gdzie|Ina Roth,Member,A1|Udo Lenz,Member,A2 ; name,,seat ; 2
          Name,Seat,Payment|One,A1,Paid|Two,A2,Not yet paid ; name,seat,status:not yet paid=no ; 1
          Name,Seat,Payment status|One,A1,Paid|Two,A2,None ; name,seat,status:=no ; 1
          Name,Seat,Status|One,A1,paid|Two,A2,Cancellation withdrawn ; name,seat,status:cancellation withdrawn=no ; 1
          Name,Seat,Booking|One,A1,confirmed|Two,A2,cancelled|Three,A3,confirmed ; name,seat,status ; 2
          Name,Seat,Product|One,A1,Hamlet|Two,A2,Parking ; name,seat,type ; 2
          Name,Section,Adult,Child|One,Floor,1,1|Two,Floor,1,1 ; name,section,count,count ; 4
          Name,Section,Aantal|One,Floor,4 ; name,section,count ; 4
          Name,Section,Quantity,Adults,Children|One,Floor,3,1,2|Two,Floor,4,3,1 ; name,section,,count,count ; 7
          Name,Section,Quantity,of which children|One,Floor,3,2|Two,Floor,4,1 ; name,section,count, ; 7
          Name,Section,Student number,Child age,Paid|One,Floor,412,7,15|Two,Floor,377,9,20 ; name,section,,, ; 2
          Name,Seat,Payment method,Check-in status|One,A1,card,in|Two,A2,cash,out ; name,seat,, ; 2
          Name,Seat,Attending As,Waitlisted|One,A1,Student,no|Two,A2,Volunteer,no|Three,A3,Student,yes ; name,seat,,cancelled ; 2
          Name,Seat,On waiting list|One,A1,|Two,A2,x ; name,seat,cancelled ; 1
          Name,Seat,Betrag bezahlt|One,A1,0|Two,A2,0 ; name,seat, ; 2
          Ina Roth,Floor|Udo Lenz,Floor ; name,section ; 2
          """)
  void shouldProposeAnAnswerThatSettlesTheList(String list, String proposal, int people) {
    JsonObject question = asked(upload("ask=true", list));

    assertThat(question.getString("proposal")).isEqualTo(proposal);
    assertThat(
            succeeded(upload("ask=true&check=true" + answering(question), list)).number("people"))
        .isEqualTo(people);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Name,Seat,Date de la représentation|One,A1,05/03/2027|Two,A2,06/03/2027",
        "Name,Seat,Heure representation|One,A1,15:00:00|Two,A2,20:00:00",
        "Name,Seat,Spektakl|One,A1,5 marca 2027|Two,A2,6 marca 2027|Three,A3,6 marca 2027"
      })
  void shouldDistinguishTwoPerformances(String list) {
    String columns = answering(asked(upload("ask=true", list)));
    JsonObject show = asked(upload("ask=true" + columns, list));

    succeeded(upload("ask=true" + columns + answering(show), list));

    assertThat(booked()).containsExactly("One Stalls-A-1 1");
  }

  @Test
  void shouldReadAStatusInTheLastOfManyColumns() {
    String gap = ",".repeat(500);

    succeeded(
        upload(
            "ask=true",
            "Name,Seat%sStatus|One,A1%spaid|Two,A2%scancelled".formatted(gap, gap, gap)));

    assertThat(booked()).containsExactly("One Stalls-A-1 1");
  }

  @Test
  void shouldAskAboutTheUnpaidOrdersInItsOwnExport() {
    succeeded(upload("", "Name,Seat|One,A1"));
    String order = shop.order("Stalls-A-2").order();
    succeeded(
        server.post(shop.path("/orders/" + order + "/confirmation"), "{\"payment\":\"later\"}"));
    String export = server.get(shop.path("/orders.csv")).body();
    createEvent();

    succeeded(upload("ask=true" + answering(asked(upload("ask=true", export))), export));

    assertThat(booked()).containsExactly("One Stalls-A-1 1");
  }

  @Test
  void shouldNotAskAboutNamesNotesOrConstants() {
    String list =
        "Name,Seat,Firma,Uwagi,Kraj,Telefon"
            + "|One,A1,Roth & Lenz,Arrives after the interval,PL,+48 22 555 0101"
            + "|Two,A2,Kern Optik,,PL,+48 22 555 0102"
            + "|Three,A3,Blue Bakery,Please hold at the door,PL,+48 22 555 0103";

    assertThat(succeeded(upload("ask=true", list)).number("people")).isEqualTo(3);
  }

  @Test
  void shouldShowTheValuesAndTheEffectOfItsProposal() {
    Response response = upload("ask=true", "Name,Seat,Bezahlt|One,A1,ja|Two,A2,nein|Three,A3,nein");

    assertThat(response.body()).contains("As proposed, 2 rows would be left out.");
    assertThat(asked(response).getJsonObject("list").getJsonArray("values").encode())
        .isEqualTo(
            "[{'column':3,'heading':'Bezahlt','values':[{'key':'nein','text':'nein','rows':2,'yes':false},{'key':'ja','text':'ja','rows':1,'yes':true}]}]"
                .replace('\'', '"'));
  }

  @Test
  void shouldNameTheOpenQuestionWhenQuestionsAreOff() {
    Response imported = succeeded(upload("ask=false", "Name,Seat,Paid|One,A1,Yes|Two,A2,No"));

    assertThat(booked()).hasSize(2);
    assertThat(
            new JsonObject(imported.body()).getJsonArray("openQuestions").getJsonObject(0).getMap())
        .containsAllEntriesOf(
            Map.of("option", "columns", "proposal", "name,seat,status:no=no", "about", List.of(3)));
  }

  @Test
  void shouldLeaveOutADeclinedGuestWhenUndecidedOnesAreBooked() {
    succeeded(upload("unpaid=book", "Name,Seat,RSVP|One,A1,Yes|Two,A2,No|Three,A3,Maybe"));

    assertThat(booked()).containsExactlyInAnyOrder("One Stalls-A-1 1", "Three Stalls-A-3 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Seat,Adults,Qty children|One,A1-3", "Seat,Child,Adult|One,A1-3"})
  void shouldGiveEachQuantityItsTicketType(String start) {
    String list = "Name," + start + (start.contains("Qty") ? ",2,1" : ",1,2");

    succeeded(upload("columns=name,seat,count,count", list));

    assertThat(server.get(shop.path("/orders/" + shop.orderOf("Stalls-A-1"))).list("lines"))
        .extracting("ticketType")
        .containsExactlyInAnyOrder("adult", "adult", "child");
  }

  @Test
  void shouldLeaveOutARowWhoseQuantitiesAreAllZero() {
    succeeded(
        upload(
            "columns=name,section,count,count",
            "Name,Section,Duzi,Mali|One,Floor,0,0|Two,Floor,0,2"));

    assertThat(booked()).containsExactly("Two Floor 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ask=false", "columns=name,section,count,count"})
  void shouldNotAddUpTwoDuplicateColumns(String query) {
    Response checked =
        succeeded(
            upload(query + "&check=true", "Name,Section,Qty,Persons|One,Floor,2,2|Two,Floor,1,1"));
    String shown =
        String.join(
            ",",
            new JsonObject(checked.body())
                .getJsonObject("preview").getJsonObject("list").getJsonArray("columns").stream()
                    .map(String::valueOf)
                    .toList());

    assertThat(checked.number("people")).isEqualTo(3);
    assertThat(shown).isEqualTo("name,section,count,");
  }

  @Test
  void shouldCountSeatsFromTheFirst() {
    succeeded(upload("", "Name,Row,First seat,Number of seats|One,A,3,2"));

    assertThat(booked()).containsExactlyInAnyOrder("One Stalls-A-3 1", "One Stalls-A-4 1");
  }

  @Test
  void shouldKeepNamesThatLookLikeNullPlaceholders() {
    succeeded(upload("", "First name,Last name,Seat|Nan,Roth,A1|Udo,Null,A2|None,,A3"));

    assertThat(booked())
        .containsExactlyInAnyOrder(
            "Nan Roth Stalls-A-1 1", "Udo Null Stalls-A-2 1", "None Stalls-A-3 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Name,Mail,Seat|One,NULL,A1|NULL,NULL,A2",
        "Name,Phone,Seat|One,NULL,A1|NULL,,A2",
        "Attendee name,Buyer name,Seat|None,One,A1|None,One,A2"
      })
  void shouldReadAPlaceholderAsEmptyWhereTheListShowsThatItIs(String list) {
    succeeded(upload("", list));

    assertThat(booked()).containsExactlyInAnyOrder("One Stalls-A-1 1", "One Stalls-A-2 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Name,Seat,Order status|One,A1,Paid|Two,A2,Unpaid",
        "Name,Section,Heads|One,Floor,4|Two,Floor,3",
        "Name,Seat,Uwagi|One,A1,unpaid|Two,A2,unpaid"
      })
  void shouldAskByDefault(String list) {
    assertThat(question(upload("", list))).isNotNull();
    assertThat(booked()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Total Paid", "Amount Paid"})
  void shouldBookTheGuestsOfAFreeEventInOneCall(String heading) {
    succeeded(upload("", "Name,Seat," + heading + "|One,A1,0.00|Two,A2,0.00"));

    assertThat(booked()).hasSize(2);
  }
}
