package io.seatkeeper.server.livefeed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.livefeed.SseClient.Message;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What watchers are told besides the map. */
@Timeout(180)
class LiveAnnouncementTest {
  private static final LiveAnnouncement FENCE =
      new LiveAnnouncement(
          "fence",
          Set.of(EventFact.FENCED),
          false,
          true,
          (_, event) -> {
            boolean fenced = event.fenced();
            return () -> ("{\"fenced\":" + fenced + ",\"word\":\"Zäune\"}").getBytes(UTF_8);
          });
  private static final LiveAnnouncement UNASKED =
      new LiveAnnouncement(
          "unasked", Set.of(EventFact.FENCED), false, false, (_, _) -> () -> "{}".getBytes(UTF_8));

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final Vertx vertx = Vertx.vertx();
  private final FakeShard shard = new FakeShard();
  private final FakeEvent gala = shard.create(3, "gala", 200);
  private final LiveFeed feed =
      new LiveFeed(
          shard.router(),
          new EncodedSeatMapCache(shard.router(), executor, TimeSource.SYSTEM),
          executor,
          LiveFeedLimits.DEFAULT,
          List.of(FENCE, UNASKED),
          TimeSource.SYSTEM);
  private int port;

  @BeforeEach
  void serve() throws Exception {
    port = LiveServer.start(vertx, feed);
  }

  @AfterEach
  void close() throws Exception {
    feed.close();
    vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    executor.close();
  }

  @Test
  void shouldSendTheAnnouncementAfterTheMap() throws Exception {
    try (SseClient client = SseClient.open(port, "gala", null)) {
      assertThat(client.nextNews().name()).isEqualTo("snapshot");
      Message greeting = client.nextNews();

      assertThat(greeting.name()).isEqualTo("fence");
      assertThat(greeting.id()).isNull();
      assertThat(greeting.data().getBoolean("fenced")).isFalse();
      assertThat(greeting.data().getString("word")).isEqualTo("Zäune");
    }
  }

  @Test
  void shouldSendAnUpdatedAnnouncementAfterTheChange() throws Exception {
    try (SseClient one = SseClient.open(port, "gala", null);
        SseClient other = SseClient.open(port, "gala", null)) {
      for (SseClient client : List.of(one, other)) {
        client.nextNews();
        client.nextNews();
      }

      shard.apply(() -> List.of(gala.move(5, "held")));
      shard.apply(() -> List.of(gala.fence()));

      for (SseClient client : List.of(one, other)) {
        Message message = client.nextNews();
        while (message.name().equals("changes")) {
          message = client.nextNews();
        }
        assertThat(message.name()).isEqualTo("fence");
        assertThat(message.data().getBoolean("fenced")).isTrue();
        assertThat(client.nextNews().name()).isEqualTo("unasked");
      }
    }
  }

  @Test
  void shouldSendTheCurrentAnnouncementAfterTheStateIsReplaced() throws Exception {
    try (SseClient client = SseClient.open(port, "gala", null)) {
      client.nextNews();
      assertThat(client.nextNews().data().getBoolean("fenced")).isFalse();

      shard.replace(gala::fence);

      assertThat(client.nextNews().name()).isEqualTo("resync");
      assertThat(client.nextNews().name()).isEqualTo("snapshot");
      assertThat(client.nextNews().data().getBoolean("fenced")).isTrue();
    }
  }

  @Test
  void shouldSendTheCurrentAnnouncementToAReturningWatcher() throws Exception {
    String lastId;
    try (SseClient client = SseClient.open(port, "gala", null)) {
      client.nextNews();
      lastId = client.lastId();
    }
    shard.apply(() -> List.of(gala.fence()));

    try (SseClient client = SseClient.open(port, "gala", lastId)) {
      assertThat(client.nextNews().name()).isEqualTo("changes");
      Message greeting = client.nextNews();
      assertThat(greeting.name()).isEqualTo("fence");
      assertThat(greeting.data().getBoolean("fenced")).isTrue();
    }
  }
}
