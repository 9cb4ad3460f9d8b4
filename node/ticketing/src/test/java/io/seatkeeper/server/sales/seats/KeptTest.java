package io.seatkeeper.server.sales.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What maps are told is kept for others than their visitors. */
class KeptTest {
  private static final String SET_ASIDE =
      """
      {"updates":[{"label":"Stalls-A-2","channel":"sponsor"},
        {"label":"Stalls-A-3","channel":"sponsor"},{"label":"Stalls-B-1","channel":"club"},
        {"label":"Floor","channelCapacities":[{"channel":"club","capacity":%d}]}]}
      """;

  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    server.createEvent("house-is-there");
  }

  @Test
  void shouldKeepChannelPlacesFromThePublic() {
    server.createEvent("kept");
    server.patch("/v1/events/kept/objects", SET_ASIDE.formatted(10));

    Response response = server.send("GET", "/v1/events/kept/kept", null, null, Map.of());

    assertThat(labels("kept", response))
        .containsExactlyInAnyOrder("Stalls-A-2", "Stalls-A-3", "Stalls-B-1", "Floor");
    assertThat(response.body()).doesNotContain("sponsor", "club");
    assertThat(response.header("Cache-Control")).isEqualTo("public, max-age=1, stale-if-error=30");
    assertThat(labels("kept", ask("kept", "{\"channels\":[\"club\"]}")))
        .containsExactlyInAnyOrder("Stalls-A-2", "Stalls-A-3");
  }

  @Test
  void shouldLeaveAnAreaOpenWhenPartOfItIsPublic() {
    server.createEvent("shared");
    server.patch("/v1/events/shared/objects", SET_ASIDE.formatted(9));

    assertThat(labels("shared", ask("shared", "{}"))).doesNotContain("Floor");
  }

  @Test
  void shouldOpenOnlyThePlacesOfAPresaleCodeBeforeTheSaleOpens() {
    server.post("/v1/events", "{\"key\":\"early\",\"chart\":\"house\",\"draft\":true}");
    server.patch("/v1/events/early/objects", SET_ASIDE.formatted(4));
    Instant now = Instant.now();
    String schedule =
        """
        {"presales":[{"channel":"club","code":"SESAME","from":"%s","until":"%s"}]}
        """
            .formatted(now.minusSeconds(10), now.plusSeconds(3600));
    server.put("/v1/events/early/sale/schedule", schedule);

    assertThat(ask("early", "{}").body()).doesNotContain("codeOpens");
    assertThat(ask("early", "{\"presaleCode\":\"guessed\"}").body())
        .contains("\"codeOpens\":false");
    assertThat(ask("early", "{\"presaleCode\":\"sesame\"}").body()).contains("\"codeOpens\":true");
    assertThat(labels("early", ask("early", "{\"presaleCode\":\"guessed\"}")))
        .containsExactlyInAnyOrder("Stalls-A-2", "Stalls-A-3", "Stalls-B-1");
    assertThat(labels("early", ask("early", "{\"presaleCode\":\" sesame \"}")))
        .hasSize(TestVenue.OBJECTS - 2)
        .doesNotContain("Stalls-B-1", "Floor");
    server.put("/v1/events/early/sale/state", "{\"state\":\"on-sale\"}");
    assertThat(labels("early", ask("early", "{\"presaleCode\":\"sesame\"}")))
        .containsExactlyInAnyOrder("Stalls-A-2", "Stalls-A-3");
  }

  @Test
  void shouldRejectAnUnknownEvent() {
    assertThat(server.get("/v1/events/nowhere/kept").code()).isEqualTo("EVENT_UNKNOWN");
  }

  private static Response ask(String event, String means) {
    return server.send("POST", "/v1/events/" + event + "/kept", null, means, Map.of());
  }

  private static List<String> labels(String event, Response kept) {
    List<?> drawn = server.get("/v1/events/" + event + "/chart").list("labels");
    List<?> ranges = kept.list("ranges");
    List<String> labels = new ArrayList<>();
    for (int at = 0; at < ranges.size(); at += 2) {
      int first = ((Number) ranges.get(at)).intValue();
      int count = ((Number) ranges.get(at + 1)).intValue();
      drawn.subList(first, first + count).forEach(label -> labels.add(String.valueOf(label)));
    }
    return labels;
  }
}
