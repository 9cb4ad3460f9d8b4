package io.seatkeeper.core.state;

import io.seatkeeper.core.command.EventSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads archived data for a {@link ShardView}. The engine itself never does: it rejects a command
 * about archived data. The results are immutable.
 */
public interface ArchiveSource {
  /** An event of a group, without its orders. */
  EventView event(ArchivedGroup group, int number, StoredChart chart);

  /** The fields that event lists need. A cache holds many more of these than whole events. */
  record EventHeader(
      EventSettings settings, EventSale sale, long version, long createdWallMillis) {}

  EventHeader header(ArchivedGroup group, int number, StoredChart chart);

  @Nullable OrderView order(ArchivedGroup group, String reference);

  /** All orders of a group, by reference. */
  List<OrderView> orders(ArchivedGroup group);

  /** An archive's documents under one prefix, by name. */
  List<StoredDocument> documents(ArchivedDocuments archive, String prefix);
}
