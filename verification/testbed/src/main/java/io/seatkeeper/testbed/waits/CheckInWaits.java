package io.seatkeeper.testbed.waits;

import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.testbed.http.BlockingApiClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The requests of check-in phones, once one of them has scanned every ticket of the sale. */
final class CheckInWaits {
  private static final String BUSY_PHONE = "00000000000a";
  private static final String NEW_PHONE = "00000000000b";
  private static final int SCANS_AN_UPLOAD = 500;

  private final BlockingApiClient client;
  private final String scannerCode;
  private int scanned;

  CheckInWaits(BlockingApiClient client, Sale sale) throws IOException, InterruptedException {
    this.client = client;
    JsonObject request = JsonObject.of("events", JsonArray.of(Sale.EVENT), "entrance", "North");
    this.scannerCode = new JsonObject(client.post("/v1/door-passes", request)).getString("pass");
    while (scanned < 2 * sale.orders()) {
      scan(Math.min(SCANS_AN_UPLOAD, 2 * sale.orders() - scanned));
    }
  }

  List<Wait> all() {
    JsonObject update = request();
    return List.of(
        Wait.repeated("check-in: whole list", () -> client.post("/v1/door/places", request())),
        Wait.prepared(
            "check-in: updating the list",
            () -> update.mergeIn(knownVersions()),
            () -> client.post("/v1/door/places", update)),
        Wait.repeated("check-in: uploading a scan", () -> scan(1)),
        Wait.repeated("check-in: fetching all scans", () -> sync(NEW_PHONE, 0, new JsonArray())),
        Wait.repeated("check-in: statistics", () -> client.get(Sale.PATH + "/door")));
  }

  private JsonObject request() {
    return JsonObject.of("pass", scannerCode, "event", Sale.EVENT);
  }

  /** What a phone that has the current list sends, to get only the parts that change. */
  private JsonObject knownVersions() throws IOException, InterruptedException {
    JsonObject list = new JsonObject(client.post("/v1/door/places", request()));
    JsonArray versions = new JsonArray();
    list.getJsonArray("parts")
        .forEach(part -> versions.add(((JsonObject) part).getValue("version")));
    return JsonObject.of(
        "versions", versions, "chartVersion", list.getJsonObject("house").getValue("chartVersion"));
  }

  private void scan(int count) throws IOException, InterruptedException {
    long seconds = Instant.now().getEpochSecond();
    JsonArray scans = new JsonArray();
    for (int seat = scanned; seat < scanned + count; seat++) {
      scans.add(new Scan(seat, 0, seat / 2, seconds, Scan.Step.IN, false, false).toBase64());
    }
    sync(BUSY_PHONE, scanned, scans);
    scanned += count;
  }

  private void sync(String phone, int from, JsonArray scans)
      throws IOException, InterruptedException {
    client.post(
        "/v1/door/scans",
        request()
            .put("phone", phone)
            .put("from", from)
            .put("scans", scans)
            .put("heard", List.of()));
  }
}
