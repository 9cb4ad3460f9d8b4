package io.seatkeeper.core.engine;

import io.seatkeeper.core.bestavailable.BestAvailable;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds the best available seats or standing places for a token. */
final class BestAvailableHandler implements Handler<HoldBestAvailable> {
  private final SelectionCheck selectionCheck;
  private final LeaseCheck leaseCheck;
  private final SaleGate saleGate;
  private final HoldHandler holdHandler;
  private List<Selection> chosen = List.of();

  BestAvailableHandler(
      SelectionCheck selectionCheck,
      LeaseCheck leaseCheck,
      SaleGate saleGate,
      HoldHandler holdHandler) {
    this.selectionCheck = selectionCheck;
    this.leaseCheck = leaseCheck;
    this.saleGate = saleGate;
    this.holdHandler = holdHandler;
  }

  @Override
  public @Nullable Outcome check(HoldBestAvailable command) {
    Rejected rejection = LeaseCheck.checkShape(command.lease());
    if (rejection == null
        && (command.count() < 1 || command.count() > Limits.BEST_AVAILABLE_COUNT)) {
      rejection = new Rejected(Rejection.MALFORMED_COMMAND, "count");
    }
    if (rejection == null) {
      rejection =
          selectionCheck.checkEvent(command.event(), leaseCheck.workspaceOf(command.lease()));
    }
    if (rejection == null) {
      rejection =
          saleGate.checkOnSale(
              selectionCheck.checkedEvent(command.event()), command.access().caller());
    }
    if (rejection == null) {
      rejection = checkFilters(command, selectionCheck.checkedEvent(command.event()).venue());
    }
    if (rejection == null) {
      List<Selection> nothingYet = List.of(Selection.of(command.event()));
      rejection = holdHandler.checkToken(command.lease(), nothingYet, command.access().caller());
    }
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(command.event());
    Selection selection =
        BestAvailable.choose(
            event.chart().seatIndex(),
            new Places(event, saleGate.scope(event, command.access())),
            command);
    if (selection == null) {
      return new Rejected(Rejection.NO_BEST_AVAILABLE, Integer.toString(command.count()));
    }
    chosen = List.of(selection);
    return holdHandler.checkLimits(command.lease(), chosen);
  }

  @Override
  public Outcome apply(HoldBestAvailable command) {
    return holdHandler.hold(command.lease(), chosen, command.access());
  }

  /** The places that the last successful check found. */
  List<Selection> chosen() {
    return chosen;
  }

  /** An event's availability for one caller. */
  private static final class Places implements BestAvailable.OpenPlaces {
    private final EventState event;
    private final PurchaseScope scope;
    private final long[] openSeats;

    Places(EventState event, PurchaseScope scope) {
      this.event = event;
      this.scope = scope;
      long[] openSeats = event.objects().openSeats();
      this.openSeats =
          scope.general() ? openSeats : intersect(openSeats, event.objects().spotsInChannels());
    }

    @Override
    public long[] openSeats() {
      return openSeats;
    }

    @Override
    public long[] spotsInChannels() {
      return event.objects().spotsInChannels();
    }

    @Override
    public boolean mayTakeChannelOf(int object) {
      return scope.includes(event, object);
    }

    @Override
    public boolean areaHasCapacity(int object, int people) {
      return event.objects().isOpen(object)
          && scope.freeCapacity(event, event.area(object)) >= people;
    }

    private static long[] intersect(long[] bits, long[] others) {
      long[] intersection = bits.clone();
      for (int i = 0; i < intersection.length; i++) {
        intersection[i] &= others[i];
      }
      return intersection;
    }
  }

  private static @Nullable Rejected checkFilters(HoldBestAvailable command, Venue venue) {
    for (String category : command.categories()) {
      if (venue.categoryIndexOf(category) < 0) {
        return new Rejected(Rejection.CATEGORY_UNKNOWN, category);
      }
    }
    if (command.section() != null && venue.sectionIndexOf(command.section()) < 0) {
      return new Rejected(Rejection.SECTION_UNKNOWN, command.section());
    }
    return command.zone() != null && !venue.hasZone(command.zone())
        ? new Rejected(Rejection.ZONE_UNKNOWN, command.zone())
        : null;
  }
}
