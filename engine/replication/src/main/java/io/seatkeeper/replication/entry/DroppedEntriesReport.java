package io.seatkeeper.replication.entry;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;

/**
 * Formats, as human-readable lines, the entries that a node set aside when its log was truncated.
 */
public final class DroppedEntriesReport {
  private static final int HEADER_BYTES = 8;
  private static final int CHECKSUM_BYTES = 4;

  private DroppedEntriesReport() {}

  /** The files of a data directory that have such entries, the oldest first. */
  public static List<Path> files(Path dataDirectory) throws IOException {
    List<Path> reportFiles = new ArrayList<>();
    List<Path> groups = new ArrayList<>(List.of(dataDirectory));
    if (Files.isDirectory(dataDirectory.resolve("shards"))) {
      groups.addAll(list(dataDirectory.resolve("shards")));
    }
    for (Path group : groups) {
      if (Files.isDirectory(group.resolve("dropped"))) {
        reportFiles.addAll(list(group.resolve("dropped")));
      }
    }
    return reportFiles;
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /** Returns a line for each sale or order command in the file. */
  public static List<String> read(Path file) throws IOException {
    CodedInputStream entries = CodedInputStream.newInstance(Files.readAllBytes(file));
    entries.skipRawBytes(HEADER_BYTES);
    List<String> lines = new ArrayList<>();
    while (!entries.isAtEnd()) {
      LogEntryProto entry =
          LogEntryProto.parseFrom(entries.readRawBytes(entries.readRawVarint32()));
      entries.skipRawBytes(CHECKSUM_BYTES);
      if (entry.hasStateMachineLogEntry()) {
        byte[] batch = entry.getStateMachineLogEntry().getLogData().toByteArray();
        read(entry.getIndex(), new EntryFormat.Reader(batch), lines);
      }
    }
    return lines;
  }

  private static void read(long index, EntryFormat.Reader batch, List<String> lines) {
    for (int position = 0; position < batch.commandCount(); position++) {
      batch.nextCommand();
      Command command =
          CommandCodec.decode(batch.bytes(), batch.offset(), batch.length()).command();
      // Others may have secrets in them.
      if (command instanceof Command.SaleCommand || command instanceof OrderCommand) {
        lines.add(index + "  " + Instant.ofEpochMilli(batch.wallMillis()) + "  " + command);
      }
    }
  }
}
