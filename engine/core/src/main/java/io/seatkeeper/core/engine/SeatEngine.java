package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.GroupCommand;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.KeyCommand;
import io.seatkeeper.core.command.Command.PlacementCommand;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.RemoveChartVersion;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.ShardCommand;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.hash.RecentStateHashes;
import io.seatkeeper.core.idempotency.EvictableRequests;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.ArchiveSource;
import io.seatkeeper.core.state.CachedOutcome;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OutcomeCache;
import io.seatkeeper.core.state.PlacementGroupContent;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine of one shard: the only writer of its state.
 *
 * <p>Not safe for concurrent use. Every replica that applies the same requests with the same
 * arguments in the same order reaches the same state and the same state hash.
 */
public final class SeatEngine {
  /** The feature version of a new shard, and the oldest there is. */
  public static final int OLDEST_FEATURE_VERSION = 1;

  /** The newest feature version this build knows. */
  public static final int NEWEST_FEATURE_VERSION = VersionedFeature.newestVersion();

  private final ShardState state;
  private final ChangeLog changes = new ChangeLog();
  private final RecentStateHashes pastHashes = new RecentStateHashes();
  private final EventFence fence;
  private final DeadlineExpiry expiry;
  private final HoldHandler hold;
  private final BestAvailableHandler holdBestAvailable;
  private final TakenSeatPrecheck takenPrecheck;
  private final BookingHandler book;
  private final ReleaseHandler release;
  private final StatusHandler changeStatus;
  private final ObjectStatusBatchHandler changePlaces;
  private final RestoreBookingsHandler restoreBookings;
  private final EndTokenHandler endToken;
  private final ExtendTokenHandler extendToken;
  private final ExtendTokenHandler.SetDeadline setTokenDeadline;
  private final ObjectPropertyUpdateHandler updateObjects;
  private final EventCreationHandler.Create createEvent;
  private final EventCreationHandler.Update updateEvent;
  private final DeletionHandler deletions;
  private final DeletionHandler.Delete deleteEvent;
  private final DeletionHandler.Restore restoreEvent;
  private final DeletionHandler.Purge purgeEvent;
  private final ChartChangeHandler changeChart;
  private final SaleSettingsHandler sales;
  private final SaleSettingsHandler.Price setPrices;
  private final SaleSettingsHandler.Schedule scheduleSale;
  private final SaleSettingsHandler.Transition setSaleState;
  private final SaleSettingsHandler.Stop stopSale;
  private final SaleSettingsHandler.End endSale;
  private final OpenOrderHandler openOrder;
  private final PurchaseHandler startPurchase;
  private final OrderHandler order;
  private final WaitingRoomHandler room;
  private final WaitingListHandler waitingList;
  private final ResaleFollowUp followUp;
  private final WorkspaceHandler createWorkspace;
  private final ApiKeyHandler keys;
  private final DocumentHandler documents;
  private final ChartHandler.Store storeChart;
  private final ChartHandler.Copy copyChart;
  private final ChartHandler.Remove removeChart;
  private final ArchiveHandler archives;
  private final ShardPlacementHandler placement;
  private final PlacementGroupMoveHandler group;
  private final CommandPlacementGroupLookup requestGroups;
  private final InternalCommandHandler shard;

  /** An engine with nothing in it, at feature version 1. */
  public SeatEngine() {
    this(new ShardState());
  }

