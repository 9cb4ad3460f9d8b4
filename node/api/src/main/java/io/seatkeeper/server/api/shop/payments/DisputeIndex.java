package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.shop.payments.DisputeBodies.KeptDispute;
import io.seatkeeper.server.payment.Dispute;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The disputes that the organiser has not won, by placement group. */
final class DisputeIndex {
  private final DocumentStore<KeptDispute> documents;
  private final Map<DocumentKey, Group> groups = new HashMap<>();
  private final Map<Group, Map<DocumentKey, String>> ordersByGroup = new HashMap<>();
  private final Set<DocumentKey> open = new HashSet<>();
  private @Nullable Cursor cursor;

  private record Group(String workspace, String name) {}

  DisputeIndex(DocumentStore<KeptDispute> documents) {
    this.documents = documents;
  }

  synchronized Set<String> disputedOrders(String workspace, String group) {
    catchUp();
    return Set.copyOf(ordersByGroup.getOrDefault(new Group(workspace, group), Map.of()).values());
  }

  synchronized int countOpen() {
    catchUp();
    return open.size();
  }

  private void catchUp() {
    cursor = documents.replayChanges(cursor, this::clear, this::update);
  }

  private void clear() {
    groups.clear();
    ordersByGroup.clear();
    open.clear();
  }

  private void update(DocumentKey key, Optional<KeptDispute> stored) {
    open.remove(key);
    Group before = groups.remove(key);
    if (before != null) {
      ordersByGroup.computeIfPresent(
          before,
          (_, orders) -> {
            orders.remove(key);
            return orders.isEmpty() ? null : orders;
          });
    }
    KeptDispute dispute = stored.orElse(null);
    if (dispute != null && !dispute.state().equals(DisputeStore.stateName(Dispute.State.WON))) {
      Group group = new Group(key.workspace(), EventDirectory.groupOf(dispute.event()));
      groups.put(key, group);
      ordersByGroup.computeIfAbsent(group, _ -> new HashMap<>()).put(key, dispute.order());
      if (dispute.state().equals(DisputeStore.stateName(Dispute.State.OPEN))) {
        open.add(key);
      }
    }
  }
}
