package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A command for the personal data log. It is wrapped as the content of a stored document, so that
 * this log can use the same command path as the sales logs.
 */
sealed interface PersonalDataCommand {
  /** The name of the documents that carry commands. */
  String CARRIER = "people";

  int FORMAT = 1;

  /** Stores and erases records atomically. */
  record Change(List<PersonalDataChange> changes) implements PersonalDataCommand {
    public Change {
      changes = List.copyOf(changes);
    }
  }

  /**
   * Pads the log, to close the segment that holds erased data.
   *
   * @param first whether it starts a round of padding
   */
  record Fill(boolean first, int bytes) implements PersonalDataCommand {}

  /** Ends the padding: everything before it must be purged from every disk. */
  record Filled() implements PersonalDataCommand {}

  /** Replaces the limits. Records beyond them stay. */
  record SetLimits(PersonalDataLimits limits) implements PersonalDataCommand {}

  default Request toRequest() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream to = new DataOutputStream(bytes)) {
      to.writeByte(FORMAT);
      switch (this) {
        case Change(var changes) -> {
          to.writeByte(1);
          to.writeInt(changes.size());
          for (PersonalDataChange change : changes) {
            to.writeUTF(change.workspace());
            to.writeUTF(change.kind());
            to.writeUTF(change.key());
            to.writeLong(change.revision());
            to.writeLong(change.endsWallMillis());
            to.writeInt(change.bytes().length());
            to.write(change.bytes().toArray());
          }
        }
        case Fill(boolean first, int length) -> {
          to.writeByte(2);
          to.writeBoolean(first);
          to.write(new byte[length]);
        }
        case Filled() -> to.writeByte(3);
        case SetLimits(var limits) -> {
          to.writeByte(4);
          limits.writeTo(to);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Request.unkeyed(
        new StoreDocument(
            "", CARRIER, DocumentCommand.ANY_REVISION, Bytes.copyOf(bytes.toByteArray())));
  }

  /**
   * The command that a document carries.
   *
   * @throws UnknownFormatException when a newer build wrote it
   * @throws UnreadableException when it is none
   */
  static PersonalDataCommand decode(StoreDocument document) {
    byte[] bytes = document.bytes().toArray();
    try (DataInputStream from = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int format = from.readUnsignedByte();
      int type = from.readUnsignedByte();
      if (format != FORMAT || type < 1 || type > 4) {
        throw new UnknownFormatException(
            "a personal data command of format " + format + "." + type);
      }
      return switch (type) {
        case 1 -> new Change(readChanges(from));
        case 2 -> new Fill(from.readBoolean(), from.available());
        case 3 -> new Filled();
        default -> new SetLimits(PersonalDataLimits.readFrom(from));
      };
    } catch (IOException e) {
      throw new UnreadableException("a truncated personal data command", e);
    }
  }

  private static List<PersonalDataChange> readChanges(DataInputStream from) throws IOException {
    int count = from.readInt();
    List<PersonalDataChange> changes = new ArrayList<>();
    for (int change = 0; change < count; change++) {
      changes.add(
          new PersonalDataChange(
              from.readUTF(),
              from.readUTF(),
              from.readUTF(),
              from.readLong(),
              from.readLong(),
              Bytes.copyOf(from.readNBytes(from.readInt()))));
    }
    return changes;
  }
}
