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
  private final TreeMap<DocumentKey, Paper> papers = new TreeMap<>();
  private final ChangeJournal<DocumentKey> journal = new ChangeJournal<>();
  private long bytes;
  private long highestRevision;

  /** A document with its cached hash term, so that its bytes are hashed only once. */
  private record Paper(StoredDocument view, long term) {
    static Paper of(StoredDocument view) {
      return new Paper(view, StateHashTerms.paper(view));
    }
  }

  DocumentTable(StateHash hash) {
    this.hash = hash;
  }

  public @Nullable StoredDocument paper(String workspace, String name) {
    Paper paper = papers.get(new DocumentKey(workspace, name));
    return paper == null ? null : paper.view;
  }

  public int size() {
    return papers.size();
  }

  public long bytes() {
    return bytes;
  }

  /** An upper bound only, on which nothing may depend: snapshots omit removed documents. */
  long highestRevision() {
    return highestRevision;
  }

  /** Creates or replaces a document. */
  public void put(StoredDocument view) {
    DocumentKey key = DocumentKey.of(view);
    Paper paper = Paper.of(view);
    subtract(papers.put(key, paper));
    journal.add(key);
    bytes += view.bytes().length();
    hash.add(paper.term);
    seeRevision(view.revision());
  }

  void seeRevision(long revision) {
    highestRevision = Math.max(highestRevision, revision);
  }

  /** A stored document's share of the state hash. */
  long termOf(StoredDocument document) {
    return Objects.requireNonNull(papers.get(DocumentKey.of(document))).term;
  }

  public void remove(String workspace, String name) {
    DocumentKey key = new DocumentKey(workspace, name);
    subtract(papers.remove(key));
    journal.add(key);
  }

  ChangeJournal<DocumentKey> journal() {
    return journal;
  }

  private void subtract(@Nullable Paper paper) {
    if (paper != null) {
      bytes -= paper.view.bytes().length();
      hash.remove(paper.term);
    }
  }

  /** A workspace's documents whose names have a prefix, by name. */
  List<StoredDocument> papers(String workspace, String beginning) {
    List<StoredDocument> found = new ArrayList<>();
    for (Paper paper : papers.tailMap(new DocumentKey(workspace, beginning)).values()) {
      StoredDocument view = paper.view;
      if (!view.workspace().equals(workspace) || !view.name().startsWith(beginning)) {
        break;
      }
      found.add(view);
    }
    return found;
  }

  List<StoredDocument> image() {
    return papers.values().stream().map(Paper::view).toList();
  }

  long terms() {
    return papers.values().stream().mapToLong(paper -> StateHashTerms.paper(paper.view)).sum();
  }
}
