package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.AddKeyMessage;
import io.seatkeeper.core.codec.wire.CopyPaperMessage;
import io.seatkeeper.core.codec.wire.KeyRoleWire;
import io.seatkeeper.core.codec.wire.PaperMessage;
import io.seatkeeper.core.codec.wire.PaperPartMessage;
import io.seatkeeper.core.codec.wire.RemoveChartVersionMessage;
import io.seatkeeper.core.codec.wire.RenamePaperMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.RevokeKeyMessage;
import io.seatkeeper.core.codec.wire.WorkspaceKeyMessage;
import io.seatkeeper.core.codec.wire.WorkspaceKeysPartMessage;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceKey;
import java.util.ArrayList;
import java.util.List;

/** Converts workspace keys, stored documents and their commands to and from protobuf messages. */
final class CatalogueWire {
  private CatalogueWire() {}

  static void write(Command.KeyCommand command, RequestMessage.Builder request) {
    switch (command) {
      case Command.AddKey add ->
          request.setAddKey(
              AddKeyMessage.newBuilder()
                  .setWorkspace(ProtobufEnvelope.validText(add.workspace()))
                  .setName(ProtobufEnvelope.validText(add.name()))
                  .setSecret(add.secret())
                  .setKeyHash(ProtobufEnvelope.validText(add.keyHash()))
                  .setRole(write(add.role())));
      case Command.RevokeKey revoke ->
          request.setRevokeKey(
              RevokeKeyMessage.newBuilder()
                  .setWorkspace(ProtobufEnvelope.validText(revoke.workspace()))
                  .setName(ProtobufEnvelope.validText(revoke.name())));
    }
  }

  static Command read(AddKeyMessage message) {
    return new Command.AddKey(
        message.getWorkspace(),
        message.getName(),
        message.getSecret(),
        message.getKeyHash(),
        read(message.getRole()));
  }

  static Command read(RevokeKeyMessage message) {
    return new Command.RevokeKey(message.getWorkspace(), message.getName());
  }

  private static KeyRoleWire write(KeyRole role) {
    return switch (role) {
      case OWNER -> KeyRoleWire.KEY_ROLE_WIRE_OWNER;
      case BOX_OFFICE -> KeyRoleWire.KEY_ROLE_WIRE_BOX_OFFICE;
      case DOOR -> KeyRoleWire.KEY_ROLE_WIRE_DOOR;
      case READER -> KeyRoleWire.KEY_ROLE_WIRE_READER;
    };
  }

  private static KeyRole read(KeyRoleWire role) {
    return switch (role) {
      case KEY_ROLE_WIRE_OWNER -> KeyRole.OWNER;
      case KEY_ROLE_WIRE_BOX_OFFICE -> KeyRole.BOX_OFFICE;
      case KEY_ROLE_WIRE_DOOR -> KeyRole.DOOR;
      case KEY_ROLE_WIRE_READER -> KeyRole.READER;
      case UNRECOGNIZED -> throw new UnreadableException("an unknown role of a key");
    };
  }

  static WorkspaceKeysPartMessage write(List<WorkspaceKey> keys) {
    WorkspaceKeysPartMessage.Builder part = WorkspaceKeysPartMessage.newBuilder();
    for (WorkspaceKey key : keys) {
      part.addKeys(
          WorkspaceKeyMessage.newBuilder()
              .setName(key.name())
              .setSecret(key.secret())
              .setHash(key.hash())
              .setAddedWallMillis(key.addedWallMillis())
              .setRole(write(key.role())));
    }
    return part.build();
  }

  static List<WorkspaceKey> read(WorkspaceKeysPartMessage part) {
    List<WorkspaceKey> keys = new ArrayList<>(part.getKeysCount());
    for (WorkspaceKeyMessage key : part.getKeysList()) {
      requireKnown(key);
      keys.add(
          new WorkspaceKey(
              key.getName(),
              key.getSecret(),
              key.getHash(),
              key.getAddedWallMillis(),
              read(key.getRole())));
    }
    return keys;
  }

  static void write(Command.DocumentCommand command, RequestMessage.Builder request) {
    PaperMessage.Builder message =
        PaperMessage.newBuilder()
            .setWorkspace(ProtobufEnvelope.validText(command.workspace()))
            .setName(ProtobufEnvelope.validText(command.name()))
            .setRevision(command.revision());
    switch (command) {
      case Command.StoreDocument store ->
          request.setStorePaper(message.setBytes(CommandWriter.toByteString(store.bytes())));
      case Command.CopyDocument copy ->
          request.setCopyPaper(
              CopyPaperMessage.newBuilder()
                  .setPaper(message.setBytes(CommandWriter.toByteString(copy.bytes())))
                  .setStoredWallMillis(copy.storedWallMillis()));
      case Command.RemoveDocument _ -> request.setRemovePaper(message);
      case Command.RenameDocument rename ->
          request.setRenamePaper(
              RenamePaperMessage.newBuilder()
                  .setPaper(message)
                  .setNewName(ProtobufEnvelope.validText(rename.newName())));
    }
  }

  static Command readStoreDocument(PaperMessage message) {
    return new Command.StoreDocument(
        message.getWorkspace(),
        message.getName(),
        message.getRevision(),
        CommandReader.readBytes(message.getBytes()));
  }

  static Command readCopyDocument(PaperMessage message, long storedWallMillis) {
    return new Command.CopyDocument(
        message.getWorkspace(),
        message.getName(),
        message.getRevision(),
        CommandReader.readBytes(message.getBytes()),
        storedWallMillis);
  }

  static Command readRemoveDocument(PaperMessage message) {
    return new Command.RemoveDocument(
        message.getWorkspace(), message.getName(), message.getRevision());
  }

  static Command readRenameDocument(PaperMessage document, String newName) {
    return new Command.RenameDocument(
        document.getWorkspace(), document.getName(), document.getRevision(), newName);
  }

  static PaperPartMessage write(StoredDocument document) {
    return PaperPartMessage.newBuilder()
        .setWorkspace(document.workspace())
        .setName(document.name())
        .setRevision(document.revision())
        .setStoredWallMillis(document.storedWallMillis())
        .setBytes(CommandWriter.toByteString(document.bytes()))
        .build();
  }

  static StoredDocument read(PaperPartMessage part) {
    return new StoredDocument(
        part.getWorkspace(),
        part.getName(),
        part.getRevision(),
        part.getStoredWallMillis(),
        CommandReader.readBytes(part.getBytes()));
  }

  static RemoveChartVersionMessage write(Command.RemoveChartVersion command) {
    return RemoveChartVersionMessage.newBuilder()
        .setWorkspace(ProtobufEnvelope.validText(command.workspace()))
        .setChart(ProtobufEnvelope.validText(command.chart()))
        .setVersion(command.version())
        .build();
  }

  static Command read(RemoveChartVersionMessage message) {
    return new Command.RemoveChartVersion(
        message.getWorkspace(), message.getChart(), message.getVersion());
  }
}
