package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.imports.guests.BroughtLists.answering;
import static io.seatkeeper.server.imports.guests.BroughtLists.question;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers for earlier lists. Each test has headings of its own. */
class RememberedAnswersTest {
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
  void shouldRememberAnswersForTheSameColumnsInAnyOrder() {
    succeeded(
        upload(
            answering("columns", "name,seat,status:tak=yes|nie=no"),
            "Name,Seat,Ważny|One,A1,tak|Two,A2,nie"));
    createEvent();

    Response next = succeeded(upload("ask=true", "WAŻNY,Name,Seat|nie,Three,B1|tak,Four,B2"));

    assertThat(booked()).containsExactly("Four Stalls-B-2 1");
    assertThat(next.body()).contains("\"remembered\":true");
  }

  @Test
  void shouldNotChangeACallWithoutAskByEarlierAnswers() {
    String list = "Name,Seat,Płatny|One,A1,tak|Two,A2,nie";
    succeeded(upload(answering("columns", "name,seat,status:tak=yes|nie=no"), list));
    createEvent();

    assertThat(question(upload("", list))).isNotNull();
    assertThat(succeeded(upload("ask=false", list)).number("people")).isEqualTo(2);
  }

  @Test
  void shouldReadAnIgnoredStatusAgainOnceItIsCancelled() {
    succeeded(
        upload("ask=true&columns=name,seat,", "Name,Seat,Ticket status|One,A1,Gold|Two,A2,Silver"));

    Response next =
        upload("ask=true&check=true", "Name,Seat,Ticket status|Three,A3,paid|Four,A4,cancelled");

    assertThat(succeeded(next).number("people")).isEqualTo(1);
  }

  @Test
  void shouldApplyAnAnswerForOtherDatesToNewDates() {
    String answer = answering("columns", "name,seat,status:*=yes|=no");
    succeeded(upload("ask=true" + answer, "Name,Seat,Wpłata|One,A1,2026-11-01|Two,A2,"));

    succeeded(upload("ask=true", "Name,Seat,Wpłata|Three,A3,2026-12-24|Four,A4,"));

    assertThat(booked()).containsExactlyInAnyOrder("One Stalls-A-1 1", "Three Stalls-A-3 1");
  }

  @Test
  void shouldStillAskAboutAColumnThatOnlyAProgramHasIgnored() {
    String list = "Name,Seat,Paid|One,A1,yes|Two,A2,no";
    succeeded(upload("columns=name,seat", list));

    assertThat(question(upload("ask=true", list))).isNotNull();
  }

  @Test
  void shouldRememberNothingOfADryRun() {
    String list = "Name,Seat,Próba|One,A1,tak|Two,A2,nie";
    succeeded(upload("check=true&columns=name,seat,", list));

    assertThat(question(upload("ask=true", list))).isNotNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Stan|One,A1,dobry|Two,A2,zły ; columns=name,seat,status:dobry=yes%7Czły=no ; nowy
          Order status|One,A1,paid|Two,A2,pending ; unpaid=book ; disputed
          Uwaga|One,A1,vip|Two,A2,prasa ; columns=name,seat, ; refunded
          Paid on|One,A1,2026-11-01|Two,A2, ; columns=name,seat,status:*=yes%7C=no ; bounced
          Cancelled on|One,A1,|Two,A2,2026-11-09 ; columns=name,seat,cancelled:*=yes%7C=no ; nee
          Remark|One,A1,unpaid|Two,A2,VIP ; columns=name,seat, ; pending
          Rodzaj|One,A1,dobry|Two,A2,dobry ; columns=name,seat, ; zły
          """)
  void shouldAskAgainOnlyAboutUnseenValues(String rest, String answer, String unseen) {
    String list = "Name,Seat," + rest;
    succeeded(upload("ask=true&" + answer.replace("ł", "%C5%82"), list));

    assertThat(question(upload("ask=true&check=true", list))).isNull();
    assertThat(upload("ask=true&check=true", list + "|Three,A3," + unseen))
        .satisfies(response -> assertThat(question(response)).isNotNull())
        .satisfies(response -> assertThat(response.body()).contains(unseen));
  }

  @Test
  void shouldLetTheUnpaidParameterOverruleARememberedAnswer() {
    String list = "Name,Seat,Payment status|One,A1,paid|Two,A2,pending|Three,A3,zwrot";
    succeeded(upload(answering("columns", "name,seat,status:pending=no|zwrot=no"), list));

    succeeded(upload("ask=true&unpaid=book", list));

    assertThat(booked()).containsExactlyInAnyOrder("One Stalls-A-1 1", "Two Stalls-A-2 1");
  }

  @Test
  void shouldStoreNeitherHeadingsNorValues() {
    succeeded(
        upload(
            answering("columns", "name,seat,status:morel=yes"),
            "Name,Seat,Gospodarz|One,A1,Morel"));

    List<String> stored =
        server
            .shard()
            .read(view ->
                view.workspaces().stream()
                    .flatMap(workspace ->
                        view.documents(workspace.workspace(), "importanswers/").stream())
                    .map(document -> new String(document.bytes().toArray(), UTF_8))
                    .toList());

    assertThat(stored)
        .singleElement()
        .asString()
        .contains("status:~")
        .doesNotContainIgnoringCase("morel")
        .doesNotContainIgnoringCase("gospodarz");
  }
}
