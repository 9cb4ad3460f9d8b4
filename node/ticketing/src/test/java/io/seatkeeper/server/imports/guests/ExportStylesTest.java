package io.seatkeeper.server.imports.guests;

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
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random audiences, exported in ten styles with misleading extra columns or in invented words, are
 * imported exactly or raise a question.
 */
@Tag("integration")
class ExportStylesTest {
  private static final int AUDIENCES = Integer.getInteger("seatkeeper.audiences", 6);
  private static final AtomicInteger EVENTS = new AtomicInteger();

  /** Columns that mean nothing to the import, each with the values of a row. */
  private static final List<List<String>> MISLEADING =
      List.of(
          List.of("Seat preference", "A{n}"),
          List.of("Seats booked last year", "{n}"),
          List.of("Company name", "Firm {n}"),
          List.of("Phone number", "555010{n}"),
          List.of("Table host", "Host {n}"),
          List.of("Newsletter", "No"),
          List.of("Row ID", "{n}"),
          List.of("Date of birth", "199{n}-01-01"),
          List.of("Refund policy", "Standard"),
          List.of("Total", "{n}0.00"),
          List.of("State", "CA"),
          List.of("Emergency contact email", "other{n}@example.org"),
          List.of("Tickets", "{n}"),
          List.of("Number", "{n}"));

  @Started private static TestServer server;

  private static TestShop newEvent() {
    return TestShop.open(server, "style-" + EVENTS.incrementAndGet());
  }

  private static Response upload(TestShop shop, String query, String export) {
    return BroughtLists.send(
        shop, "POST", "/guest-imports?ask=true" + query, export.getBytes(UTF_8));
  }

  private static List<String> split(String cells) {
    return new ArrayList<>(List.of(cells.split(",", -1)));
  }

  private static String describe(long seed, String export, Response response) {
    return "-Dseatkeeper.seed=%d:%n%s%n%s".formatted(seed, export, response.body());
  }

  private static String plainExport(Audience audience) {
    ExportStyle style = audience.style();
    return audience.export(split(style.headers), split(style.row), style.valid, style.cancelled);
  }

  @ParameterizedTest
  @EnumSource
  void shouldImportAKnownLayoutExactlyAfterAtMostOneQuestion(ExportStyle style) {
    long seed = TestSeed.first();
    Audience audience = Audience.of(style, new Random(seed));
    String export = plainExport(audience);
    TestShop shop = newEvent();

    Response response = upload(shop, "", export);
    if (question(response) != null) {
      response = upload(shop, answering(asked(response)), export);
    }

    assertThat(Audience.attendees(shop))
        .as(describe(seed, export, response))
        .containsExactlyInAnyOrderElementsOf(audience.expected());
  }

  @ParameterizedTest
  @EnumSource
  void shouldImportAnAudienceExactlyOrAsk(ExportStyle style) {
    long first = TestSeed.first();
    for (long seed = first; seed < first + AUDIENCES; seed++) {
      Random random = new Random(seed);
      Audience audience = Audience.of(style, random);
      List<String> headers = split(style.headers);
      List<String> cells = split(style.row);
      for (int added = random.nextInt(1, 5); added > 0; added--) {
        List<String> column = MISLEADING.get(random.nextInt(MISLEADING.size()));
        // In a list without quantities, a column called Tickets is one.
        if (!headers.contains(column.getFirst())
            && (!column.getFirst().equals("Tickets") || cells.contains("{count}"))) {
          int at = random.nextInt(headers.size() + 1);
          headers.add(at, column.getFirst());
          cells.add(at, column.getLast());
        }
      }
      String export = audience.export(headers, cells, style.valid, style.cancelled);
      TestShop shop = newEvent();

      Response response = upload(shop, "", export);

      String description = describe(seed, export, response);
      boolean hasQuestion = question(response) != null;
      assertThat(response.status()).as(description).isEqualTo(hasQuestion ? 422 : 200);
      assertThat(Audience.attendees(shop))
          .as(description)
          .containsExactlyInAnyOrderElementsOf(hasQuestion ? List.of() : audience.expected());
    }
  }

