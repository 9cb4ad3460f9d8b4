package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.testsupport.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whoever closes a connection for a request's sake would end other people's requests. */
final class RequestAborterTest {
  private static final Pattern OF_CONNECTIONS =
      Pattern.compile("connection\\(\\)\\s*\\.close\\(|HttpHeaders\\.CONNECTION\\b");

  @Test
  void shouldBeTheOnlyPlaceThatClosesConnectionsForRequests() {
    try (Stream<Path> files = Repository.mainSources("node").stream()) {
      List<Path> closing =
          files.filter(file -> file.toString().endsWith(".java")).filter(this::closes).toList();

      assertThat(closing).singleElement().asString().endsWith("RequestAborter.java");
    }
  }

  private boolean closes(Path source) {
    return OF_CONNECTIONS.matcher(contentOf(source.toFile())).find();
  }
}
