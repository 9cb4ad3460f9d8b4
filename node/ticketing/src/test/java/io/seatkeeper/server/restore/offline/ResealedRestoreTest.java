package io.seatkeeper.server.restore.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.workspace.connections.RestoredConnections;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore to a time before the switch to feature version 31 sealed the secrets. */
@Tag("integration")
class ResealedRestoreTest {
  private static final String CARDS =
      "{\"secret\":\"sk_test_plainSecret\",\"publishable\":\"pk_test_madeUp\"}";

  @Test
  void shouldKeepAStripeKeyThatWasOnlySealedAfterTheRestorePoint(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (RestoreFixture fixture = RestoreFixture.start(folder)) {
      Shard catalogue = fixture.server.shard();
      String workspace = catalogue.read(ShardView::workspaces).getFirst().workspace();
      Bytes plain = Bytes.copyOf(CARDS.getBytes(UTF_8));
      catalogue
          .submit(Request.unkeyed(new StoreDocument(workspace, "connection/cards", 0, plain)))
          .join();
      fixture.markRestorePoint();
      Until.holds(
          "the key is sealed",
          () ->
              catalogue
                  .read(view -> RestoredConnections.stripeSecret(view, workspace))
                  .startsWith("resealed:"));

      ClusterRestore.Report report = fixture.restore(false);

      assertThat(report.notices()).noneMatch(notice -> notice.contains("removed or replaced"));
      assertThat(fixture.get("/v1/connections").body()).contains("pk_test_madeUp");
    }
  }
}
