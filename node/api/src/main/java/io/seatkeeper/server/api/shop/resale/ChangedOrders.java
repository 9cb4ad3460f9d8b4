package io.seatkeeper.server.api.shop.resale;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.Shard;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The orders whose recipients have yet to be checked. It follows the shards' change journals, so
 * its cost depends on the number of changes and not on the number of recipients. For one thread.
 */
final class ChangedOrders {
  private final Map<Shard, Cursor> cursors = new HashMap<>();
  private final Set<Scope> pending = new LinkedHashSet<>();

  /**
   * Orders of a placement group.
   *
   * @param reference one order; null for all
   */
  record Scope(String workspace, String group, @Nullable String reference) {}

  /**
   * Adds the changes since the last call; every group where a journal does not go back that far.
   */
  void collect(Shard shard) {
    Cursor after = cursors.get(shard);
    JournalPage seen = shard.read(view -> JournalPage.of(view, after));
    List<OrderKey> keys = seen.changes.keys();
    if (keys == null) {
      seen.workspaces.forEach((group, workspace) -> pending.add(new Scope(workspace, group, null)));
    } else {
      for (OrderKey key : keys) {
        String workspace = seen.workspaces.get(key.group());
        if (workspace != null) {
          pending.add(new Scope(workspace, key.group(), key.reference()));
        }
      }
    }
    cursors.put(shard, seen.changes.next());
  }

  /** A copy of the scopes that were collected and are not {@linkplain #markDone done}. */
  List<Scope> pendingScopes() {
    return List.copyOf(pending);
  }

  void markDone(Scope scope) {
    pending.remove(scope);
  }

  /**
   * @param workspaces by placement group, without archived and deleted events
   */
  private record JournalPage(Changes<OrderKey> changes, Map<String, String> workspaces) {
    static JournalPage of(ShardView view, @Nullable Cursor after) {
      Map<String, String> workspaces = new HashMap<>();
      view.residentEvents().stream()
          .filter(event -> !event.deleted())
          .forEach(event -> workspaces.put(event.group(), event.workspace()));
      return new JournalPage(view.indexes().changedOrders(after), workspaces);
    }
  }
}
