package io.seatkeeper.server.cells;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import io.seatkeeper.server.state.commands.KeyReplacementSteps;
import io.seatkeeper.server.state.events.Workspaces;
import java.util.Comparator;
import java.util.List;

/** The workspaces and their API keys. */
public record GlobalWorkspaces(Shard catalogue, IdempotentCommandSender sender)
    implements GlobalData {

  @Override
  public String name() {
    return "workspaces";
  }

  @Override
  public Listing list() {
    return Listing.of(
        catalogue.read(ShardView::workspaces).stream()
            .map(workspace -> Item.of(workspace.workspace(), "", encode(workspace)))
            .toList());
  }

  @Override
  public byte[] read(Item item) {
    return encode(find(item));
  }

  private WorkspaceView find(Item item) {
    return catalogue.read(view -> Workspaces.find(view, item.workspace()));
  }

  private static byte[] encode(WorkspaceView workspace) {
    return new PeerWriter()
        .text(workspace.mode().name())
        .text(workspace.secretKeyHash())
        .text(workspace.publicKeyHash())
        .bytes(workspace.tokenSecret().toArray())
        .list(
            workspace.keys().stream().sorted(Comparator.comparing(WorkspaceKey::name)).toList(),
            (to, key) ->
                to.text(key.name()).bool(key.secret()).text(key.hash()).text(key.role().name()))
        .toBytes();
  }

  @Override
  public void store(Item item, byte[] content) throws InterruptedException {
    PeerReader fields = new PeerReader(content);
    Command create =
        new Command.CreateWorkspace(
            item.workspace(),
            Mode.valueOf(fields.text()),
            fields.text(),
            fields.text(),
            Bytes.copyOf(fields.bytes()));
    List<WorkspaceKey> keys =
        fields.list(from ->
            new WorkspaceKey(
                from.text(), from.bool(), from.text(), 0, KeyRole.valueOf(from.text())));
    if (catalogue.read(view -> Workspaces.findOrNull(view, item.workspace()) == null)) {
      sender.send(catalogue, create);
    }
    for (Command step = KeyReplacementSteps.nextStep(find(item), keys);
        step != null;
        step = KeyReplacementSteps.nextStep(find(item), keys)) {
      sender.send(catalogue, step);
    }
  }

  @Override
  public void remove(Item item) {
    throw new IllegalStateException("workspaces are never removed");
  }
}
