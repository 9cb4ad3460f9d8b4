package io.seatkeeper.server.events.pictures;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnusedPictureTest {
  @Started("startAdjustable")
  private TestServer server;

  private String upload(String content) {
    return server.sendPicture(("RIFF    WEBPVP8 " + content).getBytes(UTF_8));
  }

  private String posterOf(String event) {
    server.createEvent(event);
    String picture = upload(event);
    succeeded(
        server.put("/v1/events/" + event + "/show", JsonObject.of("picture", picture).encode()));
    return picture;
  }

  private boolean exists(String picture) {
    return server.get("/v1/pictures/" + picture).status() == 200;
  }

  @Test
  void shouldRemoveOnlyPicturesThatNothingUses() {
    String shown = posterOf("shown");
    String deleted = posterOf("deleted");
    String purged = posterOf("purged");
    String unused = upload("unused");
    succeeded(server.delete("/v1/events/deleted"));
    succeeded(server.delete("/v1/events/purged"));
    succeeded(server.delete("/v1/deleted-events/purged"));

    server.advanceUntil(
        "they are removed", Duration.ofHours(25), () -> !exists(unused) && !exists(purged));

    assertThat(List.of(shown, deleted)).allMatch(this::exists);
  }

  @Test
  void shouldKeepAPictureForADayAfterItsLastUpload() {
    String once = upload("once");
    String twice = upload("twice");
    server.advance(Duration.ofHours(20));
    assertThat(exists(once)).isTrue();
    upload("twice");

    server.advance(Duration.ofHours(20));

    assertThat(exists(once)).isFalse();
    assertThat(exists(twice)).isTrue();
  }
}
