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
    ArchivedGroup group = state.archives().findByEvent(number);
    return group == null ? null : eventView(group, group.event(number));
  }

  @Nullable EventView eventByKey(String key) {
    ArchivedGroup group = state.archives().group(EventOrigin.groupOf(key));
    if (group == null) {
      return null;
    }
    for (Event event : group.events()) {
      if (event.key().equals(key)) {
        return eventView(group, event);
      }
    }
    return null;
  }

  Stream<EventView> events() {
    return state.archives().groups().stream().flatMap(this::events);
  }

  /** A superset of the archived events whose keys have a prefix. */
  Stream<EventView> candidatesForPrefix(String prefix) {
    return state.archives().groupsWithPrefix(EventOrigin.groupOf(prefix)).stream()
        .flatMap(this::events);
  }

  private Stream<EventView> events(ArchivedGroup group) {
    return group.events().stream().map(event -> eventView(group, event));
  }

  private EventView eventView(ArchivedGroup group, Event event) {
    StoredChart chart =
        state.catalogue().storedChart(event.workspace(), event.chart(), event.chartVersion());
    return new ArchivedEventView(group, event, Objects.requireNonNull(chart), this::source);
  }

  @Nullable OrderView order(@Nullable ArchivedGroup group, String reference) {
    return group == null || group.orders() == 0 ? null : source().order(group, reference);
  }

  List<OrderView> orders(@Nullable ArchivedGroup group) {
    return group == null || group.orders() == 0 ? List.of() : source().orders(group);
  }

  List<OrderView> ordersOfEvent(int event) {
    return orders(state.archives().findByEvent(event)).stream()
        .filter(order -> order.hasEvent(event))
        .toList();
  }

  List<OrderView> ordersOfBasket(String basket) {
    return state.archives().findByBasket(basket).stream()
        .flatMap(group -> orders(group).stream())
        .filter(order -> order.annotations().note().basket().equals(basket))
        .toList();
  }

  EventRevenueView revenue(int event) {
    EventRevenueView money = EventRevenueView.NONE;
    for (OrderView order : ordersOfEvent(event)) {
      money = money.plus(order, event);
    }
    return money;
  }

  @Nullable StoredDocument document(String workspace, String name) {
    ArchivedDocuments archive =
        state.archives().documents(workspace, ArchiveDocuments.subjectOf(name));
    String prefix = ArchiveDocuments.prefixOf(name);
    return archive == null || archive.documentsIn(prefix) == 0
        ? null
        : source().documents(archive, prefix).stream()
            .filter(document -> document.name().equals(name))
            .findFirst()
            .orElse(null);
  }

  List<StoredDocument> documents(String workspace, String beginning) {
    List<StoredDocument> documents = new ArrayList<>();
    for (ArchivedDocuments archive : state.archives().findByDocumentPrefix(workspace, beginning)) {
      for (ArchivedDocuments.Prefix prefix : archive.prefixes()) {
        if (prefix.name().startsWith(beginning) || beginning.startsWith(prefix.name())) {
          source().documents(archive, prefix.name()).stream()
              .filter(document -> document.name().startsWith(beginning))
              .forEach(documents::add);
        }
      }
    }
    return documents;
  }
}
