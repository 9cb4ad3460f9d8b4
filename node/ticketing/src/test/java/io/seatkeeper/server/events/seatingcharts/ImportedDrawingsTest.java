package io.seatkeeper.server.events.seatingcharts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Started;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What comes of people's drawings when they are sold from. */
@Tag("integration")
class ImportedDrawingsTest {
  private static final String CATEGORY =
      "Category 1 - stalls left, rows 1 to 12, with a restricted view of the stage";
  private static final String PLAN =
      """
      {"name":"Hall","categories":[{"name":"%1$s"}],"zones":[{"name":"Hall",
       "position":{"x":0,"y":0},"rows":[{"row_number":"A","seats":[{"seat_guid":"f5307314",
       "seat_number":"1","position":{"x":0,"y":0},"category":"%1$s"}]}]}]}
      """
          .formatted(CATEGORY);
  private static final String SEATS_IO =
      """
      {"name":"Hall","categories":{"list":[{"key":1,"label":"All"}]},"subChart":{%s}}
      """;

  @Started private static TestServer server;

  @Test
  void shouldKeepTheLabelsOfEventsWhenTheirChartIsImportedAnew() {
    String byId =
        SEATS_IO.formatted(
            "\"rows\":[{\"seats\":[{\"label\":\"f5307314\",\"categoryKey\":1,\"x\":0,\"y\":0}]}]");
    sell("earlier", "hall", byId);
    sell("later", "hall", PLAN);

    assertThat(book("earlier", "f5307314")).isEqualTo(201);
    assertThat(book("later", "f5307314")).isEqualTo(404);
    assertThat(book("later", "Hall-A-1")).isEqualTo(201);
  }

  @Test
  void shouldSellAnAreaThatIsSoldWholeOnce() {
    sell(
        "boxes",
        "boxes",
        SEATS_IO.formatted(
            """
            "generalAdmissionAreas":[{"label":"Box 1","capacity":8,"categoryKey":1,
             "bookAsAWhole":true,"center":{"x":5,"y":5}}]\
            """));

    assertThat(book("boxes", "Box 1")).isEqualTo(201);
    assertThat(book("boxes", "Box 1")).isEqualTo(409);
  }

  @Test
  void shouldPriceAndFindACategoryWithALongName() {
    sell("long", "long", PLAN);

    Response priced =
        server.send(
            "PUT",
            "/v1/events/long/prices",
            server.secretKey(),
            """
            {"currency":"EUR","feePerTicket":0,"feePerOrder":0,
             "ticketTypes":[{"key":"adult","name":"Adult"}],
             "prices":[{"category":"%s","ticketType":"adult","amount":100}]}
            """
                .formatted(CATEGORY),
            TestServer.freshKey());
    Response held =
        server.post(
            "/v1/events/long/holds",
            "{\"holdToken\":\"%s\",\"bestAvailable\":{\"count\":1,\"categories\":[\"%s\"]}}"
                .formatted(server.token(), CATEGORY));

    assertThat(priced.status()).isEqualTo(200);
    assertThat(held.body()).contains("Hall-A-1");
  }

  @Test
  void shouldSellByTheLabelAndShowTheDisplayedOne() {
    String seat = "{\"label\":\"1\",\"categoryKey\":1,\"x\":0,\"y\":0}";
    String row = "{\"label\":\"A\",\"displayLabel\":\"Front\",\"seats\":[" + seat + "]}";
    sell("displayed", "displayed", SEATS_IO.formatted("\"rows\":[" + row + "]"));
    String token = server.token();
    server.post(
        "/v1/events/displayed/holds", "{\"holdToken\":\"" + token + "\",\"objects\":[\"A-1\"]}");

    Response order =
        server.post("/v1/events/displayed/orders", "{\"holdToken\":\"" + token + "\"}");

    assertThat(order.body()).contains("\"label\":\"A-1\",\"displayedLabel\":\"Front-1\"");
    assertThat(server.get("/v1/events/displayed/chart").json("displayedLabels"))
        .isEqualTo(Map.of("0", "Front-1"));
  }

  @Test
  void shouldMarkCompanionSeats() {
    String seat = "{\"label\":\"1\",\"categoryKey\":1,\"x\":0,\"y\":0,\"companionSeat\":true}";
    String rows = "\"rows\":[{\"label\":\"A\",\"seats\":[" + seat + "]}]";
    sell("companions", "companions", SEATS_IO.formatted(rows));

    assertThat(server.get("/v1/events/companions/objects/A-1").body())
        .contains("\"accessible\":false,\"companion\":true");
  }

