package io.seatkeeper.server.events.archive;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the pictures in memory, and the documents whose event is no longer there. */
final class FinishedDocuments {
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,10}");

  private final ShardRouter shards;
  private final CellMoves moves;
  private final List<String> immediate;
  private final List<String> byKey;
  private final List<String> byKeyOrNumber;

  FinishedDocuments(ShardRouter shards, DataKinds kinds, CellMoves moves) {
    this.moves = moves;
    this.shards = shards;
    this.immediate = prefixes(kinds.documents(), Archiving.IMMEDIATELY);
    this.byKey = prefixes(kinds.ofEventKey(_ -> true), Archiving.WITH_EVENT);
    this.byKeyOrNumber = prefixes(kinds.documents(), Archiving.WITH_EVENT);
  }

  private static List<String> prefixes(List<DocumentKind<?>> kinds, Archiving archiving) {
    return kinds.stream()
        .filter(kind -> kind.archiving() == archiving)
        .map(DocumentKind::prefix)
        .toList();
  }

  /** Returns the commands that archive the finished documents. */
  List<Drop> archiveCommands(ArchiveDelays delays, Instant now) {
    List<Drop> commands = new ArrayList<>();
    for (String prefix : immediate) {
      for (StoredDocument document : DocumentMirror.listResident(shards.catalogue(), prefix)) {
        String subject = ArchiveDocuments.subjectOf(document.name());
        commands.add(new ArchiveDocuments(document.workspace(), subject, immediate, 0));
      }
    }
    Map<DocumentKey, Long> lastChanges = lastChanges();
    // The documents of a group arrive before its events.
    boolean incoming = moves.isAnyArriving();
    Set<String> inUse = residentSubjects();
    long changedBefore = now.minus(delays.afterChange()).toEpochMilli();
    lastChanges.forEach((subject, millis) -> {
      if (!incoming && millis < changedBefore && !inUse.contains(subject.name())) {
        commands.add(
            new ArchiveDocuments(
                subject.workspace(), subject.name(), prefixesOf(subject.name()), 0));
      }
    });
    return commands;
  }

  private List<String> prefixesOf(String subject) {
    return NUMBER.matcher(subject).matches() ? byKeyOrNumber : byKey;
  }

  /** By workspace and subject. */
  private Map<DocumentKey, Long> lastChanges() {
    Map<DocumentKey, Long> lastChanges = new TreeMap<>();
    for (String prefix : byKeyOrNumber) {
      for (StoredDocument document : DocumentMirror.listResident(shards.catalogue(), prefix)) {
        String subject = ArchiveDocuments.subjectOf(document.name());
        if (byKey.contains(prefix) || NUMBER.matcher(subject).matches()) {
          lastChanges.merge(
              new DocumentKey(document.workspace(), subject),
              document.storedWallMillis(),
              Math::max);
        }
      }
    }
    return lastChanges;
  }

  /** The keys and numbers of the events in memory. */
  private Set<String> residentSubjects() {
    Set<String> subjects = new HashSet<>();
    for (Shard shard : shards.eventShards()) {
      subjects.addAll(
          shard.<List<String>>read(view ->
              Stream.concat(view.residentEvents().stream(), view.deletedEvents().stream())
                  .flatMap(event -> Stream.of(event.key(), Integer.toString(event.event())))
                  .toList()));
    }
    return subjects;
  }
}
