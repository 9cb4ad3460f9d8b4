package io.seatkeeper.server.moves.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.PointInTimeRestore;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that goes back to a moment at which an event was between two shards. */
@Timeout(180)
@Order(2)
@Tag("integration")
class MovedMomentTest {
  private static final long APART_MILLIS = 2_500;

  @TempDir private Path directory;

  @Test
  void shouldRestoreTheEventOnceAtAnyStepOfItsMove() throws Exception {
    Path folder = Files.createDirectory(directory.resolve("copies"));
    Map<Long, List<String>> soldUntil = new TreeMap<>();
    try (MovingNode node = new MovingNode(directory.resolve("n1"))) {
      TestServer server = node.server();
      // A backup from before the first entry of that log lacks it, and does not restore.
      server.awaitPersonalData();
      server.server().startBackup(new BackupSettings(folder, 50, BackupSettings.KEEP_MILLIS), "n1");
      server.createEvent("opera");
      List<String> sold = new ArrayList<>();
      for (PlacementGroupMoveStep step :
          List.of(
              PlacementGroupMoveStep.FROZEN,
              PlacementGroupMoveStep.ACTIVATED,
              PlacementGroupMoveStep.FINISHED)) {
        sold.add(book(server, "Stalls-A-" + (sold.size() + 1)));
        passTime(node);
        node.holdAfter(step);
        String to = node.placement("opera").shard().equals("s1") ? "s2" : "s1";
        CompletableFuture<Void> moving =
            CompletableFuture.runAsync(() -> move(node, to), Thread::startVirtualThread);
        Until.holds("it moves", () -> node.placement("opera").lastEpoch() > sold.size());
        Until.holds("it waits after " + step, node::isHeld);
        soldUntil.put(passTime(node), List.copyOf(sold));
        node.goOn();
        moving.join();
        passTime(node);
      }
    }

    for (Map.Entry<Long, List<String>> moment : soldUntil.entrySet()) {
      Path restored = directory.resolve("back" + moment.getKey());
      PointInTimeRestore.restore(RestorePoint.find(folder, moment.getKey()), restored);
      try (Node node = Node.open(NodeConfig.in(restored), (_, _) -> {})) {
        List<Shard> having =
            node.router().eventShards().stream()
                .filter(shard -> shard.read(MovedMomentTest::sells))
                .toList();
        assertThat(having).as("shards at %s", moment).hasSize(1);
        assertThat(having.getFirst().read(MovedMomentTest::sold))
            .containsExactlyInAnyOrderElementsOf(moment.getValue());
        assertThat(node.shard().read(view -> view.placement("opera")).shard())
            .isEqualTo(having.getFirst().name());
      }
    }
  }

  /** So much that the copies know of a time without a move; the last moment of it. */
  private static long passTime(MovingNode node) {
    long from = node.server().time().millis();
    node.server()
        .advanceUntil(
            "time passes",
            Duration.ofSeconds(1),
            () ->
                node.server().shard().status().wallMillis() > from + APART_MILLIS
                    && node.server().shard().read(ShardView::wallMillis) > from + APART_MILLIS);
    return from + APART_MILLIS;
  }

  private static void move(MovingNode node, String to) {
    try {
      node.move("opera", to);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static String book(TestServer server, String seat) {
    String order = "order-of-" + seat;
    assertThat(
            server
                .post(
                    "/v1/events/opera/bookings",
                    "{\"order\":\"" + order + "\",\"objects\":[\"" + seat + "\"]}")
                .status())
        .isEqualTo(201);
    return order;
  }

  private static boolean sells(ShardView view) {
    return view.eventByKey("opera") != null && view.group("opera").state() == GroupState.ACTIVE;
  }

  private static List<String> sold(ShardView view) {
    EventView event = view.eventByKey("opera");
    List<String> orders = new ArrayList<>();
    for (int object = 0; event != null && object < event.venue().objectCount(); object++) {
      if (!event.order(object).isEmpty()) {
        orders.add(event.order(object));
      }
    }
    return orders;
  }
}
