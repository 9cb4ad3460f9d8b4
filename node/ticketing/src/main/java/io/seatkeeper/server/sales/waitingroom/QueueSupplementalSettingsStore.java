package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.function.UnaryOperator;

/**
 * Stores the notes of events' queues. An added date has its own queue, and starts without notes.
 */
public final class QueueSupplementalSettingsStore {

  public static final DocumentKind<QueueSupplementalSettings> KIND =
      new DocumentKind<>(
          "line/",
          QueueSupplementalSettings.class,
          QueueSupplementalSettings.NONE,
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private final DocumentStore<QueueSupplementalSettings> documents;

  QueueSupplementalSettingsStore(DocumentStores stores) {
    this.documents = stores.of(KIND);
  }

  QueueSupplementalSettings get(EventMetadata metadata) {
    return documents.get(metadata.workspace(), metadata.key()).record();
  }

  DocumentStore.UpdateResult<QueueSupplementalSettings> update(
      EventMetadata metadata, UnaryOperator<QueueSupplementalSettings> change)
      throws InterruptedException {
    return documents.update(metadata.workspace(), metadata.key(), change::apply);
  }
}
