package io.seatkeeper.simulation.model;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CatalogueCommand;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.KeyCommand;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Model rules for workspaces, seating charts and stored documents. */
final class CatalogueRules {
  private static final String WORKSPACE = "[a-z0-9][a-z0-9-]{0,31}";
  private static final String CHART = "[A-Za-z0-9][A-Za-z0-9_-]{0,63}";
  private static final String DOCUMENT = "[a-z]{1,32}/[A-Za-z0-9][A-Za-z0-9._-]{0,159}";
  private static final long ABANDONED_AFTER_MILLIS = 10L * 60 * 1000;

  private final NaiveShard shard;
  private final ApiKeyRules apiKeyRules;
  private final List<ChartView> charts = new ArrayList<>();
  private final List<Upload> uploads = new ArrayList<>();

  /** The pieces of a chart that came so far. */
  private record Upload(StoreChartChunk first, List<Bytes> pieces, long lastLogMillis) {
    Upload(StoreChartChunk first) {
      this(first, List.of(), 0);
    }

    boolean isFor(StoreChartChunk chunk) {
      return first.workspace().equals(chunk.workspace()) && first.chart().equals(chunk.chart());
    }

    boolean continuesWith(StoreChartChunk chunk) {
      return isFor(chunk)
          && first.upload() == chunk.upload()
          && first.chunks() == chunk.chunks()
          && pieces.size() == chunk.chunk();
    }

    Upload withChunk(Bytes piece, long now) {
      List<Bytes> newPieces = new ArrayList<>(pieces);
      newPieces.add(piece);
      return new Upload(first, newPieces, now);
    }
  }

  CatalogueRules(NaiveShard shard) {
    this.shard = shard;
    this.apiKeyRules = new ApiKeyRules(shard);
  }

  Outcome apply(CatalogueCommand command) {
    return switch (command) {
      case CreateWorkspace create -> createWorkspace(create);
      case KeyCommand key -> apiKeyRules.apply(key);
      case DocumentCommand document -> applyDocumentCommand(document);
      case StoreChartChunk chunk -> storeChartChunk(chunk);
      case Command.RemoveChartVersion remove -> removeChartVersion(remove);
      case CopyChartChunk _ ->
          throw new UnsupportedOperationException(NaiveShard.SINGLE_SHARD_ONLY);
    };
  }

  private Outcome createWorkspace(CreateWorkspace command) {
    String name = command.workspace();
    ModelRejection.throwIf(!name.matches(WORKSPACE), Rejection.MALFORMED_COMMAND, "workspace");
    ModelRejection.throwIf(shard.workspaces.containsKey(name), Rejection.WORKSPACE_EXISTS, name);
    shard.beginChange();
    WorkspaceView workspace =
        new WorkspaceView(
            name,
            command.mode(),
            command.secretKeyHash(),
            command.publicKeyHash(),
            command.tokenSecret());
    shard.workspaces.put(name, workspace);
    return new Outcome.WorkspaceCreated(name);
  }

  private Outcome storeChartChunk(StoreChartChunk command) {
    String chart = command.chart();
    ModelRejection.throwIf(!chart.matches(CHART), Rejection.MALFORMED_COMMAND, "chart");
    ModelRejection.throwIf(
        command.chunks() < 1 || command.chunk() < 0 || command.chunk() >= command.chunks(),
        Rejection.MALFORMED_COMMAND,
        "chunk");
    ModelRejection.throwIf(
        !shard.workspaces.containsKey(command.workspace()),
        Rejection.WORKSPACE_UNKNOWN,
        command.workspace());

    Upload upload =
        command.chunk() == 0
            ? new Upload(command)
            : uploads.stream()
                .filter(other -> other.continuesWith(command) && !isAbandoned(other))
                .findFirst()
                .orElse(null);
    if (upload == null) {
      throw ModelRejection.of(Rejection.CHART_CHUNK_UNEXPECTED, chart);
    }
    if (command.chunk() < command.chunks() - 1) {
      shard.beginChange();
      uploads.removeIf(other -> other.isFor(command));
      uploads.add(upload.withChunk(command.bytes(), shard.now));
      return new Outcome.ChartChunkStored(command.chunk());
    }

    Venue venue = decodeVenue(upload.withChunk(command.bytes(), shard.now));
    checkSize(venue);
    if (IntStream.range(0, venue.objectCount()).anyMatch(i -> venue.object(i).companion())) {
      shard.checkFeatureVersion(5);
    }
    if (venue.hasInheritedIndexes()
        || IntStream.range(0, venue.objectCount())
            .anyMatch(i -> venue.object(i).restrictedView())) {
      shard.checkFeatureVersion(8);
    }
    shard.beginChange();
    uploads.removeIf(other -> other.isFor(command));
    int version = 1 + newestVersion(command.workspace(), chart);
    charts.add(new ChartView(command.workspace(), chart, version, venue));
    return new Outcome.ChartStored(chart, version);
  }

