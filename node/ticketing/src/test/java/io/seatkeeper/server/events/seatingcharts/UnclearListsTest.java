package io.seatkeeper.server.events.seatingcharts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seat lists that need an answer, over the API. */
class UnclearListsTest {
  private static final String WITHOUT_HEADERS = "Stalls;A;1\nStalls;A;2\nBalcony;A;1\n";
  private static final String RANG = "Rang;Platz\n1;1-3\n2;1-4\n";

  @Started private static TestServer server;

  private static Response send(String path, String list, String idempotencyKey) {
    return server.sendBytes(
        "POST",
        path,
        server.secretKey(),
        list.getBytes(UTF_8),
        Map.of("Content-Type", "text/csv", "Idempotency-Key", idempotencyKey));
  }

  @Test
  void shouldAcceptAListAgainWithTheAnswerToItsQuestion() {
    Response rejected = send("/v1/charts/plain", WITHOUT_HEADERS, "plain-1");
    Response taken = send("/v1/charts/plain?columns=section,row,seat", WITHOUT_HEADERS, "plain-1");

    assertThat(rejected.status()).isEqualTo(422);
    assertThat(rejected.body())
        .contains(
            "\"code\":\"MISSING_FIELD\"",
            "\"code\":\"NO_HEADERS\",\"option\":\"columns\",\"proposal\":\"section,row,seat\"",
            "{\"number\":3,\"cells\":[\"Balcony\",\"A\",\"1\"]}");
    assertThat(taken.status()).isEqualTo(201);
    assertThat(taken.body()).contains("\"seats\":3");
  }

  @Test
  void shouldGuessWithANoteOnlyWhenQuestionsAreOff() {
    // The answers of the other tests are remembered for their headings.
    String list = RANG.replace("Platz", "Sitz");
    assertThat(send("/v1/charts/rang", list, "rang-1").status()).isEqualTo(422);

    Response taken = send("/v1/charts/rang?ask=false", list, "rang-2");

    assertThat(taken.status()).isEqualTo(201);
    assertThat(taken.body()).contains("column 1 (Rang)", "It was read as the row.");
  }

  @Test
  void shouldNotMistakeAnotherAnswerForARepeatedRequest() {
    assertThat(send("/v1/charts/other?columns=row,seat", RANG, "other").status()).isEqualTo(201);

    Response other = send("/v1/charts/other?columns=section,seat", RANG, "other");

    assertThat(other.body()).contains("REQUEST_KEY_REUSED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/charts/open", "/v1/drawings/preview"})
  void shouldNameTheQuestionsThatItDoesNotAsk(String path) {
    Response taken = send(path + "?ask=false", "Row,Seat,Rodzaj\nA,1,zwykłe\nA,2,loża\n", "open");

    assertThat(taken.status()).isBetween(200, 201);
    assertThat(taken.body())
        .contains("\"openQuestions\":[{\"code\":\"UNKNOWN_COLUMN\"", "column 3 (Rodzaj)");
  }

  @Test
  void shouldRememberTheAnswerOfAnImportButNotOfAPreview() {
    String list = "Row,Seat,Stan\nA,1,jest\nA,2,brak\n";
    String answer = "columns=row,seat,status:jest=yes%7Cbrak=no";
    send("/v1/drawings/preview?" + answer, list, "kept-1");
    assertThat(send("/v1/charts/kept?ask=true", list, "kept-2").status()).isEqualTo(422);
    send("/v1/charts/kept?" + answer, list, "kept-3");

    Response next = send("/v1/charts/next?ask=true", list + "B,1,jest\n", "kept-4");

    assertThat(next.body()).contains("\"seats\":2");
  }

  @Test
  void shouldNotProposeAMeaningThatARememberedColumnHas() {
    String headings = "Row,Seat,Strefa cen,Band\n";
    send(
        "/v1/charts/bands?ask=true&columns=row,seat,category,",
        headings + "A,1,złota,\nA,2,szara,\n",
        "bands-1");

    Response questionResponse =
        send(
            "/v1/charts/bands?ask=true", headings + "A,1,złota,front\nA,2,szara,back\n", "bands-2");

    assertThat(questionResponse.body()).contains("\"proposal\":\"row,seat,category,\"");
  }

  @Test
  void shouldStoreNothingForAPreview() {
    Response preview = send("/v1/drawings/preview?columns=row,seat", RANG, "preview");

    assertThat(preview.status()).isEqualTo(200);
    assertThat(preview.body())
        .startsWith("{\"drawing\":{\"seatkeeperDrawing\":1")
        .contains("\"list\":{\"columns\":[\"row\",\"seat\"]");
    assertThat(server.get("/v1/charts/preview").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "columns=row,chair",
        "columns=seat,seat",
        "columns=row,seat:1=no",
        "columns=status:x,seat",
        "encoding=klingon",
        "ask=perhaps"
      })
  void shouldListTheValidAnswers(String query) {
    Response rejected = send("/v1/charts/wrong?" + query, RANG, "wrong");

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(rejected.body())
        .contains("QUERY_INVALID", "\"field\":\"" + query.split("=", 2)[0] + "\"");
  }
}
