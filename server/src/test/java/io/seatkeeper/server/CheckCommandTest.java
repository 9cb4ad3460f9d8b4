package io.seatkeeper.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CheckCommandTest {
  private static final String HELD =
      """
      {"history":2,"event":"show","fans":2,"areas":{}}
      {"fan":1,"operation":"hold","startMicros":10,"endMicros":20,"outcome":"ok","subject":"t1","remainingMillis":9000,"asked":["A-1"],"saw":["A-1"]}
      """;
  private static final String HELD_BY_ANOTHER =
      """
      {"fan":2,"operation":"hold","startMicros":30,"endMicros":40,"outcome":"ok","subject":"t2","remainingMillis":9000,"asked":["A-1"],"saw":["A-1"]}
      """;

  @TempDir private Path folder;

  private final StringWriter errors = new StringWriter();

  @Test
  void shouldExitOkForAValidHistory() throws IOException {
    assertThat(check(HELD + "{\"end\":true,\"lines\":2}\n")).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldNotBeVerifiedWhenFactsClash() throws IOException {
    String history = HELD + HELD_BY_ANOTHER + "{\"end\":true,\"lines\":3}\n";

    assertThat(check(history)).isEqualTo(ExitCode.NOT_VERIFIED);
  }

  @Test
  void shouldExplainWhyAFileCannotBeChecked() throws IOException {
    assertThat(check(HELD)).isEqualTo(ExitCode.USAGE);
    assertThat(errors.toString()).contains("without its last line");
  }

  private int check(String history) throws IOException {
    Path file = Files.writeString(folder.resolve("history"), history, UTF_8);
    CommandLine seatkeeper = CommandLineFactory.seatkeeper();
    seatkeeper.setErr(new PrintWriter(errors, true));
    return seatkeeper.execute("check", file.toString());
  }
}