  @Test
  void shouldReportTheOmissionsOfAnImport() {
    String seat = "{\"label\":\"1\",\"categoryKey\":1,\"x\":0,\"y\":0}";
    String rows = "\"rows\":[{\"label\":\"A\",\"seats\":[" + seat + "]}]";

    Response whole = server.post("/v1/charts/whole", SEATS_IO.formatted(rows));
    Response less =
        server.post("/v1/charts/less", SEATS_IO.formatted(rows + ",\"backgroundImage\":{}"));

    assertThat(whole.json()).doesNotContainKey("notes");
    assertThat(less.list("notes"))
        .isEqualTo(
            List.of("Pictures were left out: the map shows what is for sale, shapes and texts."));
  }

  @Test
  void shouldSellAStadiumWithEveryEditorField() {
    String drawing = SEATS_IO.formatted(stadium(30, 40, 50));
    assertThat(drawing.length()).isGreaterThan(17_000_000);

    sell("stadium", "stadium", drawing);

    assertThat(server.get("/v1/charts/stadium").number("seats")).isEqualTo(60_000);
    assertThat(book("stadium", "S29-39-49")).isEqualTo(201);
  }

  private static String stadium(int sections, int rows, int seats) {
    StringBuilder drawn = new StringBuilder("\"sections\":[");
    for (int section = 0; section < sections; section++) {
      drawn.append(section == 0 ? "" : ",").append("{\"label\":\"S").append(section);
      drawn.append("\",\"categoryKey\":1,\"subChart\":{\"rows\":[");
      for (int row = 0; row < rows; row++) {
        drawn.append(row == 0 ? "" : ",").append("{\"label\":\"").append(row);
        drawn.append("\",\"seats\":[");
        for (int seat = 0; seat < seats; seat++) {
          drawn.append(seat == 0 ? "" : ",");
          drawn.append(seat(seat, section * 1100 + seat * 20, row * 25));
        }
        drawn.append("]}");
      }
      drawn.append("]}}");
    }
    return drawn.append("]").toString();
  }

  /** A seat as Seats.io's own exports have it. */
  private static String seat(int label, int x, int y) {
    return """
    {"label":"%d","x":%d.25,"y":%d.5,"uuid":"uuid10000","accessible":false,"categoryKey":null,\
    "categoryLabel":null,"categoryAccessible":null,"companionSeat":false,\
    "disabledBySocialDistancingRules":false,"published":true,"restrictedView":false,\
    "semiAmbulatorySeat":false,"entrance":null}\
    """
        .formatted(label, x, y);
  }

  @Test
  void shouldAcceptACompressedChart() throws IOException {
    Response stored = post("packed", packed(PLAN.getBytes(UTF_8)), TestServer.freshKey());

    assertThat(stored.status()).isEqualTo(201);
    assertThat(stored.number("seats")).isEqualTo(1);
  }

  @Test
  void shouldRecogniseARepeatedChartSentCompressed() throws IOException {
    Map<String, String> key = TestServer.freshKey();
    Response first = server.send("POST", "/v1/charts/again", server.secretKey(), PLAN, key);

    Response second = post("again", packed(PLAN.getBytes(UTF_8)), key);

    assertThat(first.status()).isEqualTo(201);
    assertThat(second.number("version")).isEqualTo(first.number("version"));
  }

  @Test
  void shouldRejectAChartThatIsTooLargeDecompressed() throws IOException {
    byte[] blanks = new byte[DrawingImporter.MAX_BYTES + 1];
    Arrays.fill(blanks, (byte) ' ');
    byte[] bomb = packed(blanks);
    assertThat(bomb.length).isLessThan(1 << 20);

    Response rejected = post("bomb", bomb, TestServer.freshKey());

    assertThat(rejected.status()).isEqualTo(413);
    assertThat(rejected.json("detail").toString()).contains("256 MiB");
  }

  @Test
  void shouldReportThatAChartIsNotCompressed() {
    Response rejected = post("plain", PLAN.getBytes(UTF_8), TestServer.freshKey());

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(rejected.json("detail").toString()).contains("gzip");
  }

  private static Response post(String chart, byte[] packed, Map<String, String> key) {
    Map<String, String> headers = new HashMap<>(key);
    headers.put("Content-Encoding", "gzip");
    return server.sendBytes("POST", "/v1/charts/" + chart, server.secretKey(), packed, headers);
  }

  private static byte[] packed(byte[] plain) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream packing = new GZIPOutputStream(packed)) {
      packing.write(plain);
    }
    return packed.toByteArray();
  }

  private static void sell(String event, String chart, String drawing) {
    assertThat(server.post("/v1/charts/" + chart, drawing).status()).isEqualTo(201);
    String body = "{\"key\":\"%s\",\"chart\":\"%s\",\"name\":\"Show\"}".formatted(event, chart);
    assertThat(server.post("/v1/events", body).status()).isEqualTo(201);
  }

  private static int book(String event, String label) {
    String body = "{\"objects\":[\"" + label + "\"]}";
    return server.post("/v1/events/" + event + "/bookings", body).status();
  }
}
