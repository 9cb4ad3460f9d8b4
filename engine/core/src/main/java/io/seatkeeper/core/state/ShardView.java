package io.seatkeeper.core.state;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a shard's state. Not safe for concurrent use: the engine's owner decides who
 * may read and when, and no view may be kept beyond that.
 *
 * <p>Archived data is part of the view, except where a method says <em>in memory</em>. Periodic
 * tasks use those methods, so that their cost does not grow with history.
 */
public interface ShardView extends StateMachineProgressView {
  /** All workspaces, by name. */
  List<WorkspaceView> workspaces();

  @Nullable StoredDocument document(String workspace, String name);

  /** A workspace's documents whose names have a prefix, by name. */
  List<StoredDocument> documents(String workspace, String prefix);

  /** The document with a name, and those that continue it with {@link ArchiveDocuments#PART}. */
  default List<StoredDocument> documentWithParts(String workspace, String name) {
    return Stream.concat(
            Stream.ofNullable(document(workspace, name)),
            documents(workspace, name + ArchiveDocuments.PART).stream())
        .toList();
  }

  /** An upper bound of all document revisions; cheap enough for polling. */
  default long documentRevision() {
    return position();
  }

  /** The newest version of a chart, or null. */
  @Nullable ChartView chart(String workspace, String chart);

  /** A version of a chart, or null; 0 asks for the newest. */
  @Nullable ChartView chart(String workspace, String chart, int version);

  /** The versions of a chart that are here, the oldest first. */
  List<ChartView> chartVersions(String workspace, String chart);

  /** The newest versions of a workspace's charts, by key. */
  List<ChartView> charts(String workspace);

  /** The event with a number, even if it is deleted but not yet purged, or null. */
  @Nullable EventView event(int event);

  /** The event with a key, or null; a deleted one has none any more. */
  @Nullable EventView eventByKey(String key);

  /** A workspace's events by number, which is the order of their creation on one shard. */
  List<EventView> events(String workspace);

  /** The events of all workspaces by number. */
  List<EventView> events();

  /** Those of them that are in memory. */
  default List<EventView> residentEvents() {
    return events();
  }

  /** The deleted events of all workspaces that can be restored, by number. */
  default List<EventView> deletedEvents() {
    return List.of();
  }

  /** The events in memory whose waiting room is on, by number. */
  List<EventView> eventsWithRooms();

  /**
   * The number of admitted visitors and guests who have not yet ordered, booked or run out of time.
   * Scans all of the event's admissions.
   */
  int activeBuyers(int event);

  /** Events in memory of all workspaces, deleted ones included. */
  int eventCount();

  /** The order with a reference that includes an event, or null. */
  @Nullable OrderView order(int event, String reference);

  /** The orders that include an event, by reference. */
  List<OrderView> orders(int event);

  /** A workspace's orders with a refund due, by group and reference. */
  List<OrderView> refundsDue(String workspace);

  /**
   * The open orders of a hold token, by group: one, unless others moved here; those of a group that
   * moves just now are not among them.
   */
  List<OrderView> openOrders(long token);

  /** The offered tickets that end if an order is paid. */
  default List<ReturnIndex.Offer> returnsClaimedBy(OrderView order) {
    List<ReturnIndex.Offer> offers = new ArrayList<>();
    for (OrderLine line : order.lines()) {
      EventView event = event(line.event());
      for (ReturnIndex.Offer offer :
          event == null ? List.<ReturnIndex.Offer>of() : event.returnOffers(line.object(), true)) {
        if (offer.ticket().buyerOrder().equals(order.reference()) && !offers.contains(offer)) {
          offers.add(offer);
        }
      }
    }
    return offers;
  }

  EventRevenueView revenue(int event);

  /** Orders in memory. */
  int orderCount();

  default ArchiveTotals archiveTotals() {
    return new ArchiveTotals(0, 0, 0);
  }

  /** A placement group's location, or null. Only the catalogue has placements. */
  @Nullable ShardPlacementView placement(String group);

  /** All placements, by group. Only the catalogue has them. */
  List<ShardPlacementView> placements();

  /** A placement group's state on this shard; an unknown group is active at epoch 1. */
  PlacementGroupView group(String group);

  /** The groups that move, have moved or came, by name. */
  List<PlacementGroupView> groups();

  /** A hold token without its parked holds, or null if it is unknown. */
  @Nullable TokenView token(long token);

  /** The cached outcome of a request whose identity and digest match, or null. */
  @Nullable Outcome outcomeOf(RequestKey key);

  int requestCount();

  /** The number of cached outcomes that cannot be evicted. At capacity, changes are rejected. */
  int pinnedRequestCount();

  int requestCapacity();

  long requestWindowMillis();

  /** Access for data that is derived from the state. Models of the engine do not have it. */
  default Indexes indexes() {
    throw new UnsupportedOperationException("only the engine's state has indexes");
  }

  /** Lookups and change journals on which no command depends. */
  interface Indexes {
    Changes<OrderKey> changedOrders(@Nullable Cursor after);

    /** The numbers of events that were added, renamed, deleted, restored or removed. */
    Changes<Integer> changedEvents(@Nullable Cursor after);

    Changes<DocumentKey> changedDocuments(@Nullable Cursor after);

    @Nullable OrderView order(OrderKey key);

    /** A placement group's orders, by reference. */
    List<OrderView> ordersOfGroup(String group);

    /** A basket's orders, by group. */
    List<OrderView> ordersOfBasket(String basket);

    /** The orders in memory that await their conversion, by group and reference. */
    List<OrderView> unconvertedOrders();

    /** The placement groups that have orders. */
    List<String> groupsWithOrders();

    /** A hash of all of a group's orders; 0 if it has none. */
    long hashOfOrders(String group);

    /** The events whose keys begin with a text, without deleted ones. */
    List<EventView> eventsWithPrefix(String prefix);

    /** The placements that have a move in progress, by group. */
    List<ShardPlacementView> movingPlacements();

    int placementsOn(String shard);

    /** A document, if it is in memory. */
    @Nullable StoredDocument residentDocument(String workspace, String name);

    /** The documents in memory whose names begin with a text, by name. */
    List<StoredDocument> residentDocuments(String workspace, String prefix);

    /** The archives that may have documents whose names begin with a text, by subject. */
    List<ArchivedDocuments> documentArchives(String workspace, String prefix);

    @Nullable Archive archive(String name);

    List<Archive> archives();

    Usage usage();

    /** The lowest number that the shard assigns to events. */
    int firstEventNumber();

    /** The series of new receipts; 0 unless the cluster was restored. */
    int receiptSeries();
  }

  /** The number of a shard's archives, and of the events and orders in them. */
  record ArchiveTotals(int archives, int events, long orders) {}

  /** Identifies an order; references are unique within a placement group. */
  record OrderKey(String group, String reference) {
    public static OrderKey of(OrderView order) {
      return new OrderKey(order.group(), order.reference());
    }
  }

  /** Identifies a document. Sorts by workspace, then name. */
  record DocumentKey(String workspace, String name) implements Comparable<DocumentKey> {
    public static DocumentKey of(StoredDocument document) {
      return new DocumentKey(document.workspace(), document.name());
    }

    @Override
    public int compareTo(DocumentKey other) {
      int byWorkspace = workspace.compareTo(other.workspace);
      return byWorkspace == 0 ? name.compareTo(other.name) : byWorkspace;
    }
  }

  /** The counts to which the engine's limits apply, besides those of events and orders. */
  record Usage(
      long eventObjects,
      int documents,
      long documentBytes,
      int chartVersions,
      long chartObjects,
      int workspaces,
      int placements) {}
}
