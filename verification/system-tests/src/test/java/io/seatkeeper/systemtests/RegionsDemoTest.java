package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.GeneratedVenue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code demo --regions 2} from the outside. Its two cells and buyers fill two cores. */
@Isolated
@Tag("slow")
@Timeout(180)
class RegionsDemoTest {
  private static final GeneratedVenue VENUE = new GeneratedVenue(20, 30, 7, 5, 60);
  private static final Pattern MOST_SOLD = Pattern.compile(" (5[1-9]|[6-9][0-9]|100)\\.[0-9] %");

  @TempDir private Path folder;

  @Test
  void shouldSellInBothRegionsWhileTheLinkIsCut() throws Exception {
    try (Program demo = demo("--regions", "2", "--fans", "400", "--seconds", "10")) {
      demo.press('c');
      demo.awaitOutput("the cut is noticed", output -> output.contains("Neither region reaches"));
      demo.awaitOutput("more is sold than one region has", MOST_SOLD.asPredicate());

      demo.press('c');

      demo.awaitOutput("they reconnect", output -> output.contains("The regions are connected"));
      assertThat(demo.output())
          .containsPattern("while it was cut: [1-9][0-9,]* in europe, [1-9][0-9,]* in america")
          .contains("every sale is still there");
      demo.press('q');
      demo.awaitEnd(0);
    }
  }

  private Program demo(String... options) throws IOException {
    Path drawing = Files.write(folder.resolve("house.json"), VENUE.drawing());
    List<String> all = new ArrayList<>(List.of("demo", "--port", String.valueOf(FreePort.any())));
    all.addAll(List.of("--chart", drawing.toString()));
    all.addAll(List.of(options));
    return Program.start(folder, all.toArray(String[]::new));
  }
}
