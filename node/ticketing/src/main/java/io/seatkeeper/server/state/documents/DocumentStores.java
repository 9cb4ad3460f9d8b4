package io.seatkeeper.server.state.documents;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Opens one store for each kind of document, so that all of its users share a cache. */
public final class DocumentStores {

  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final Map<DocumentKind<?>, DocumentStore<?>> stores = new ConcurrentHashMap<>();

  public DocumentStores(Shard catalogue, CommandDispatcher dispatcher) {
    this.catalogue = catalogue;
    this.dispatcher = dispatcher;
  }

  @SuppressWarnings("unchecked") // Each store has the type of its key.
  public <T> DocumentStore<T> of(DocumentKind<T> kind) {
    return (DocumentStore<T>)
        stores.computeIfAbsent(kind, _ -> new DocumentStore<>(catalogue, dispatcher, kind));
  }
}
