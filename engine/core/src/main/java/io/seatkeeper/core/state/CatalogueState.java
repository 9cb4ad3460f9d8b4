package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.upload.ChartPiece;
import io.seatkeeper.core.upload.ChartUploadSnapshot;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Workspaces, all versions of their charts, and incomplete chart uploads. */
public final class CatalogueState {
  private final StateHash hash;
  private final TreeMap<String, WorkspaceView> workspaces = new TreeMap<>();
  private final TreeMap<ChartName, List<StoredChart>> charts = new TreeMap<>();
  private final TreeMap<ChartName, ChunkedUpload> uploads = new TreeMap<>();
  private int chartVersions;
  private long chartObjects;

  CatalogueState(StateHash hash) {
    this.hash = hash;
  }

  /**
   * A chart's lookup key. Sorts by workspace, chart and version.
   *
   * @param version the version that is copied; 0 otherwise
   */
  private record ChartName(String workspace, String chart, int version)
      implements Comparable<ChartName> {
    static ChartName of(ChartPiece piece) {
      return new ChartName(piece.workspace(), piece.chart(), piece.version());
    }

    @Override
    public int compareTo(ChartName other) {
      int byWorkspace = workspace.compareTo(other.workspace);
      int byChart = byWorkspace == 0 ? chart.compareTo(other.chart) : byWorkspace;
      return byChart == 0 ? Integer.compare(version, other.version) : byChart;
    }
  }

  public @Nullable WorkspaceView workspace(String workspace) {
    return workspaces.get(workspace);
  }

  public int workspaceCount() {
    return workspaces.size();
  }

  public void addWorkspace(WorkspaceView workspace) {
    workspaces.put(workspace.workspace(), workspace);
    hash.add(StateHashTerms.workspace(workspace));
  }

  public void replaceWorkspace(WorkspaceView workspace) {
    WorkspaceView before = workspaces.put(workspace.workspace(), workspace);
    if (before == null) {
      throw new IllegalArgumentException("no workspace " + workspace.workspace());
    }
    hash.replace(StateHashTerms.workspace(before), StateHashTerms.workspace(workspace));
  }

  /** Like {@link #storedChart}, with the venue decoded. */
  public @Nullable ChartVersion chart(String workspace, String chart, int version) {
    StoredChart storedChart = storedChart(workspace, chart, version);
    return storedChart == null ? null : storedChart.open();
  }

  /** A version of a chart, the newest for 0; null if there is none. */
  public @Nullable StoredChart storedChart(String workspace, String chart, int version) {
    List<StoredChart> versions = versions(workspace, chart);
    if (version == 0) {
      return versions.isEmpty() ? null : versions.getLast();
    }
    int at = insertionPoint(versions, version);
    return at < versions.size() && versions.get(at).version() == version ? versions.get(at) : null;
  }

  /** The versions of a chart that are here, the oldest first. */
  List<StoredChart> versions(String workspace, String chart) {
    List<StoredChart> versions = charts.get(new ChartName(workspace, chart, 0));
    return versions == null ? List.of() : versions;
  }

  /** The index of a version in its list, or its insertion point. */
  private static int insertionPoint(List<StoredChart> versions, int version) {
    int at = versions.size();
    while (at > 0 && versions.get(at - 1).version() >= version) {
      at--;
    }
    return at;
  }

  public int chartVersionCount() {
    return chartVersions;
  }

  public long chartObjectCount() {
    return chartObjects;
  }

  /** Bytes of all chart uploads that were active at or after a log time. */
  public long uploadBytes(long sinceLogMillis) {
    long bytes = 0;
    for (ChunkedUpload upload : uploads.values()) {
      bytes += upload.touchedLogMillis() >= sinceLogMillis ? upload.byteCount() : 0;
    }
    return bytes;
  }

  /** Bytes of a chunk's upload, if it was active at or after a log time. */
  public long uploadBytes(ChartPiece piece, long sinceLogMillis) {
    ChunkedUpload upload = uploads.get(ChartName.of(piece));
    return upload == null || upload.touchedLogMillis() < sinceLogMillis ? 0 : upload.byteCount();
  }

  /** Whether a chunk starts an upload, or continues one that was active at or after a log time. */
  public boolean expectsChunk(ChartPiece piece, long sinceLogMillis) {
    ChunkedUpload upload = uploads.get(ChartName.of(piece));
    return piece.chunk() == 0
        || (upload != null
            && upload.touchedLogMillis() >= sinceLogMillis
            && upload.expectsChunk(piece.upload(), piece.chunk(), piece.chunks()));
  }

