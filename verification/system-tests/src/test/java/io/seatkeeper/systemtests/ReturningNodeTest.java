package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.ClusterClient.Answer;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Nodes that come back with an older disk, or at another address. */
@Isolated
@Timeout(300)
class ReturningNodeTest {
  private static final Duration ANSWER = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String FORGOTTEN = "so it rejoins its cluster as a new node";
  private static final GeneratedVenue VENUE = new GeneratedVenue(2, 10, 0, 0, 0);
  private static final int TRIES = 5;

  @TempDir private Path folder;

  private RunningCluster start() throws Exception {
    RunningCluster cluster = RunningCluster.stable(folder, "");
    cluster.putOnSale("night", VENUE);
    return cluster;
  }

  private static String booking(String seat, String order) {
    return "{'objects':['%s'],'order':'%s'}".formatted(seat, order);
  }

  @Test
  void shouldNotResellSeatsThatARolledBackNodeHasLost() throws Exception {
    String path = "/v1/events/night/bookings";
    List<String> seats = VENUE.seatLabels().subList(0, TRIES);
    try (RunningCluster cluster = start();
        ClusterClient shop = new ClusterClient(cluster.urls(), cluster.secretKey(), ANSWER);
        ExecutorService starts = Executors.newVirtualThreadPerTaskExecutor()) {
      Path data = folder.resolve("n3").resolve("data");
      cluster.kill("n3");
      Path copy = copy(data, folder.resolve("copy"));
      cluster.startAgain("n3");
      cluster.kill("n2");
      for (String seat : seats) {
        Answer first =
            shop.postUntilSettled(0, path, ClusterClient.freshKey(), booking(seat, "first"));
        assertThat(first.done()).as(first.body()).isTrue();
      }
      cluster.kill("n1");
      cluster.kill("n3");
      DurableFiles.deleteTree(data);
      copy(copy, data);

      List<Future<?>> returning = new ArrayList<>();
      for (String node : List.of("n2", "n3")) {
        returning.add(
            starts.submit(() -> {
              cluster.startAgain(node);
              return null;
            }));
      }
      Path log = folder.resolve("n3").resolve("node.log");
      Until.holds(
          "n3 knows that it has forgotten",
          TIMEOUT,
          () -> contentOf(log.toFile()).contains(FORGOTTEN));
      for (String seat : seats) {
        for (URI node : List.of(cluster.url("n2"), cluster.url("n3"))) {
          Answer second = shop.post(node, path, ClusterClient.freshKey(), booking(seat, "second"));
          assertThat(second.done()).as(second.body()).isFalse();
        }
      }
      cluster.startAgain("n1");
      for (Future<?> start : returning) {
        start.get();
      }

      for (String seat : seats) {
        Answer second =
            shop.postUntilSettled(0, path, ClusterClient.freshKey(), booking(seat, "second"));
        assertThat(second.status()).as(second.body()).isEqualTo(409);
      }
      cluster.settled();
    }
  }

  @Test
  void shouldAdmitANodeAtAnotherAddress() throws Exception {
    try (RunningCluster cluster = start()) {
      Path config = folder.resolve("n3").resolve("node.yaml");
      String moved = "127.0.0.1:" + FreePort.any();
      cluster.kill("n3");
      Files.writeString(
          config, Files.readString(config).replaceFirst("address: \\S+", "address: " + moved));

      cluster.startAgain("n3");

      assertThat(cluster.admin("members", "n1")).contains(moved);
      cluster.settled();
    }
  }

  private static Path copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
    return to;
  }
}
