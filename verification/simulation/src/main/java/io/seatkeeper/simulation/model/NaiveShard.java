package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.CatalogueCommand;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.GroupCommand;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.PlacementCommand;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.simulation.issuing.IssuingRules;
import io.seatkeeper.simulation.money.BalanceRules;
import io.seatkeeper.simulation.placement.ShardPlacementRules;
import io.seatkeeper.simulation.rule.ArchiveOracle;
import io.seatkeeper.simulation.rule.CacheEvictionRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reference model of a shard, in plain lists and maps. It implements each engine rule once, in
 * the most obvious way, and recomputes every count on demand.
 *
 * <p>The rules are grouped by topic: {@link CatalogueRules} with {@link ApiKeyRules}, {@link
 * EventRules}, {@link DeletionRules}, {@link HoldRules} with {@link NaiveBestAvailable}, {@link
 * BookingRules}, {@link ReleaseRules}, {@link StatusRules}, {@link SaleRules}, {@link
 * WaitingRoomRules} with {@link QueueDrawRules}, {@link OrderRules}, {@link TicketRules}, {@link
 * WaitingListRules} with {@link WaitingListOfferRules}, {@link TokenRules}, {@link
 * ShardPlacementRules}, {@link ArchiveRules} and {@link CacheEvictionRules}. A rule first validates
 * everything, in the order of the engine's rejections, and changes state only below the blank line.
 */
public final class NaiveShard extends NaiveView {
  static final String SINGLE_SHARD_ONLY = "the model is one shard, and no group ever leaves it";

  final CatalogueRules catalogue = new CatalogueRules(this);
  private final EventRules eventRules = new EventRules(this);
  private final DeletionRules deletionRules = new DeletionRules(this);
  final TokenRules tokenRules = new TokenRules(this);
  private final SaleRules saleRules = new SaleRules(this);
  final HoldRules holdRules = new HoldRules(this, saleRules);
  final BookingRules bookingRules = new BookingRules(this, saleRules);
  private final ReleaseRules releaseRules = new ReleaseRules(this);
  private final OrderRules orderRules = new OrderRules(this, releaseRules, saleRules);
  private final WaitingListOfferRules offerRules = new WaitingListOfferRules(this, releaseRules);
  private final WaitingListRules listRules = new WaitingListRules(this, offerRules);
  final TicketRules ticketRules =
      new TicketRules(this, releaseRules, offerRules, orderRules.correctionRules);
  private final WaitingRoomRules waitingRoomRules = new WaitingRoomRules(this, saleRules);
  private final ShardPlacementRules placementRules =
      new ShardPlacementRules(this::beginChange, this::checkFeatureVersion);
  final ArchiveRules archiveRules = new ArchiveRules(this);
  ArchiveOracle oracle = ArchiveOracle.PLACEHOLDERS;
  int firstEvent = 1;
  int lastEvent = Integer.MAX_VALUE - 1;
  int eventsEver;
  int receiptSeries;

  /** The current request's changes so far. */
  private List<Change> changes = new ArrayList<>();

  private List<Change> followUps = new ArrayList<>();

  /** Whether the current request came with a key, and whether it changes anything. */
  private boolean keyed;

  private boolean changing;

  /** The name of the API key behind the current changes. */
  String actor = "";

  /** Once it is set, the engine must apply each request before the model. */
  public void setArchiveOracle(ArchiveOracle archiveOracle) {
    oracle = archiveOracle;
  }

  /** Applies one request; the contract is that of {@code SeatEngine}. */
  public ApplyResult apply(long atIndex, long logMillis, long atWallMillis, Request request) {
    index = Math.max(index, atIndex);
    now = Math.max(now, logMillis);
    wallMillis = featureVersion >= 3 ? Math.max(wallMillis, atWallMillis) : atWallMillis;
    position++;
    changes = new ArrayList<>();
    followUps = new ArrayList<>();
    actor = "";
    expireDeadlines();
    deletionRules.purgeExpired();
    saleRules.openDueSales();
    applyFollowUps(0);
    int ownCount = changes.size();
    requestLog.removeIf(old -> now - old.logMillis() >= requestWindowMillis);

    RequestKey key = request.key();
    CachedResponse cachedResponse = key == null ? null : findCachedResponse(key);
    if (key != null && cachedResponse != null) {
      boolean sameBody =
          cachedResponse.key().digestHigh() == key.digestHigh()
              && cachedResponse.key().digestLow() == key.digestLow();
      return sameBody
          ? new ApplyResult(cachedResponse.outcome(), true, changes, followUps)
          : new ApplyResult(
              new Outcome.Rejected(Rejection.REQUEST_KEY_REUSED, ""), false, changes, followUps);
    }

    keyed = key != null;
    changing = false;
    actor = request.by();
    Outcome outcome;
    try {
      outcome = applyCommand(request.command());
    } catch (ModelRejection modelRejection) {
      return new ApplyResult(modelRejection.outcome(), false, changes, followUps);
    }
    if (key != null && changing) {
      boolean light =
          featureVersion >= CacheEvictionRules.FEATURE_VERSION
              && CacheEvictionRules.isEvictable(request.command());
      CacheEvictionRules.evictIfFull(requestLog, CachedResponse::evictable, requestCapacity);
      requestLog.add(new CachedResponse(key, outcome, now, light));
    }
    actor = "";
    applyFollowUps(ownCount);
    return new ApplyResult(outcome, false, changes, followUps);
  }