  private SeatEngine(ShardState state) {
    this.state = state;
    fence = new EventFence(state, changes);
    OwnershipChanges transfers = new OwnershipChanges(state, changes, fence);
    SelectionCheck selectionCheck = new SelectionCheck(state);
    LeaseCheck leaseCheck = new LeaseCheck(state);
    EventCreationHandler events = new EventCreationHandler(state, changes, selectionCheck);
    ChartHandler charts = new ChartHandler(state);
    PlacementGroupActivationHandler activation =
        new PlacementGroupActivationHandler(state, changes, transfers);
    OrderTransitions orderTransfers = new OrderTransitions(state, transfers, changes, fence);
    SaleGate saleGate = new SaleGate(state);
    expiry = new DeadlineExpiry(state, transfers, orderTransfers);
    hold = new HoldHandler(selectionCheck, leaseCheck, saleGate, transfers);
    holdBestAvailable = new BestAvailableHandler(selectionCheck, leaseCheck, saleGate, hold);
    openOrder = new OpenOrderHandler(state, selectionCheck, saleGate, changes);
    startPurchase = new PurchaseHandler(selectionCheck, hold, holdBestAvailable, openOrder);
    takenPrecheck = new TakenSeatPrecheck(state, hold, holdBestAvailable, startPurchase);
    book = new BookingHandler(selectionCheck, leaseCheck, saleGate, state.tokens(), transfers);
    release = new ReleaseHandler(selectionCheck, state.tokens(), transfers);
    changeStatus = new StatusHandler(selectionCheck, transfers);
    changePlaces =
        new ObjectStatusBatchHandler(selectionCheck, saleGate, state.tokens(), transfers, changes);
    restoreBookings = new RestoreBookingsHandler(state, selectionCheck, transfers, orderTransfers);
    endToken = new EndTokenHandler(leaseCheck, state.tokens(), transfers);
    extendToken = new ExtendTokenHandler(state, selectionCheck);
    setTokenDeadline = extendToken.new SetDeadline(leaseCheck);
    updateObjects = new ObjectPropertyUpdateHandler(selectionCheck, changes);
    createEvent = events.new Create();
    updateEvent = events.new Update();
    deletions = new DeletionHandler(state, changes, selectionCheck);
    deleteEvent = deletions.new Delete();
    restoreEvent = deletions.new Restore();
    purgeEvent = deletions.new Purge();
    changeChart = new ChartChangeHandler(state, changes, selectionCheck);
    WaitingRoomDraws draws = new WaitingRoomDraws(state, changes);
    sales = new SaleSettingsHandler(state, changes, selectionCheck, draws);
    setPrices = sales.new Price();
    scheduleSale = sales.new Schedule();
    setSaleState = sales.new Transition();
    stopSale = sales.new Stop();
    endSale = sales.new End();
    CorrectionHandler corrections =
        new CorrectionHandler(state, selectionCheck, saleGate, orderTransfers);
    WaitingListAllocator allocator = new WaitingListAllocator(state, transfers, changes);
    followUp = new ResaleFollowUp(state, changes, fence, allocator, corrections, orderTransfers);
    order =
        new OrderHandler(
            state,
            selectionCheck,
            corrections,
            new TicketHandler(state, selectionCheck, transfers, orderTransfers, allocator),
            new PaymentAttemptHandler(state, selectionCheck, leaseCheck, saleGate, orderTransfers),
            orderTransfers);
    WaitingRoomAdmissionHandler admissions =
        new WaitingRoomAdmissionHandler(state, leaseCheck, saleGate);
    waitingList = new WaitingListHandler(state, changes, selectionCheck, allocator, admissions);
    room = new WaitingRoomHandler(state, changes, selectionCheck, draws, admissions);
    createWorkspace = new WorkspaceHandler(state.catalogue());
    keys = new ApiKeyHandler(state, selectionCheck);
    documents = new DocumentHandler(state, selectionCheck);
    storeChart = charts.new Store();
    copyChart = charts.new Copy();
    removeChart = charts.new Remove();
    archives = new ArchiveHandler(state);
    placement = new ShardPlacementHandler(state.placements(), selectionCheck);
    group = new PlacementGroupMoveHandler(state, changes, activation, transfers);
    requestGroups = new CommandPlacementGroupLookup(state);
    shard = new InternalCommandHandler(state, pastHashes);
  }

  /**
   * Restores an engine from a copy of another's state.
   *
   * @throws StateDivergedException when the restored state has another hash than the copied one, or
   *     a feature version this build does not know
   */
  public static SeatEngine fromSnapshot(ShardStateSnapshot image) {
    if (image.featureVersion() < OLDEST_FEATURE_VERSION
        || image.featureVersion() > NEWEST_FEATURE_VERSION) {
      throw new UpgradeNeededException(
          "the state has feature version %d, but this build knows %d to %d: upgrade it"
              .formatted(image.featureVersion(), OLDEST_FEATURE_VERSION, NEWEST_FEATURE_VERSION));
    }
    ShardState state = image.restore();
    long actualHash = state.computeStateHash();
    if (actualHash != image.stateHash() || actualHash != state.stateHash()) {
      throw new StateDivergedException(
          "the restored state hashes to %016x (%016x counted), but the copied one to %016x"
              .formatted(actualHash, state.stateHash(), image.stateHash()));
    }
    return new SeatEngine(state);
  }

