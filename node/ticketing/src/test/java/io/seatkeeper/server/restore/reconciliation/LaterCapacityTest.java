package io.seatkeeper.server.restore.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.restore.offline.RestoreFixture;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A later change raises the floor, and reduces the balcony below its restored allocation. */
@Tag("integration")
class LaterCapacityTest {
  private static final String GIG = "/v1/events/gig";

  @Started private RestoreFixture scene;

  @BeforeEach
  void restoreBeforeTheChange() throws Exception {
    JsonObject chart =
        JsonObject.of(
            "name", "Club",
            "categories", JsonObject.of("list", List.of(JsonObject.of("key", 1, "label", "All"))),
            "subChart",
                JsonObject.of(
                    "generalAdmissionAreas", List.of(area("Floor", 0), area("Balcony", 200))));
    scene.send("POST", "/v1/charts/club", chart.encode());
    scene.send("POST", "/v1/events", JsonObject.of("key", "gig", "chart", "club").encode());
    allocateBalcony(List.of(JsonObject.of("channel", "club", "capacity", 5)));
    scene.markRestorePoint();
    allocateBalcony(List.of());
    List<JsonObject> areas =
        List.of(
            JsonObject.of("label", "Floor", "capacity", 15),
            JsonObject.of("label", "Balcony", "capacity", 1));
    scene.send("PUT", GIG + "/capacities", JsonObject.of("areas", areas).encode());
    JsonObject floor = JsonObject.of("label", "Floor", "quantity", 12);
    scene.send(
        "POST",
        GIG + "/bookings",
        JsonObject.of("order", "LATE", "objects", List.of(floor)).encode());
    scene.restore(false);
  }

  @Test
  void shouldReturnToTheRestoredCapacitiesWhenAFailedApplyIsDiscarded() {
    assertThat(scene.decideChange("apply", "capacity").body())
        .contains("Balcony", "reduce an allocation");

    assertThat(scene.decide("discard").number("pending")).isZero();

    assertThat(scene.get(GIG + "/capacities").list("areas"))
        .extracting("capacity")
        .map(capacity -> ((Number) capacity).intValue())
        .containsExactly(10, 10);
  }

  @Test
  void shouldNotDiscardARaiseWhosePlacesAreSold() {
    assertThat(scene.decide("apply").number("pending")).isEqualTo(1);

    assertThat(scene.decide("discard").list("eventConflicts"))
        .extracting("reason")
        .singleElement()
        .asString()
        .contains("Floor", "apply this change");
  }

  @Test
  void shouldKeepAReductionThatTheOrganiserHasRepeatedWhenTheChangeIsDiscarded() {
    allocateBalcony(List.of());
    JsonObject balcony = JsonObject.of("label", "Balcony", "capacity", 1);
    scene.send("PUT", GIG + "/capacities", JsonObject.of("areas", List.of(balcony)).encode());

    assertThat(scene.decide("discard").number("pending")).isZero();

    assertThat(scene.get(GIG + "/capacities").list("areas"))
        .extracting("capacity")
        .map(capacity -> ((Number) capacity).intValue())
        .containsExactly(10, 1);
  }

  private void allocateBalcony(List<JsonObject> channels) {
    JsonObject balcony = JsonObject.of("label", "Balcony", "channelCapacities", channels);
    scene.send("PATCH", GIG + "/objects", JsonObject.of("updates", List.of(balcony)).encode());
  }

  private static JsonObject area(String label, int x) {
    return JsonObject.of("label", label, "capacity", 10, "categoryKey", 1, "type", "rectangle")
        .put("center", JsonObject.of("x", x, "y", 0))
        .put("width", 100)
        .put("height", 100);
  }
}
