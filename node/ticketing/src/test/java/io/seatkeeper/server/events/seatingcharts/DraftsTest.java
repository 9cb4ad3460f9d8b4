package io.seatkeeper.server.events.seatingcharts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Started;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Drawings that somebody is at work on. */
class DraftsTest {
  private static final String UNFINISHED =
      """
      {"seatkeeperDrawing":1,"name":"%s","categories":[],"floors":[{"things":[
       {"type":"block","x":0,"y":0,"rows":[{"seats":[{"name":"1","x":0,"y":0},
        {"name":"1","x":0,"y":0}]}]},
       {"type":"area","name":"Floor","x":0,"y":0,"capacity":40}]}]}
      """;

  @Started private static TestServer server;

  private static Response save(String chart, String revision, String drawing) {
    return server.send(
        "PUT",
        "/v1/charts/" + chart + "/drawing",
        server.secretKey(),
        drawing,
        Map.of("If-Match", revision));
  }

  private static String tag(String chart) {
    return server.get("/v1/charts/" + chart + "/drawing").header("ETag");
  }

  @Test
  void shouldSaveAnIncompleteChart() {
    String drawing = UNFINISHED.formatted("Barn");

    Response saved = save("barn", "\"0\"", drawing);

    assertThat(saved.status()).isEqualTo(200);
    Response read = server.get("/v1/charts/barn/drawing");
    assertThat(read.body()).isEqualTo(drawing);
    assertThat(read.header("ETag")).isEqualTo("\"" + saved.number("revision") + "\"");
  }

  @Test
  void shouldRejectASaveOverAConcurrentChange() {
    save("mill", "\"0\"", UNFINISHED.formatted("Mill"));
    String seen = tag("mill");
    assertThat(save("mill", seen, UNFINISHED.formatted("Mill of Ada")).status()).isEqualTo(200);

    Response late = save("mill", seen, UNFINISHED.formatted("Mill of Bo"));

    assertThat(late.status()).isEqualTo(412);
    assertThat(late.code()).isEqualTo("DRAWING_CHANGED");
    assertThat(server.get("/v1/charts/mill/drawing").body()).contains("Mill of Ada");
  }

  @Test
  void shouldRequireTheBaseRevisionOfAChange() {
    Response saved = server.put("/v1/charts/none/drawing", UNFINISHED.formatted("None"));

    assertThat(saved.status()).isEqualTo(428);
    assertThat(saved.code()).isEqualTo("REVISION_MISSING");
  }

  @Test
  void shouldCreateADraftFromAnImportedChart() throws IOException {
    String playhouse = Files.readString(Repository.path("examples/playhouse.json"));
    assertThat(server.post("/v1/charts/playhouse", playhouse).status()).isEqualTo(201);

    Response drawing = server.get("/v1/charts/playhouse/drawing");

    assertThat(drawing.header("ETag")).isEqualTo("\"0\"");
    assertThat(drawing.body())
        .startsWith("{\"seatkeeperDrawing\":1,\"name\":\"Lantern Playhouse\"");
    Response again = server.post("/v1/charts/playhouse", drawing.body());
    assertThat(again.number("version")).isEqualTo(2);
    assertThat(again.number("seats")).isEqualTo(161);
  }

  @Test
  void shouldReadAnOlderVersionBesideASavedDraft() throws IOException {
    String playhouse = Files.readString(Repository.path("examples/playhouse.json"));
    server.post("/v1/charts/older", playhouse);
    save("older", "\"0\"", UNFINISHED.formatted("Newer"));

    Response drawing = server.get("/v1/charts/older/drawing?version=1");

    assertThat(drawing.body()).contains("Lantern Playhouse");
    assertThat(drawing.header("ETag")).isEqualTo(tag("older")).isNotEqualTo("\"0\"");
    assertThat(server.get("/v1/charts/older/drawing?version=2").status()).isEqualTo(404);
  }

  @Test
  void shouldListSavedDrafts() {
    long revision = save("tent", "\"0\"", UNFINISHED.formatted("Tent")).number("revision");

    assertThat(server.get("/v1/drawings").body())
        .contains(
            "{\"chart\":\"tent\",\"name\":\"Tent\",\"places\":42,\"revision\":" + revision + ",");
  }

  @Test
  void shouldDeleteADraft() {
    save("shed", "\"0\"", UNFINISHED.formatted("Shed"));

    Response forgotten =
        server.send(
            "DELETE",
            "/v1/charts/shed/drawing",
            server.secretKey(),
            null,
            Map.of("If-Match", tag("shed")));

    assertThat(forgotten.status()).isEqualTo(204);
    assertThat(server.get("/v1/charts/shed/drawing").status()).isEqualTo(404);
  }

  @Test
  void shouldAcceptGzippedDrafts() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(UNFINISHED.formatted("Packed").getBytes(UTF_8));
    }

    Response saved =
        server.sendBytes(
            "PUT",
            "/v1/charts/packed/drawing",
            server.secretKey(),
            packed.toByteArray(),
            Map.of("If-Match", "\"0\"", "Content-Encoding", "gzip"));

    assertThat(saved.status()).isEqualTo(200);
    assertThat(server.get("/v1/charts/packed/drawing").body()).contains("Packed");
  }

  @Test
  void shouldRejectADraftInAnotherFormat() {
    Response seatsio = save("other", "\"0\"", TestVenue.DRAWING);

    assertThat(seatsio.status()).isEqualTo(422);
    assertThat(seatsio.body()).contains("seatkeeperDrawing");
  }
}
