package io.seatkeeper.server.orders;

import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds orders by event and reference, and sends their commands to the shard that has the event.
 */
public final class OrderService {
  /** The maximum wait for an unknown order to be replicated to this node. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private final EventDirectory events;
  private final EventArchive archive;
  private final CommandDispatcher dispatcher;
  private final OrderMetadataStore metadata;

  private final Keyring keyring;
  private final OrderHooks hooks = new OrderHooks();
  private final Map<String, OrderKeys> keys = new ConcurrentHashMap<>();

  public OrderService(
      EventDirectory events,
      EventArchive archive,
      CommandDispatcher dispatcher,
      Keyring keyring,
      OrderMetadataStore metadata) {
    this.keyring = keyring;
    this.metadata = metadata;
    this.events = events;
    this.archive = archive;
    this.dispatcher = dispatcher;
  }

  /**
   * A snapshot of an order.
   *
   * @param logMillis the shard's time then
   */
  public record LoadedOrder(
      EventMetadata event, OrderView order, OrderKeys keys, OrderMapper mapper, long logMillis) {
    /** Includes orders with a due or completed refund, whose buyers still get emails. */
    public boolean isBought() {
      return isBought(order);
    }

    public static boolean isBought(OrderView order) {
      return switch (order.state()) {
        case CONFIRMED, CAPTURED, REFUND_DUE, REFUNDED -> true;
        case OPEN, FAILED, EXPIRED, CANCELLED, VOIDED -> false;
      };
    }

    /** The keys of the events in which it has places, or had when it ended. */
    public List<String> eventKeys() {
      if (order.lines().stream().allMatch(line -> line.event() == event.number())) {
        return List.of(event.key());
      }
      return eventKeys(event.shard(), order);
    }

    public static List<String> eventKeys(Shard shard, OrderView order) {
      return shard.read(view ->
          order.lines().stream()
              .flatMap(line -> Stream.ofNullable(view.event(line.event())))
              .map(EventView::key)
              .distinct()
              .toList());
    }

    /** With {@code secret}, includes the fields that require the secret key. */
    public Order toBody(Exchange exchange, boolean secret) {
      return mapper.toBody(order, keys, logMillis, secret, exchange.buyersOrigin());
    }

    /** Returns the buyer's view, with links to an origin. */
    public Order toBody(String origin) {
      return mapper.toBody(order, keys, logMillis, false, origin);
    }
  }

  private record ShardLookup(GroupState group, @Nullable OrderView order) {
    static ShardLookup of(ShardView view, EventMetadata event, String reference) {
      return new ShardLookup(
          view.group(event.group()).state(), view.order(event.number(), reference));
    }
  }

  public OrderHooks hooks() {
    return hooks;
  }

  EventArchive archive() {
    return archive;
  }

  public OrderMetadataStore metadata() {
    return metadata;
  }

  /**
   * A mapper for any view of orders.
   *
   * @param home the shard of the orders' events, unless they were deleted; null if unknown
   */
  public OrderMapper mapper(@Nullable Shard home) {
    return new OrderMapper(archive, home, metadata);
  }

  public EventDirectory events() {
    return events;
  }

  /**
   * The event through which an order was bought: the one with the key or, when it has no such
   * order, a deleted one that has. Not for event loops.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is no such event
   */
  public EventMetadata findEvent(WorkspaceScope scope, String key, String reference) {
    EventMetadata event = events.findOrNull(scope, key);
    if (event != null && lookUpInShard(event, reference).order != null) {
      return event;
    }
    for (EventMetadata deletedEvent : events.findDeleted(scope, key)) {
      if (lookUpInShard(deletedEvent, reference).order != null) {
        return deletedEvent;
      }
    }
    return events.find(scope, key);
  }

  /** Resolves the event that a request's path names, which may be deleted. */
  public EventMetadata findEvent(Exchange exchange, String reference) {
    return findEvent(WorkspaceScope.of(exchange), exchange.param("event"), reference);
  }

  public Keyring keyring() {
    return keyring;
  }

  public OrderKeys keysOf(EventMetadata event) {
    return keysOf(event.workspace());
  }

  public OrderKeys keysOf(String workspace) {
    return keys.computeIfAbsent(workspace, name -> new OrderKeys(keyring.of(name)));
  }

  /**
   * Finds an order through one of its events. Not for event loops: it waits for an order that
   * another node has just opened to be replicated.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is none
   */
  public LoadedOrder find(WorkspaceScope scope, String eventKey, String reference) {
    EventMetadata event = findEvent(scope, eventKey, reference);
    ShardLookup lookup = lookUpInShard(event, reference);
    if (lookup.order == null && lookup.group != GroupState.ACTIVE) {
      events.evict(event);
      event = findEvent(scope, eventKey, reference);
      lookup = lookUpInShard(event, reference);
    }
    if (lookup.order == null) {
      catchUp(event);
      event = findEvent(scope, eventKey, reference);
      lookup = lookUpInShard(event, reference);
    }
    if (lookup.order == null) {
      throw Problem.of(Rejection.ORDER_UNKNOWN, reference).toException();
    }
    return toLoadedOrder(event, lookup.order);
  }

