package io.seatkeeper.server.api.waitingroom;

import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.DocumentStore;
import io.seatkeeper.server.api.context.EventAttachedData;
import io.seatkeeper.server.api.context.EventMetadata;
import java.util.function.UnaryOperator;

/**
 * Stores the notes of events' queues. An added date has its own queue, and starts without notes.
 */
final class QueueSupplementalSettingsStore implements EventAttachedData {

  private final DocumentStore<QueueSupplementalSettings> documents;

  QueueSupplementalSettingsStore(ApiContext context) {
    this.documents =
        context.documentStore(
            "line/", QueueSupplementalSettings.class, QueueSupplementalSettings.NONE);
  }

  QueueSupplementalSettings of(EventMetadata metadata) {
    return documents.of(metadata.workspace(), metadata.key()).record();
  }

  DocumentStore.Changed<QueueSupplementalSettings> change(
      EventMetadata metadata, UnaryOperator<QueueSupplementalSettings> change)
      throws InterruptedException {
    return documents.change(metadata.workspace(), metadata.key(), change);
  }

  @Override
  public String folder() {
    return documents.folder();
  }

  @Override
  public void forget(EventMetadata metadata) throws InterruptedException {
    documents.forget(metadata);
  }
}
