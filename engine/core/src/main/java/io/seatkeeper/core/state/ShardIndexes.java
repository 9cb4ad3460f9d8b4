package io.seatkeeper.core.state;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.state.ShardView.Usage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lookups and journals behind {@link ShardView#indexes}. */
record ShardIndexes(ShardState state, ArchiveLookup archived) implements ShardView.Indexes {
  @Override
  public Changes<OrderKey> changedOrders(@Nullable Cursor after) {
    return state.orders().journal().changesAfter(after);
  }

  @Override
  public Changes<Integer> changedEvents(@Nullable Cursor after) {
    return state.events().journal().changesAfter(after);
  }

  @Override
  public Changes<DocumentKey> changedDocuments(@Nullable Cursor after) {
    return state.documents().journal().changesAfter(after);
  }

  @Override
  public @Nullable OrderView order(OrderKey key) {
    OrderView order = state.orders().find(key.group(), key.reference());
    return order == null
        ? archived.order(state.archives().group(key.group()), key.reference())
        : order;
  }

  @Override
  public List<OrderView> ordersOfGroup(String group) {
    ArchivedGroup archive = state.archives().group(group);
    return archive == null ? state.orders().ofGroup(group) : archived.orders(archive);
  }

  @Override
  public List<OrderView> ordersOfBasket(String basket) {
    List<OrderView> orders = new ArrayList<>(state.orders().ofBasket(basket));
    orders.addAll(archived.ordersOfBasket(basket));
    orders.sort(Comparator.comparing(OrderView::group).thenComparing(OrderView::reference));
    return orders;
  }

  @Override
  public List<OrderView> unconvertedOrders() {
    return state.orders().unconverted();
  }

  @Override
  public List<String> groupsWithOrders() {
    Stream<ArchivedGroup> archives =
        state.archives().groups().stream().filter(group -> group.orders() > 0);
    return Stream.concat(state.orders().groups().stream(), archives.map(ArchivedGroup::group))
        .toList();
  }

  @Override
  public long hashOfOrders(String group) {
    ArchivedGroup archive = state.archives().group(group);
    return archive == null ? state.orders().hashOf(group) : archive.ordersHash();
  }

  @Override
  public List<EventView> eventsWithPrefix(String prefix) {
    return Stream.concat(
            state.view().residentEvents().stream(), archived.candidatesForPrefix(prefix))
        .filter(event -> event.key().startsWith(prefix))
        .toList();
  }

  @Override
  public List<ShardPlacementView> movingPlacements() {
    return state.placements().movingPlacements();
  }

  @Override
  public int placementsOn(String shard) {
    return state.placements().countOnShard(shard);
  }

  @Override
  public @Nullable StoredDocument residentDocument(String workspace, String name) {
    return state.documents().document(workspace, name);
  }

  @Override
  public List<StoredDocument> residentDocuments(String workspace, String beginning) {
    return state.documents().documents(workspace, beginning);
  }

  @Override
  public List<ArchivedDocuments> documentArchives(String workspace, String beginning) {
    return state.archives().findByDocumentPrefix(workspace, beginning);
  }

  @Override
  public @Nullable Archive archive(String name) {
    return state.archives().findByName(name);
  }

  @Override
  public List<Archive> archives() {
    return state.archives().all();
  }

  @Override
  public Usage usage() {
    return new Usage(
        state.events().objectCount(),
        state.documents().size(),
        state.documents().totalBytes(),
        state.catalogue().chartVersionCount(),
        state.catalogue().chartObjectCount(),
        state.catalogue().workspaceCount(),
        state.placements().size());
  }

  @Override
  public int firstEventNumber() {
    return state.firstEvent();
  }

  @Override
  public int receiptSeries() {
    return state.receiptSeries();
  }
}
