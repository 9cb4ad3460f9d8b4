package io.seatkeeper.server.orders;

import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.personaldata.store.KeptMetadata;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.json.JsonArray;
import java.time.Duration;
import java.util.Map;

/**
 * Keeps orders' metadata in the personal data log, where it can be erased (ADR 0081). Orders from
 * before feature version 31 have theirs in the sales log. Not for event loops.
 */
public final class OrderMetadataStore {
  /** Stands for the metadata in the sales log. Metadata without values is logged as no text. */
  private static final String MARKER = "{}";

  /** The order may be rejected, so the first review of its metadata comes soon. */
  private static final Duration FIRST_REVIEW = Duration.ofHours(1);

  /** For so long, a node may have an order before it has the order's metadata. */
  private static final Duration REPLICATION_LAG = Duration.ofMinutes(1);

  private final Shard catalogue;
  private final PersonalDataStore personalData;
  private final TimeSource time;

  public OrderMetadataStore(Shard catalogue, PersonalDataStore personalData, TimeSource time) {
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.time = time;
  }

  /** Stores the metadata of an order that is about to open, and returns the note to log. */
  ShopNote detach(EventMetadata event, String reference, ShopNote note)
      throws InterruptedException {
    if (note.metadata().isEmpty() || !isInUse()) {
      return note;
    }
    // A retry must not bring erased metadata back, nor a colliding reference replace any.
    if (!event.shard().read(view -> view.order(event.number(), reference) != null)) {
      personalData.store(
          event.workspace(),
          KeptMetadata.KIND,
          PersonalDataStore.key(event.group(), reference),
          PersonalDataChange.ANY_REVISION,
          time.millis() + FIRST_REVIEW.toMillis(),
          new KeptMetadata(event.key(), reference, OrderMetadataMapper.parseMetadata(note), false));
    }
    return new ShopNote(note.reference(), MARKER, note.basket(), note.source());
  }

  /** An order's metadata; empty if it has none, or it was erased. */
  Map<String, String> read(OrderView order) {
    ShopNote note = order.annotations().note();
    if (!note.metadata().equals(MARKER)) {
      return OrderMetadataMapper.parseMetadata(note);
    }
    String key = PersonalDataStore.key(order.group(), order.reference());
    PersonalDataRecord record = personalData.record(order.workspace(), KeptMetadata.KIND, key);
    if (record == null && time.millis() - order.openedWallMillis() < REPLICATION_LAG.toMillis()) {
      personalData.awaitLatest();
      record = personalData.record(order.workspace(), KeptMetadata.KIND, key);
    }
    return record == null ? Map.of() : KeptMetadata.KIND.parse(record).values();
  }

  /** The orders whose metadata has a value, as a JSON array of {@code reference/group}. */
  public String findOrders(String workspace, Map.Entry<String, String> pair) {
    return isInUse()
        ? new JsonArray(
                personalData.index().ordersWithMetadata(workspace, pair.getKey(), pair.getValue()))
            .encode()
        : "[]";
  }

  private boolean isInUse() {
    return VersionedFeature.RETENTION_REVIEW.isEnabledAt(catalogue.read(ShardView::featureVersion));
  }
}
