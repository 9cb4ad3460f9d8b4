package io.seatkeeper.server.cells;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.state.commands.KeyReplacementSteps;
import java.util.List;
import org.junit.jupiter.api.Test;

class GlobalWorkspacesTest {
  @Test
  void shouldReplaceTheOnlyOwnerKeyByOneOfTheSameName() {
    WorkspaceView workspace = new WorkspaceView("main", Mode.TEST, "old", "public", Bytes.EMPTY);
    List<WorkspaceKey> wanted = List.of(new WorkspaceKey("secret", true, "new", 0));

    for (int step = 0; step < 10; step++) {
      workspace =
          switch (KeyReplacementSteps.nextStep(workspace, wanted)) {
            case Command.AddKey add ->
                workspace.withKey(
                    new WorkspaceKey(add.name(), add.secret(), add.keyHash(), 0, add.role()));
            case Command.RevokeKey revoke -> workspace.withoutKey(revoke.name());
            case null, default -> workspace;
          };
      assertThat(workspace.keys())
          .anyMatch(WorkspaceKey::isOwnerKey)
          .extracting(WorkspaceKey::name)
          .doesNotHaveDuplicates();
    }

    assertThat(workspace.keys()).isEqualTo(wanted);
  }
}
