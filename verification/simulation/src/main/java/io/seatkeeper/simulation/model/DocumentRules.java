package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.StoredDocument;

/** Model rules for the documents that organisers store. */
final class DocumentRules {
  private static final int PAPERS_BEHAVIOUR = 8;
  private static final String NAME = "[a-z]{1,32}/[A-Za-z0-9][A-Za-z0-9._-]{0,159}";

  private final NaiveShard shard;

  DocumentRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome apply(PaperCommand command) {
    String name = command.name();
    String workspace = command.workspace();
    shard.checkBehaviour(PAPERS_BEHAVIOUR);
    ModelRejection.when(!name.matches(NAME), Rejection.MALFORMED_COMMAND, "name");
    ModelRejection.when(
        !shard.workspaces.containsKey(workspace), Rejection.WORKSPACE_UNKNOWN, workspace);
    StoredDocument there = shard.paper(workspace, name);
    boolean stores = command instanceof StorePaper;
    ModelRejection.when(!stores && there == null, Rejection.PAPER_UNKNOWN, name);
    long revision = there == null ? 0 : there.revision();
    boolean changed = command.revision() != -1 && command.revision() != revision;
    ModelRejection.when(changed, Rejection.PAPER_CHANGED, name);
    boolean empty = command instanceof StorePaper(_, _, _, var bytes) && bytes.length() == 0;
    ModelRejection.when(empty, Rejection.MALFORMED_COMMAND, "bytes");

    shard.aboutToChange();
    shard.papers.remove(there);
    if (command instanceof StorePaper store) {
      shard.papers.add(
          new StoredDocument(workspace, name, shard.position, shard.wallMillis, store.bytes()));
      return new Outcome.PaperStored(name, shard.position);
    }
    return new Outcome.PaperRemoved(name);
  }
}
