package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.cli.FreePort;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packed library for Java, in the example as it is. */
@Tag("slow")
class JavaClientTest {
  @TempDir private Path folder;

  @Test
  void shouldSellASeatAtTheNodeThatAnswers() throws Exception {
    Path library = NpmProject.built("seatkeeper-client.jar");
    try (RunningHouse house = new RunningHouse(folder.resolve("house"), Mode.LIVE)) {
      SmallShow show = new SmallShow(house, "gala");
      show.putOnSale();
      show.setPrices(4500);
      List<String> command =
          List.of(
              "env",
              "SECRET=" + house.secretKey(),
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-cp",
              library + File.pathSeparator + library.resolveSibling("lib/*"),
              "../examples/SellASeat.java");
      String dead = "http://127.0.0.1:" + FreePort.any();

      try (Program example = Program.run(command, folder, "gala", dead, house.url(""))) {
        example.awaitEnd(0);
        assertThat(example.output()).contains("S-A-5 is captured");
      }

      assertThat(house.get("/v1/orders?metadata=customer:4711")).contains("cart-17", "captured");
    }
  }
}
