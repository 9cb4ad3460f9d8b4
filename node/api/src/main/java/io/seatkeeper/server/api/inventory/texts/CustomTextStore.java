package io.seatkeeper.server.api.inventory.texts;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Kept;
import io.seatkeeper.server.api.inventory.texts.TextRequests.OwnText;
import io.seatkeeper.server.api.inventory.texts.TextRequests.OwnTexts;
import io.seatkeeper.server.api.inventory.texts.TextRequests.Wording;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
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
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private final DocumentStore<OwnTexts> documents;
  private final Shard catalogue;
  private final PageTexts pages = new PageTexts();
  private List<Long> told = List.of();

  CustomTextStore(DocumentStore<OwnTexts> documents, Shard catalogue) {
    this.documents = documents;
    this.catalogue = catalogue;
  }

  /** Returns the page texts with the organisers' overrides. */
  public PageTexts pages() {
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
    List<Kept<OwnTexts>> all =
        documents.all().stream()
            .filter(kept -> real.isEmpty() || real.contains(kept.workspace()))
            .toList();
    List<Long> revisions = all.stream().map(Kept::revision).toList();
    if (!revisions.equals(told)) {
      Map<String, Map<String, Map<String, String>>> own = new HashMap<>();
      for (Kept<OwnTexts> kept : all) {
        Map<String, Map<String, String>> texts =
            own.computeIfAbsent(kept.name(), _ -> new HashMap<>());
        byName(kept).forEach((name, wording) -> texts.put(name, CustomTextCheck.forms(wording)));
      }
      pages.reword(own);
      told = revisions;
    }
  }

  /** An organiser's own texts in a language, by their names. */
  NavigableMap<String, Wording> own(String workspace, String language) {
    return byName(documents.of(workspace, language));
  }

  private static NavigableMap<String, Wording> byName(Kept<OwnTexts> kept) {
    NavigableMap<String, Wording> own = new TreeMap<>();
    kept.record().texts().forEach(text -> own.put(text.name(), text.wording()));
    return own;
  }

  /**
   * Overrides a text.
   *
   * @param wording null to restore the original
   */
  void word(String workspace, String language, String name, @Nullable Wording wording)
      throws InterruptedException {
    while (!isKept(workspace, language, name, wording)) {
      // Somebody else has changed another text meanwhile: theirs stays.
    }
    refresh();
  }

  private boolean isKept(String workspace, String language, String name, @Nullable Wording wording)
      throws InterruptedException {
    Kept<OwnTexts> there = documents.of(workspace, language);
    NavigableMap<String, Wording> own = byName(there);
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
