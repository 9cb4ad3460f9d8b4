package io.seatkeeper.simulation.model;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.model.SaleRules.NaiveSale;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the best available places by brute force: lists every candidate and picks the best. */
final class NaiveBestAvailable {
  /** The better of two choices comes first: no orphan, then the least distance, then the spot. */
  private static final Comparator<Choice> BETTER_NEIGHBOURS =
      Comparator.comparing(Choice::leavesOrphan)
          .thenComparingLong(Choice::distance)
          .thenComparingInt(Choice::firstSpot);

  private static final Comparator<NaiveObject> NEARER =
      Comparator.<NaiveObject>comparingInt(object -> object.definition.distance())
          .thenComparingInt(NaiveObject::spot);

  private final NaiveEvent event;
  private final HoldBestAvailable command;
  private final NaiveSale sale;

  /** Seats that could be held together. */
  private record Choice(List<NaiveObject> seats, boolean leavesOrphan) {
    long distance() {
      long distance = 0;
      for (NaiveObject seat : seats) {
        distance += seat.definition.distance();
      }
      return distance;
    }

    int firstSpot() {
      return seats.getFirst().spot();
    }
  }

  NaiveBestAvailable(NaiveEvent event, HoldBestAvailable command) {
    this.event = event;
    this.command = command;
    this.sale = event.saleScopeFor(command.access());
  }

  /** The wish names only categories, a section and a zone that the venue has. */
  void checkCriteria() {
    Venue venue = event.venue;
    for (String category : command.categories()) {
      ModelRejection.throwIf(
          venue.categoryIndexOf(category) < 0, Rejection.CATEGORY_UNKNOWN, category);
    }
    String section = command.section();
    if (section != null) {
      ModelRejection.throwIf(venue.sectionIndexOf(section) < 0, Rejection.SECTION_UNKNOWN, section);
    }
    String zone = command.zone();
    if (zone != null) {
      ModelRejection.throwIf(!venue.hasZone(zone), Rejection.ZONE_UNKNOWN, zone);
    }
  }

  /** The chosen places in the order of their indexes, or a rejection. */
  List<Pick> choose() {
    List<NaiveObject> seats = searchByCategory(this::findAdjacentSeats);
    if (seats == null && command.scattered()) {
      seats = searchByCategory(this::findInOneSection);
    }
    if (seats == null && command.acrossSections()) {
      seats = searchByCategory(this::findAcrossSections);
    }
    if (seats != null) {
      return seats.stream()
          .sorted(Comparator.comparingInt(seat -> seat.index))
          .map(seat -> new Pick(event, seat.index, 1))
          .toList();
    }
    List<NaiveObject> area = command.area() ? searchByCategory(this::findArea) : null;
    if (area == null) {
      throw ModelRejection.of(Rejection.NO_BEST_AVAILABLE, command.count());
    }
    return List.of(new Pick(event, area.getFirst().index, command.count()));
  }

  /** Chooses among the objects of a category; null if nothing fits. */
  private interface Strategy {
    @Nullable List<NaiveObject> choose(List<NaiveObject> ofCategory);
  }

  /** Tries one category after the other; without categories all objects at once. */
  private @Nullable List<NaiveObject> searchByCategory(Strategy strategy) {
    List<NaiveObject> objects =
        event.objects.stream()
            .filter(object -> !object.definition.isRemoved())
            .sorted(Comparator.comparingInt(NaiveObject::spot))
            .toList();
    if (command.categories().isEmpty()) {
      return strategy.choose(objects);
    }
    for (String category : command.categories()) {
      int categoryIndex = event.venue.categoryIndexOf(category);
      List<NaiveObject> ofCategory =
          objects.stream().filter(object -> object.definition.category() == categoryIndex).toList();
      List<NaiveObject> seats = strategy.choose(ofCategory);
      if (seats != null) {
        return seats;
      }
    }
    return null;
  }

