package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.testbed.history.LinearizabilityChecker;
import io.seatkeeper.testbed.history.LinearizabilityResult;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fans buy an event that has a waiting room. */
@Timeout(180)
@Tag("long")
class RoomSaleTest {
  private static final String EVENT = "gala";

  @TempDir private Path folder;

  @Test
  void shouldSellOutToFansWhoComeThroughTheWaitingRoom() throws Exception {
    ServerConfig config =
        ServerConfig.in(folder.resolve("data"), (stop, _) -> System.err.println(stop.line()))
            .onPort(0);
    try (SeatkeeperServer server = SeatkeeperServer.start(config)) {
      URI url = URI.create("http://localhost:" + server.port());
      String key = Objects.requireNonNull(server.freshKeys()).secretKey();
      try (EventSetup setup = new EventSetup(url, key)) {
        setup.importDrawing(EVENT, BenchmarkVenue.small());
        setup.createEvent(EVENT, EVENT, EVENT, true);
        Duration minute = Duration.ofMinutes(1);
        setup.openWaitingRoom(EVENT, minute, Duration.ofSeconds(1), Duration.ofSeconds(10));
        setup.scheduleSale(EVENT, Instant.now().plusSeconds(4));
      }
      Path history = folder.resolve("history");
      OnSaleOptions options = new OnSaleOptions(url, EVENT, key, 60, 60, 0, 16, 1, history);

      try (OnSaleLoadRun run = OnSaleLoadRun.open(options)) {
        LoadReport report = run.run();

        assertThat(report.faults()).isEmpty();
        assertThat(report.soldOut()).isTrue();
        assertThat(run.describeQueue())
            .matches("waiting room: (moving|sold-out), .* [1-9][0-9]* called");
      }
      LinearizabilityResult verdict = LinearizabilityChecker.check(List.of(history));
      assertThat(verdict.clashes()).isEmpty();
      assertThat(verdict.ok()).isTrue();
    }
  }
}
