package io.seatkeeper.core.state;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a shard's state. Not safe for concurrent use: the engine's owner decides who
 * may read and when, and no view may be kept beyond that.
 */
public interface ShardView extends StateMachineProgressView {
  /** All workspaces, by name. */
  List<WorkspaceView> workspaces();

  /** A workspace's paper with a name, or null. */
  @Nullable StoredDocument paper(String workspace, String name);

  /** A workspace's papers whose names begin with a text, by name. */
  List<StoredDocument> papers(String workspace, String beginning);

  /** No paper has a higher revision. Cheap, for who follows papers. */
  default long paperRevision() {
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

  /** The event with a number, also when it is deleted and can be brought back, or null. */
  @Nullable EventView event(int event);

  /** The event with a key, or null; a deleted one has none any more. */
  @Nullable EventView eventByKey(String key);

  /** A workspace's events by number, which is the order of their creation on one shard. */
  List<EventView> events(String workspace);

  /** The events of all workspaces by number. */
  List<EventView> events();

  /** The events of all workspaces that are deleted and can be brought back, by number. */
  default List<EventView> deletedEvents() {
    return List.of();
  }

  /** The events whose waiting room is on, by number. */
  List<EventView> eventsWithRooms();

  /**
   * How many were let in to an event from its waiting room, or past it, and have neither ordered
   * nor bought, nor ended their time. Costs a look at each who ever was.
   */
  int choosing(int event);

  /** Events of all workspaces, deleted ones included. */
  int eventCount();

  /** The order with a reference that has something of an event in it, or null. */
  @Nullable OrderView order(int event, String reference);

  /** The orders that have something of an event in them, by reference. */
  List<OrderView> orders(int event);

  /** A workspace's orders whose money is to be returned, by group and reference. */
  List<OrderView> refundsDue(String workspace);

  /**
   * The open orders of a hold token, by group: one, unless others moved here; those of a group that
   * moves just now are not among them.
   */
  List<OrderView> openOrders(long token);

  /** The money of an event's orders. */
  EventRevenueView money(int event);

  /** Orders of all events. */
  int orderCount();

  /** Where a placement group is, or null: the catalogue's part. */
  @Nullable ShardPlacementView placement(String group);

  /** All placements, by group: the catalogue's part. */
  List<ShardPlacementView> placements();

  /** How this shard stands to a placement group; active at epoch 1 when it never heard of it. */
  PlacementGroupView group(String group);

  /** The groups that move, have moved or came, by name. */
  List<PlacementGroupView> groups();

  /** What the shard knows of a hold token, or null; what is parked is not listed. */
  @Nullable TokenView token(long token);

  /** The remembered outcome of a request whose identity and digest match, or null. */
  @Nullable Outcome outcomeOf(RequestKey key);

  /** Outcomes remembered now. */
  int requestCount();

  /** Those of them that no other outcome can drive out: at the capacity, changes are refused. */
  int firmRequestCount();

  int requestCapacity();

  long requestWindowMillis();
}
