package io.seatkeeper.server.api.admin.cells;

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
import io.seatkeeper.server.api.inventory.context.Workspaces;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.rebalance.IdempotentCommandSender;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The workspaces and their API keys. */
public record GlobalWorkspaces(Shard catalogue, IdempotentCommandSender sender)
    implements GlobalData {
  private static final int STAND_IN_NAME_LENGTH = 32;

  @Override
  public String name() {
    return "workspaces";
  }

  @Override
  public Listing list() {
    return Listing.of(
        catalogue.read(ShardView::workspaces).stream()
            .map(each -> Item.of(each.workspace(), "", encode(each)))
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
        fields.list(
            from ->
                new WorkspaceKey(
                    from.text(), from.bool(), from.text(), 0, KeyRole.valueOf(from.text())));
    if (catalogue.read(view -> Workspaces.findOrNull(view, item.workspace()) == null)) {
      sender.send(catalogue, create);
    }
    for (Command step = nextStep(find(item), keys);
        step != null;
        step = nextStep(find(item), keys)) {
      sender.send(catalogue, step);
    }
  }

  /** The next command towards the wanted keys; null once the workspace has them. */
  public static @Nullable Command nextStep(WorkspaceView workspace, List<WorkspaceKey> wanted) {
    List<WorkspaceKey> stale =
        workspace.keys().stream()
            .filter(key -> wanted.stream().noneMatch(each -> each.hash().equals(key.hash())))
            .toList();
    long owners = workspace.keys().stream().filter(WorkspaceKey::isOwnerKey).count();
    for (WorkspaceKey key : stale) {
      if (!key.isOwnerKey() || owners > 1) {
        return new Command.RevokeKey(workspace.workspace(), key.name());
      }
    }
    for (WorkspaceKey key :
        wanted.stream().sorted(Comparator.comparing(each -> !each.isOwnerKey())).toList()) {
      if (workspace.keys().stream().noneMatch(each -> each.name().equals(key.name()))) {
        return new Command.AddKey(
            workspace.workspace(), key.name(), key.secret(), key.hash(), key.role());
      }
    }
    // The last owner key cannot be revoked, and its successor has the same name. A key that nobody
    // has stands in.
    String hash = WorkspaceKeys.hash(UUID.randomUUID().toString());
    return stale.isEmpty()
        ? null
        : new Command.AddKey(
            workspace.workspace(),
            hash.substring(0, STAND_IN_NAME_LENGTH),
            true,
            hash,
            KeyRole.OWNER);
  }

  /** Whether a key is a stand-in that an interrupted sequence of steps has left. */
  public static boolean isStandIn(WorkspaceKey key) {
    return key.name().length() == STAND_IN_NAME_LENGTH && key.hash().startsWith(key.name());
  }

  @Override
  public void remove(Item item) {
    throw new IllegalStateException("workspaces are never removed");
  }
}