  /** Lets returns and waiting lists respond to the changes from an index on. */
  private void applyFollowUps(int from) {
    List<Change> causes = List.copyOf(changes.subList(from, changes.size()));
    for (NaiveEvent event : causes.isEmpty() ? List.<NaiveEvent>of() : events.values()) {
      List<Change> eventChanges =
          causes.stream().filter(change -> change.event() == event.number).toList();
      ticketRules.reconcileReturns(event, eventChanges);
      offerRules.onChanges(event, eventChanges);
    }
    followUps.addAll(changes.subList(from + causes.size(), changes.size()));
  }

  private Outcome applyCommand(Command command) {
    return switch (command) {
      case CatalogueCommand catalogueCommand -> catalogue.apply(catalogueCommand);
      case CreateEvent create -> eventRules.create(create);
      case UpdateEvent update -> eventRules.update(update);
      case DeleteEvent delete -> deletionRules.delete(delete);
      case BringEventBack undeletion -> deletionRules.restore(undeletion);
      case ForgetEvent forget -> deletionRules.purge(forget);
      case ChangeChart change -> new ChartChangeRules(this).change(change);
      case UpdateObjects update -> eventRules.updateObjects(update);
      case Command.HoldCommand hold -> holdRules.hold(hold);
      case BookObjects book -> bookingRules.book(book);
      case ReleaseObjects release -> releaseRules.release(release);
      case EndToken end -> releaseRules.endToken(end);
      case Command.SetTokenDeadline set -> tokenRules.setDeadline(set.lease());
      case ChangeObjectStatus change -> statusRules().changeStatus(change);
      case Command.ChangePlaces change -> statusRules().change(change);
      case Command.RestoreBookings restore -> new RestoreRules(this).restore(restore);
      case Command.StartReceiptSeries start -> new RestoreRules(this).startSeries(start.series());
      case ExtendToken extend -> tokenRules.extend(extend);
      case SetPrices prices -> saleRules.setPrices(prices);
      case ScheduleSale schedule -> saleRules.schedule(schedule);
      case SetSaleState state -> saleRules.setState(state);
      case StopSale stop -> saleRules.stop(stop);
      case Command.SetSaleEnded end -> saleRules.setEnded(end);
      case OrderCommand order -> orderRules.apply(order);
      case WaitingListCommand list -> listRules.apply(list);
      case RoomCommand room -> waitingRoomRules.apply(room);
      case Tick tick -> new Outcome.Ticked();
      case Checkpoint checkpoint -> new Outcome.CheckpointPassed(checkpoint.position());
      case SwitchFeatureVersion versionSwitch -> switchFeatureVersion(versionSwitch);
      case ConfigureShard configure -> configure(configure);
      case NumberEvents numbers -> numberEvents(numbers);
      case PlacementCommand placement -> placementRules.apply(placement);
      case ArchiveCommand archive -> archiveRules.apply(archive);
      case GroupCommand group -> throw new UnsupportedOperationException(SINGLE_SHARD_ONLY);
    };
  }

  /**
   * Called after validation and before the first change. Rejects the command if its response could
   * not be cached.
   */
  void beginChange() {
    ModelRejection.throwIf(
        keyed && pinnedRequestCount() >= requestCapacity, Rejection.REQUEST_LOG_FULL, "");
    changing = true;
  }

  /** The version never decreases; one that the model does not know ends the run. */
  private Outcome switchFeatureVersion(SwitchFeatureVersion command) {
    ModelRejection.throwIf(
        command.version() < featureVersion, Rejection.MALFORMED_COMMAND, "version");
    if (command.version() != featureVersion) {
      beginChange();
    }
    featureVersion = command.version();
    return new Outcome.FeatureVersionSwitched(command.version());
  }

  private Outcome numberEvents(NumberEvents command) {
    int first = command.firstEvent();
    int last = command.lastEvent();
    ModelRejection.throwIf(
        first < 1 || last < first || last == Integer.MAX_VALUE,
        Rejection.MALFORMED_COMMAND,
        "event numbers");
    if (first != firstEvent || last != lastEvent) {
      boolean dropsUnused =
          featureVersion >= 23
              && first == firstEvent
              && last < lastEvent
              && last - first + 1 >= eventsEver;
      ModelRejection.throwIf(
          eventsEver > 0 && !dropsUnused, Rejection.EVENT_NUMBERS_GIVEN, firstEvent);
      beginChange();
    }
    firstEvent = first;
    lastEvent = last;
    return new Outcome.EventsNumbered(first, last);
  }

