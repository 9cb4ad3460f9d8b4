package io.seatkeeper.core.state;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.state.ArchivedGroup.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The archived half of a {@link ShardReader}'s answers. */
final class ArchiveLookup {
  private final ShardState state;
  private final @Nullable ArchiveSource source;

  /**
   * @param source null for a view that has only the summaries of archives
   */
  ArchiveLookup(ShardState state, @Nullable ArchiveSource source) {
    this.state = state;
    this.source = source;
  }

  private ArchiveSource source() {
    if (source == null) {
      throw new IllegalStateException("this view cannot read archives");
    }
    return source;
  }

  @Nullable EventView event(int number) {
    ArchivedGroup group = state.archives().withEvent(number);
    return group == null ? null : view(group, group.event(number));
  }

  @Nullable EventView eventByKey(String key) {
    ArchivedGroup group = state.archives().group(EventOrigin.groupOf(key));
    if (group == null) {
      return null;
    }
    for (Event event : group.events()) {
      if (event.key().equals(key)) {
        return view(group, event);
      }
    }
    return null;
  }

  Stream<EventView> events() {
    return state.archives().groups().stream().flatMap(this::events);
  }

  /** A superset of the archived events whose keys have a prefix. */
  Stream<EventView> eventsNear(String prefix) {
    return state.archives().groupsWithPrefix(EventOrigin.groupOf(prefix)).stream()
        .flatMap(this::events);
  }

  private Stream<EventView> events(ArchivedGroup group) {
    return group.events().stream().map(event -> view(group, event));
  }

  private EventView view(ArchivedGroup group, Event event) {
    StoredChart chart =
        state.catalogue().kept(event.workspace(), event.chart(), event.chartVersion());
    return new ArchivedEventView(group, event, Objects.requireNonNull(chart), this::source);
  }

  @Nullable OrderView order(@Nullable ArchivedGroup group, String reference) {
    return group == null || group.orders() == 0 ? null : source().order(group, reference);
  }

  List<OrderView> orders(@Nullable ArchivedGroup group) {
    return group == null || group.orders() == 0 ? List.of() : source().orders(group);
  }

  List<OrderView> ordersOfEvent(int event) {
    return orders(state.archives().withEvent(event)).stream()
        .filter(order -> order.isIn(event))
        .toList();
  }

  List<OrderView> ordersOfBasket(String basket) {
    return state.archives().withBasket(basket).stream()
        .flatMap(group -> orders(group).stream())
        .filter(order -> order.marks().note().basket().equals(basket))
        .toList();
  }

  EventRevenueView money(int event) {
    EventRevenueView money = EventRevenueView.NONE;
    for (OrderView order : ordersOfEvent(event)) {
      money = money.plus(order, event);
    }
    return money;
  }

  @Nullable StoredDocument document(String workspace, String name) {
    ArchivedDocuments archive =
        state.archives().documents(workspace, ArchiveDocuments.subjectOf(name));
    String folder = ArchiveDocuments.folderOf(name);
    return archive == null || archive.documentsIn(folder) == 0
        ? null
        : source().documents(archive, folder).stream()
            .filter(document -> document.name().equals(name))
            .findFirst()
            .orElse(null);
  }

  List<StoredDocument> documents(String workspace, String beginning) {
    List<StoredDocument> found = new ArrayList<>();
    for (ArchivedDocuments archive : state.archives().withDocuments(workspace, beginning)) {
      for (ArchivedDocuments.Folder folder : archive.folders()) {
        if (folder.name().startsWith(beginning) || beginning.startsWith(folder.name())) {
          source().documents(archive, folder.name()).stream()
              .filter(document -> document.name().startsWith(beginning))
              .forEach(found::add);
        }
      }
    }
    return found;
  }
}
