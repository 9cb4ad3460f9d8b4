package io.seatkeeper.core.state;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes placement groups from a shard's state and adds them to it. Callers must validate first.
 */
public final class PlacementGroupStateTransfer {
  private static final int[] NOTHING = {};

  private final ShardState state;

  PlacementGroupStateTransfer(ShardState state) {
    this.state = state;
  }

  /** The events of a group, by number. */
  public List<EventState> events(String group) {
    return state.events().all().stream().filter(event -> event.group().equals(group)).toList();
  }

  /** Freezes a group and parks its holds. An already frozen group gets the later epoch. */
  public void freeze(String group, long epoch, String toShard) {
    PlacementGroupMoveRecord before = state.groups().group(group);
    if (before.state() == GroupState.FROZEN) {
      long since = before.frozenLogMillis();
      state
          .groups()
          .put(PlacementGroupMoveRecord.frozen(before, epoch, toShard, since, before.parked()));
      return;
    }
    events(group).forEach(event -> state.events().setFrozen(event, true));
    List<ParkedToken> tokens = parkHolds();
    state
        .groups()
        .put(PlacementGroupMoveRecord.frozen(before, epoch, toShard, state.logMillis(), tokens));
    state.orders().freeze(group);
  }

  /**
   * Unfreezes a group and resumes its holds.
   *
   * @param epoch of the abandoned move; freezes up to it are rejected from now on
   * @return the tokens whose holds were resumed
   */
  public long[] unfreeze(String group, long epoch) {
    PlacementGroupMoveRecord record = state.groups().group(group);
    long frozenMillis = state.logMillis() - record.frozenLogMillis();
    for (EventState event : events(group)) {
      state.events().setDeletion(event, event.deletion().delayedBy(frozenMillis));
      state.events().setFrozen(event, false);
      WaitingRoomState room = event.room();
      if (room != null) {
        room.delayDeadlines(frozenMillis);
      }
    }
    state.groups().put(PlacementGroupMoveRecord.active(group, record.epoch(), epoch));
    state.orders().unfreeze(group, frozenMillis);
    return resumeHolds(record.parked());
  }

  /** Rejects any later freeze or activation with this epoch. */
  public void rejectMovesUntil(String group, long epoch) {
    state.groups().put(state.groups().group(group).withAbandonedEpoch(epoch));
  }

  /** Everything of a group that is frozen for a move; null when it is not. */
  public @Nullable PlacementGroupContent exportContent(String group, long epoch) {
    PlacementGroupMoveRecord record = state.groups().group(group);
    if (record.state() != GroupState.FROZEN || record.moveEpoch() != epoch) {
      return null;
    }
    List<EventState> groupEvents = events(group);
    List<EventStateSnapshot> events = new ArrayList<>();
    for (EventState event : groupEvents) {
      events.add(
          CanonicalEvent.of(EventStateSnapshot.of(event)).delayedBy(-record.frozenLogMillis()));
    }
    return new PlacementGroupContent(
        group,
        epoch,
        charts(groupEvents),
        events,
        record.parked(),
        endedTokens(record.frozenLogMillis()),
        state.orders().exportGroup(group, record.frozenLogMillis()),
        state.latestWallMillis(),
        state.outcomeCache().exportGroup(group, record.frozenLogMillis()));
  }

  /**
   * Loads an exported group and activates it.
   *
   * @return the tokens that have holds in it, or were ended on its previous shard
   */
  public long[] activate(PlacementGroupContent content) {
    for (EventStateSnapshot event : content.events()) {
      state.events().restore(event.delayedBy(state.logMillis()));
    }
    state
        .groups()
        .put(PlacementGroupMoveRecord.active(content.group(), content.epoch(), content.epoch()));
    state.observeWallMillis(content.wallMillis());
    content
        .orders()
        .forEach(order ->
            state.orders().put(order.withDeadline(state.logMillis() + order.payByLogMillis())));
    List<ParkedToken> all = new ArrayList<>(content.parked());
    all.addAll(content.ended());
    long[] tokens = resumeHolds(all);
    for (ParkedToken endedToken : content.ended()) {
      state.tokens().markEnded(state.tokens().slotOf(endedToken.token()));
    }
    boolean keepOwn = VersionedFeature.TOKEN_RETRIES.isEnabledAt(state.featureVersion());
    state.outcomeCache().merge(content.requests(), state.logMillis(), keepOwn);
    return tokens;
  }

