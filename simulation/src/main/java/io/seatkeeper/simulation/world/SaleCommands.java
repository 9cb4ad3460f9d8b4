package io.seatkeeper.simulation.world;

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
import io.seatkeeper.core.command.VersionedFeature;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.TokenView;
import java.util.ArrayList;
import java.util.List;

/** Makes the commands of shoppers, shops and box offices, who all want the same few places. */
final class SaleCommands {
  /** The channels there are, and one that no object ever has. */
  static final List<String> CHANNELS = List.of("presale", "sponsor", "club", "nobody");

  private static final int LEASES_AT_ONCE = 8;

  private final Dice dice;
  private final Scene scene;
  private final WorldClock clock;
  private final Selections selections;
  private final List<TokenLease> leases = new ArrayList<>();
  private final List<BookObjects> bookings = new ArrayList<>();
  private int orders;

  SaleCommands(Dice dice, Scene scene, WorldClock clock) {
    this.dice = dice;
    this.scene = scene;
    this.clock = clock;
    this.selections = new Selections(dice);
  }

  /** A sale command about an event of the shard, which must have one. */
  Command next() {
    EventView event = dice.oneOf(scene.events());
    int kind = dice.between(1, 100);
    if (kind <= 34) {
      return hold(event);
    } else if (kind <= 50) {
      return best(event);
    } else if (kind <= 76) {
      return book(event);
    } else if (kind <= 89) {
      return release(event);
    } else if (kind <= 97) {
      boolean known = VersionedFeature.STEPPING.isIn(scene.behaviourVersion());
      // By the count, so that the dice fall as they did for worlds of older versions.
      return (known ? kind <= 92 : kind == 90 && orders % 9 == 0)
          ? changePlaces(event)
          : changeStatus(event);
    }
    return new EndToken(dice.chance(40) ? lease(event) : leaseThatIsNew(event));
  }

  private Command hold(EventView event) {
    TokenLease lease = lease(event);
    Places.Wanted wanted =
        dice.chance(85)
            ? (at, object) -> Places.isArea(at, object) || Places.isFree(at, object)
            : (at, object) -> true;
    return new HoldObjects(lease, inOneOrTwoEvents(event, wanted), access());
  }

  private Command best(EventView event) {
    List<String> categories = new ArrayList<>();
    for (int wish = dice.chance(50) ? 0 : dice.between(1, 3); wish > 0; wish--) {
      categories.add(dice.chance(4) ? "unknown" : oneOfCategories(event));
    }
    String section = dice.chance(75) ? null : dice.chance(5) ? "unknown" : oneOfSections(event);
    String zone = dice.chance(80) ? null : dice.oneOf("zone0", "zone0", "zone1", "zone9");
    int count = dice.chance(80) ? dice.between(1, 4) : dice.oneOf(0, 5, 8, 12, 20, 50, 51, -1);
    return new HoldBestAvailable(
        lease(event),
        dice.chance(1) ? 99 : event.event(),
        count,
        categories,
        section,
        zone,
        dice.chance(10),
        dice.chance(40),
        dice.chance(40),
        dice.chance(40),
        access());
  }

  private String oneOfCategories(EventView event) {
    return dice.oneOf(event.venue().categories()).key();
  }

  private String oneOfSections(EventView event) {
    return dice.oneOf(event.venue().sections()).label();
  }

  private Command book(EventView event) {
    if (!bookings.isEmpty() && dice.chance(12)) {
      return againUnderItsOrder();
    }
    String order = dice.chance(60) || orders == 0 ? "order-" + ++orders : anOrder();
    if (dice.onceIn(60)) {
      order = dice.oneOf("", "x".repeat(64), "x".repeat(65), "ordre-\u00e9\u20ac");
    }
    BookObjects book;
    boolean anyHeld = isAnyHeld(event);
    if (dice.chance(anyHeld ? 75 : 5)) {
      long token = tokenThatHolds(event);
      book =
          new BookObjects(
              token,
              order,
              buyer(),
              inOneOrTwoEvents(event, (at, object) -> Places.heldBy(at, object, token) > 0),
              access());
    } else {
      book = new BookObjects(0, order, buyer(), inOneOrTwoEvents(event, Places::isFree), access());
    }
    if (bookings.size() == 30) {
      bookings.remove(dice.between(0, 29));
    }
    bookings.add(book);
    return book;
  }

