package io.seatkeeper.core.state;

import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.log.ChangeJournal;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The stored documents of all workspaces. */
public final class DocumentTable {
  private final StateHash hash;
  private final TreeMap<DocumentKey, Entry> documents = new TreeMap<>();
  private final ChangeJournal<DocumentKey> journal = new ChangeJournal<>();
  private long bytes;
  private long highestRevision;

  /** A document with its cached hash term, so that its bytes are hashed only once. */
  private record Entry(StoredDocument view, long term) {
    static Entry of(StoredDocument view) {
      return new Entry(view, StateHashTerms.document(view));
    }
  }

  DocumentTable(StateHash hash) {
    this.hash = hash;
  }

  public @Nullable StoredDocument document(String workspace, String name) {
    Entry entry = documents.get(new DocumentKey(workspace, name));
    return entry == null ? null : entry.view;
  }

  public int size() {
    return documents.size();
  }

  public long totalBytes() {
    return bytes;
  }

  /** An upper bound only, on which nothing may depend: snapshots omit removed documents. */
  long highestRevision() {
    return highestRevision;
  }

  /** Creates or replaces a document. */
  public void put(StoredDocument view) {
    DocumentKey key = DocumentKey.of(view);
    Entry entry = Entry.of(view);
    subtractFromTotals(documents.put(key, entry));
    journal.add(key);
    bytes += view.bytes().length();
    hash.add(entry.term);
    observeRevision(view.revision());
  }

  void observeRevision(long revision) {
    highestRevision = Math.max(highestRevision, revision);
  }

  /** A stored document's share of the state hash. */
  long hashTermOf(StoredDocument document) {
    return Objects.requireNonNull(documents.get(DocumentKey.of(document))).term;
  }

  public void remove(String workspace, String name) {
    DocumentKey key = new DocumentKey(workspace, name);
    subtractFromTotals(documents.remove(key));
    journal.add(key);
  }

  ChangeJournal<DocumentKey> journal() {
    return journal;
  }

  private void subtractFromTotals(@Nullable Entry entry) {
    if (entry != null) {
      bytes -= entry.view.bytes().length();
      hash.remove(entry.term);
    }
  }

  /** A workspace's documents whose names have a prefix, by name. */
  List<StoredDocument> documents(String workspace, String prefix) {
    List<StoredDocument> result = new ArrayList<>();
    for (Entry entry : documents.tailMap(new DocumentKey(workspace, prefix)).values()) {
      StoredDocument view = entry.view;
      if (!view.workspace().equals(workspace) || !view.name().startsWith(prefix)) {
        break;
      }
      result.add(view);
    }
    return result;
  }

  List<StoredDocument> snapshot() {
    return documents.values().stream().map(Entry::view).toList();
  }

  long sumHashTerms() {
    return documents.values().stream()
        .mapToLong(entry -> StateHashTerms.document(entry.view))
        .sum();
  }
}