  public boolean hasChunk(ChartPiece piece) {
    ChunkedUpload upload = uploads.get(ChartName.of(piece));
    return upload != null
        && upload.hasChunk(piece.upload(), piece.chunk(), piece.chunks(), piece.bytes());
  }

  /** Stores a chunk; the first one replaces any earlier upload. */
  public void addChunk(ChartPiece piece, long logMillis) {
    ChartName name = ChartName.of(piece);
    if (piece.chunk() == 0) {
      removeUpload(name);
      ChunkedUpload newUpload = new ChunkedUpload(piece.upload(), piece.chunks());
      uploads.put(name, newUpload);
      hash.add(hashTerm(name, newUpload));
    }
    ChunkedUpload upload = uploads.get(name);
    if (upload == null) {
      throw new IllegalArgumentException("no upload of " + name);
    }
    long before = hashTerm(name, upload);
    upload.add(piece.bytes(), logMillis);
    hash.replace(before, hashTerm(name, upload));
  }

  /** The bytes of the whole chart, given its last chunk. */
  public byte[] assembleUpload(ChartPiece last) {
    ChunkedUpload upload = last.chunk() == 0 ? null : uploads.get(ChartName.of(last));
    return ChunkedUpload.join(upload == null ? List.of() : upload.pieces(), last.bytes());
  }

  public static long contentHash(byte[] bytes) {
    return ChunkedUpload.hashChunk(0, Bytes.copyOf(bytes));
  }

  /** Adds a chart version, which must not exist yet. */
  public void addChart(StoredChart version) {
    ChartName name = new ChartName(version.workspace(), version.chart(), 0);
    List<StoredChart> versions = charts.computeIfAbsent(name, key -> new ArrayList<>());
    versions.add(insertionPoint(versions, version.version()), version);
    chartVersions++;
    chartObjects += version.venue().summary().objects();
    hash.add(hashTerm(version));
  }

  /** Removes a version of a chart that has a newer one. */
  public void removeChart(StoredChart version) {
    versions(version.workspace(), version.chart()).remove(version);
    chartVersions--;
    chartObjects -= version.venue().summary().objects();
    hash.remove(hashTerm(version));
  }

  public void dropUpload(ChartPiece piece) {
    removeUpload(ChartName.of(piece));
  }

  public void dropUploadsUntouchedSince(long logMillis) {
    for (ChartName name : List.copyOf(uploads.keySet())) {
      ChunkedUpload upload = uploads.get(name);
      if (upload != null && upload.touchedLogMillis() < logMillis) {
        removeUpload(name);
      }
    }
  }

  List<WorkspaceView> workspaces() {
    return List.copyOf(workspaces.values());
  }

  List<ChartView> newestCharts(String workspace) {
    List<ChartView> views = new ArrayList<>();
    charts.forEach((name, versions) -> {
      if (name.workspace().equals(workspace)) {
        views.add(versions.getLast().view());
      }
    });
    return views;
  }

  long sumHashTerms() {
    long[] sum = new long[1];
    workspaces.values().forEach(workspace -> sum[0] += StateHashTerms.workspace(workspace));
    charts.values().forEach(versions -> versions.forEach(version -> sum[0] += hashTerm(version)));
    uploads.forEach((name, upload) -> sum[0] += hashTerm(name, upload.recomputedCopy()));
    return sum[0];
  }

  /** All versions by workspace, key and version. */
  List<StoredChart> charts() {
    return charts.values().stream().flatMap(List::stream).toList();
  }

  List<ChartUploadSnapshot> uploadSnapshots() {
    List<ChartUploadSnapshot> images = new ArrayList<>();
    uploads.forEach((name, upload) ->
        images.add(
            new ChartUploadSnapshot(
                name.workspace(),
                name.chart(),
                name.version(),
                upload.number,
                upload.chunks,
                upload.touchedLogMillis(),
                upload.pieces())));
    return images;
  }

  void restoreUpload(ChartUploadSnapshot image) {
    for (int chunk = 0; chunk < image.pieces().size(); chunk++) {
      addChunk(
          new ChartPiece(
              image.workspace(),
              image.chart(),
              image.version(),
              image.upload(),
              chunk,
              image.chunks(),
              image.pieces().get(chunk)),
          image.touchedLogMillis());
    }
  }

  private void removeUpload(ChartName name) {
    ChunkedUpload upload = uploads.remove(name);
    if (upload != null) {
      hash.remove(hashTerm(name, upload));
    }
  }

  private static long hashTerm(StoredChart version) {
    return StateHashTerms.chart(
        version.workspace(), version.chart(), version.version(), version.contentHash());
  }

  private static long hashTerm(ChartName name, ChunkedUpload upload) {
    return StateHashTerms.upload(name.workspace(), name.chart(), name.version(), upload);
  }
}
