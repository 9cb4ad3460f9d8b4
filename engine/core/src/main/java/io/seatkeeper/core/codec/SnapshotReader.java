package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.seatkeeper.core.codec.format.FrameSource;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.ChartPartMessage;
import io.seatkeeper.core.codec.wire.CreateWorkspaceMessage;
import io.seatkeeper.core.codec.wire.EventPartMessage;
import io.seatkeeper.core.codec.wire.NumberEventsMessage;
import io.seatkeeper.core.codec.wire.SnapshotHeadMessage;
import io.seatkeeper.core.codec.wire.SnapshotPartMessage;
import io.seatkeeper.core.codec.wire.UploadPartMessage;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ChartVersion;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.PlacementGroupMoveRecord;
import io.seatkeeper.core.state.ShardPlacementSnapshot;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.state.StoredChart;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.upload.ChartUploadSnapshot;
import io.seatkeeper.core.upload.PlacementGroupUploadSnapshot;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a snapshot's parts into a state. */
public final class SnapshotReader {
  private final SnapshotFraming.Input in;
  private final int newestFeatureVersion;
  private final List<WorkspaceView> workspaces = new ArrayList<>();
  private final List<StoredDocument> documents = new ArrayList<>();
  private final Map<VersionedChart, StoredChart> charts = new LinkedHashMap<>();

  /** The charts that events use, kept reachable until the events are restored. */
  private final Map<VersionedChart, ChartVersion> opened = new LinkedHashMap<>();

  private final List<ChartUploadSnapshot> uploads = new ArrayList<>();
  private final List<EventStateSnapshot> events = new ArrayList<>();
  private final List<OrderView> orders = new ArrayList<>();
  private final List<ShardPlacementSnapshot> placements = new ArrayList<>();
  private final List<PlacementGroupMoveRecord> groups = new ArrayList<>();
  private final List<PlacementGroupUploadSnapshot> groupUploads = new ArrayList<>();
  private final List<Archive> archives = new ArrayList<>();
  private final HoldTokenSnapshotCollector tokens = new HoldTokenSnapshotCollector();
  private final IdempotencySnapshotCollector requests = new IdempotencySnapshotCollector();
  private @Nullable SnapshotHeadMessage head;
  private long parts;

  /** Rejects snapshots with a feature version above {@code newestFeatureVersion}. */
  public SnapshotReader(FrameSource source, int newestFeatureVersion) {
    this.in = new SnapshotFraming.Input(source);
    this.newestFeatureVersion = newestFeatureVersion;
  }

  /**
   * Reads the whole state.
   *
   * @throws UnreadableException when parts are missing or corrupt
   */
  public ShardStateSnapshot read() throws IOException {
    while (true) {
      SnapshotPartMessage part = readPart();
      if (part.getPartCase() == SnapshotPartMessage.PartCase.END) {
        long partCount = requireKnown(part.getEnd()).getParts();
        if (partCount != parts || !in.isAtFrameEnd()) {
          throw new UnreadableException(
              "the snapshot ends after " + parts + " parts, not after " + partCount);
        }
        return toSnapshot();
      }
      addPart(part);
      parts++;
    }
  }

  private SnapshotPartMessage readPart() throws IOException {
    try {
      SnapshotPartMessage part = SnapshotPartMessage.parseDelimitedFrom(in);
      if (part == null) {
        throw new UnreadableException(
            "the snapshot is cut short: it has " + parts + " parts and no end");
      }
      return requireKnown(part);
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableException(
          "part " + parts + " of the snapshot is damaged or cut short: " + e.getMessage(), e);
    }
  }

