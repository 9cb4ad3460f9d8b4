package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Model rules for archives. The model keeps all data, and only notes what is archived. */
final class ArchiveRules {
  static final int FEATURE_VERSION = 19;
  private static final long ABANDONED_AFTER_MILLIS = 10L * 60 * 1000;

  private final NaiveShard shard;
  private final Map<String, Upload> uploads = new TreeMap<>();

  /** The chunks of a file that came so far. */
  private record Upload(List<UnarchiveChunk> chunks, long lastLogMillis) {
    boolean continuesWith(UnarchiveChunk chunk) {
      UnarchiveChunk first = chunks.getFirst();
      return first.contentHash() == chunk.contentHash()
          && first.upload() == chunk.upload()
          && first.chunks() == chunk.chunks()
          && chunks.size() == chunk.chunk();
    }
  }

  ArchiveRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome apply(ArchiveCommand command) {
    shard.checkFeatureVersion(FEATURE_VERSION);
    return switch (command) {
      case Drop drop -> archive(drop);
      case UnarchiveChunk chunk -> unarchive(chunk);
    };
  }

  /** Nothing of an archived group can change. */
  void checkGroup(String group) {
    checkInMemory("group/" + group);
  }

  /** No document of an archived subject can change, whatever its folder. */
  void checkDocument(String workspace, String name) {
    checkInMemory("documents/" + workspace + "/" + subjectOfDocument(name));
  }

  private void checkInMemory(String archive) {
    ModelRejection.throwIf(shard.archives.containsKey(archive), Rejection.ARCHIVED, archive);
  }

  private static String subjectOfDocument(String document) {
    return document.replaceFirst("^[a-z]+/", "").replaceFirst("\\.P.*", "");
  }

  private Outcome archive(Drop command) {
    String name = command.archive();
    Long archived = shard.archives.get(name);
    if (archived != null) {
      ModelRejection.throwIf(archived != command.contentHash(), Rejection.NOT_ARCHIVABLE, name);
      return new Outcome.Archived(name);
    }
    boolean eligible =
        switch (command) {
          case ArchiveGroup group -> isAtRest(group.group());
          case ArchiveDocuments documents -> hasDocuments(documents);
        };
    ModelRejection.throwIf(
        !eligible || !shard.oracle.hasCurrentHash(command), Rejection.NOT_ARCHIVABLE, name);

    shard.beginChange();
    shard.archives.put(name, command.contentHash());
    return new Outcome.Archived(name);
  }

  /** A group has events, and nothing in it waits for a buyer, a payment or a time. */
  private boolean isAtRest(String group) {
    List<NaiveEvent> events =
        shard.events.values().stream().filter(event -> event.group().equals(group)).toList();
    for (NaiveEvent event : events) {
      if (event.deleted()
          || event.counts().held() > 0
          || QueueDrawRules.nextDueWallMillis(event) != Long.MAX_VALUE) {
        return false;
      }
    }
    return !events.isEmpty()
        && shard.orders.stream()
            .noneMatch(order -> order.group().equals(group) && DeletionRules.isUnsettled(order));
  }

  private boolean hasDocuments(ArchiveDocuments command) {
    return command.folders().stream().allMatch(folder -> folder.matches("[a-z]{1,32}/"))
        && command.folders().stream()
            .flatMap(folder -> shard.documents(command.workspace(), folder).stream())
            .anyMatch(document -> subjectOfDocument(document.name()).equals(command.subject()));
  }

  private Outcome unarchive(UnarchiveChunk command) {
    String name = command.archive();
    Long archived = shard.archives.get(name);
    if (archived == null) {
      return new Outcome.Unarchived(name);
    }
    ModelRejection.throwIf(archived != command.contentHash(), Rejection.ARCHIVED, name);
    ModelRejection.throwIf(
        command.chunk() < 0 || command.chunk() >= command.chunks(),
        Rejection.MALFORMED_COMMAND,
        "chunk");
    ModelRejection.throwIf(command.bytes().length() == 0, Rejection.MALFORMED_COMMAND, "bytes");
    uploads.values().removeIf(old -> shard.now - old.lastLogMillis() > ABANDONED_AFTER_MILLIS);
    Upload upload = uploads.get(name);
    if (upload != null && upload.chunks().contains(command)) {
      return new Outcome.GroupChunkStored(name, command.chunk());
    }
    List<UnarchiveChunk> chunks = new ArrayList<>();
    if (command.chunk() > 0) {
      if (upload == null || !upload.continuesWith(command)) {
        throw ModelRejection.of(Rejection.GROUP_CHUNK_UNEXPECTED, name);
      }
      chunks.addAll(upload.chunks());
    }
    chunks.add(command);
    if (chunks.size() < command.chunks()) {
      shard.beginChange();
      uploads.put(name, new Upload(chunks, shard.now));
      return new Outcome.GroupChunkStored(name, command.chunk());
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    chunks.forEach(chunk -> file.writeBytes(chunk.bytes().toArray()));
    ModelRejection.throwIf(
        !shard.oracle.matchesFile(name, archived, file.toByteArray()),
        Rejection.ARCHIVE_UNREADABLE,
        name);

    shard.beginChange();
    uploads.remove(name);
    shard.archives.remove(name);
    return new Outcome.Unarchived(name);
  }
}