  private Outcome removeChartVersion(Command.RemoveChartVersion command) {
    shard.checkFeatureVersion(ArchiveRules.FEATURE_VERSION);
    String workspace = command.workspace();
    String chart = command.chart();
    int version = command.version();
    String name = chart + " in version " + version;
    ChartView storedChart = version < 1 ? null : chart(workspace, chart, version);
    ModelRejection.throwIf(storedChart == null, Rejection.CHART_UNKNOWN, name);
    boolean used =
        shard.events.values().stream()
            .filter(event -> event.workspace.equals(workspace) && event.chart.equals(chart))
            .anyMatch(event -> event.chartVersion == version);
    ModelRejection.throwIf(
        used || version == newestVersion(workspace, chart), Rejection.CHART_VERSION_IN_USE, name);

    shard.beginChange();
    charts.remove(storedChart);
    return new Outcome.ChartVersionRemoved(chart, version);
  }

  private boolean isAbandoned(Upload upload) {
    return shard.now - upload.lastLogMillis() >= ABANDONED_AFTER_MILLIS;
  }

  private static Venue decodeVenue(Upload upload) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    upload.pieces().forEach(piece -> bytes.writeBytes(piece.toArray()));
    try {
      return VenueCodec.decode(bytes.toByteArray());
    } catch (RuntimeException e) {
      throw ModelRejection.of(Rejection.CHART_UNREADABLE, upload.first().chart());
    }
  }

  private static void checkSize(Venue venue) {
    long people = 0;
    for (int object = 0; object < venue.objectCount(); object++) {
      people += venue.object(object).capacity();
    }
    ModelRejection.throwIf(people > 100_000_000, Rejection.CHART_TOO_LARGE, "100000000 people");
    ModelRejection.throwIf(
        venue.categories().size() > 256, Rejection.CHART_TOO_LARGE, "256 categories");
    ModelRejection.throwIf(
        venue.sections().size() > 4096, Rejection.CHART_TOO_LARGE, "4096 sections");
  }

  private int newestVersion(String workspace, String chart) {
    ChartView newest = chart(workspace, chart, 0);
    return newest == null ? 0 : newest.version();
  }

  /** The newest versions of a workspace's charts, by key. */
  List<ChartView> newestCharts(String workspace) {
    SortedMap<String, ChartView> newest = new TreeMap<>();
    for (ChartView storedChart : charts) {
      if (storedChart.workspace().equals(workspace)) {
        newest.put(storedChart.chart(), storedChart);
      }
    }
    return List.copyOf(newest.values());
  }

  /** The versions of a chart, the oldest first. */
  List<ChartView> chartVersions(String workspace, String chart) {
    return charts.stream()
        .filter(version -> version.workspace().equals(workspace) && version.chart().equals(chart))
        .toList();
  }

  /** A version of a chart; 0 asks for the newest. */
  @Nullable ChartView chart(String workspace, String chart, int version) {
    ChartView actualChart = null;
    for (ChartView storedChart : charts) {
      boolean same = storedChart.workspace().equals(workspace) && storedChart.chart().equals(chart);
      if (same && (version == 0 || storedChart.version() == version)) {
        actualChart = storedChart;
      }
    }
    return actualChart;
  }

  private Outcome applyDocumentCommand(DocumentCommand command) {
    if (command instanceof Command.CopyDocument copy) {
      shard.checkFeatureVersion(26);
      return applyDocumentCommand(
          new StoreDocument(copy.workspace(), copy.name(), copy.revision(), copy.bytes()),
          copy.storedWallMillis());
    }
    return applyDocumentCommand(command, shard.wallMillis);
  }

  private Outcome applyDocumentCommand(DocumentCommand command, long wallMillis) {
    String name = command.name();
    String workspace = command.workspace();
    String newName = command instanceof Command.RenameDocument rename ? rename.newName() : name;
    shard.checkFeatureVersion(command instanceof Command.RenameDocument ? 18 : 8);
    boolean named = name.matches(DOCUMENT) && newName.matches(DOCUMENT);
    ModelRejection.throwIf(!named, Rejection.MALFORMED_COMMAND, "name");
    ModelRejection.throwIf(
        !shard.workspaces.containsKey(workspace), Rejection.WORKSPACE_UNKNOWN, workspace);
    shard.archiveRules.checkDocument(workspace, name);
    shard.archiveRules.checkDocument(workspace, newName);
    StoredDocument current = shard.document(workspace, name);
    boolean stores = command instanceof StoreDocument;
    ModelRejection.throwIf(!stores && current == null, Rejection.PAPER_UNKNOWN, name);
    long revision = current == null ? 0 : current.revision();
    boolean changed = command.revision() != -1 && command.revision() != revision;
    ModelRejection.throwIf(changed, Rejection.PAPER_CHANGED, name);
    boolean empty = command instanceof StoreDocument(_, _, _, var bytes) && bytes.length() == 0;
    ModelRejection.throwIf(empty, Rejection.MALFORMED_COMMAND, "bytes");

    shard.beginChange();
    shard.documents.remove(current);
    if (command instanceof StoreDocument store) {
      shard.documents.add(
          new StoredDocument(workspace, name, shard.position, wallMillis, store.bytes()));
      return new Outcome.DocumentStored(name, shard.position);
    }
    if (command instanceof Command.RenameDocument && current != null) {
      shard.documents.remove(shard.document(workspace, newName));
      shard.documents.add(
          new StoredDocument(workspace, newName, shard.position, wallMillis, current.bytes()));
      return new Outcome.DocumentStored(newName, shard.position);
    }
    return new Outcome.DocumentRemoved(name);
  }
}
