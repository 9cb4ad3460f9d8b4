package io.seatkeeper.server.api.inventory.texts;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.texts.TextRequests.OwnText;
import io.seatkeeper.server.api.inventory.texts.TextRequests.OwnTexts;
import io.seatkeeper.server.api.inventory.texts.TextRequests.Wording;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticketing.page.PageTexts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores organisers' custom texts, one document for each language, and passes them to the pages.
 */
public final class CustomTextStore {

  public static final DocumentKind<OwnTexts> KIND =
      new DocumentKind<>(
          "text/",
          OwnTexts.class,
          new OwnTexts(List.of()),
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private final DocumentStore<OwnTexts> documents;
  private final Shard catalogue;
  private final PageTexts pages = new PageTexts();
  private List<Long> appliedRevisions = List.of();

  CustomTextStore(DocumentStore<OwnTexts> documents, Shard catalogue) {
    this.documents = documents;
    this.catalogue = catalogue;
  }

  /** Returns the page texts with the organisers' overrides. */
  public PageTexts pageTexts() {
    return pages;
  }

  /** Applies changed overrides to the page texts. */
  public synchronized void refresh() {
    // All pages share their texts, so test workspaces are ignored once a live one exists.
    List<String> real =
        catalogue.read(ShardView::workspaces).stream()
            .filter(workspace -> workspace.mode() == Mode.LIVE)
            .map(WorkspaceView::workspace)
            .toList();
    List<Versioned<OwnTexts>> all =
        documents.list().stream()
            .filter(kept -> real.isEmpty() || real.contains(kept.workspace()))
            .toList();
    List<Long> revisions = all.stream().map(Versioned::revision).toList();
    if (!revisions.equals(appliedRevisions)) {
      Map<String, Map<String, Map<String, String>>> own = new HashMap<>();
      for (Versioned<OwnTexts> kept : all) {
        Map<String, Map<String, String>> texts =
            own.computeIfAbsent(kept.name(), _ -> new HashMap<>());
        indexByName(kept)
            .forEach((name, wording) -> texts.put(name, CustomTextCheck.pluralForms(wording)));
      }
      pages.setOverrides(own);
      appliedRevisions = revisions;
    }
  }

  /** An organiser's own texts in a language, by their names. */
  NavigableMap<String, Wording> overrides(String workspace, String language) {
    return indexByName(documents.get(workspace, language));
  }

  private static NavigableMap<String, Wording> indexByName(Versioned<OwnTexts> kept) {
    NavigableMap<String, Wording> own = new TreeMap<>();
    kept.record().texts().forEach(text -> own.put(text.name(), text.wording()));
    return own;
  }

  /**
   * Overrides a text.
   *
   * @param wording null to restore the original
   */
  void setOverride(String workspace, String language, String name, @Nullable Wording wording)
      throws InterruptedException {
    while (!tryStore(workspace, language, name, wording)) {
      // Somebody else has changed another text meanwhile: theirs stays.
    }
    refresh();
  }

  private boolean tryStore(
      String workspace, String language, String name, @Nullable Wording wording)
      throws InterruptedException {
    Versioned<OwnTexts> there = documents.get(workspace, language);
    NavigableMap<String, Wording> own = indexByName(there);
    Wording before = wording == null ? own.remove(name) : own.put(name, wording);
    if (wording == null ? before == null : wording.equals(before)) {
      return true;
    }
    List<OwnText> texts =
        own.entrySet().stream().map(text -> new OwnText(text.getKey(), text.getValue())).toList();
    try {
      documents.store(workspace, language, there.revision(), new OwnTexts(texts));
      return true;
    } catch (ProblemException refused) {
      if (refused.problem().is(Rejection.PAPER_CHANGED)) {
        return false;
      }
      throw refused;
    }
  }
}
