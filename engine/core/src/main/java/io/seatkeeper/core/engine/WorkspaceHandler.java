package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.WorkspaceCreated;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.CatalogueState;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Creates workspaces. */
final class WorkspaceHandler implements Handler<CreateWorkspace> {
  /** The name of a workspace, or of a key. */
  static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  /** SHA-256 of a key. */
  static final Pattern KEY_HASH = Pattern.compile("[0-9a-f]{64}");

  private static final int MAX_SECRET_BYTES = 64;

  private final CatalogueState catalogue;

  WorkspaceHandler(CatalogueState catalogue) {
    this.catalogue = catalogue;
  }

  @Override
  public @Nullable Outcome check(CreateWorkspace command) {
    if (!NAME.matcher(command.workspace()).matches()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "workspace");
    }
    if (!KEY_HASH.matcher(command.secretKeyHash()).matches()
        || !KEY_HASH.matcher(command.publicKeyHash()).matches()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "key hash");
    }
    if (command.tokenSecret().length() == 0 || command.tokenSecret().length() > MAX_SECRET_BYTES) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "token secret");
    }
    if (catalogue.workspace(command.workspace()) != null) {
      return new Rejected(Rejection.WORKSPACE_EXISTS, command.workspace());
    }
    return catalogue.workspaceCount() >= Limits.WORKSPACES
        ? new Rejected(Rejection.TOO_MUCH_STATE, "workspaces")
        : null;
  }

  @Override
  public Outcome apply(CreateWorkspace command) {
    catalogue.addWorkspace(
        new WorkspaceView(
            command.workspace(),
            command.mode(),
            command.secretKeyHash(),
            command.publicKeyHash(),
            command.tokenSecret()));
    return new WorkspaceCreated(command.workspace());
  }
}
