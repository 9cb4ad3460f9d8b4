package io.seatkeeper.core.state;

import java.util.List;

/**
 * A copy of what an archive contains, unaffected by later changes.
 *
 * @param charts the chart of each event
 * @param orders by reference
 * @param documents by name
 */
public record ArchiveContent(
    Archive archive,
    List<EventStateSnapshot> events,
    List<ChartVersion> charts,
    List<OrderView> orders,
    List<StoredDocument> documents) {
  public ArchiveContent {
    events = List.copyOf(events);
    charts = List.copyOf(charts);
    orders = List.copyOf(orders);
    documents = List.copyOf(documents);
  }

  /** An event with the same internal numbers on every replica. */
  public EventStateSnapshot canonicalEvent(int at) {
    return CanonicalEvent.of(events.get(at));
  }

  /** Whether the content has the hash that the archive states. Rebuilds all of it. */
  public boolean matchesHash() {
    long sum = 0;
    for (int i = 0; i < events.size(); i++) {
      sum += events.get(i).toDetachedState(charts.get(i)).sumHashTerms();
    }
    sum += orders.stream().mapToLong(OrderHashTerms::order).sum();
    sum += documents.stream().mapToLong(StateHashTerms::document).sum();
    return sum == archive.contentHash();
  }
}
