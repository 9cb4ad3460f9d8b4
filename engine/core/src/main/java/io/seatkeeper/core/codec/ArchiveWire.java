package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.wire.ArchiveDocumentsMessage;
import io.seatkeeper.core.codec.wire.ArchiveGroupMessage;
import io.seatkeeper.core.codec.wire.ArchivedDocumentsMessage;
import io.seatkeeper.core.codec.wire.ArchivedEventMessage;
import io.seatkeeper.core.codec.wire.ArchivedFolderMessage;
import io.seatkeeper.core.codec.wire.ArchivedGroupMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.SnapshotPartMessage;
import io.seatkeeper.core.codec.wire.UnarchiveChunkMessage;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ArchivedGroup;
import java.util.ArrayList;
import java.util.List;

/** Converts archive commands and summaries to and from protobuf messages. */
final class ArchiveWire {
  private ArchiveWire() {}

  static void write(ArchiveCommand command, RequestMessage.Builder request) {
    switch (command) {
      case ArchiveGroup(String group, long contentHash) ->
          request.setArchiveGroup(
              ArchiveGroupMessage.newBuilder()
                  .setGroup(validText(group))
                  .setContentHash(contentHash));
      case ArchiveDocuments documents ->
          request.setArchiveDocuments(
              ArchiveDocumentsMessage.newBuilder()
                  .setWorkspace(validText(documents.workspace()))
                  .setSubject(validText(documents.subject()))
                  .addAllFolders(
                      documents.folders().stream().map(ProtobufEnvelope::validText).toList())
                  .setContentHash(documents.contentHash()));
      case UnarchiveChunk chunk ->
          request.setUnarchiveChunk(
              UnarchiveChunkMessage.newBuilder()
                  .setArchive(validText(chunk.archive()))
                  .setContentHash(chunk.contentHash())
                  .setUpload(chunk.upload())
                  .setChunk(chunk.chunk())
                  .setChunks(chunk.chunks())
                  .setBytes(CommandWriter.toByteString(chunk.bytes())));
    }
  }

  static Command read(ArchiveGroupMessage message) {
    return new ArchiveGroup(message.getGroup(), message.getContentHash());
  }

  static Command read(ArchiveDocumentsMessage message) {
    return new ArchiveDocuments(
        message.getWorkspace(),
        message.getSubject(),
        message.getFoldersList(),
        message.getContentHash());
  }

  static Command read(UnarchiveChunkMessage message) {
    return new UnarchiveChunk(
        message.getArchive(),
        message.getContentHash(),
        message.getUpload(),
        message.getChunk(),
        message.getChunks(),
        CommandReader.readBytes(message.getBytes()));
  }

  static SnapshotPartMessage.Builder write(Archive archive) {
    return switch (archive) {
      case ArchivedGroup group -> SnapshotPartMessage.newBuilder().setArchivedGroup(write(group));
      case ArchivedDocuments documents ->
          SnapshotPartMessage.newBuilder().setArchivedDocuments(write(documents));
    };
  }

  private static ArchivedGroupMessage write(ArchivedGroup group) {
    ArchivedGroupMessage.Builder message =
        ArchivedGroupMessage.newBuilder()
            .setGroup(group.group())
            .setContentHash(group.contentHash())
            .setOrdersHash(group.ordersHash())
            .setOrders(group.orders())
            .setFirstOrderWallMillis(group.firstOrderWallMillis())
            .setLastOrderWallMillis(group.lastOrderWallMillis())
            .addAllBaskets(group.baskets());
    for (ArchivedGroup.Event event : group.events()) {
      message.addEvents(
          ArchivedEventMessage.newBuilder()
              .setNumber(event.number())
              .setWorkspace(event.workspace())
              .setKey(event.key())
              .setName(event.name())
              .setChart(event.chart())
              .setChartVersion(event.chartVersion()));
    }
    return message.build();
  }

  private static ArchivedDocumentsMessage write(ArchivedDocuments documents) {
    ArchivedDocumentsMessage.Builder message =
        ArchivedDocumentsMessage.newBuilder()
            .setWorkspace(documents.workspace())
            .setSubject(documents.subject())
            .setContentHash(documents.contentHash())
            .setHighestRevision(documents.highestRevision());
    for (ArchivedDocuments.Prefix folder : documents.prefixes()) {
      message.addFolders(
          ArchivedFolderMessage.newBuilder()
              .setName(folder.name())
              .setDocuments(folder.documents()));
    }
    return message.build();
  }

  static Archive read(ArchivedGroupMessage message) {
    String group = message.getGroup();
    List<ArchivedGroup.Event> events = new ArrayList<>(message.getEventsCount());
    for (ArchivedEventMessage event : message.getEventsList()) {
      requireKnown(event);
      events.add(
          new ArchivedGroup.Event(
              event.getNumber(),
              event.getWorkspace(),
              // Most keys are the name of their group, and can share its memory.
              event.getKey().equals(group) ? group : event.getKey(),
              event.getName(),
              event.getChart(),
              event.getChartVersion()));
    }
    return new ArchivedGroup(
        group,
        message.getContentHash(),
        message.getOrdersHash(),
        message.getOrders(),
        message.getFirstOrderWallMillis(),
        message.getLastOrderWallMillis(),
        events,
        message.getBasketsList());
  }

  static Archive read(ArchivedDocumentsMessage message) {
    List<ArchivedDocuments.Prefix> folders = new ArrayList<>(message.getFoldersCount());
    for (ArchivedFolderMessage folder : message.getFoldersList()) {
      folders.add(
          new ArchivedDocuments.Prefix(requireKnown(folder).getName(), folder.getDocuments()));
    }
    return new ArchivedDocuments(
        message.getWorkspace(),
        message.getSubject(),
        message.getContentHash(),
        message.getHighestRevision(),
        folders);
  }
}
