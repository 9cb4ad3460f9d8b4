package io.seatkeeper.server.state.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.http.TestServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventDirectoryTest {
  @TempDir Path folder;

  /** Without its key the page of an event that was just created would only show the sale. */
  @Test
  void shouldGiveThePageItsKeyBeforeTheEventHasBeenRead() {
    try (TestServer node = TestServer.start(folder);
        EventDirectory directory =
            new EventDirectory(new ShardRouter(List.of(node.shard())), _ -> true)) {
      node.createEvent("show");
      String key = keyIn(pageKey(directory, "show"));
      directory.evict(directory.find(WorkspaceScope.any(), "show"));

      CompletionStage<String> unread = pageKey(directory, "show");

      assertThat(keyIn(unread)).startsWith("pk_test_").isEqualTo(key);
      assertThat(keyIn(pageKey(directory, "nothing"))).isEmpty();
    }
  }

  private static String keyIn(CompletionStage<String> answer) {
    return answer.toCompletableFuture().join();
  }

  private static CompletionStage<String> pageKey(EventDirectory directory, String event) {
    return directory
        .findAsync(WorkspaceScope.any(), event)
        .thenApply(metadata -> metadata.map(EventMetadata::pageKey).orElse(""));
  }
}
