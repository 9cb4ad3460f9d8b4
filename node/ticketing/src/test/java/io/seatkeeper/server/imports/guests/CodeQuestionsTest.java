package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.imports.guests.BroughtLists.answering;
import static io.seatkeeper.server.imports.guests.BroughtLists.asked;
import static io.seatkeeper.server.imports.guests.BroughtLists.question;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.InventedWords;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions about code lists, and the effects of their answers. */
class CodeQuestionsTest {
  private static final String LIST = "/code-lists/members";
  private static final int LISTS = Integer.getInteger("seatkeeper.audiences", 12);
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @Started private static TestServer server;
  private TestShop shop;

  @BeforeEach
  void createList() {
    shop = TestShop.open(server, "asked-" + EVENTS.incrementAndGet());
    succeeded(
        server.put(
            shop.path(LIST), "{\"name\":\"Members\",\"codes\":0,\"terms\":{\"percent\":10}}"));
  }

  private Response upload(String query, String list) {
    return BroughtLists.send(
        shop, "PUT", LIST + "/import?" + query, list.replace('|', '\n').getBytes(UTF_8));
  }

  private List<String> working(String... codes) {
    return Stream.of(codes)
        .filter(code ->
            server.post(shop.path("/prices"), "{\"code\":\"" + code + "\"}").status() == 200)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Member no.,Name,Status|GOOD1,One,Active|BAD01,Two,Lapsed|BAD02,Three,Suspended",
        "coupon_code,post_status|BAD01,draft|GOOD1,publish|BAD02,draft",
        "Code,date_expires|GOOD1,2099-03-01|BAD01,2020-08-31",
        "Code,Date de fin|GOOD1,31.03.2099|BAD01,31.08.2020",
        "Code,Redeemed|GOOD1,nie|GOOD2,nie|BAD01,tak",
        "Code,Used by|GOOD1,|BAD01,ina@example.org|BAD02,udo@example.org",
        "Code,Membership status|GOOD1,Current Member|BAD01,Lapsed Member",
        "Voucher,Status|GOOD1,Active|BAD01,Completed",
        "ID,Kupon|1001,GOOD1|1002,GOOD2",
        "Kupon,Osoba,Status|GOOD1,Ina Roth,active|BAD01,Udo Lenz,revoked"
      })
  void shouldProposeAnAnswerThatLeavesOnlyTheValidCodes(String list) {
    succeeded(upload("ask=true" + answering(asked(upload("ask=true", list))), list));

    assertThat(working("GOOD1", "BAD01", "BAD02", "1001")).containsExactly("GOOD1");
  }

  @Test
  void shouldAskByDefault() {
    assertThat(question(upload("", "Code,Status|M-1001,Active|M-1002,On hold"))).isNotNull();
    assertThat(working("M-1001", "M-1002")).isEmpty();
  }

  @Test
  void shouldNameTheOpenQuestionWhenQuestionsAreOff() {
    Response imported = succeeded(upload("ask=false", "Code,Status|M-1001,Active|M-1002,Lapsed"));

    assertThat(working("M-1001", "M-1002")).hasSize(2);
    assertThat(imported.list("notes"))
        .containsExactly(
            "These codes work although their status may not mean valid: line 3 (Lapsed).");
    assertThat(imported.list("openQuestions"))
        .extracting("proposal")
        .containsExactly("code,status:lapsed=no");
  }

  @Test
  void shouldKeepACodeThatLooksLikeANullPlaceholder() {
    succeeded(upload("", "Code,Name|NONE,One|NULL,Two|NULL,Three"));

    assertThat(working("NONE", "NULL")).containsExactly("NONE");
  }

  @Test
  void shouldImportItsOwnExportWithoutAQuestion() {
    succeeded(upload("", "Code,Uses|M-1001,2|M-1002,1"));
    String body =
        "{\"holdToken\":\"%s\",\"code\":\"M-1001\"}".formatted(shop.holdToken("Stalls-A-1"));
    succeeded(server.post(shop.path("/orders"), body, server.publicKey()));

    Response again = upload("ask=true", server.get(shop.path(LIST + "/codes.csv")).body());

    assertThat(succeeded(again).body())
        .startsWith("{\"codes\":2,\"names\":0,\"added\":0,\"changed\":0");
  }

  /** Every second list keeps the heading of its codes, so that only values can raise a question. */
  @Test
  void shouldImportInventedWordsExactlyOrAskOneAnswerableQuestion() {
    long first = TestSeed.first();
    for (long seed = first; seed < first + LISTS; seed++) {
      Random random = new Random(seed);
      InventedWords words = new InventedWords(random);
      String valid = words.next();
      String lapsed = words.next();
      StringBuilder list =
          new StringBuilder(
              String.join(",", seed % 2 == 0 ? "Code" : words.next(), words.next(), words.next()));
      List<String> codes = new ArrayList<>();
      List<String> expected = new ArrayList<>();
      for (int row = random.nextInt(2, 20); row > 0; row--) {
        int fate = row == 1 ? 0 : random.nextInt(4);
        codes.add("FAN" + row + "X" + random.nextInt(100));
        list.append(
            "|%s,%s,%s"
                .formatted(
                    codes.getLast(),
                    fate == 1 ? lapsed : valid,
                    fate == 2 ? "2020-08-31" : "2099-03-01"));
        if (fate != 1 && fate != 2) {
          expected.add(codes.getLast());
        }
      }

      Response response = upload("ask=true", list.toString());
      if (question(response) != null) {
        succeeded(upload("ask=true&check=true" + answering(asked(response)), list.toString()));
        String answer = "code,status:%s=yes|%s=no,until".formatted(valid, lapsed);
        response = upload("ask=true" + answering("columns", answer), list.toString());
      }

      assertThat(working(codes.toArray(String[]::new)))
          .as("-Dseatkeeper.seed=%d: %s%n%s", seed, list, response.body())
          .isEqualTo(expected);
    }
  }
}
