package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Done;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.server.payment.OrderName;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A real engine with one priced floor, on which an order a seed is opened: the log's side. */
final class PaymentOrderFixture implements PaymentOrderAccess {
  static final long PAY_MILLIS = 30_000;

  /** After that an order has ended, also one that got more time. */
  static final long MAX_MILLIS = PAY_MILLIS + PaymentScheduler.OUTAGE_EXTENSION_MILLIS + 1;

  private static final String WORKSPACE = "acme";

  private static final ShardStatus STATUS =
      new ShardStatus(1, "main", 1, 0, 0, 0, true, true, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

  private final SeatEngine engine = new SeatEngine();
  private final List<ChangeListener> listeners = new CopyOnWriteArrayList<>();
  private final int event;
  private long index;
  private volatile boolean onHold;
  private long now = 1_700_000_000_000L;
  private final AtomicInteger ticks = new AtomicInteger();

  PaymentOrderFixture() {
    String hash = "0".repeat(64);
    done(new CreateWorkspace(WORKSPACE, Mode.TEST, hash, hash, Bytes.copyOf(new byte[] {1})));
    done(new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
    VenueBuilder venueBuilder = new VenueBuilder("House");
    int category = venueBuilder.category(new Category("1", "Floor", "", false));
    int section = venueBuilder.section(new Section("", "", ""));
    venueBuilder.object(
        new VenueObject("Floor", ObjectKind.AREA, category, section, 0, 0, 0, false, 1_000_000));
    Bytes venue = Bytes.copyOf(VenueCodec.encode(venueBuilder.build()));
    done(new StoreChartChunk(WORKSPACE, "hall", 7, 0, 1, venue));
    event = createEvent("show");
  }

  /** Creates an event like the first. */
  int createEvent(String key) {
    Outcome created =
        done(new CreateEvent(WORKSPACE, key, "Show", "hall", 0, EventSettings.DEFAULT));
    int number = ((EventCreated) created).event();
    done(
        new SetPrices(
            number,
            new Prices(
                "EUR",
                0,
                0,
                List.of(new Prices.TicketType("adult", "Adult")),
                List.of(new Prices.Price("1", "adult", 5000)))));
    return number;
  }

  void forgetFirstEvent() {
    done(new DeleteEvent(event));
    done(new ForgetEvent(event));
  }

  int firstEvent() {
    return event;
  }

  /** The venue as a shard that this node leads. */
  Shard shard() {
    return (Shard)
        Proxy.newProxyInstance(
            PaymentOrderFixture.class.getClassLoader(),
            new Class<?>[] {Shard.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "read" -> read((Function<?, ?>) arguments[0]);
                  case "status" -> STATUS;
                  case "logMillis" -> logMillis();
                  case "submit" -> ticked();
                  case "subscribe" -> subscribed((ChangeListener) arguments[0]);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private synchronized long logMillis() {
    return now;
  }

  /** An idle log is asked for the time, which stands still here. */
  private CompletableFuture<?> ticked() {
    pass(0);
    ticks.incrementAndGet();
    return CompletableFuture.completedFuture(null);
  }

  /** How often somebody has asked for the time. */
  int ticks() {
    return ticks.get();
  }

  @SuppressWarnings("unchecked")
  private synchronized @Nullable Object read(Function<?, ?> reader) {
    return ((Function<ShardView, ?>) reader).apply(engine.view());
  }

  private Shard.Subscription subscribed(ChangeListener listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Opens an order of one person, whose idempotency id is its reference. */
  OrderName open(long number) {
    return open(number, event);
  }

  /** Opens an order of one person in each of several events. */
  OrderName open(long number, int... events) {
    return openFor(PAY_MILLIS, number, events);
  }

  /** Opens an order that may be paid for so long. */
  synchronized OrderName openFor(long payMillis, long number, int... events) {
    String reference = "order-" + number;
    TokenLease lease = new TokenLease(number, WORKSPACE, now + payMillis, "buyer-" + number);
    List<Selection> places =
        Arrays.stream(events)
            .mapToObj(
                eventNumber -> Selection.withQuantities(eventNumber, new int[] {0}, new int[] {1}))
            .toList();
    done(new HoldObjects(lease, places, ChannelAccess.GENERAL));
    done(
        new OpenOrder(
            event, reference, number, List.of(), now + payMillis, reference, Caller.ORGANISER));
    return new OrderName("show", reference);
  }

  /** Lets time pass, so that open orders end. */
  synchronized void pass(long millis) {
    now += millis;
    done(new Tick());
  }

  synchronized OrderView order(OrderName name) {
    EventView named = Objects.requireNonNull(engine.view().eventByKey(name.event()));
    return Objects.requireNonNull(engine.view().order(named.event(), name.reference()));
  }

  /** People who are booked. */
  int booked() {
    return Objects.requireNonNull(engine.view().event(event)).areaBooked(0);
  }

  void setOnHold(boolean onHold) {
    this.onHold = onHold;
  }

  @Override
  public boolean isOnHold(OrderName order) {
    return onHold;
  }

  @Override
  public synchronized OrderContext find(OrderName name) {
    OrderView order = order(name);
    return new OrderContext(
        order,
        Mode.TEST,
        Math.max(0, order.payByLogMillis() - now),
        EventSettings.DEFAULT.maxHoldMillis());
  }

  @Override
  public OrderContext findLatest(OrderName name) {
    return find(name);
  }

  @Override
  public synchronized Outcome submit(OrderName name, Step step) {
    return apply(step.toCommand(event, name.reference()));
  }

  private Outcome done(Command command) {
    Outcome outcome = apply(command);
    if (!(outcome instanceof Done)) {
      throw new AssertionError(command + " was refused: " + outcome);
    }
    return outcome;
  }

  private synchronized Outcome apply(Command command) {
    ApplyResult applied = engine.apply(++index, now, now, Request.unkeyed(command));
    listeners.forEach(listener -> listener.onEntry(index, now, now, applied.changes()));
    return applied.outcome();
  }
}