  /** In turn, all headings are invented, only that of the status, and a random half. */
  @ParameterizedTest
  @EnumSource
  void shouldImportInventedWordsExactlyOrAskOneAnswerableQuestion(ExportStyle style) {
    long first = TestSeed.first();
    for (long seed = first; seed < first + AUDIENCES; seed++) {
      Random random = new Random(seed);
      // Answers are remembered by their headings, so no two styles may invent the same ones.
      InventedWords words = new InventedWords(new Random(seed + style.name().hashCode()));
      Audience audience = Audience.of(style, random);
      TestShop shop = newEvent();
      List<String> meanings = meaningsOf(upload(shop, "&check=true", plainExport(audience)));
      List<String> headers = split(style.headers);
      List<String> cells = split(style.row);
      for (int at = 0; at < headers.size(); at++) {
        if (seed % 3 == 0
            || cells.get(at).equals("{status}")
            || (seed % 3 == 1 && random.nextBoolean() && isNoticeable(cells.get(at), audience))) {
          headers.set(at, words.next());
        }
      }
      String valid = words.next();
      String cancelled = words.next();
      String export = audience.export(headers, cells, valid, cancelled);

      Response response = upload(shop, "", export);

      if (question(response) != null) {
        Response proposed = upload(shop, "&check=true" + answering(asked(response)), export);
        assertThat(proposed.status()).as(describe(seed, export, proposed)).isIn(200, 422);
        JsonObject next = question(proposed);
        assertThat(next == null ? "" : next.getString("option"))
            .as(describe(seed, export, proposed))
            .isIn("", "show");
        assertThat(Audience.attendees(shop)).as(describe(seed, export, response)).isEmpty();
        meanings.set(cells.indexOf("{status}"), "status:%s=yes|%s=no".formatted(valid, cancelled));
        response = upload(shop, answering("columns", String.join(",", meanings)), export);
      }
      assertThat(Audience.attendees(shop))
          .as(describe(seed, export, response))
          .containsExactlyInAnyOrderElementsOf(audience.expected());
    }
  }

  /** Each list has line numbers and a price that could be seats, and a seat that was sold again. */
  @Test
  void shouldProposeThePlaceColumnsAmongOtherSmallNumbers() {
    long first = TestSeed.first();
    TestShop shop = newEvent();
    for (long seed = first; seed < first + 5L * AUDIENCES; seed++) {
      Random random = new Random(seed);
      InventedWords words = new InventedWords(new Random(seed));
      List<Integer> seats = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8));
      Collections.shuffle(seats, random);
      seats.addFirst(seats.getFirst());
      String row = random.nextBoolean() ? "A" : "B";
      int priceAt = random.nextInt(2, 6);
      List<String> headers =
          split("%s,Name,%s,%s,Status".formatted(words.next(), words.next(), words.next()));
      headers.add(priceAt, "Price");
      StringBuilder export = new StringBuilder(String.join(",", headers));
      for (int line = 0, lines = random.nextInt(3, 9); line < lines; line++) {
        String status = line == 0 ? "refunded" : "paid";
        List<String> cells =
            split("%d,Guest,%s,%d,%s".formatted(line + 1, row, seats.get(line), status));
        cells.add(priceAt, Integer.toString(random.nextInt(1, 9)));
        export.append('\n').append(String.join(",", cells));
      }
      List<String> expected = split(",name,row,seat,status");
      expected.add(priceAt, "");

      Response response = upload(shop, "&check=true", export.toString());

      assertThat(asked(response).getString("proposal"))
          .as(describe(seed, export.toString(), response))
          .isEqualTo(String.join(",", expected));
    }
  }

  /** Names and constant quantities raise no question, so their headings must stay. */
  private static boolean isNoticeable(String cell, Audience audience) {
    return cell.equals("{count}")
        ? audience.tickets().stream().anyMatch(ticket -> ticket.count() == 1)
        : !cell.contains("{first}") && !cell.contains("{last}");
  }

  private static List<String> meaningsOf(Response checked) {
    JsonObject body = new JsonObject(checked.body());
    JsonObject list = body.getJsonObject(checked.status() == 200 ? "preview" : "question");
    return new ArrayList<>(
        list.getJsonObject("list").getJsonArray("columns").stream().map(String::valueOf).toList());
  }
}
