package io.seatkeeper.server.payment.disputes;

import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.disputes.DisputeBodies.KeptDispute;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventDirectory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The disputes by placement group. */
final class DisputeIndex {
  private final DocumentStore<KeptDispute> documents;
  private final Map<DocumentKey, Group> groups = new HashMap<>();
  private final Map<Group, Map<DocumentKey, KeptDispute>> byGroup = new HashMap<>();
  private final Set<DocumentKey> open = new HashSet<>();
  private @Nullable Cursor cursor;

  private record Group(String workspace, String name) {}

  DisputeIndex(DocumentStore<KeptDispute> documents) {
    this.documents = documents;
  }

  /** The orders with a dispute that the organiser has not won. */
  synchronized Set<String> disputedOrders(String workspace, String group) {
    return inGroup(workspace, group)
        .filter(dispute -> dispute.state() != Dispute.State.WON)
        .map(KeptDispute::order)
        .collect(Collectors.toUnmodifiableSet());
  }

  synchronized List<KeptDispute> disputesOf(String workspace, String group, String order) {
    return inGroup(workspace, group).filter(dispute -> dispute.order().equals(order)).toList();
  }

  private Stream<KeptDispute> inGroup(String workspace, String group) {
    catchUp();
    return byGroup.getOrDefault(new Group(workspace, group), Map.of()).values().stream();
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
    byGroup.clear();
    open.clear();
  }

  private void update(DocumentKey key, Optional<KeptDispute> record) {
    open.remove(key);
    Group before = groups.remove(key);
    if (before != null) {
      byGroup.computeIfPresent(
          before,
          (_, disputes) -> {
            disputes.remove(key);
            return disputes.isEmpty() ? null : disputes;
          });
    }
    // A document that cannot be read is no open dispute.
    KeptDispute dispute = record.filter(stored -> !stored.equals(KeptDispute.NONE)).orElse(null);
    if (dispute != null) {
      Group group = new Group(key.workspace(), EventDirectory.groupOf(dispute.event()));
      groups.put(key, group);
      byGroup.computeIfAbsent(group, _ -> new HashMap<>()).put(key, dispute);
      if (dispute.state() == Dispute.State.OPEN) {
        open.add(key);
      }
    }
  }
}
