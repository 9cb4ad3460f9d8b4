package io.seatkeeper.replication.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * Bootstraps the personal data log on a node.
 *
 * <p>Once the catalogue reaches the feature version that every build with this log supports, its
 * leader records the log's initial voters there. So all nodes start with the same members, even if
 * some fail meanwhile. Other nodes start empty and ask to be added.
 */
public final class PersonalDataBootstrap {
  private static final String NAME = "log/people";
  private static final String CLUSTER = "cluster ";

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
        .anyMatch(each -> catalogue.paper(each.workspace(), NAME) != null);
  }

  /** What the catalogue says of it. */
  private record Found(@Nullable String workspace, long revision, @Nullable String members) {}

  /** Begins the log, or takes the step towards it that can be taken now. */
  void tryToBegin() throws InterruptedException, ExecutionException, IOException {
    if (!catalogue.shard().status().ready()) {
      return;
    }
    Found found = catalogue.shard().read(this::look);
    if (found.members != null) {
      begin(found.members);
    } else if (found.workspace != null && catalogue.shard().status().leader()) {
      String members =
          catalogue.member().peers().stream()
              .filter(PeerStatus.Peer::voter)
              .map(peer -> peer.id() + " " + peer.address())
              .collect(Collectors.joining("\n", CLUSTER + identity.cluster() + "\n", "\n"));
      catalogue
          .shard()
          .submit(
              Request.unkeyed(
                  new StorePaper(
                      found.workspace,
                      NAME,
                      found.revision,
                      Bytes.copyOf(members.getBytes(UTF_8)))))
          .get();
    }
  }

  /**
   * The first word counts where two leaders wrote one each. A cluster that began with a backup
   * finds the word of the one that was backed up, and writes its own in its place.
   */
  private Found look(ShardView view) {
    List<WorkspaceView> workspaces = view.workspaces();
    if (!VersionedFeature.PEOPLE.isIn(view.behaviourVersion()) || workspaces.isEmpty()) {
      return new Found(null, 0, null);
    }
    List<StoredDocument> papers = new ArrayList<>();
    for (WorkspaceView workspace : workspaces) {
      papers.addAll(view.papers(workspace.workspace(), NAME));
    }
    papers.sort(Comparator.comparingLong(StoredDocument::revision));
    for (StoredDocument document : papers) {
      String members = new String(document.bytes().toArray(), UTF_8);
      if (members.startsWith(CLUSTER + identity.cluster() + "\n")) {
        return new Found(document.workspace(), document.revision(), members);
      }
    }
    return papers.isEmpty()
        ? new Found(workspaces.getFirst().workspace(), 0, null)
        : new Found(papers.getFirst().workspace(), papers.getFirst().revision(), null);
  }

  private void begin(String members) throws IOException {
    List<RaftPeer> peers =
        members
            .lines()
            .skip(1)
            .map(line -> line.split(" ", 2))
            .map(peer -> RaftNode.peer(peer[0], peer[1]))
            .toList();
    boolean first =
        peers.stream().anyMatch(peer -> peer.getId().toString().equals(identity.node().toString()));
    raft.begin(NodeIdentity.PEOPLE, first ? peers : List.of());
  }
}
