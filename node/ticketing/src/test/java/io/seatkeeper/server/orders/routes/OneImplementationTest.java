package io.seatkeeper.server.orders.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new entry point calls {@link OrderOperations}, and does not make order commands itself. */
class OneImplementationTest {
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?<!instanceof"
              + " )\\b((Confirm|Fail|Void|Cancel|Correct)Order|Record(Payment|Refund))(\\(|::new)");

  @Test
  void shouldMakeOrderCommandsInOnePlace() throws IOException {
    List<String> making = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(OneImplementationTest::isEntryPointCode).toList()) {
        if (COMMAND.matcher(Files.readString(file)).find()) {
          making.add(file.getFileName().toString());
        }
      }
    }

    assertThat(making).containsExactly("OrderOperations.java");
  }

  /** The processing of payments is no entry point, and takes steps of its own. */
  private static boolean isEntryPointCode(Path file) {
    return Files.isRegularFile(file) && !file.resolveSibling("").endsWith("payment/processing");
  }
}
