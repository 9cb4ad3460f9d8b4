package io.seatkeeper.replication.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Facts about the whole cluster. The catalogue stores each as a document of any workspace. */
public record ClusterDocuments(Shard catalogue) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The latest text of each document whose name has a prefix, by the rest of its name. */
  public Map<String, String> read(String prefix) {
    Map<String, String> texts = new TreeMap<>();
    for (StoredDocument document : catalogue.read(view -> oldestFirst(view, prefix))) {
      texts.put(document.name().substring(prefix.length()), textOf(document));
    }
    return texts;
  }

  /** The documents whose names have a prefix. Several workspaces may have one of the same name. */
  public static List<StoredDocument> oldestFirst(ShardView view, String prefix) {
    return view.workspaces().stream()
        .flatMap(workspace -> view.documents(workspace.workspace(), prefix).stream())
        .sorted(Comparator.comparingLong(StoredDocument::revision))
        .toList();
  }

  public static String textOf(StoredDocument document) {
    return new String(document.bytes().toArray(), UTF_8);
  }

  /**
   * Stores a document, and waits until this node has it.
   *
   * @throws PeerRejectedException when that fails; the message is for an operator
   */
  public void store(String name, String text) {
    write(name, text, DocumentCommand.ANY_REVISION);
  }

  /** The same for a document that must not exist yet. */
  public void create(String name, String text) {
    write(name, text, 0);
  }

  private void write(String name, String text, long revision) {
    List<WorkspaceView> workspaces = catalogue.read(ShardView::workspaces);
    if (workspaces.isEmpty()) {
      throw new PeerRejectedException("The cluster has no workspace yet. Start a node first.");
    }
    StoreDocument command =
        new StoreDocument(
            workspaces.getFirst().workspace(), name, revision, Bytes.copyOf(text.getBytes(UTF_8)));
    try {
      Reply reply =
          catalogue.submit(Request.unkeyed(command)).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (!(reply.outcome() instanceof DocumentStored)) {
        throw new PeerRejectedException(
            "The catalogue did not record the change: " + reply.outcome() + ".");
      }
      catalogue.await(reply.token(), TIMEOUT).get();
    } catch (ExecutionException | TimeoutException e) {
      throw new PeerRejectedException(
          "The catalogue is not responding: "
              + NodeHealth.rootMessage(e)
              + ". The command is safe to repeat.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerRejectedException("This node is stopping.");
    }
  }
}
