package io.seatkeeper.server.state.events;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.moves.shards.PlacementGroupMoveStep;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The frozen copy that a move leaves on its source for a moment never stands in for the event. */
@Tag("integration")
class OutdatedCopyTest {
  private MovingNode node;
  private TestServer server;

  @BeforeEach
  void moveAndKeepTheCopy(@TempDir Path directory) throws Exception {
    node = new MovingNode(directory);
    server = node.server();
    server.createEvent("gala");
    node.holdAfter(PlacementGroupMoveStep.FINISHED);
    node.move("gala", server.shardOf("gala").equals("s1") ? "s2" : "s1");
    assertThat(node.having("gala")).hasSize(2);
  }

  @AfterEach
  void stop() {
    node.goOn();
    node.close();
  }

  @Test
  void shouldNotShowAnEventThatWasDeletedAfterItsMove() {
    deleteEvent();

    assertThat(server.get("/v1/events/gala").code()).isEqualTo("EVENT_UNKNOWN");
    assertThat(server.get("/v1/events").list("items")).isEmpty();
  }

  @Test
  void shouldGiveTheLiveKeyAnEventThatMovedJustBeforeGoingLive() {
    CompletableFuture<String> live =
        CompletableFuture.supplyAsync(this::goLive, Thread::startVirtualThread);
    // A visitor loads the event after the test event is deleted, and before the live one exists.
    while (!live.isDone()) {
      server.send("GET", "/v1/events/gala", null, null, Map.of());
    }

    succeeded(
        server.send(
            "PUT", "/v1/events/gala/sale/state", live.join(), "{\"state\":\"on-sale\"}", Map.of()));
  }

  @Test
  void shouldNotBringADeletedEventBackByGoingLive() {
    deleteEvent();

    String live = goLive();

    assertThat(server.send("GET", "/v1/events/gala", live, null, Map.of()).code())
        .isEqualTo("EVENT_UNKNOWN");
  }

  private void deleteEvent() {
    succeeded(server.send("DELETE", "/v1/events/gala", server.secretKey(), null, Map.of()));
  }

  private String goLive() {
    return succeeded(server.post("/v1/real-workspace", "{\"endTrial\":true}"))
        .json("secretKey")
        .toString();
  }
}
