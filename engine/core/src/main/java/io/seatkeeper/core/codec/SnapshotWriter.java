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
    part(SnapshotPartMessage.newBuilder().setHead(head(image)));
    for (WorkspaceView workspace : image.workspaces()) {
      Command.CreateWorkspace founded =
          new Command.CreateWorkspace(
              workspace.workspace(),
              workspace.mode(),
              workspace.secretKeyHash(),
              workspace.publicKeyHash(),
              workspace.tokenSecret());
      part(SnapshotPartMessage.newBuilder().setWorkspace(CommandWriter.workspace(founded)));
      if (!workspace.hasFoundingKeys()) {
        part(
            SnapshotPartMessage.newBuilder()
                .setWorkspaceKeys(CatalogueWire.write(workspace.keys())));
      }
    }
    for (StoredDocument document : image.papers()) {
      part(SnapshotPartMessage.newBuilder().setPaper(CatalogueWire.write(document)));
    }
    Map<VersionedChart, StoredChart> charts = new LinkedHashMap<>();
    for (StoredChart chart : image.charts()) {
      charts.put(VersionedChart.of(chart), chart);
      part(SnapshotPartMessage.newBuilder().setChart(chart(chart)));
    }
    for (ChartUploadSnapshot upload : image.uploads()) {
      part(SnapshotPartMessage.newBuilder().setUpload(upload(upload)));
    }
    writePlacements(image.placements());
    Map<VersionedChart, Venue> venues = new LinkedHashMap<>();
    for (EventStateSnapshot event : image.events()) {
      StoredChart chart = charts.get(VersionedChart.of(event));
      if (chart == null) {
        throw new IllegalArgumentException("event " + event.number() + " has no chart");
      }
      Venue venue = venues.computeIfAbsent(VersionedChart.of(event), _ -> chart.open().venue());
      part(SnapshotPartMessage.newBuilder().setEvent(EventSnapshotWire.write(event, venue)));
    }
    writeOrders(image.orders());
    for (PlacementGroupMoveRecord group : image.groups()) {
      part(SnapshotPartMessage.newBuilder().setGroup(PlacementGroupSnapshotWire.write(group)));
    }
    for (PlacementGroupUploadSnapshot upload : image.groupUploads()) {
      part(
          SnapshotPartMessage.newBuilder()
              .setGroupUpload(PlacementGroupSnapshotWire.write(upload)));
    }
    writeTokens(image.tokens());
    writeRequests(image.requests());
    for (Archive archive : image.archives()) {
      part(ArchiveWire.write(archive));
    }
    part(SnapshotPartMessage.newBuilder().setEnd(SnapshotEndMessage.newBuilder().setParts(parts)));
  }

  private void part(SnapshotPartMessage.Builder part) throws IOException {
    part.build().writeDelimitedTo(out);
    parts++;
  }

  private static SnapshotHeadMessage head(ShardStateSnapshot image) {
    SnapshotHeadMessage.Builder head = SnapshotHeadMessage.newBuilder();
    if (image.firstEvent() != FIRST_EVENT || image.lastEvent() != LAST_EVENT) {
      head.setEventNumbers(CommandWriter.numbers(image.firstEvent(), image.lastEvent()));
    }
    return head.setIndex(image.index())
        .setPosition(image.position())
        .setLogMillis(image.logMillis())
        .setWallMillis(image.wallMillis())
        .setBehaviourVersion(image.behaviourVersion())
        .setRequestCapacity(image.requestCapacity())
        .setRequestWindowMillis(image.requestWindowMillis())
        .setNextEvent(image.nextEvent())
        .setReceiptSeries(image.receiptSeries())
        .setStateHash(image.stateHash())
        .build();
  }

  private static ChartPartMessage chart(StoredChart chart) {
    return ChartPartMessage.newBuilder()
        .setWorkspace(chart.workspace())
        .setChart(chart.chart())
        .setVersion(chart.version())
        .setContentHash(chart.contentHash())
        .setVenue(CommandWriter.bytes(chart.drawing().bytes()))
        .build();
  }

  private static UploadPartMessage upload(ChartUploadSnapshot upload) {
    UploadPartMessage.Builder message =
        UploadPartMessage.newBuilder()
            .setWorkspace(upload.workspace())
            .setChart(upload.chart())
            .setUpload(upload.upload())
            .setChunks(upload.chunks())
            .setVersion(upload.version())
            .setTouchedLogMillis(upload.touchedLogMillis());
    for (Bytes piece : upload.pieces()) {
      message.addPieces(CommandWriter.bytes(piece));
    }
    return message.build();
  }

  private void writePlacements(List<ShardPlacementSnapshot> placements) throws IOException {
    for (int from = 0; from < placements.size(); from += PART_ENTRIES) {
      int to = Math.min(from + PART_ENTRIES, placements.size());
      PlacementsPartMessage message =
          PlacementGroupSnapshotWire.write(placements.subList(from, to));
      part(SnapshotPartMessage.newBuilder().setPlacements(message));
    }
  }

  private void writeOrders(List<OrderView> orders) throws IOException {
    for (int from = 0; from < orders.size(); from += PART_ENTRIES) {
      int to = Math.min(from + PART_ENTRIES, orders.size());
      OrdersPartMessage.Builder message = OrdersPartMessage.newBuilder();
      orders.subList(from, to).forEach(order -> message.addOrders(OrderWire.write(order)));
      part(SnapshotPartMessage.newBuilder().setOrders(message));
    }
  }

  private void writeTokens(HoldTokenTableSnapshot tokens) throws IOException {
    int holding = 0;
    for (int from = 0; from < tokens.tokens().length; from += PART_ENTRIES) {
      int to = Math.min(from + PART_ENTRIES, tokens.tokens().length);
      TokensPartMessage.Builder message = TokensPartMessage.newBuilder();
      boolean used = isUsed(tokens, from, to);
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
            holding + HoldTokenSnapshotCollector.NUMBERS_A_HOLDING * tokens.holdingCounts()[token];
        while (holding < end) {
          message.addHoldings(tokens.holdings()[holding++]);
        }
      }
      part(SnapshotPartMessage.newBuilder().setTokens(message));
    }
  }

  private static boolean isUsed(HoldTokenTableSnapshot tokens, int from, int to) {
    boolean used = false;
    for (int token = from; token < to; token++) {
      used |= !tokens.uses()[token].equals(TokenLifecycle.NONE);
    }
    return used;
  }

  private void writeRequests(IdempotencyCacheSnapshot requests) throws IOException {
    Iterator<RequestsPartMessage> parts = IdempotencySnapshotCollector.parts(requests);
    while (parts.hasNext()) {
      part(SnapshotPartMessage.newBuilder().setRequests(parts.next()));
    }
  }
}
