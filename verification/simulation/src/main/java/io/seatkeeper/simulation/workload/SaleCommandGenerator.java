package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;

/** Generates commands from buyers, shops and box offices that compete for the same few places. */
final class SaleCommandGenerator {
  /** The channels there are, and one that no object ever has. */
  static final List<String> CHANNELS = List.of("presale", "sponsor", "club", "nobody");

  private static final int LEASES_AT_ONCE = 8;

  private final SeededRandom random;
  private final GeneratorContext context;
  private final GeneratorClock clock;
  private final SelectionGenerator selectionGenerator;
  private final List<TokenLease> leases = new ArrayList<>();
  private final List<BookObjects> bookings = new ArrayList<>();
  private int orders;

  SaleCommandGenerator(SeededRandom random, GeneratorContext context, GeneratorClock clock) {
    this.random = random;
    this.context = context;
    this.clock = clock;
    this.selectionGenerator = new SelectionGenerator(random);
  }

  /** A sale command about an event of the shard, which must have one. */
  Command nextCommand() {
    EventView event = random.oneOf(context.events());
    int kind = random.between(1, 100);
    if (kind <= 34) {
      return hold(event);
    } else if (kind <= 50) {
      return holdBestAvailable(event);
    } else if (kind <= 76) {
      return book(event);
    } else if (kind <= 89) {
      return release(event);
    } else if (kind <= 97) {
      boolean known = VersionedFeature.STATUS_BATCHES.isEnabledAt(context.featureVersion());
      // By the count, so that the dice fall as they did for worlds of older versions.
      return (known ? kind <= 92 : kind == 90 && orders % 9 == 0)
          ? changePlaces(event)
          : changeStatus(event);
    }
    TokenLease lease = random.chance(40) ? lease(event) : newLease(event);
    return VersionedFeature.TOKEN_DEADLINES.isEnabledAt(context.featureVersion())
            && random.chance(40)
        ? new Command.SetTokenDeadline(lease)
        : new EndToken(lease);
  }

  HoldObjects hold(EventView event) {
    TokenLease lease = lease(event);
    ObjectOwners.ObjectFilter filter =
        random.chance(85)
            ? (at, object) -> ObjectOwners.isArea(at, object) || ObjectOwners.isFree(at, object)
            : (at, object) -> true;
    return new HoldObjects(lease, randomSelections(event, filter), randomChannelAccess());
  }

  HoldBestAvailable holdBestAvailable(EventView event) {
    List<String> categories = new ArrayList<>();
    for (int wish = random.chance(50) ? 0 : random.between(1, 3); wish > 0; wish--) {
      categories.add(random.chance(4) ? "unknown" : oneOfCategories(event));
    }
    String section = random.chance(75) ? null : random.chance(5) ? "unknown" : oneOfSections(event);
    String zone = random.chance(80) ? null : random.oneOf("zone0", "zone0", "zone1", "zone9");
    int count =
        random.chance(80) ? random.between(1, 4) : random.oneOf(0, 5, 8, 12, 20, 50, 51, -1);
    return new HoldBestAvailable(
        lease(event),
        random.chance(1) ? 99 : event.event(),
        count,
        categories,
        section,
        zone,
        random.chance(10),
        random.chance(40),
        random.chance(40),
        random.chance(40),
        randomChannelAccess());
  }

  private String oneOfCategories(EventView event) {
    return random.oneOf(event.venue().categories()).key();
  }

  private String oneOfSections(EventView event) {
    return random.oneOf(event.venue().sections()).label();
  }

  private Command book(EventView event) {
    if (!bookings.isEmpty() && random.chance(12)) {
      return repeatBooking();
    }
    String order = random.chance(60) || orders == 0 ? "order-" + ++orders : randomRecentOrder();
    if (random.onceIn(60)) {
      order = random.oneOf("", "x".repeat(64), "x".repeat(65), "ordre-\u00e9\u20ac");
    }
    BookObjects book;
    boolean anyHeld = isAnyHeld(event);
    if (random.chance(anyHeld ? 75 : 5)) {
      long token = tokenThatHolds(event);
      book =
          new BookObjects(
              token,
              order,
              buyer(),
              randomSelections(event, (at, object) -> ObjectOwners.heldBy(at, object, token) > 0),
              randomChannelAccess());
    } else {
      book =
          new BookObjects(
              0,
              order,
              buyer(),
              randomSelections(event, ObjectOwners::isFree),
              randomChannelAccess());
    }
    if (bookings.size() == 30) {
      bookings.remove(random.between(0, 29));
    }
    bookings.add(book);
    return book;
  }

