package io.seatkeeper.core.codec;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.format.FrameSink;
import io.seatkeeper.core.codec.wire.ChartPartMessage;
import io.seatkeeper.core.codec.wire.OrdersPartMessage;
import io.seatkeeper.core.codec.wire.PlacementsPartMessage;
import io.seatkeeper.core.codec.wire.RequestsPartMessage;
import io.seatkeeper.core.codec.wire.SnapshotEndMessage;
import io.seatkeeper.core.codec.wire.SnapshotHeadMessage;
import io.seatkeeper.core.codec.wire.SnapshotPartMessage;
import io.seatkeeper.core.codec.wire.TokensPartMessage;
import io.seatkeeper.core.codec.wire.UploadPartMessage;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.HoldTokenTableSnapshot;
import io.seatkeeper.core.state.IdempotencyCacheSnapshot;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.PlacementGroupMoveRecord;
import io.seatkeeper.core.state.ShardPlacementSnapshot;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.state.StoredChart;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.upload.ChartUploadSnapshot;
import io.seatkeeper.core.upload.PlacementGroupUploadSnapshot;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes a state as a snapshot's parts. */
final class SnapshotWriter {
  /** The maximum number of entries per part, which bounds its size. */
  static final int PART_ENTRIES = 10_000;

  /** The default range of event numbers, which snapshots omit. */
  static final int FIRST_EVENT = 1;

  static final int LAST_EVENT = Integer.MAX_VALUE - 1;

  private final SnapshotFraming.Output out;
  private long parts;

  private SnapshotWriter(SnapshotFraming.Output out) {
    this.out = out;
  }

  static void write(ShardStateSnapshot image, FrameSink sink) throws IOException {
    try (SnapshotFraming.Output out = new SnapshotFraming.Output(sink)) {
      new SnapshotWriter(out).write(image);
    }
  }

  private void write(ShardStateSnapshot image) throws IOException {
    writePart(SnapshotPartMessage.newBuilder().setHead(headMessage(image)));
    for (WorkspaceView workspace : image.workspaces()) {
      Command.CreateWorkspace creation =
          new Command.CreateWorkspace(
              workspace.workspace(),
              workspace.mode(),
              workspace.secretKeyHash(),
              workspace.publicKeyHash(),
              workspace.tokenSecret());
      writePart(
          SnapshotPartMessage.newBuilder().setWorkspace(CommandWriter.writeWorkspace(creation)));
      if (!workspace.hasInitialKeys()) {
        writePart(
            SnapshotPartMessage.newBuilder()
                .setWorkspaceKeys(CatalogueWire.write(workspace.keys())));
      }
    }
    for (StoredDocument document : image.documents()) {
      writePart(SnapshotPartMessage.newBuilder().setPaper(CatalogueWire.write(document)));
    }
    Map<VersionedChart, StoredChart> charts = new LinkedHashMap<>();
    for (StoredChart chart : image.charts()) {
      charts.put(VersionedChart.of(chart), chart);
      writePart(SnapshotPartMessage.newBuilder().setChart(chartMessage(chart)));
    }
    for (ChartUploadSnapshot upload : image.uploads()) {
      writePart(SnapshotPartMessage.newBuilder().setUpload(uploadMessage(upload)));
    }
    writePlacements(image.placements());
    Map<VersionedChart, Venue> venues = new LinkedHashMap<>();
    for (EventStateSnapshot event : image.events()) {
      StoredChart chart = charts.get(VersionedChart.of(event));
      if (chart == null) {
        throw new IllegalArgumentException("event " + event.number() + " has no chart");
      }
      Venue venue = venues.computeIfAbsent(VersionedChart.of(event), _ -> chart.open().venue());
      writePart(SnapshotPartMessage.newBuilder().setEvent(EventSnapshotWire.write(event, venue)));
    }
    writeOrders(image.orders());
    for (PlacementGroupMoveRecord group : image.groups()) {
      writePart(SnapshotPartMessage.newBuilder().setGroup(PlacementGroupSnapshotWire.write(group)));
    }
    for (PlacementGroupUploadSnapshot upload : image.groupUploads()) {
      writePart(
          SnapshotPartMessage.newBuilder()
              .setGroupUpload(PlacementGroupSnapshotWire.write(upload)));
    }
    writeTokens(image.tokens());
    writeRequests(image.requests());
    for (Archive archive : image.archives()) {
      writePart(ArchiveWire.write(archive));
    }
    writePart(
        SnapshotPartMessage.newBuilder().setEnd(SnapshotEndMessage.newBuilder().setParts(parts)));
  }