  private Outcome configure(ConfigureShard command) {
    ModelRejection.throwIf(
        command.requestCapacity() < 1, Rejection.MALFORMED_COMMAND, "requestCapacity");
    ModelRejection.throwIf(
        command.requestWindowMillis() < 1000, Rejection.MALFORMED_COMMAND, "requestWindowMillis");
    if (command.requestCapacity() != requestCapacity
        || command.requestWindowMillis() != requestWindowMillis) {
      beginChange();
    }
    requestCapacity = command.requestCapacity();
    requestWindowMillis = command.requestWindowMillis();
    return new Outcome.ShardConfigured();
  }

  /** Ends tokens and open orders past their deadline, the earliest first, orders before tokens. */
  private void expireDeadlines() {
    while (true) {
      NaiveToken token = tokenRules.nextToExpire();
      OrderView order = orderRules.nextToExpire();
      if (order != null && (token == null || order.payByLogMillis() <= token.deadlineLogMillis)) {
        orderRules.expire(order);
      } else if (token != null) {
        releaseRules.freeEverythingHeld(token, Change.Reason.EXPIRED);
        tokens.remove(token);
      } else {
        return;
      }
    }
  }

  /** Commands that came with a feature version are rejected before it. */
  void checkFeatureVersion(int minVersion) {
    ModelRejection.throwIf(featureVersion < minVersion, Rejection.BEHAVIOUR_TOO_OLD, minVersion);
  }

  /** The event that a command is about, deleted or not. */
  NaiveEvent requireEvent(int number) {
    NaiveEvent event = events.get(number);
    if (event == null) {
      throw ModelRejection.of(Rejection.EVENT_UNKNOWN, number);
    }
    archiveRules.checkGroup(event.group());
    return event;
  }

  /** Rejects a deleted event as unknown. */
  NaiveEvent requireUndeletedEvent(int number) {
    NaiveEvent event = requireEvent(number);
    ModelRejection.throwIf(event.deleted(), Rejection.EVENT_UNKNOWN, number);
    return event;
  }

  boolean hasOrder(NaiveEvent event, String reference) {
    String group = event.group();
    for (OrderView order : orders) {
      if (order.reference().equals(reference) && order.group().equals(group)) {
        return true;
      }
    }
    return false;
  }

  OrderView requireOrder(OrderCommand command) {
    OrderView order = order(requireEvent(command.event()).number, command.order());
    if (order == null) {
      throw ModelRejection.of(Rejection.ORDER_UNKNOWN, command.order());
    }
    return order;
  }

  /** The stamp of money that moves now; null before feature version 34. */
  @Nullable Stamp stamp() {
    return featureVersion < 34 ? null : new Stamp(wallMillis, actor);
  }

  /** Replaces an order, and publishes that in the first of its events that is left. */
  void replaceOrder(OrderView order, OrderView newOrder, TicketAction action) {
    OrderView next = BalanceRules.withoutUnpaidFees(order, newOrder, stamp());
    orders.set(orders.indexOf(order), IssuingRules.afterChange(order, next, featureVersion));
    newOrder.events().stream()
        .map(number -> events.get(number))
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(event -> recordChange(event.orderChanged(newOrder, action)));
  }

  void recordChange(Change change) {
    changes.add(change);
  }

  void recordChange(
      NaiveObject object,
      Change.Reason reason,
      String previous,
      int quantity,
      long token,
      String order) {
    recordChange(object.event.objectChanged(object, reason, previous, quantity, token, order));
  }

  @Override
  public @Nullable ChartView chart(String workspace, String chart) {
    return catalogue.chart(workspace, chart, 0);
  }

  @Override
  public @Nullable ChartView chart(String workspace, String chart, int version) {
    return catalogue.chart(workspace, chart, version);
  }

  @Override
  public List<ChartView> chartVersions(String workspace, String chart) {
    return catalogue.chartVersions(workspace, chart);
  }

  @Override
  public List<ChartView> charts(String workspace) {
    return catalogue.newestCharts(workspace);
  }

  @Override
  public @Nullable ShardPlacementView placement(String group) {
    return placementRules.view(group);
  }

  @Override
  public List<ShardPlacementView> placements() {
    return placementRules.views();
  }

  private StatusRules statusRules() {
    return new StatusRules(this, saleRules, bookingRules, releaseRules);
  }

  void forgetLastChange() {
    requireEvent(changes.removeLast().event()).version--;
  }
}