  private void addPart(SnapshotPartMessage part) {
    boolean isHead = part.getPartCase() == SnapshotPartMessage.PartCase.HEAD;
    if (isHead != (parts == 0)) {
      throw new UnreadableException("part " + parts + " of the snapshot is out of its place");
    }
    switch (part.getPartCase()) {
      case HEAD -> head = checkHead(requireKnown(part.getHead()));
      case WORKSPACE -> workspaces.add(readWorkspace(requireKnown(part.getWorkspace())));
      case WORKSPACE_KEYS -> {
        if (workspaces.isEmpty()) {
          throw new UnreadableException("part " + parts + " of the snapshot is of no workspace");
        }
        WorkspaceView workspace = workspaces.removeLast();
        workspaces.add(
            workspace.withKeys(CatalogueWire.read(requireKnown(part.getWorkspaceKeys()))));
      }
      case PAPER -> documents.add(CatalogueWire.read(requireKnown(part.getPaper())));
      case CHART -> addPart(requireKnown(part.getChart()));
      case UPLOAD -> uploads.add(readUpload(requireKnown(part.getUpload())));
      case EVENT -> events.add(readEvent(requireKnown(part.getEvent())));
      case PLACEMENTS ->
          placements.addAll(PlacementGroupSnapshotWire.read(requireKnown(part.getPlacements())));
      case GROUP -> groups.add(PlacementGroupSnapshotWire.read(requireKnown(part.getGroup())));
      case GROUP_UPLOAD ->
          groupUploads.add(PlacementGroupSnapshotWire.read(requireKnown(part.getGroupUpload())));
      case ORDERS -> orders.addAll(OrderWire.read(requireKnown(part.getOrders()).getOrdersList()));
      case TOKENS -> tokens.add(requireKnown(part.getTokens()));
      case REQUESTS -> requests.add(requireKnown(part.getRequests()));
      case ARCHIVED_GROUP -> archives.add(ArchiveWire.read(requireKnown(part.getArchivedGroup())));
      case ARCHIVED_DOCUMENTS ->
          archives.add(ArchiveWire.read(requireKnown(part.getArchivedDocuments())));
      case END, PART_NOT_SET ->
          throw new UnreadableException("part " + parts + " of the snapshot is empty");
    }
  }

  private SnapshotHeadMessage checkHead(SnapshotHeadMessage message) {
    if (message.getBehaviourVersion() > newestFeatureVersion) {
      throw new UnknownFormatException(
          "the snapshot has feature version "
              + message.getBehaviourVersion()
              + ", but this build knows none above "
              + newestFeatureVersion);
    }
    return message;
  }

  private static WorkspaceView readWorkspace(CreateWorkspaceMessage message) {
    Command.CreateWorkspace creation = CommandReader.readCreateWorkspace(message);
    return new WorkspaceView(
        creation.workspace(),
        creation.mode(),
        creation.secretKeyHash(),
        creation.publicKeyHash(),
        creation.tokenSecret());
  }

  private void addPart(ChartPartMessage message) {
    Bytes bytes = CommandReader.readBytes(message.getVenue());
    StoredChart chart =
        new StoredChart(
            message.getWorkspace(),
            message.getChart(),
            message.getVersion(),
            new PackedVenue(bytes, VenueCodec.decode(bytes.toArray())),
            message.getContentHash());
    charts.put(VersionedChart.of(chart), chart);
  }

  private static ChartUploadSnapshot readUpload(UploadPartMessage message) {
    List<Bytes> pieces = new ArrayList<>(message.getPiecesCount());
    for (ByteString piece : message.getPiecesList()) {
      pieces.add(CommandReader.readBytes(piece));
    }
    return new ChartUploadSnapshot(
        message.getWorkspace(),
        message.getChart(),
        message.getVersion(),
        message.getUpload(),
        message.getChunks(),
        message.getTouchedLogMillis(),
        pieces);
  }

  private EventStateSnapshot readEvent(EventPartMessage message) {
    VersionedChart name =
        new VersionedChart(message.getWorkspace(), message.getChart(), message.getChartVersion());
    StoredChart chart = charts.get(name);
    if (chart == null) {
      throw new UnreadableException("event " + message.getKey() + " of the snapshot has no chart");
    }
    return EventSnapshotWire.read(message, opened.computeIfAbsent(name, _ -> chart.open()).venue());
  }

  private ShardStateSnapshot toSnapshot() {
    if (head == null) {
      throw new UnreadableException("the snapshot has no head");
    }
    NumberEventsMessage numbers = requireKnown(head.getEventNumbers());
    return new ShardStateSnapshot(
        head.getIndex(),
        head.getPosition(),
        head.getLogMillis(),
        head.getWallMillis(),
        head.getBehaviourVersion(),
        head.getRequestCapacity(),
        head.getRequestWindowMillis(),
        head.hasEventNumbers() ? numbers.getFirstEvent() : SnapshotWriter.FIRST_EVENT,
        head.hasEventNumbers() ? numbers.getLastEvent() : SnapshotWriter.LAST_EVENT,
        head.getNextEvent(),
        head.getReceiptSeries(),
        head.getStateHash(),
        workspaces,
        documents,
        List.copyOf(charts.values()),
        uploads,
        placements,
        events,
        orders,
        groups,
        groupUploads,
        tokens.toSnapshot(),
        requests.toSnapshot(),
        archives);
  }
}