  private LoadedOrder toLoadedOrder(EventMetadata event, OrderView order) {
    OrderAccess.requireGeneration(order.group(), order.reference(), order.link().generation());
    return new LoadedOrder(
        event, order, keysOf(event), mapper(event.shard()), event.shard().logMillis());
  }

  public LoadedOrder find(EventMetadata event, String reference) {
    return find(WorkspaceScope.of(event), event.key(), reference);
  }

  /** Returns null if the order or its event is gone. */
  public @Nullable LoadedOrder findOrNull(String workspace, String eventKey, String reference) {
    try {
      return find(WorkspaceScope.of(workspace), eventKey, reference);
    } catch (ProblemException e) {
      if (e.problem().status() == 404) {
        return null;
      }
      throw e;
    }
  }

  /**
   * Returns null unless this node can read the order now. For lists, which should neither wait for
   * each missing order nor fail because one event is moving or damaged.
   */
  public @Nullable LoadedOrder findIfReadable(String workspace, String eventKey, String reference) {
    try {
      EventMetadata event = findEvent(WorkspaceScope.of(workspace), eventKey, reference);
      OrderView order = lookUpInShard(event, reference).order;
      return order == null ? null : toLoadedOrder(event, order);
    } catch (ProblemException | ShardException _) {
      return null;
    }
  }

  /** Finds an order with every change that was acknowledged before this call. */
  public LoadedOrder findLatest(EventMetadata event, String reference) {
    catchUp(findEvent(WorkspaceScope.of(event), event.key(), reference));
    return find(event, reference);
  }

  private static void catchUp(EventMetadata event) {
    ShardReads.catchUp(List.of(event.shard()), CATCH_UP_TIMEOUT);
  }

  /** An order as this node has it, without a wait unless its group has moved; null for none. */
  @Nullable OrderView peek(EventMetadata event, String reference) {
    ShardLookup lookup = lookUpInShard(event, reference);
    if (lookup.order != null || lookup.group == GroupState.ACTIVE) {
      return lookup.order;
    }
    LoadedOrder movedOrder = findOrNull(event.workspace(), event.key(), reference);
    return movedOrder == null ? null : movedOrder.order;
  }

  private static ShardLookup lookUpInShard(EventMetadata event, String reference) {
    return event.shard().read(view -> ShardLookup.of(view, event, reference));
  }

  /**
   * Submits an order's command; the reply may be a rejection.
   *
   * @param key deduplicates retries; null for an idempotent step
   */
  public Reply submit(
      EventMetadata event,
      String reference,
      @Nullable RequestKey key,
      Function<EventMetadata, OrderCommand> step)
      throws InterruptedException {
    if (isPayment(step.apply(event))) {
      hooks.beforePayment(event, reference);
    }
    return allowRejection(() ->
        dispatcher.retryWhileMoving(() -> {
          EventMetadata current = findEvent(WorkspaceScope.of(event), event.key(), reference);
          return dispatcher.submit(current, new Request(step.apply(current), key));
        }));
  }

  /**
   * Whether an order's latest correction is the resale of a ticket, and ended it if it has ended.
   */
  public static boolean wasResoldLast(OrderView order) {
    IssuedFacts facts = order.annotations().issued();
    if (facts != null && !order.state().isBooked()) {
      return facts.tickets().stream().anyMatch(ticket -> ticket.state() == State.RESOLD);
    }
    TicketHistory history = order.annotations().tickets();
    // Before feature version 24, only the time shows that a resale has ended an order.
    return !history.changesOf(TicketAction.END_BY_RESALE).isEmpty()
        || history.changesOf(TicketAction.RESELL).stream()
            .anyMatch(resale ->
                resale.corrections() == order.corrections().count() - 1
                    && (order.state().isBooked()
                        || (history.numberedLines().isEmpty()
                            && resale.wallMillis() == order.changedWallMillis())));
  }

  /** Whether a command confirms an order or records its payment. */
  static boolean isPayment(OrderCommand command) {
    return command instanceof ConfirmOrder
        || command instanceof RecordPayment
        || command instanceof RecordPartPayment;
  }

  /** Whether an event's shard has switched to the feature version of the ledger. */
  public static boolean hasLedger(EventMetadata event) {
    return VersionedFeature.LEDGER.isEnabledAt(event.shard().read(ShardView::featureVersion));
  }

  /** Rejects, as the engine would, the first of several steps that need the ledger. */
  public static void requireLedger(EventMetadata event) {
    if (!hasLedger(event)) {
      String version = Integer.toString(VersionedFeature.LEDGER.sinceVersion());
      throw Problem.of(Rejection.BEHAVIOUR_TOO_OLD, version).toException();
    }
  }
}
