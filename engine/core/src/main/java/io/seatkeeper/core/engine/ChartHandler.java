package io.seatkeeper.core.engine;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.PackedVenue;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.RemoveChartVersion;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ChartChunkStored;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Outcome.ChartVersionRemoved;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.CatalogueState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.StoredChart;
import io.seatkeeper.core.upload.ChartPiece;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Receives charts in chunks. An upload that has been idle for ten minutes is dropped when the next
 * chunk of any chart is stored.
 */
final class ChartHandler {
  private static final Pattern CHART = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

  private final ShardState state;
  private final CatalogueState catalogue;
  private @Nullable Venue venue;
  private long contentHash;

  ChartHandler(ShardState state) {
    this.state = state;
    this.catalogue = state.catalogue();
  }

  /** Stores a chart as its next version. */
  final class Store implements Handler<StoreChartChunk> {
    @Override
    public @Nullable Outcome check(StoreChartChunk command) {
      ChartPiece piece = ChartPiece.of(command);
      Rejected rejection = checkShape(piece);
      if (rejection == null) {
        rejection = checkChunkExpected(piece);
      }
      return rejection == null ? checkContent(piece) : rejection;
    }

    @Override
    public Outcome apply(StoreChartChunk command) {
      StoredChart newest = catalogue.storedChart(command.workspace(), command.chart(), 0);
      return storeChunk(ChartPiece.of(command), newest == null ? 1 : newest.version() + 1);
    }
  }

  /** Copies one version of a chart; if that version exists, its content must be the same. */
  final class Copy implements Handler<CopyChartChunk> {
    @Override
    public @Nullable Outcome check(CopyChartChunk command) {
      ChartPiece piece = ChartPiece.of(command);
      Rejected rejection = checkShape(piece);
      if (rejection == null && command.version() < 1) {
        rejection = new Rejected(Rejection.MALFORMED_COMMAND, "version");
      }
      if (rejection != null) {
        return rejection;
      }
      if (catalogue.hasChunk(piece)) {
        return new ChartChunkStored(command.chunk());
      }
      rejection = checkChunkExpected(piece);
      StoredChart chart =
          catalogue.storedChart(command.workspace(), command.chart(), command.version());
      if (rejection != null) {
        return rejection;
      }
      return chart != null && piece.isLast()
          ? compareWithExisting(piece, chart)
          : checkContent(piece);
    }

    @Override
    public Outcome apply(CopyChartChunk command) {
      return storeChunk(ChartPiece.of(command), command.version());
    }

    private Outcome compareWithExisting(ChartPiece last, StoredChart storedChart) {
      Rejected rejection = decodeChart(last);
      if (rejection != null) {
        return rejection;
      }
      Venue newVenue = Objects.requireNonNull(venue);
      venue = null;
      return VenueCodec.hash(newVenue) == VenueCodec.hash(storedChart.open().venue())
          ? new ChartStored(storedChart.chart(), storedChart.version())
          : new Rejected(
              Rejection.CHART_DIFFERS,
              storedChart.chart() + " in version " + storedChart.version());
    }
  }

  /** Removes an unused version. The newest stays, so that no number is given twice. */
  final class Remove implements Handler<RemoveChartVersion> {
    @Override
    public @Nullable Outcome check(RemoveChartVersion command) {
      Rejected rejection = SelectionCheck.checkFeature(state, VersionedFeature.ARCHIVE);
      if (rejection != null) {
        return rejection;
      }
      String name = command.chart() + " in version " + command.version();
      StoredChart chart = command.version() < 1 ? null : findVersion(command, command.version());
      if (chart == null) {
        return new Rejected(Rejection.CHART_UNKNOWN, name);
      }
      return chart.equals(findVersion(command, 0)) || isUsed(chart)
          ? new Rejected(Rejection.CHART_VERSION_IN_USE, name)
          : null;
    }

    @Override
    public Outcome apply(RemoveChartVersion command) {
      catalogue.removeChart(Objects.requireNonNull(findVersion(command, command.version())));
      return new ChartVersionRemoved(command.chart(), command.version());
    }

    private @Nullable StoredChart findVersion(RemoveChartVersion command, int version) {
      return catalogue.storedChart(command.workspace(), command.chart(), version);
    }

    private boolean isUsed(StoredChart chart) {
      return Stream.concat(state.view().events().stream(), state.view().deletedEvents().stream())
          .anyMatch(event ->
              event.chartVersion() == chart.version()
                  && event.chart().equals(chart.chart())
                  && event.workspace().equals(chart.workspace()));
    }
  }

