package io.seatkeeper.core.state;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Moves data between a shard's memory and its archives. Readers see no difference, so no change is
 * published, and events and orders are not journalled. Callers must validate first.
 */
public final class ArchiveTransfer {
  private final ShardState state;

  public ArchiveTransfer(ShardState state) {
    this.state = state;
  }

  /** A copy of a group; null if it has no events, or if time or a buyer may still change it. */
  public @Nullable ArchiveContent copyGroup(String group) {
    List<EventState> events = state.moves().events(group);
    List<OrderView> orders = state.orders().ofGroup(group);
    if (events.isEmpty()
        || !events.stream().allMatch(ArchiveTransfer::isAtRest)
        || orders.stream().anyMatch(OrderView::isUnsettled)) {
      return null;
    }
    long ordersHash = state.orders().hashOf(group);
    ArchivedGroup archive =
        new ArchivedGroup(
            group,
            ordersHash + events.stream().mapToLong(EventState::sumHashTerms).sum(),
            ordersHash,
            orders.size(),
            orders.stream().mapToLong(OrderView::openedWallMillis).min().orElse(0),
            orders.stream().mapToLong(OrderView::changedWallMillis).max().orElse(0),
            events.stream().map(ArchiveTransfer::summary).toList(),
            orders.stream()
                .map(order -> order.annotations().note().basket())
                .filter(basket -> !basket.isEmpty())
                .map(ArchivedGroup::basketHash)
                .distinct()
                .sorted()
                .toList());
    return new ArchiveContent(
        archive,
        events.stream().map(EventStateSnapshot::of).toList(),
        events.stream().map(EventState::chart).toList(),
        orders,
        List.of());
  }

  private static boolean isAtRest(EventState event) {
    return !event.isFrozen()
        && !event.isFenced()
        && !event.isDeleted()
        && event.view().counts().held() == 0
        && event.sale().opensAtWallMillis() == Long.MAX_VALUE
        && event.drawClosesAtWallMillis() == Long.MAX_VALUE;
  }

  private static ArchivedGroup.Event summary(EventState event) {
    return new ArchivedGroup.Event(
        event.number(),
        event.origin().workspace(),
        event.key(),
        event.name(),
        event.chart().chart(),
        event.chart().version());
  }

  /** A copy of a subject's documents; null if it has none. */
  public @Nullable ArchiveContent copyDocuments(ArchiveDocuments command) {
    List<StoredDocument> documents = new ArrayList<>();
    List<ArchivedDocuments.Prefix> prefixes = new ArrayList<>();
    for (String prefix : new TreeSet<>(command.folders())) {
      List<StoredDocument> parts =
          state.view().documentWithParts(command.workspace(), prefix + command.subject());
      if (documents.addAll(parts)) {
        prefixes.add(new ArchivedDocuments.Prefix(prefix, parts.size()));
      }
    }
    if (documents.isEmpty()) {
      return null;
    }
    ArchivedDocuments archive =
        new ArchivedDocuments(
            command.workspace(),
            command.subject(),
            documents.stream().mapToLong(state.documents()::hashTermOf).sum(),
            documents.stream().mapToLong(StoredDocument::revision).max().orElseThrow(),
            prefixes);
    return new ArchiveContent(archive, List.of(), List.of(), List.of(), documents);
  }

  /** Replaces content that was just copied by its archive. */
  public void archive(ArchiveContent content) {
    if (content.archive() instanceof ArchivedGroup group) {
      state.moves().events(group.group()).forEach(state.events()::unload);
      state.orders().unloadGroup(group.group());
    }
    content
        .documents()
        .forEach(document -> state.documents().remove(document.workspace(), document.name()));
    addSummary(content.archive());
  }

  /** Replaces an archive by its content. */
  public void unarchive(ArchiveContent content) {
    state.archives().remove(content.archive());
    content.events().forEach(state.events()::load);
    content.orders().forEach(state.orders()::load);
    content.documents().forEach(state.documents()::put);
  }

  /** Adds an archive whose content is not in memory. */
  void addSummary(Archive archive) {
    state.archives().add(archive);
    if (archive instanceof ArchivedDocuments documents) {
      state.documents().observeRevision(documents.highestRevision());
    }
  }
}