  /** An earlier booking once more: the same, by another token, or with one object changed. */
  private Command againUnderItsOrder() {
    BookObjects earlier = dice.oneOf(bookings);
    int kind = dice.between(1, 4);
    if (kind == 1) {
      return new BookObjects(
          dice.chance(50) ? 0 : earlier.token(),
          earlier.order(),
          buyer(),
          earlier.selections(),
          access());
    }
    if (kind == 2) {
      EventView event = dice.oneOf(scene.events());
      List<Selection> more = new ArrayList<>(earlier.selections());
      more.add(
          selections.of(event, (at, object) -> Places.bookedBy(at, object, earlier.order()) > 0));
      return new BookObjects(
          earlier.token(), earlier.order(), earlier.buyer(), more, earlier.access());
    }
    return earlier;
  }

  private Command release(EventView event) {
    int kind = dice.between(1, 12);
    if (kind <= 4) {
      long token = tokenThatHolds(event);
      return new ReleaseObjects(
          token,
          dice.onceIn(40) ? "order-1" : "",
          inOneOrTwoEvents(event, (at, object) -> Places.heldBy(at, object, token) > 0));
    }
    if (kind <= 10) {
      String order = orders == 0 ? "order-0" : orderBookedIn(event);
      return new ReleaseObjects(
          0,
          order,
          inOneOrTwoEvents(event, (at, object) -> Places.bookedBy(at, object, order) > 0));
    }
    return new ReleaseObjects(
        0,
        "",
        inOneOrTwoEvents(
            event, (at, object) -> Places.isArea(at, object) || !Places.isFree(at, object)));
  }

  private Command changeStatus(EventView event) {
    String status =
        dice.chance(35)
            ? "free"
            : dice.chance(10)
                ? dice.oneOf("held", "booked", "", "not possible", "x".repeat(33))
                : dice.chance(90) ? dice.oneOf("press", "house-seat", "Lost_1") : "own" + orders;
    List<String> allowed =
        dice.chance(70) ? List.of() : List.of(dice.oneOf("free", "held", "press"), "booked");
    List<String> rejected =
        dice.chance(70) ? List.of() : List.of(dice.oneOf("booked", "held", "free", "Lost_1"));
    return new ChangeObjectStatus(
        inOneOrTwoEvents(event, (at, object) -> !Places.isArea(at, object) || dice.onceIn(6)),
        status,
        allowed,
        rejected);
  }

  /** A few steps, which often meet the same place again. */
  private Command changePlaces(EventView event) {
    List<ObjectStatusStep> steps = new ArrayList<>();
    long holder = isAnyHeld(event) && dice.chance(35) ? tokenThatHolds(event) : 0;
    Places.Wanted wanted = (at, object) -> holder == 0 || Places.heldBy(at, object, holder) > 0;
    for (Selection selection : inOneOrTwoEvents(event, wanted)) {
      for (int at = 0; at < selection.size(); at++) {
        for (int times = dice.chance(70) ? 1 : 2; times > 0; times--) {
          steps.add(
              new ObjectStatusStep(
                  selection.event(),
                  selection.object(at),
                  selection.quantity(at),
                  dice.onceIn(30)
                      ? dice.oneOf("held", "", "own" + orders)
                      : dice.oneOf("booked", "booked", "free", "free", "press"),
                  times == 1 && dice.chance(10) ? 0 : holder,
                  dice.onceIn(30) ? dice.oneOf("", "paid-1") : orderBookedOrNew(event),
                  access(),
                  dice.chance(90) ? List.of() : List.of("free", dice.oneOf("held", "booked")),
                  dice.chance(90) ? List.of() : List.of(dice.oneOf("booked", "press")),
                  dice.chance(50)
                      ? null
                      : dice.onceIn(30) ? "x".repeat(1025) : dice.oneOf("", "a")));
        }
      }
    }
    return new ChangePlaces(steps);
  }

  private String orderBookedOrNew(EventView event) {
    return orders == 0 || dice.chance(40) ? "order-" + ++orders : orderBookedIn(event);
  }

  /** More custom statuses than an event may have, one after the other. */
  List<Command> manyStatuses() {
    EventView event = dice.oneOf(scene.events());
    int wanted = dice.between(50, 70);
    List<Command> commands = new ArrayList<>();
    for (int status = 0; status < wanted; status++) {
      Selection selection = selections.of(event, (at, object) -> !Places.isArea(at, object));
      commands.add(
          new ChangeObjectStatus(List.of(selection), "many" + status, List.of(), List.of()));
    }
    return commands;
  }

