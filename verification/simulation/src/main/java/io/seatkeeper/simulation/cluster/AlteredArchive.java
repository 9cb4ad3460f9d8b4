package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ArchivedDocuments.Folder;
import io.seatkeeper.core.state.ArchivedGroup;
import io.seatkeeper.core.state.ArchivedGroup.Event;
import io.seatkeeper.simulation.workload.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/** Copies an archive's summary with one field altered, for {@link HashCoverage}. */
final class AlteredArchive {
  private static final int GROUP_FIELDS = 13;
  private static final int DOCUMENTS_FIELDS = 6;

  private final SeededRandom random;

  /** Fields to pass before the one that is altered. */
  private int ahead;

  private AlteredArchive(SeededRandom random, int fields) {
    this.random = random;
    this.ahead = random.position(fields);
  }

  static Archive of(Archive archive, SeededRandom random) {
    return switch (archive) {
      case ArchivedGroup group -> new AlteredArchive(random, GROUP_FIELDS).copy(group);
      case ArchivedDocuments documents ->
          new AlteredArchive(random, DOCUMENTS_FIELDS).copy(documents);
    };
  }

  private Archive copy(ArchivedGroup group) {
    List<Event> events = new ArrayList<>(group.events());
    int at = random.position(events.size());
    Event event = events.get(at);
    events.set(
        at,
        new Event(
            event.number() + step(),
            text(event.workspace()),
            text(event.key()),
            text(event.name()),
            text(event.chart()),
            event.chartVersion() + step()));
    List<Integer> baskets = new ArrayList<>(group.baskets());
    if (step() > 0) {
      baskets.add(baskets.isEmpty() ? 0 : baskets.removeLast() + 1);
    }
    return new ArchivedGroup(
        text(group.group()),
        group.contentHash() + step(),
        group.ordersHash() + step(),
        group.orders() + step(),
        group.firstOrderWallMillis() + step(),
        group.lastOrderWallMillis() + step(),
        events,
        baskets);
  }

  private Archive copy(ArchivedDocuments documents) {
    List<Folder> folders = new ArrayList<>(documents.folders());
    int at = random.position(folders.size());
    Folder folder = folders.get(at);
    folders.set(at, new Folder(text(folder.name()), folder.documents() + step()));
    return new ArchivedDocuments(
        text(documents.workspace()),
        text(documents.subject()),
        documents.contentHash() + step(),
        documents.highestRevision() + step(),
        folders);
  }

  /** 1 for the field that is altered, 0 for all others. */
  private int step() {
    return ahead-- == 0 ? 1 : 0;
  }

  private String text(String text) {
    return text + "?".repeat(step());
  }
}