  private @Nullable List<NaiveObject> findAdjacentSeats(List<NaiveObject> ofCategory) {
    List<NaiveObject> eligible = new ArrayList<>();
    for (NaiveObject object : ofCategory) {
      if (isEligible(object)) {
        eligible.add(object);
      }
    }
    List<Choice> choices = new ArrayList<>();
    for (int i = 0; i + command.count() <= eligible.size(); i++) {
      List<NaiveObject> seats = eligible.subList(i, i + command.count());
      if (areAdjacent(seats)) {
        choices.add(new Choice(seats, leavesOrphan(seats)));
      }
    }
    return choices.stream().min(BETTER_NEIGHBOURS).map(Choice::seats).orElse(null);
  }

  /** Whether seats in the order of their spots leave no gap and share a run and a section. */
  private boolean areAdjacent(List<NaiveObject> seats) {
    int first = seats.getFirst().spot();
    int last = seats.getLast().spot();
    int run = event.venue.runAt(first);
    boolean together = run >= 0 && run == event.venue.runAt(last);
    int section = seats.getFirst().definition.section();
    for (NaiveObject seat : seats) {
      together &= seat.definition.section() == section;
    }
    return seats.size() == 1 || (together && last - first == seats.size() - 1);
  }

  /** Whether a single open seat would be left beside seats that stand together. */
  private boolean leavesOrphan(List<NaiveObject> seats) {
    int first = seats.getFirst().spot();
    int last = seats.getLast().spot();
    int run = event.venue.runAt(first);
    return run >= 0
        && ((isAvailableInRun(run, first - 1) && !isAvailableInRun(run, first - 2))
            || (isAvailableInRun(run, last + 1) && !isAvailableInRun(run, last + 2)));
  }

  private boolean isAvailableInRun(int run, int spot) {
    if (spot < event.venue.runStart(run) || spot >= event.venue.runEnd(run)) {
      return false;
    }
    NaiveObject seat = event.objects.get(event.venue.objectAt(spot));
    return isAvailable(seat) && (sale.general() || !seat.channel.isEmpty());
  }

  private @Nullable List<NaiveObject> findInOneSection(List<NaiveObject> ofCategory) {
    TreeMap<Long, List<NaiveObject>> bySum = new TreeMap<>();
    for (int section : IntStream.range(0, event.venue.sections().size()).toArray()) {
      List<NaiveObject> seats =
          findAcrossSections(
              ofCategory.stream().filter(seat -> seat.definition.section() == section).toList());
      if (seats != null) {
        bySum.putIfAbsent(new Choice(seats, false).distance(), seats);
      }
    }
    return bySum.isEmpty() ? null : bySum.firstEntry().getValue();
  }

  private @Nullable List<NaiveObject> findAcrossSections(List<NaiveObject> ofCategory) {
    List<NaiveObject> seats =
        ofCategory.stream().filter(this::isEligible).sorted(NEARER).limit(command.count()).toList();
    return seats.size() < command.count() ? null : seats;
  }

  private @Nullable List<NaiveObject> findArea(List<NaiveObject> ofCategory) {
    return ofCategory.stream()
        .filter(area -> area.isArea() && area.forSale && !area.isBlocked() && matchesCriteria(area))
        .filter(area -> AreaRules.availableCapacity(area, command.access()) >= command.count())
        .min(Comparator.comparingInt(area -> area.index))
        .map(List::of)
        .orElse(null);
  }

  private static boolean isAvailable(NaiveObject object) {
    return object.definition.kind() == ObjectKind.SEAT
        && object.status.equals(NaiveObject.FREE)
        && object.forSale
        && !object.isBlocked();
  }

  private boolean isEligible(NaiveObject object) {
    boolean kept = object.definition.companion() && !command.accessible();
    return isAvailable(object)
        && !kept
        && sale.allowsChannel(object.channel)
        && matchesCriteria(object);
  }

  /** Whether an object lies in the wished section and zone, and is as accessible as wished. */
  private boolean matchesCriteria(NaiveObject object) {
    Section section = event.venue.sections().get(object.definition.section());
    return (command.section() == null || section.label().equals(command.section()))
        && (command.zone() == null || section.zone().equals(command.zone()))
        && object.definition.accessible() == command.accessible();
  }
}
