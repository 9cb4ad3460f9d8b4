package io.seatkeeper.server.events.seatingcharts;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.sheets.columns.AnswerMemory;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers a workspace's answers about the columns of its most recent imports. */
public final class ImportAnswerStore {

  /** The most recently answered come first. */
  @Json
  public record Layouts(List<RememberedAnswers> items) {}

  public static final DocumentKind<Layouts> KIND =
      new DocumentKind<>(
          "importanswers/",
          Layouts.class,
          new Layouts(List.of()),
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.BULKY);

  private static final Logger LOG = LoggerFactory.getLogger(ImportAnswerStore.class);
  private static final String NAME = "recent";
  private static final int MAX_LAYOUTS = 100;

  /** Keeps the document far below the size of a log entry. */
  private static final int MAX_BYTES = 200_000;

  private static final int BYTES_PER_ENTRY = 70;

  private final DocumentStore<Layouts> documents;

  ImportAnswerStore(DocumentStores stores) {
    this.documents = stores.of(KIND);
  }

  public AnswerMemory of(String workspace) {
    return layout ->
        documents.get(workspace, NAME).record().items().stream()
            .filter(item -> item.layout().equals(layout))
            .flatMap(item -> item.entries().stream())
            .toList();
  }

  /** The import has already succeeded, so a rejected write only repeats the questions. */
  public void remember(String workspace, List<RememberedAnswers> answers)
      throws InterruptedException {
    AnswerMemory memory = of(workspace);
    if (answers.stream().allMatch(item -> memory.recall(item.layout()).equals(item.entries()))) {
      return;
    }
    try {
      documents.update(workspace, NAME, before -> withRecent(before, answers));
    } catch (ProblemException e) {
      LOG.warn("Could not store the answers of an import: {}", e.problem().detail());
    }
  }

  private static Layouts withRecent(Layouts before, List<RememberedAnswers> answers) {
    List<RememberedAnswers> items = new ArrayList<>(answers);
    before.items().stream()
        .filter(item -> answers.stream().noneMatch(next -> next.layout().equals(item.layout())))
        .forEach(items::add);
    items.removeIf(item -> item.entries().isEmpty());
    int count = 0;
    for (int bytes = 0; count < Math.min(items.size(), MAX_LAYOUTS) && bytes < MAX_BYTES; count++) {
      bytes +=
          items.get(count).entries().stream()
              .mapToInt(
                  entry -> BYTES_PER_ENTRY + entry.answer().length() + entry.warnings().length())
              .sum();
    }
    return new Layouts(List.copyOf(items.subList(0, count)));
  }
}
