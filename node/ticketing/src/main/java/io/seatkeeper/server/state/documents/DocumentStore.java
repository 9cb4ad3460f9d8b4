package io.seatkeeper.server.state.documents;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.state.ClusterDocuments;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores JSON documents of one kind in the catalogue, by workspace and name. */
public final class DocumentStore<T> {

  /** The documents of deleted events, each of which keeps the type of its original kind. */
  public static final DocumentKind<Bytes> DELETED =
      new DocumentKind<>(
          "deleted/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.EventNumber(),
          Location.CELL,
          OnGoLive.SKIP_ENDED_EVENTS,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final Logger LOG = LoggerFactory.getLogger(DocumentStore.class);

  private static final int MAX_TRIES = 10;
  private static final int MIN_SWEEP = 256;

  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final DocumentKind<T> kind;
  private final JsonType<T> strict;
  private final JsonType<T> lenient;
  private final Map<String, Versioned<T>> cache = new ConcurrentHashMap<>();
  private final AtomicLong writeCount = new AtomicLong();
  private volatile int sweepAbove = MIN_SWEEP;

  DocumentStore(Shard catalogue, CommandDispatcher dispatcher, DocumentKind<T> kind) {
    this.catalogue = catalogue;
    this.dispatcher = dispatcher;
    this.kind = kind;
    this.strict = Json.type(kind.type());
    this.lenient = Json.lenientType(kind.type());
  }

  /**
   * A stored record with its revision.
   *
   * @param revision 0 if the document does not exist
   * @param storedWallMillis 0 if the document does not exist
   */
  public record Versioned<T>(
      String workspace, String name, long revision, long storedWallMillis, T record) {
    public static <T> Versioned<T> of(
        EventMetadata event, long revision, long nowMillis, T record) {
      return new Versioned<>(event.workspace(), event.key(), revision, nowMillis, record);
    }
  }

  /** Returns the kind's default with revision 0 if the document does not exist. */
  public Versioned<T> get(String workspace, String name) {
    StoredDocument document =
        catalogue.read(view -> view.document(workspace, kind.prefix() + name));
    return document == null
        ? new Versioned<>(workspace, name, 0, 0, kind.absent())
        : read(document);
  }

  /** Reads no file: returns the kind's default if the document is archived or does not exist. */
  public T getResident(String workspace, String name) {
    return findResident(workspace, name).orElse(kind.absent());
  }

  /** Reads no file: empty if the document is archived or does not exist. */
  public Optional<T> findResident(String workspace, String name) {
    StoredDocument document =
        catalogue.read(view -> view.indexes().residentDocument(workspace, kind.prefix() + name));
    return document == null ? Optional.empty() : Optional.of(read(document).record);
  }

  /** Returns the record retained for a deleted event. */
  public T getDeleted(String workspace, int event) {
    String name = nameAfterDeletion(kind, event);
    StoredDocument document = catalogue.read(view -> view.document(workspace, name));
    return document == null ? kind.absent() : parse(document);
  }

  /** Returns a workspace's documents by name. */
  public Map<String, Versioned<T>> list(String workspace) {
    Map<String, Versioned<T>> records = new TreeMap<>();
    for (StoredDocument document :
        catalogue.read(view -> view.documents(workspace, kind.prefix()))) {
      records.put(nameOf(document), read(document));
    }
    return records;
  }

  public List<String> listNames(String workspace, String prefix) {
    return catalogue.read(view -> view.documents(workspace, kind.prefix() + prefix)).stream()
        .map(this::nameOf)
        .toList();
  }

  /** Returns the documents of all workspaces, except archived ones. */
  public List<Versioned<T>> list() {
    List<StoredDocument> documents = DocumentMirror.listResident(catalogue, kind.prefix());
    return documents.stream().map(this::read).toList();
  }

  /** Reads one record from a backup's catalogue; null if it is not there. */
  public static <T extends Record> @Nullable T read(
      ShardView catalogue, String workspace, String name, Class<T> type) {
    StoredDocument document = catalogue.document(workspace, name);
    return document == null ? null : Json.lenientType(type).fromJson(document.bytes().toArray());
  }

  /** Returns the command that stores a record unconditionally. */
  public static <T extends Record> StoreDocument replaceCommand(
      String workspace, String name, Class<T> type, T record) {
    Bytes bytes = Bytes.copyOf(Json.type(type).toJsonBytes(record));
    return new StoreDocument(workspace, name, DocumentCommand.ANY_REVISION, bytes);
  }

  private static String cacheKey(StoredDocument document) {
    return document.workspace() + "/" + document.name();
  }

  private String nameOf(StoredDocument document) {
    return kind.stripPrefix(document.name());
  }

  /** Ignores fields added by newer builds. An unreadable document yields the kind's default. */
  private Versioned<T> read(StoredDocument document) {
    String place = cacheKey(document);
    Versioned<T> cacheEntry = cache.get(place);
    if (cacheEntry != null && cacheEntry.revision == document.revision()) {
      return cacheEntry;
    }
    Versioned<T> result =
        new Versioned<>(
            document.workspace(),
            nameOf(document),
            document.revision(),
            document.storedWallMillis(),
            parse(document));
    cache.put(place, result);
    if (cache.size() > sweepAbove) {
      sweepCache();
    }
    return result;
  }

  /**
   * Drops what was removed or archived. Doubling the threshold keeps the cost per read constant.
   */
  private void sweepCache() {
    cache
        .values()
        .removeIf(entry ->
            catalogue.read(view ->
                view.indexes().residentDocument(entry.workspace, kind.prefix() + entry.name)
                    == null));
    sweepAbove = Math.max(MIN_SWEEP, 2 * cache.size());
  }

  /** Parses a document of this kind, without caching it. */
  public T parse(StoredDocument document) {
    try {
      return lenient.fromJson(document.bytes().toArray());
    } catch (JsonException | IllegalStateException e) {
      LOG.warn("Could not read stored document {}", document.name(), e);
      return kind.absent();
    }
  }

  /**
   * Stores a record.
   *
   * @param revision the expected revision, or {@link DocumentCommand#ANY_REVISION}
   * @throws io.seatkeeper.server.problem.ProblemException if the write is rejected
   */
  public Reply store(String workspace, String name, long revision, T record)
      throws InterruptedException {
    Bytes bytes = Bytes.copyOf(strict.toJsonBytes(record));
    Reply reply =
        dispatcher.submit(
            catalogue,
            Request.unkeyed(new StoreDocument(workspace, kind.prefix() + name, revision, bytes)));
    writeCount.incrementAndGet();
    return reply;
  }

  /** An updated record with the shard's reply. */
  public record UpdateResult<T>(T record, Reply reply) {}

  /** Derives a record from the stored one. It is called again after a concurrent change. */
  @FunctionalInterface
  public interface Edit<T> {
    T apply(T current) throws InterruptedException;
  }

  /**
   * Reads, modifies and writes a record, retrying on concurrent changes.
   *
   * @throws ProblemException if the write is rejected
   */
  public UpdateResult<T> update(String workspace, String name, Edit<T> change)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Versioned<T> current = get(workspace, name);
      T record = change.apply(current.record);
      try {
        return new UpdateResult<>(record, store(workspace, name, current.revision, record));
      } catch (ProblemException e) {
        if (attempt == MAX_TRIES || !e.problem().is(Rejection.PAPER_CHANGED)) {
          throw e;
        }
      }
    }
  }

  /**
   * Modifies a document, if it exists and the change alters it.
   *
   * @return the change's result, whether or not it had to be stored
   * @throws ProblemException if it was changed meanwhile
   */
  public T replace(String workspace, String name, UnaryOperator<T> change)
      throws InterruptedException {
    Versioned<T> current = get(workspace, name);
    T newRecord = change.apply(current.record);
    if (current.revision != 0 && !newRecord.equals(current.record)) {
      store(workspace, name, current.revision, newRecord);
    }
    return newRecord;
  }

  /** Returns the number of writes through this node. Does not block. */
  public long writeCount() {
    return writeCount.get();
  }

  public static long revisionOf(Reply reply) {
    return ((DocumentStored) reply.outcome()).revision();
  }

  /** Removes a record, if there is one. */
  public void delete(String workspace, String name) throws InterruptedException {
    if (get(workspace, name).revision != 0) {
      delete(workspace, name, DocumentCommand.ANY_REVISION);
    }
  }

  /**
   * Removes one revision of a record.
   *
   * @throws ProblemException if it was changed meanwhile
   */
  public void delete(String workspace, String name, long revision) throws InterruptedException {
    cache.remove(workspace + "/" + kind.prefix() + name);
    dispatcher.submit(
        catalogue, Request.unkeyed(new RemoveDocument(workspace, kind.prefix() + name, revision)));
  }

  public DocumentKind<T> kind() {
    return kind;
  }

  /** Copies a document, if it exists, to another name. */
  public void copy(String workspace, String from, String to) throws InterruptedException {
    Versioned<T> current = get(workspace, from);
    if (current.revision != 0) {
      store(workspace, to, DocumentCommand.ANY_REVISION, current.record);
    }
  }

  /** For example, {@code show/gala} of event 17 becomes {@code deleted/17.show}. */
  public static String nameAfterDeletion(DocumentKind<?> kind, int event) {
    return DELETED.prefix() + event + "." + kind.prefix().replace("/", "");
  }

  /** A record as a document that has not been stored yet. */
  public StoredDocument toDocument(String workspace, String name, T record) {
    return MoveParticipant.newDocument(workspace, kind.prefix() + name, strict.toJsonBytes(record));
  }

  /**
   * Grows with each change. Unlike a revision, the time of the change survives a move between
   * cells.
   */
  public long editionOf(Versioned<T> current) {
    boolean mayMove =
        catalogue.read(
            view -> !ClusterDocuments.oldestFirst(view, CellDirectory.DOCUMENT).isEmpty());
    return mayMove ? current.storedWallMillis() : current.revision();
  }

  /**
   * Brings an index of the documents in memory up to date, and returns its new cursor.
   *
   * @param clear empties the index if the changes are no longer known; all documents follow
   * @param update takes the workspace and name, and no record if it was removed or archived
   */
  public Cursor replayChanges(
      @Nullable Cursor after, Runnable clear, BiConsumer<DocumentKey, Optional<T>> update) {
    Changes<DocumentKey> changes = catalogue.read(view -> view.indexes().changedDocuments(after));
    List<DocumentKey> keys = changes.keys();
    if (keys == null) {
      clear.run();
      keys =
          DocumentMirror.listResident(catalogue, kind.prefix()).stream()
              .map(DocumentKey::of)
              .toList();
    }
    for (DocumentKey key :
        keys.stream().filter(documentKey -> kind.matches(documentKey.name())).distinct().toList()) {
      StoredDocument document =
          catalogue.read(view -> view.indexes().residentDocument(key.workspace(), key.name()));
      update.accept(
          new DocumentKey(key.workspace(), kind.stripPrefix(key.name())),
          Optional.ofNullable(document).map(this::parse));
    }
    return changes.next();
  }
}
