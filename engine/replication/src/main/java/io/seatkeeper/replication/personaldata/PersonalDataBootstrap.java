package io.seatkeeper.replication.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.coordination.InitialVoters;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Bootstraps the personal data log on a node.
 *
 * <p>Once the catalogue reaches the feature version that every build with this log supports, its
 * leader records the log's {@link InitialVoters} there.
 */
public final class PersonalDataBootstrap {
  private static final String NAME = "log/people";

  private final NodeIdentity identity;
  private final RaftNode raft;
  private final Replica catalogue;

  public PersonalDataBootstrap(NodeIdentity identity, RaftNode raft, Replica catalogue) {
    this.identity = identity;
    this.raft = raft;
    this.catalogue = catalogue;
  }

  /** Whether a catalogue says that its cluster has a personal data log. */
  public static boolean isRecordedIn(ShardView catalogue) {
    return catalogue.workspaces().stream()
        .anyMatch(workspace -> catalogue.document(workspace.workspace(), NAME) != null);
  }

  /** The catalogue's record of the log's initial voters. */
  private record VoterRecord(
      @Nullable String workspace, long revision, @Nullable InitialVoters members) {}

  /** Begins the log, or takes the step towards it that can be taken now. */
  void tryCreateLog() throws InterruptedException, ExecutionException, IOException {
    if (!catalogue.shard().status().ready()) {
      return;
    }
    VoterRecord record = catalogue.shard().read(this::findVoterRecord);
    if (record.members != null) {
      raft.createLog(NodeIdentity.PEOPLE, record.members.membersFor(identity));
    } else if (record.workspace != null && catalogue.shard().status().leader()) {
      String members = InitialVoters.fromCatalogue(catalogue, identity).text();
      catalogue
          .shard()
          .submit(
              Request.unkeyed(
                  new StoreDocument(
                      record.workspace,
                      NAME,
                      record.revision,
                      Bytes.copyOf(members.getBytes(UTF_8)))))
          .get();
    }
  }

  /**
   * The first record counts where two leaders wrote one each. A restored cluster finds the record
   * of the one that was backed up, and replaces it.
   */
  private VoterRecord findVoterRecord(ShardView view) {
    List<WorkspaceView> workspaces = view.workspaces();
    if (!VersionedFeature.PERSONAL_DATA.isEnabledAt(view.featureVersion())
        || workspaces.isEmpty()) {
      return new VoterRecord(null, 0, null);
    }
    List<StoredDocument> documents = ClusterDocuments.oldestFirst(view, NAME);
    for (StoredDocument document : documents) {
      InitialVoters members = new InitialVoters(ClusterDocuments.textOf(document));
      if (members.belongToClusterOf(identity)) {
        return new VoterRecord(document.workspace(), document.revision(), members);
      }
    }
    return documents.isEmpty()
        ? new VoterRecord(workspaces.getFirst().workspace(), 0, null)
        : new VoterRecord(documents.getFirst().workspace(), documents.getFirst().revision(), null);
  }
}
