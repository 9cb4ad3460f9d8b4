package io.seatkeeper.server.api.ask;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A lookup in every workspace needs a reason. */
class UnscopedLookupsTest {
  /** They serve public pages and the waiting room, whose visitors have no key. */
  private static final List<String> PUBLIC =
      List.of("Api", "LineBoard", "LineKeys", "ShopPasses", "ShowBoard", "WaitingPart");

  /** Payment providers and order links name an order without its workspace. */
  private static final List<String> NAMED_FROM_OUTSIDE = List.of("DisputeBook", "OrderBook");

  /** They compare the workspaces of what they find with the caller's. */
  private static final List<String> FILTERED = List.of("EventPlaces", "OuterEvents");

  @Test
  void shouldLookInEveryWorkspaceOnlyWhereItWasDecided() throws IOException {
    List<String> using = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file).matches("(?s).*\\bScope\\.[aA]ny\\b.*")) {
          using.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }

    assertThat(using)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(PUBLIC, NAMED_FROM_OUTSIDE, FILTERED).flatMap(List::stream).toList());
  }
}