  private List<Selection> inOneOrTwoEvents(EventView event, Places.Wanted wanted) {
    if (dice.onceIn(100)) {
      return List.of();
    }
    List<Selection> chosen = new ArrayList<>();
    chosen.add(selections.of(event, wanted));
    if (dice.chance(15)) {
      List<EventView> others = new ArrayList<>(scene.events());
      if (dice.chance(85)) {
        others.removeIf(
            other -> other.event() == event.event() || !other.group().equals(event.group()));
      }
      if (!others.isEmpty()) {
        chosen.add(selections.of(dice.oneOf(others), wanted));
      }
    }
    return chosen;
  }

  /** A lease somebody has already, or a new one; sometimes one that cannot hold. */
  TokenLease lease(EventView event) {
    List<TokenLease> usable = leases.stream().filter(lease -> usable(lease, event)).toList();
    if (!usable.isEmpty() && dice.chance(85)) {
      TokenLease lease = dice.oneOf(usable);
      return dice.chance(95) ? lease : altered(lease);
    }
    if (!leases.isEmpty() && dice.chance(8)) {
      return dice.oneOf(leases);
    }
    return leaseThatIsNew(event);
  }

  private TokenLease leaseThatIsNew(EventView event) {
    long deadline = clock.logMillis() + dice.between(800, 30_000);
    if (dice.chance(10)) {
      deadline = clock.logMillis() + dice.oneOf(0, -1, 1, 60_000, 200_000_000);
    }
    if (dice.chance(40)) {
      deadline += 5000 - Math.floorMod(deadline, 5000L);
    }
    long token = dice.onceIn(200) ? 0 : dice.chance(80) ? dice.anyLong() : dice.between(-9, 9);
    String workspace = dice.chance(97) ? event.workspace() : dice.oneOf("alpha", "beta", "gamma");
    String buyer = dice.chance(70) ? buyer() : "token-" + token;
    TokenLease lease = new TokenLease(token, workspace, deadline, buyer);
    if (leases.size() == LEASES_AT_ONCE) {
      leases.remove(dice.between(0, LEASES_AT_ONCE - 1));
    }
    leases.add(lease);
    return lease;
  }

  private boolean usable(TokenLease lease, EventView event) {
    TokenView known = scene.token(lease.token());
    return lease.workspace().equals(event.workspace())
        && lease.deadlineLogMillis() > clock.logMillis()
        && (known == null || !known.ended());
  }

  /** The lease with one fact changed: a shard that knows the token must not believe it. */
  private TokenLease altered(TokenLease lease) {
    return switch (dice.between(1, 3)) {
      case 1 ->
          new TokenLease(
              lease.token(),
              lease.workspace(),
              lease.deadlineLogMillis() + dice.between(-5000, 5000),
              lease.buyer());
      case 2 ->
          new TokenLease(
              lease.token(), lease.workspace(), lease.deadlineLogMillis(), buyer() + "-too");
      default ->
          new TokenLease(
              lease.token(), dice.oneOf("alpha", "beta"), lease.deadlineLogMillis(), lease.buyer());
    };
  }

  private long tokenThatHolds(EventView event) {
    List<Long> holding = Places.tokens(event);
    if (!holding.isEmpty() && dice.chance(90)) {
      return dice.oneOf(holding);
    }
    return leases.isEmpty() || dice.chance(10) ? dice.between(-9, 9) : dice.oneOf(leases).token();
  }

  private static boolean isAnyHeld(EventView event) {
    for (int object = 0; object < event.venue().objectCount(); object++) {
      if (Places.isHeld(event, object)) {
        return true;
      }
    }
    return false;
  }

  private String orderBookedIn(EventView event) {
    List<String> booked = Places.orders(event);
    return booked.isEmpty() || dice.chance(10) ? anOrder() : dice.oneOf(booked);
  }

  private String anOrder() {
    return "order-" + dice.between(Math.max(1, orders - 15), orders);
  }

  private String buyer() {
    return dice.oneOf("ann", "ben", "cem", "dee", "eve", "");
  }

  private ChannelAccess access() {
    int kind = dice.between(1, 10);
    if (kind <= 5) {
      return ChannelAccess.GENERAL;
    }
    if (kind <= 6) {
      return ChannelAccess.EVERY;
    }
    if (kind <= 8) {
      return ChannelAccess.ofBuyer(
          dice.chance(70) ? List.of() : List.of(dice.oneOf(CHANNELS)), SalePlans.codeHash(dice));
    }
    List<String> channels = new ArrayList<>();
    for (int named = dice.between(1, 3); named > 0; named--) {
      channels.add(dice.chance(3) ? "" : dice.oneOf(CHANNELS));
    }
    return new ChannelAccess(dice.chance(5), channels);
  }
}
