package io.seatkeeper.replication.personaldata;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.replication.personaldata.PersonalDataState.Progress;
import io.seatkeeper.replication.snapshot.FrameWriter;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.ReplicatedState.Frames;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/** The snapshot of personal data: a frame with the log's progress, then the records. */
final class PersonalDataSnapshot {
  private static final int FORMAT = 1;

  /** Written only for other limits than the default, because earlier builds cannot read it. */
  private static final int FORMAT_WITH_LIMITS = 2;

  private PersonalDataSnapshot() {}

  /** An image of the state as it is now, written later. */
  static FrameWriter capture(PersonalDataTable table, Progress progress) {
    byte[] head = encodeHeader(progress, table.size());
    List<PersonalDataRecord> records = table.all();
    return sink -> {
      sink.frame(head);
      for (PersonalDataRecord record : records) {
        sink.frame(encodeRecord(record));
      }
    };
  }

  private static byte[] encodeHeader(Progress progress, int records) {
    boolean withLimits = !progress.limits.equals(PersonalDataLimits.DEFAULT);
    return encodeFields(to -> {
      to.writeInt(withLimits ? FORMAT_WITH_LIMITS : FORMAT);
      to.writeInt(progress.featureVersion);
      to.writeLong(progress.index);
      to.writeLong(progress.position);
      to.writeLong(progress.logMillis);
      to.writeLong(progress.wallMillis);
      to.writeLong(progress.fillsFrom);
      to.writeLong(progress.cleanFrom);
      to.writeLong(progress.dirtySinceWallMillis);
      to.writeLong(progress.dirtySinceFillWallMillis);
      to.writeInt(records);
      if (withLimits) {
        progress.limits.writeTo(to);
      }
    });
  }

  private static byte[] encodeRecord(PersonalDataRecord record) {
    return encodeFields(to -> {
      to.writeUTF(record.workspace());
      to.writeUTF(record.kind());
      to.writeUTF(record.key());
      to.writeLong(record.revision());
      to.writeLong(record.endsWallMillis());
      to.write(record.bytes().toArray());
    });
  }

  @FunctionalInterface
  private interface Fields {
    void writeTo(DataOutputStream to) throws IOException;
  }

  private static byte[] encodeFields(Fields fields) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream to = new DataOutputStream(bytes)) {
      fields.writeTo(to);
    } catch (IOException e) {
      throw new IllegalStateException("a string is too long for a record", e);
    }
    return bytes.toByteArray();
  }

  static ReplicatedState read(Frames frames) throws IOException {
    Progress progress = new Progress();
    DataInputStream head = nextFrame(frames);
    int format = head.readInt();
    if (format != FORMAT && format != FORMAT_WITH_LIMITS) {
      throw new UnknownFormatException("personal data of format " + format);
    }
    progress.featureVersion = head.readInt();
    if (progress.featureVersion > SeatEngine.NEWEST_FEATURE_VERSION) {
      throw new UnknownFormatException(
          "personal data of feature version " + progress.featureVersion);
    }
    progress.index = head.readLong();
    progress.position = head.readLong();
    progress.logMillis = head.readLong();
    progress.wallMillis = head.readLong();
    progress.fillsFrom = head.readLong();
    progress.cleanFrom = head.readLong();
    progress.dirtySinceWallMillis = head.readLong();
    progress.dirtySinceFillWallMillis = head.readLong();
    int records = head.readInt();
    if (format == FORMAT_WITH_LIMITS) {
      progress.limits = PersonalDataLimits.readFrom(head);
    }
    PersonalDataTable table = new PersonalDataTable();
    for (int record = 0; record < records; record++) {
      DataInputStream from = nextFrame(frames);
      table.put(
          new PersonalDataRecord(
              from.readUTF(),
              from.readUTF(),
              from.readUTF(),
              from.readLong(),
              from.readLong(),
              Bytes.copyOf(from.readAllBytes())));
    }
    return new PersonalDataState(table, progress);
  }

  private static DataInputStream nextFrame(Frames frames) throws IOException {
    byte[] frame = frames.next();
    if (frame == null) {
      throw new UnreadableException("the personal data is truncated");
    }
    return new DataInputStream(new ByteArrayInputStream(frame));
  }
}