  private void writePart(SnapshotPartMessage.Builder part) throws IOException {
    part.build().writeDelimitedTo(out);
    parts++;
  }

  private static SnapshotHeadMessage headMessage(ShardStateSnapshot image) {
    SnapshotHeadMessage.Builder head = SnapshotHeadMessage.newBuilder();
    if (image.firstEvent() != FIRST_EVENT || image.lastEvent() != LAST_EVENT) {
      head.setEventNumbers(CommandWriter.writeEventRange(image.firstEvent(), image.lastEvent()));
    }
    return head.setIndex(image.index())
        .setPosition(image.position())
        .setLogMillis(image.logMillis())
        .setWallMillis(image.wallMillis())
        .setBehaviourVersion(image.featureVersion())
        .setRequestCapacity(image.requestCapacity())
        .setRequestWindowMillis(image.requestWindowMillis())
        .setNextEvent(image.nextEvent())
        .setReceiptSeries(image.receiptSeries())
        .setStateHash(image.stateHash())
        .build();
  }

  private static ChartPartMessage chartMessage(StoredChart chart) {
    return ChartPartMessage.newBuilder()
        .setWorkspace(chart.workspace())
        .setChart(chart.chart())
        .setVersion(chart.version())
        .setContentHash(chart.contentHash())
        .setVenue(CommandWriter.toByteString(chart.venue().bytes()))
        .build();
  }

  private static UploadPartMessage uploadMessage(ChartUploadSnapshot upload) {
    UploadPartMessage.Builder message =
        UploadPartMessage.newBuilder()
            .setWorkspace(upload.workspace())
            .setChart(upload.chart())
            .setUpload(upload.upload())
            .setChunks(upload.chunks())
            .setVersion(upload.version())
            .setTouchedLogMillis(upload.touchedLogMillis());
    for (Bytes piece : upload.pieces()) {
      message.addPieces(CommandWriter.toByteString(piece));
    }
    return message.build();
  }

  private void writePlacements(List<ShardPlacementSnapshot> placements) throws IOException {
    for (int from = 0; from < placements.size(); from += PART_ENTRIES) {
      int to = Math.min(from + PART_ENTRIES, placements.size());
      PlacementsPartMessage message =
          PlacementGroupSnapshotWire.write(placements.subList(from, to));
      writePart(SnapshotPartMessage.newBuilder().setPlacements(message));
    }
  }

  private void writeOrders(List<OrderView> orders) throws IOException {
    for (int from = 0; from < orders.size(); from += PART_ENTRIES) {
      int to = Math.min(from + PART_ENTRIES, orders.size());
      OrdersPartMessage.Builder message = OrdersPartMessage.newBuilder();
      orders.subList(from, to).forEach(order -> message.addOrders(OrderWire.write(order)));
      writePart(SnapshotPartMessage.newBuilder().setOrders(message));
    }
  }

  private void writeTokens(HoldTokenTableSnapshot tokens) throws IOException {
    int holding = 0;
    for (int from = 0; from < tokens.tokens().length; from += PART_ENTRIES) {
      int to = Math.min(from + PART_ENTRIES, tokens.tokens().length);
      TokensPartMessage.Builder message = TokensPartMessage.newBuilder();
      boolean used = hasLifecycles(tokens, from, to);
      for (int token = from; token < to; token++) {
        message
            .addTokens(tokens.tokens()[token])
            .addDeadlines(tokens.deadlines()[token])
            .addEnded(tokens.ended()[token])
            .addWorkspaces(tokens.workspaces()[token])
            .addBuyers(tokens.buyers()[token])
            .addHoldingCounts(tokens.holdingCounts()[token]);
        if (used) {
          message.addUses(HoldTokenSnapshotCollector.write(tokens.uses()[token]));
        }
        int end =
            holding + HoldTokenSnapshotCollector.INTS_PER_HOLDING * tokens.holdingCounts()[token];
        while (holding < end) {
          message.addHoldings(tokens.holdings()[holding++]);
        }
      }
      writePart(SnapshotPartMessage.newBuilder().setTokens(message));
    }
  }

  private static boolean hasLifecycles(HoldTokenTableSnapshot tokens, int from, int to) {
    boolean used = false;
    for (int token = from; token < to; token++) {
      used |= !tokens.uses()[token].equals(TokenLifecycle.NONE);
    }
    return used;
  }

  private void writeRequests(IdempotencyCacheSnapshot requests) throws IOException {
    Iterator<RequestsPartMessage> parts = IdempotencySnapshotCollector.splitIntoParts(requests);
    while (parts.hasNext()) {
      writePart(SnapshotPartMessage.newBuilder().setRequests(parts.next()));
    }
  }
}