  private static @Nullable Rejected checkShape(ChartPiece piece) {
    if (!CHART.matcher(piece.chart()).matches()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "chart");
    }
    if (piece.chunk() < 0 || piece.chunk() >= piece.chunks()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "chunk");
    }
    int length = piece.bytes().length();
    return length == 0 || length > Limits.CHART_CHUNK_BYTES
        ? new Rejected(Rejection.MALFORMED_COMMAND, "bytes")
        : null;
  }

  /** Checks that the workspace exists and that the chunk is the next one. */
  private @Nullable Rejected checkChunkExpected(ChartPiece piece) {
    venue = null;
    if (catalogue.workspace(piece.workspace()) == null) {
      return new Rejected(Rejection.WORKSPACE_UNKNOWN, piece.workspace());
    }
    return catalogue.expectsChunk(piece, uploadExpiryCutoff())
        ? null
        : new Rejected(Rejection.CHART_CHUNK_UNEXPECTED, piece.chart());
  }

  private @Nullable Rejected checkContent(ChartPiece piece) {
    if (!piece.isLast()) {
      return checkUploadCapacity(piece);
    }
    Rejected rejection = decodeChart(piece);
    boolean full =
        catalogue.chartVersionCount() >= Limits.CHART_VERSIONS
            || (venue != null
                && catalogue.chartObjectCount() + venue.objectCount() > Limits.CHART_OBJECTS);
    return rejection == null && full ? new Rejected(Rejection.TOO_MUCH_STATE, "charts") : rejection;
  }

  private @Nullable Rejected checkUploadCapacity(ChartPiece piece) {
    long others = catalogue.uploadBytes(uploadExpiryCutoff());
    long oldBytes = piece.chunk() == 0 ? catalogue.uploadBytes(piece, uploadExpiryCutoff()) : 0;
    return others - oldBytes + piece.bytes().length() > Limits.UPLOAD_BYTES
        ? new Rejected(Rejection.TOO_MUCH_STATE, "chart uploads")
        : null;
  }

  /** Decodes and validates the whole chart when its last chunk arrives. */
  private @Nullable Rejected decodeChart(ChartPiece last) {
    byte[] bytes = catalogue.assembleUpload(last);
    Venue newVenue;
    try {
      newVenue = VenueCodec.decode(bytes);
    } catch (UnknownFormatException e) {
      throw new UpgradeNeededException("a chart was written by a newer build: " + e.getMessage());
    } catch (UnreadableException e) {
      return new Rejected(Rejection.CHART_UNREADABLE, last.chart());
    }
    Rejected rejection = checkSize(newVenue);
    if (rejection == null && (newVenue.hasDisplayedLabels() || newVenue.hasCompanions())) {
      rejection = SelectionCheck.checkFeature(state, VersionedFeature.DISPLAYED_LABELS);
    }
    if (rejection == null && newVenue.hasRestrictedViewsOrPolygons()) {
      rejection = SelectionCheck.checkFeature(state, VersionedFeature.RESTRICTED_VIEW);
    }
    if (rejection == null && newVenue.hasInheritedIndexes()) {
      rejection = SelectionCheck.checkFeature(state, VersionedFeature.CHART_CHANGES);
    }
    if (rejection == null) {
      venue = newVenue;
      contentHash = CatalogueState.contentHash(bytes);
    }
    return rejection;
  }

  private static @Nullable Rejected checkSize(Venue venue) {
    if (venue.totalCapacity() > Limits.CHART_CAPACITY) {
      return new Rejected(Rejection.CHART_TOO_LARGE, Limits.CHART_CAPACITY + " people");
    }
    if (venue.categories().size() > Limits.CHART_CATEGORIES) {
      return new Rejected(Rejection.CHART_TOO_LARGE, Limits.CHART_CATEGORIES + " categories");
    }
    return venue.sections().size() > Limits.CHART_SECTIONS
        ? new Rejected(Rejection.CHART_TOO_LARGE, Limits.CHART_SECTIONS + " sections")
        : null;
  }

  /** Stores a checked chunk; the last one creates the chart version. */
  private Outcome storeChunk(ChartPiece piece, int version) {
    catalogue.dropUploadsUntouchedSince(uploadExpiryCutoff());
    if (!piece.isLast()) {
      catalogue.addChunk(piece, state.logMillis());
      return new ChartChunkStored(piece.chunk());
    }
    catalogue.dropUpload(piece);
    catalogue.addChart(
        new StoredChart(
            piece.workspace(),
            piece.chart(),
            version,
            new PackedVenue(Objects.requireNonNull(venue)),
            contentHash));
    venue = null;
    return new ChartStored(piece.chart(), version);
  }

  private long uploadExpiryCutoff() {
    return state.logMillis() - Limits.UPLOAD_MILLIS;
  }
}