  /** A copy of the whole state that later commands do not touch; costs copies of arrays. */
  public ShardStateSnapshot image() {
    return ShardStateSnapshot.of(state);
  }

  /**
   * Applies one request: first every deadline that has passed, every deleted event whose time is
   * over and every sale whose time has come, then the request itself. Waiting lists and returns
   * follow up on both.
   *
   * @param index the log index of the entry it came in; never falls
   * @param logMillis the shard's elapsed time; never falls (an earlier value is taken as the latest
   *     seen)
   * @param wallMillis milliseconds since the epoch, for display and for opening sales; from feature
   *     version 3 on, an earlier value is taken as the latest seen
   * @throws StateDivergedException when a checkpoint names another state hash, or the log asks for
   *     a feature version this build does not know: the replica must stop
   */
  public ApplyResult apply(long index, long logMillis, long wallMillis, Request request) {
    state.advance(index, logMillis, wallMillis);
    expiry.run();
    deletions.purgeDueEvents();
    sales.openDueSales();
    followUp.run();
    changes.setCaller(request.by());
    RequestKey key = request.key();
    int cacheEntry = key == null ? -1 : state.outcomeCache().find(key);
    Outcome outcome;
    boolean repeated = false;
    if (key == null || cacheEntry < 0) {
      outcome = dispatch(request.command(), key);
    } else if (state.outcomeCache().hasDigestOf(cacheEntry, key)) {
      outcome = state.outcomeCache().outcome(cacheEntry);
      repeated = true;
    } else {
      outcome = new Rejected(Rejection.REQUEST_KEY_REUSED, "");
    }
    changes.setCaller("");
    followUp.run();
    pastHashes.add(state.position(), state.stateHash());
    return new ApplyResult(outcome, repeated, changes.drain(), followUp.drainChanges());
  }

  /**
   * Predicts the rejection of a request for taken places, which holds until the log releases some.
   * Changes nothing.
   *
   * @param logMillis the shard's elapsed time now
   * @return null if it would succeed, be rejected for another reason, or depend on the log
   */
  public @Nullable Rejected precheckTaken(long logMillis, Request request) {
    return takenPrecheck.findRejection(logMillis, request);
  }

  /**
   * Predicts the rejection of a change to an event. Changes nothing.
   *
   * @return null if it would succeed, or for any other command
   */
  public @Nullable Rejected precheckRejection(Command command) {
    Outcome earlyOutcome =
        switch (command) {
          case UpdateEvent update -> updateEvent.check(update);
          case SetPrices pricing -> setPrices.check(pricing);
          case ScheduleSale schedule -> scheduleSale.check(schedule);
          case ChangeChart change -> changeChart.check(change);
          case DeleteEvent deletion -> deleteEvent.check(deletion);
          case BringEventBack undeletion -> restoreEvent.check(undeletion);
          default -> null;
        };
    return earlyOutcome instanceof Rejected rejection ? rejection : null;
  }

  /**
   * A copy of everything in a placement group that is frozen for a move; null when it is not. Equal
   * on every replica that applied the same index.
   */
  public @Nullable PlacementGroupContent groupContent(String ofGroup, long epoch) {
    return state.moves().exportContent(ofGroup, epoch);
  }

  /** The events with orders that were purged while the latest request was applied. */
  public List<DeletedEvent> purgedEvents() {
    return deletions.purgedEvents();
  }

  /**
   * A copy of what a command would archive, ignoring its hash; null if it would be rejected for
   * another reason, or is already done. Changes nothing.
   */
  public @Nullable ArchiveContent archiveContent(ArchiveCommand.Drop command) {
    return archives.contentToArchive(command);
  }

  /** The content that was archived last; null if there is none, or it was taken already. */
  public @Nullable ArchiveContent takeArchived() {
    return archives.takeArchived();
  }

  /** The state, for reading. Of archives it has only the summaries. */
  public ShardView view() {
    return state.view();
  }

  /** The state with the content of its archives. */
  public ShardView view(ArchiveSource source) {
    return state.view(source);
  }

  /** The state hash computed from scratch, for checks; equal to {@code view().stateHash()}. */
  public long computeStateHash() {
    return state.computeStateHash();
  }

  /**
   * Checks all counts and caches against their sources, except in fenced events. Scans the whole
   * state.
   *
   * @throws InvariantBrokenException on a mismatch
   */
  public void verify() {
    state.verify();
  }