  /** An earlier booking once more: the same, by another token, or with one object changed. */
  private Command repeatBooking() {
    BookObjects original = random.oneOf(bookings);
    int kind = random.between(1, 4);
    if (kind == 1) {
      return new BookObjects(
          random.chance(50) ? 0 : original.token(),
          original.order(),
          buyer(),
          original.selections(),
          randomChannelAccess());
    }
    if (kind == 2) {
      EventView event = random.oneOf(context.events());
      List<Selection> selections = new ArrayList<>(original.selections());
      selections.add(
          selectionGenerator.generate(
              event, (at, object) -> ObjectOwners.bookedBy(at, object, original.order()) > 0));
      return new BookObjects(
          original.token(), original.order(), original.buyer(), selections, original.access());
    }
    return original;
  }

  private Command release(EventView event) {
    int kind = random.between(1, 12);
    if (kind <= 4) {
      long token = tokenThatHolds(event);
      return new ReleaseObjects(
          token,
          random.onceIn(40) ? "order-1" : "",
          randomSelections(event, (at, object) -> ObjectOwners.heldBy(at, object, token) > 0));
    }
    if (kind <= 10) {
      String order = orders == 0 ? "order-0" : orderBookedIn(event);
      return new ReleaseObjects(
          0,
          order,
          randomSelections(event, (at, object) -> ObjectOwners.bookedBy(at, object, order) > 0));
    }
    return new ReleaseObjects(
        0,
        "",
        randomSelections(
            event,
            (at, object) -> ObjectOwners.isArea(at, object) || !ObjectOwners.isFree(at, object)));
  }

  private Command changeStatus(EventView event) {
    String status =
        random.chance(35)
            ? "free"
            : random.chance(10)
                ? random.oneOf("held", "booked", "", "not possible", "x".repeat(33))
                : random.chance(90)
                    ? random.oneOf("press", "house-seat", "Lost_1")
                    : "own" + orders;
    List<String> allowedStatuses =
        random.chance(70) ? List.of() : List.of(random.oneOf("free", "held", "press"), "booked");
    List<String> rejectedStatuses =
        random.chance(70) ? List.of() : List.of(random.oneOf("booked", "held", "free", "Lost_1"));
    return new ChangeObjectStatus(
        randomSelections(
            event, (at, object) -> !ObjectOwners.isArea(at, object) || random.onceIn(6)),
        status,
        allowedStatuses,
        rejectedStatuses);
  }

  /** A few steps, which often meet the same place again. */
  private Command changePlaces(EventView event) {
    List<ObjectStatusStep> steps = new ArrayList<>();
    long holder = isAnyHeld(event) && random.chance(35) ? tokenThatHolds(event) : 0;
    ObjectOwners.ObjectFilter filter =
        (at, object) -> holder == 0 || ObjectOwners.heldBy(at, object, holder) > 0;
    for (Selection selection : randomSelections(event, filter)) {
      for (int i = 0; i < selection.size(); i++) {
        for (int times = random.chance(70) ? 1 : 2; times > 0; times--) {
          steps.add(
              new ObjectStatusStep(
                  selection.event(),
                  selection.object(i),
                  selection.quantity(i),
                  random.onceIn(30)
                      ? random.oneOf("held", "", "own" + orders)
                      : random.oneOf("booked", "booked", "free", "free", "press"),
                  times == 1 && random.chance(10) ? 0 : holder,
                  random.onceIn(30) ? random.oneOf("", "paid-1") : orderBookedOrNew(event),
                  randomChannelAccess(),
                  random.chance(90) ? List.of() : List.of("free", random.oneOf("held", "booked")),
                  random.chance(90) ? List.of() : List.of(random.oneOf("booked", "press")),
                  random.chance(50)
                      ? null
                      : random.onceIn(30) ? "x".repeat(1025) : random.oneOf("", "a")));
        }
      }
    }
    return new ChangePlaces(steps);
  }

  private String orderBookedOrNew(EventView event) {
    return orders == 0 || random.chance(40) ? "order-" + ++orders : orderBookedIn(event);
  }

  /** More custom statuses than an event may have, one after the other. */
  List<Command> exceedStatusLimit() {
    EventView event = random.oneOf(context.events());
    int count = random.between(50, 70);
    List<Command> commands = new ArrayList<>();
    for (int status = 0; status < count; status++) {
      Selection selection =
          selectionGenerator.generate(event, (at, object) -> !ObjectOwners.isArea(at, object));
      commands.add(
          new ChangeObjectStatus(List.of(selection), "many" + status, List.of(), List.of()));
    }
    return commands;
  }

