package io.seatkeeper.core.codec;

import io.seatkeeper.core.codec.wire.PaperMessage;
import io.seatkeeper.core.codec.wire.PaperPartMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.state.StoredDocument;

/** Converts stored documents and their commands to and from protobuf messages. */
final class StoredDocumentWire {
  private StoredDocumentWire() {}

  static void write(Command.PaperCommand command, RequestMessage.Builder request) {
    PaperMessage.Builder message =
        PaperMessage.newBuilder()
            .setWorkspace(ProtobufEnvelope.text(command.workspace()))
            .setName(ProtobufEnvelope.text(command.name()))
            .setRevision(command.revision());
    switch (command) {
      case Command.StorePaper store ->
          request.setStorePaper(message.setBytes(CommandWriter.bytes(store.bytes())));
      case Command.RemovePaper _ -> request.setRemovePaper(message);
    }
  }

  static Command store(PaperMessage message) {
    return new Command.StorePaper(
        message.getWorkspace(),
        message.getName(),
        message.getRevision(),
        CommandReader.bytes(message.getBytes()));
  }

  static Command remove(PaperMessage message) {
    return new Command.RemovePaper(
        message.getWorkspace(), message.getName(), message.getRevision());
  }

  static PaperPartMessage write(StoredDocument document) {
    return PaperPartMessage.newBuilder()
        .setWorkspace(document.workspace())
        .setName(document.name())
        .setRevision(document.revision())
        .setStoredWallMillis(document.storedWallMillis())
        .setBytes(CommandWriter.bytes(document.bytes()))
        .build();
  }

  static StoredDocument read(PaperPartMessage part) {
    return new StoredDocument(
        part.getWorkspace(),
        part.getName(),
        part.getRevision(),
        part.getStoredWallMillis(),
        CommandReader.bytes(part.getBytes()));
  }
}