  /** The state itself, for tests that break it. */
  ShardState state() {
    return state;
  }

  private Outcome dispatch(Command command, @Nullable RequestKey key) {
    return switch (command) {
      case HoldObjects holdObjects -> checkAndApply(hold, holdObjects, key);
      case HoldBestAvailable best -> checkAndApply(holdBestAvailable, best, key);
      case BookObjects booking -> checkAndApply(book, booking, key);
      case ReleaseObjects releaseObjects -> checkAndApply(release, releaseObjects, key);
      case ChangeObjectStatus change -> checkAndApply(changeStatus, change, key);
      case ChangePlaces change -> checkAndApply(changePlaces, change, key);
      case Command.RestoreBookings restore -> checkAndApply(restoreBookings, restore, key);
      case EndToken end -> checkAndApply(endToken, end, key);
      case ExtendToken extension -> checkAndApply(extendToken, extension, key);
      case Command.SetTokenDeadline set -> checkAndApply(setTokenDeadline, set, key);
      case OrderCommand.OpenOrder request -> checkAndApply(openOrder, request, key);
      case OrderCommand.StartPurchase start -> checkAndApply(startPurchase, start, key);
      case OrderCommand step -> checkAndApply(order, step, key);
      case WaitingListCommand listCommand -> checkAndApply(waitingList, listCommand, key);
      case RoomCommand roomCommand -> checkAndApply(room, roomCommand, key);
      case SetPrices pricing -> checkAndApply(setPrices, pricing, key);
      case ScheduleSale schedule -> checkAndApply(scheduleSale, schedule, key);
      case SetSaleState change -> checkAndApply(setSaleState, change, key);
      case StopSale stop -> checkAndApply(stopSale, stop, key);
      case Command.SetSaleEnded end -> checkAndApply(endSale, end, key);
      case UpdateObjects update -> checkAndApply(updateObjects, update, key);
      case CreateEvent creation -> checkAndApply(createEvent, creation, key);
      case UpdateEvent update -> checkAndApply(updateEvent, update, key);
      case DeleteEvent deletion -> checkAndApply(deleteEvent, deletion, key);
      case BringEventBack undeletion -> checkAndApply(restoreEvent, undeletion, key);
      case ForgetEvent erasure -> checkAndApply(purgeEvent, erasure, key);
      case ChangeChart change -> checkAndApply(changeChart, change, key);
      case CreateWorkspace creation -> checkAndApply(createWorkspace, creation, key);
      case KeyCommand keyCommand -> checkAndApply(keys, keyCommand, key);
      case DocumentCommand write -> checkAndApply(documents, write, key);
      case StoreChartChunk chunk -> checkAndApply(storeChart, chunk, key);
      case CopyChartChunk copy -> checkAndApply(copyChart, copy, key);
      case RemoveChartVersion request -> checkAndApply(removeChart, request, key);
      case ArchiveCommand archival -> checkAndApply(archives, archival, key);
      case PlacementCommand placementCommand -> checkAndApply(placement, placementCommand, key);
      case GroupCommand groupCommand -> checkAndApply(group, groupCommand, key);
      case ShardCommand shardCommand -> checkAndApply(shard, shardCommand, key);
    };
  }

  private <C extends Command> Outcome checkAndApply(
      Handler<C> handler, C command, @Nullable RequestKey key) {
    Outcome outcome;
    String group = "";
    try {
      Outcome earlyOutcome = handler.check(command);
      if (earlyOutcome != null) {
        return earlyOutcome;
      }
      if (key != null && state.outcomeCache().pinnedCount() >= state.requestCapacity()) {
        return new Rejected(Rejection.REQUEST_LOG_FULL, "");
      }
      if (key != null && VersionedFeature.MOVING.isEnabledAt(state.featureVersion())) {
        group = requestGroups.groupOf(command);
      }
      outcome = handler.apply(command);
    } catch (StateDivergedException stop) {
      throw stop;
    } catch (RuntimeException e) {
      return fence.fence(command, e);
    }
    if (key != null) {
      boolean evictable =
          VersionedFeature.CACHE_EVICTION.isEnabledAt(state.featureVersion())
              && EvictableRequests.isEvictable(command);
      OutcomeCache requests = state.outcomeCache();
      requests.evictToFit(state.requestCapacity());
      requests.put(new CachedOutcome(key, state.logMillis(), group, evictable, outcome));
    }
    return outcome;
  }
}