  /** Removes a frozen group and remembers which events it had. */
  public void removeGroup(String group) {
    List<EventState> events = events(group);
    int[] numbers = events.stream().mapToInt(EventState::number).toArray();
    events.forEach(state.events()::remove);
    state.outcomeCache().evictGroup(group);
    state.orders().removeGroup(group);
    state.groups().put(state.groups().group(group).asMoved(numbers));
  }

  /**
   * Checks that an exported group is consistent.
   *
   * @throws InvariantBrokenException when it is not
   */
  public static void verify(PlacementGroupContent content, List<ChartVersion> charts) {
    ShardState scratchState = new ShardState();
    charts.forEach(chart -> scratchState.catalogue().addChart(chart.stored()));
    content.events().forEach(scratchState.events()::restore);
    content.orders().forEach(scratchState.orders()::put);
    scratchState
        .moves()
        .restore(
            PlacementGroupMoveRecord.frozen(
                PlacementGroupMoveRecord.active(content.group(), 1, 1),
                content.epoch(),
                "elsewhere",
                0,
                content.parked()));
    scratchState.verify();
  }

  void restore(PlacementGroupMoveRecord group) {
    state.groups().put(group);
    if (group.state() == GroupState.FROZEN) {
      events(group.group()).forEach(event -> state.events().setFrozen(event, true));
      state.orders().freeze(group.group());
    }
  }

  private static List<ChartView> charts(List<EventState> events) {
    return events.stream()
        .map(event -> event.chart().view())
        .distinct()
        .sorted(
            Comparator.comparing(ChartView::workspace)
                .thenComparing(ChartView::chart)
                .thenComparingInt(ChartView::version))
        .toList();
  }

  private List<ParkedToken> parkHolds() {
    List<ParkedToken> parkedTokens = new ArrayList<>();
    TokenTable tokens = state.tokens();
    tokens.forEach(slot -> {
      int[] holdings = tokens.takeHoldings(slot, this::isFrozen);
      if (holdings.length > 0) {
        parkedTokens.add(toParkedToken(slot, state.logMillis(), holdings));
      }
    });
    sortByToken(parkedTokens);
    return parkedTokens;
  }

  private static void sortByToken(List<ParkedToken> tokens) {
    tokens.sort(Comparator.comparing(ParkedToken::token, Long::compareUnsigned));
  }

  private boolean isFrozen(int number) {
    EventState event = state.event(number);
    return event != null && event.isFrozen();
  }

  private List<ParkedToken> endedTokens(long sinceLogMillis) {
    List<ParkedToken> result = new ArrayList<>();
    state
        .tokens()
        .forEach(slot -> {
          if (state.tokens().isEnded(slot)) {
            result.add(toParkedToken(slot, sinceLogMillis, NOTHING));
          }
        });
    sortByToken(result);
    return result;
  }

  private ParkedToken toParkedToken(int slot, long sinceLogMillis, int[] holdings) {
    TokenTable tokens = state.tokens();
    return new ParkedToken(
        tokens.token(slot),
        tokens.workspace(slot),
        tokens.buyer(slot),
        tokens.deadline(slot) - sinceLogMillis,
        tokens.lifecycle(slot),
        holdings);
  }

  private long[] resumeHolds(List<ParkedToken> parkedTokens) {
    TokenTable tokens = state.tokens();
    long[] given = new long[parkedTokens.size()];
    int[] slots = new int[parkedTokens.size()];
    long[] deadlines = new long[parkedTokens.size()];
    for (int i = 0; i < given.length; i++) {
      ParkedToken token = parkedTokens.get(i);
      given[i] = token.token();
      deadlines[i] = state.logMillis() + token.remainingMillis();
      int knownSlot = tokens.slotOf(token.token());
      slots[i] =
          knownSlot == TokenTable.UNKNOWN
              ? tokens.register(token.token(), token.workspace(), token.buyer(), deadlines[i])
              : knownSlot;
      tokens.appendHoldings(slots[i], token.holdings());
      tokens.mergeLifecycle(slots[i], token.lifecycle());
    }
    tokens.prolong(slots, deadlines);
    return given;
  }
}
