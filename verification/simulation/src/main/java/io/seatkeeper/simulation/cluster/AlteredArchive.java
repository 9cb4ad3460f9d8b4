package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ArchivedDocuments.Prefix;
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
  private int fieldsToSkip;

  private AlteredArchive(SeededRandom random, int fields) {
    this.random = random;
    this.fieldsToSkip = random.nextIndex(fields);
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
    int at = random.nextIndex(events.size());
    Event event = events.get(at);
    events.set(
        at,
        new Event(
            event.number() + nextFieldDelta(),
            maybeAlterText(event.workspace()),
            maybeAlterText(event.key()),
            maybeAlterText(event.name()),
            maybeAlterText(event.chart()),
            event.chartVersion() + nextFieldDelta()));
    List<Integer> baskets = new ArrayList<>(group.baskets());
    if (nextFieldDelta() > 0) {
      baskets.add(baskets.isEmpty() ? 0 : baskets.removeLast() + 1);
    }
    return new ArchivedGroup(
        maybeAlterText(group.group()),
        group.contentHash() + nextFieldDelta(),
        group.ordersHash() + nextFieldDelta(),
        group.orders() + nextFieldDelta(),
        group.firstOrderWallMillis() + nextFieldDelta(),
        group.lastOrderWallMillis() + nextFieldDelta(),
        events,
        baskets);
  }

  private Archive copy(ArchivedDocuments documents) {
    List<Prefix> folders = new ArrayList<>(documents.prefixes());
    int at = random.nextIndex(folders.size());
    Prefix folder = folders.get(at);
    folders.set(
        at, new Prefix(maybeAlterText(folder.name()), folder.documents() + nextFieldDelta()));
    return new ArchivedDocuments(
        maybeAlterText(documents.workspace()),
        maybeAlterText(documents.subject()),
        documents.contentHash() + nextFieldDelta(),
        documents.highestRevision() + nextFieldDelta(),
        folders);
  }

  /** 1 for the field that is altered, 0 for all others. */
  private int nextFieldDelta() {
    return fieldsToSkip-- == 0 ? 1 : 0;
  }

  private String maybeAlterText(String text) {
    return text + "?".repeat(nextFieldDelta());
  }
}
