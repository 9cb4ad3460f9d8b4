package io.seatkeeper.server.api.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.api.context.DocumentStore.Kept;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DocumentStoreTest {
  @Test
  void shouldTakeTheLaterPaperWhenTwoWorkspacesHaveOneOfAName() {
    Kept<String> leftBehind = paper("first", 1000);
    Kept<String> current = paper("second", 2000);

    assertThat(DocumentStore.byName(List.of(current, leftBehind))).containsEntry("gala", current);
    assertThat(DocumentStore.byName(List.of(leftBehind, current))).containsEntry("gala", current);
  }

  private static Kept<String> paper(String workspace, long storedWallMillis) {
    return new Kept<>(workspace, "gala", 1, storedWallMillis, "what was said");
  }
}