  private List<Selection> randomSelections(EventView event, ObjectOwners.ObjectFilter filter) {
    if (random.onceIn(100)) {
      return List.of();
    }
    List<Selection> selections = new ArrayList<>();
    selections.add(selectionGenerator.generate(event, filter));
    if (random.chance(15)) {
      List<EventView> others = new ArrayList<>(context.events());
      if (random.chance(85)) {
        others.removeIf(
            other -> other.event() == event.event() || !other.group().equals(event.group()));
      }
      if (!others.isEmpty()) {
        selections.add(selectionGenerator.generate(random.oneOf(others), filter));
      }
    }
    return selections;
  }

  /** A lease somebody has already, or a new one; sometimes one that cannot hold. */
  TokenLease lease(EventView event) {
    List<TokenLease> usable = leases.stream().filter(lease -> isUsable(lease, event)).toList();
    if (!usable.isEmpty() && random.chance(85)) {
      TokenLease lease = random.oneOf(usable);
      return random.chance(95) ? lease : alterLease(lease);
    }
    if (!leases.isEmpty() && random.chance(8)) {
      return random.oneOf(leases);
    }
    return newLease(event);
  }

  private TokenLease newLease(EventView event) {
    long deadline = clock.logMillis() + random.between(800, 30_000);
    if (random.chance(10)) {
      deadline = clock.logMillis() + random.oneOf(0, -1, 1, 60_000, 200_000_000);
    }
    if (random.chance(40)) {
      deadline += 5000 - Math.floorMod(deadline, 5000L);
    }
    long token =
        random.onceIn(200) ? 0 : random.chance(80) ? random.anyLong() : random.between(-9, 9);
    String workspace =
        random.chance(97) ? event.workspace() : random.oneOf("alpha", "beta", "gamma");
    String buyer = random.chance(70) ? buyer() : "token-" + token;
    TokenLease lease = new TokenLease(token, workspace, deadline, buyer);
    if (leases.size() == LEASES_AT_ONCE) {
      leases.remove(random.between(0, LEASES_AT_ONCE - 1));
    }
    leases.add(lease);
    return lease;
  }

  private boolean isUsable(TokenLease lease, EventView event) {
    TokenView tokenView = context.token(lease.token());
    return lease.workspace().equals(event.workspace())
        && lease.deadlineLogMillis() > clock.logMillis()
        && (tokenView == null || !tokenView.ended());
  }

  /** The lease with one fact changed: a shard that knows the token must not believe it. */
  private TokenLease alterLease(TokenLease lease) {
    return switch (random.between(1, 3)) {
      case 1 ->
          new TokenLease(
              lease.token(),
              lease.workspace(),
              lease.deadlineLogMillis() + random.between(-5000, 5000),
              lease.buyer());
      case 2 ->
          new TokenLease(
              lease.token(), lease.workspace(), lease.deadlineLogMillis(), buyer() + "-too");
      default ->
          new TokenLease(
              lease.token(),
              random.oneOf("alpha", "beta"),
              lease.deadlineLogMillis(),
              lease.buyer());
    };
  }

  private long tokenThatHolds(EventView event) {
    List<Long> holding = ObjectOwners.tokens(event);
    if (!holding.isEmpty() && random.chance(90)) {
      return random.oneOf(holding);
    }
    return leases.isEmpty() || random.chance(10)
        ? random.between(-9, 9)
        : random.oneOf(leases).token();
  }

  private static boolean isAnyHeld(EventView event) {
    for (int object = 0; object < event.venue().objectCount(); object++) {
      if (ObjectOwners.isHeld(event, object)) {
        return true;
      }
    }
    return false;
  }

  private String orderBookedIn(EventView event) {
    List<String> orders = ObjectOwners.orders(event);
    return orders.isEmpty() || random.chance(10) ? randomRecentOrder() : random.oneOf(orders);
  }

  private String randomRecentOrder() {
    return "order-" + random.between(Math.max(1, orders - 15), orders);
  }

  private String buyer() {
    return random.oneOf("ann", "ben", "cem", "dee", "eve", "");
  }

  private ChannelAccess randomChannelAccess() {
    int kind = random.between(1, 10);
    if (kind <= 5) {
      return ChannelAccess.GENERAL;
    }
    if (kind <= 6) {
      return ChannelAccess.EVERY;
    }
    if (kind <= 8) {
      return ChannelAccess.ofBuyer(
          random.chance(70) ? List.of() : List.of(random.oneOf(CHANNELS)),
          SaleRuleCommandGenerator.codeHash(random));
    }
    List<String> channels = new ArrayList<>();
    for (int count = random.between(1, 3); count > 0; count--) {
      channels.add(random.chance(3) ? "" : random.oneOf(CHANNELS));
    }
    boolean channelsOnly =
        VersionedFeature.TOKEN_DEADLINES.isEnabledAt(context.featureVersion()) && random.chance(12);
    return new ChannelAccess(random.chance(5), channels, Caller.ORGANISER, channelsOnly);
  }
}
