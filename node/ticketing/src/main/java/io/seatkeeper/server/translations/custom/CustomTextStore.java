package io.seatkeeper.server.translations.custom;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.custom.TextRequests.OwnText;
import io.seatkeeper.server.translations.custom.TextRequests.OwnTexts;
import io.seatkeeper.server.translations.custom.TextRequests.Wording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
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
    List<String> liveWorkspaces =
        catalogue.read(ShardView::workspaces).stream()
            .filter(workspace -> workspace.mode() == Mode.LIVE)
            .map(WorkspaceView::workspace)
            .toList();
    List<Versioned<OwnTexts>> records =
        documents.list().stream()
            .filter(kept -> liveWorkspaces.isEmpty() || liveWorkspaces.contains(kept.workspace()))
            .toList();
    List<Long> revisions = records.stream().map(Versioned::revision).toList();
    if (!revisions.equals(appliedRevisions)) {
      Map<String, Map<String, Map<String, String>>> customTexts = new HashMap<>();
      for (Versioned<OwnTexts> document : records) {
        Map<String, Map<String, String>> texts =
            customTexts.computeIfAbsent(document.name(), _ -> new HashMap<>());
        indexByName(document)
            .forEach((name, wording) -> texts.put(name, CustomTextCheck.pluralForms(wording)));
      }
      pages.setOverrides(customTexts);
      appliedRevisions = revisions;
    }
  }

  /** An organiser's own texts in a language, by their names. */
  NavigableMap<String, Wording> overrides(String workspace, String language) {
    return indexByName(documents.get(workspace, language));
  }

  private static NavigableMap<String, Wording> indexByName(Versioned<OwnTexts> document) {
    NavigableMap<String, Wording> texts = new TreeMap<>();
    document.record().texts().forEach(text -> texts.put(text.name(), text.wording()));
    return texts;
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
    Versioned<OwnTexts> current = documents.get(workspace, language);
    NavigableMap<String, Wording> index = indexByName(current);
    Wording before = wording == null ? index.remove(name) : index.put(name, wording);
    if (Objects.equals(wording, before)) {
      return true;
    }
    List<OwnText> texts =
        index.entrySet().stream().map(text -> new OwnText(text.getKey(), text.getValue())).toList();
    return CommandDispatcher.tryRun(
        () -> documents.store(workspace, language, current.revision(), new OwnTexts(texts)),
        Rejection.PAPER_CHANGED);
  }
}
