package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.charts.jsonformats.DraftDrawingReader;
import io.seatkeeper.server.charts.jsonformats.DraftDrawingReader.Draft;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.seatingcharts.ChartResponses.DrawingItem;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Stores draft drawings in the catalogue, gzipped. */
public final class DraftDrawingStore {

  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "drawing/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Chart(),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.BULKY);

  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final Map<DraftKey, Draft> drafts = new ConcurrentHashMap<>();

  public DraftDrawingStore(ShardRouter shards, CommandDispatcher dispatcher) {
    this.catalogue = shards.catalogue();
    this.dispatcher = dispatcher;
  }

  /** Identifies one version of a draft: revisions are never reused. */
  private record DraftKey(String workspace, String name, long revision) {}

  /** Returns a chart's draft; null if none is saved. */
  @Nullable StoredDocument find(String workspace, String chart) {
    return catalogue.read(view -> view.document(workspace, KIND.prefix() + chart));
  }

  /** Returns the saved drafts, sorted by chart key. */
  List<DrawingItem> list(String workspace) {
    List<StoredDocument> documents =
        catalogue.read(view -> view.documents(workspace, KIND.prefix()));
    List<DrawingItem> items = new ArrayList<>();
    for (StoredDocument document : documents) {
      String chart = KIND.stripPrefix(document.name());
      ChartView chartView = catalogue.read(view -> view.chart(workspace, chart));
      Draft draft = drafts.computeIfAbsent(keyOf(document), _ -> parseDraft(document));
      items.add(
          new DrawingItem(
              chart,
              draft.name(),
              draft.places(),
              document.revision(),
              Instant.ofEpochMilli(document.storedWallMillis()).toString(),
              chartView == null ? null : chartView.version()));
    }
    Set<DraftKey> storedKeys =
        documents.stream().map(DraftDrawingStore::keyOf).collect(Collectors.toUnmodifiableSet());
    drafts.keySet().removeIf(key -> key.workspace.equals(workspace) && !storedKeys.contains(key));
    return items;
  }

  private static DraftKey keyOf(StoredDocument document) {
    return new DraftKey(document.workspace(), document.name(), document.revision());
  }

  private static Draft parseDraft(StoredDocument document) {
    return DraftDrawingReader.read(
        () -> new GZIPInputStream(new ByteArrayInputStream(document.bytes().toArray())));
  }

  /** Rejects a draft whose gzipped size exceeds the document limit. */
  static void checkSize(long gzippedBytes) {
    if (gzippedBytes > Limits.DOCUMENT_BYTES) {
      throw Problem.of(
              ProblemCode.BODY_TOO_LARGE,
              "The draft exceeds the maximum of "
                  + (Limits.DOCUMENT_BYTES >> 20)
                  + " MiB after gzip compression. Remove pictures or split the venue.")
          .toException();
    }
  }

  /**
   * Replaces the expected revision of a draft, and returns the new one. A retry with identical
   * bytes succeeds without a change.
   *
   * @param gzipBytes the gzipped drawing, already checked by {@link #checkSize}
   * @throws ProblemException if the draft was changed concurrently
   */
  long save(String workspace, String chart, long revision, byte[] gzipBytes)
      throws InterruptedException {
    Bytes bytes = Bytes.copyOf(gzipBytes);
    try {
      Reply reply = submit(new StoreDocument(workspace, KIND.prefix() + chart, revision, bytes));
      return ((DocumentStored) reply.outcome()).revision();
    } catch (ProblemException e) {
      StoredDocument current = find(workspace, chart);
      if (e.problem().is(Rejection.PAPER_CHANGED)
          && current != null
          && current.bytes().equals(bytes)) {
        return current.revision();
      }
      throw e.problem().is(Rejection.PAPER_CHANGED) ? revisionConflict() : e;
    }
  }

  void delete(String workspace, String chart, long revision) throws InterruptedException {
    try {
      submit(new RemoveDocument(workspace, KIND.prefix() + chart, revision));
    } catch (ProblemException e) {
      throw e.problem().is(Rejection.PAPER_CHANGED) ? revisionConflict() : e;
    }
  }

  private Reply submit(DocumentCommand command) throws InterruptedException {
    return dispatcher.submit(catalogue, Request.unkeyed(command));
  }

  private static ProblemException revisionConflict() {
    return Problem.of(
            ProblemCode.DRAWING_CHANGED,
            "Someone else has saved this drawing since you read it. Read it again, or save yours"
                + " under another key.")
        .toException();
  }
}
