package io.seatkeeper.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.model.NaiveEvent;
import io.seatkeeper.simulation.model.NaiveShard;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What the seeded worlds contain: a test against a world in which nothing happens shows nothing.
 */
@Tag("integration")
class WorkloadGeneratorTest {
  private static final int SEEDS = 100;
  private static final int COMMANDS = 2000;

  private static final List<ApplyResult> ANSWERS = new ArrayList<>();
  private static final Set<Class<?>> ACCEPTED = new HashSet<>();
  private static final Map<Class<?>, Map<Rejection, Integer>> REFUSED = new HashMap<>();
  private static final Set<Venue> VENUES = new LinkedHashSet<>();
  private static int maxObjects;
  private static int maxEventsOfOneGroup;
  private static int timesFallen;
  private static int lateBookings;
  private static int stepsWithArchivedOrders;

  @BeforeAll
  static void runWorlds() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      NaiveShard shard = new NaiveShard();
      WorkloadGenerator world = new WorkloadGenerator(seed, shard);
      for (int command = 0; command < COMMANDS; command++) {
        SimulationStep step = world.nextStep();
        timesFallen += step.logMillis() < shard.logMillis() ? 1 : 0;
        ApplyResult answer =
            shard.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());
        ANSWERS.add(answer);
        note(step.request().command().getClass(), answer.outcome());
        look(shard);
      }
    }
  }

  private static void note(Class<?> command, Outcome outcome) {
    if (outcome instanceof Rejected rejected) {
      REFUSED
          .computeIfAbsent(command, _ -> new EnumMap<>(Rejection.class))
          .merge(rejected.rejection(), 1, Integer::sum);
    } else {
      ACCEPTED.add(command);
      if (command == ConfirmExpiredOrder.class
          && outcome instanceof Outcome.OrderConfirmed done
          && done.objects() > 0) {
        lateBookings++;
      }
    }
  }

  private static void look(NaiveShard shard) {
    List<NaiveEvent> events = shard.allEvents();
    int objects = events.stream().mapToInt(event -> event.objects().size()).sum();
    maxObjects = Math.max(maxObjects, objects);
    int ofOneGroup = (int) events.stream().filter(event -> event.group().equals("season")).count();
    maxEventsOfOneGroup = Math.max(maxEventsOfOneGroup, ofOneGroup);
    stepsWithArchivedOrders += shard.archiveTotals().orders() > 0 ? 1 : 0;
    events.forEach(event -> VENUES.add(event.venue()));
  }

  @Test
  void shouldGiveTheSameStepsForTheSameSeed() {
    assertThat(steps(7)).isEqualTo(steps(7)).isNotEqualTo(steps(8));
  }

  private static List<SimulationStep> steps(long seed) {
    NaiveShard shard = new NaiveShard();
    WorkloadGenerator world = new WorkloadGenerator(seed, shard);
    List<SimulationStep> steps = new ArrayList<>();
    for (int command = 0; command < 500; command++) {
      SimulationStep step = world.nextStep();
      shard.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());
      steps.add(step);
    }
    return steps;
  }

  @Test
  void shouldMeetEveryRejection() {
    EnumSet<Rejection> met = EnumSet.noneOf(Rejection.class);
    for (ApplyResult answer : ANSWERS) {
      if (answer.outcome() instanceof Rejected rejected) {
        met.add(rejected.rejection());
      }
    }

    // No command breaks an invariant, so nothing is fenced; a shard's bounds are thousands of times
    // a world's size, so the engine's own tests reach them; no token lives for ten orders; and no
    // group leaves a world.
    assertThat(EnumSet.complementOf(met))
        .containsExactlyInAnyOrder(
            Rejection.EVENT_FENCED,
            Rejection.TOO_MUCH_STATE,
            Rejection.GROUP_FROZEN,
            Rejection.GROUP_MOVED,
            Rejection.GROUP_NOT_FROZEN,
            Rejection.GROUP_UNREADABLE,
            Rejection.EVENT_NUMBER_TAKEN,
            Rejection.CHART_DIFFERS,
            Rejection.TOKEN_ORDERS_USED_UP);
  }

  @Test
  void shouldMeetEveryOutcomeFreshAndRepeated() {
    Set<Class<?>> fresh = new LinkedHashSet<>();
    Set<Class<?>> repeated = new LinkedHashSet<>();
    for (ApplyResult answer : ANSWERS) {
      (answer.repeated() ? repeated : fresh).add(answer.outcome().getClass());
    }

    Set<Class<?>> ofOneShard = kinds(Outcome.Done.class);
    ofOneShard.removeAll(
        List.of(
            Outcome.GroupFrozen.class,
            Outcome.GroupUnfrozen.class,
            Outcome.GroupActivated.class,
            Outcome.GroupForgotten.class));
    assertThat(fresh).as(WorkloadGeneratorTest::neverAccepted).containsAll(ofOneShard);
    assertThat(repeated)
        .contains(
            Outcome.ObjectsHeld.class,
            Outcome.ObjectsBooked.class,
            Outcome.ObjectsReleased.class,
            Outcome.StatusChanged.class,
            Outcome.TokenEnded.class,
            Outcome.EventCreated.class,
            Outcome.ObjectsUpdated.class,
            Outcome.OrderOpened.class,
            Outcome.OrderConfirmed.class,
            Outcome.PaymentRecorded.class);
  }

  /** What is in the way of commands that no world accepts. */
  private static String neverAccepted() {
    StringBuilder text = new StringBuilder("commands that were never accepted:");
    for (Class<?> command : kinds(Command.class)) {
      if (!ACCEPTED.contains(command)) {
        Map<Rejection, Integer> rejections = REFUSED.get(command);
        text.append("\n  ")
            .append(command.getSimpleName())
            .append(rejections == null ? ": no world sends it" : ": refused for " + rejections);
      }
    }
    return text.append('\n').toString();
  }

  private static Set<Class<?>> kinds(Class<?> sealed) {
    Set<Class<?>> kinds = new LinkedHashSet<>();
    for (Class<?> kind : sealed.getPermittedSubclasses()) {
      kinds.addAll(kind.isSealed() ? kinds(kind) : Set.of(kind));
    }
    return kinds;
  }

  @Test
  void shouldMakeEveryKindOfChange() {
    EnumSet<Change.Reason> reasons = EnumSet.noneOf(Change.Reason.class);
    for (ApplyResult answer : ANSWERS) {
      for (Change change : answer.changes()) {
        if (change instanceof Change.ObjectChanged changed) {
          reasons.add(changed.reason());
        }
      }
    }

    assertThat(reasons).containsExactlyInAnyOrder(Change.Reason.values());
  }

  @Test
  void shouldSellInMoreThanAQuarterOfItsCommands() {
    long sold = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      NaiveShard shard = new NaiveShard();
      WorkloadGenerator world = new WorkloadGenerator(seed, shard);
      world.disableArchives();
      for (int command = 0; command < COMMANDS; command++) {
        SimulationStep step = world.nextStep();
        ApplyResult answer =
            shard.apply(step.index(), step.logMillis(), step.wallMillis(), step.request());
        sold += sells(answer) ? 1 : 0;
      }
    }

    assertThat(sold).isGreaterThan(SEEDS * COMMANDS / 4);
  }

  @Test
  void shouldKeepSellingBetweenArchives() {
    assertThat(ANSWERS.stream().filter(WorkloadGeneratorTest::sells).count())
        .isGreaterThan(SEEDS * COMMANDS / 5);
  }

  private static boolean sells(ApplyResult answer) {
    return answer.outcome() instanceof Outcome.Done
        && !answer.repeated()
        && !answer.changes().isEmpty();
  }

  @Test
  void shouldDrawEveryKindOfVenue() {
    EnumSet<ObjectKind> kinds = EnumSet.noneOf(ObjectKind.class);
    int runs = 0;
    int accessible = 0;
    int companions = 0;
    for (Venue venue : VENUES) {
      runs += venue.runCount();
      for (int object = 0; object < venue.objectCount(); object++) {
        kinds.add(venue.object(object).kind());
        accessible += venue.object(object).accessible() ? 1 : 0;
        companions += venue.object(object).companion() ? 1 : 0;
      }
    }

    assertThat(kinds).containsExactlyInAnyOrder(ObjectKind.values());
    assertThat(runs).isGreaterThan(100);
    assertThat(accessible).isGreaterThan(50);
    assertThat(companions).isGreaterThan(20);
    assertThat(VENUES).anyMatch(venue -> venue.zones().size() > 1 && venue.sections().size() > 2);
  }

  @Test
  void shouldStayWithinThreeHundredObjectsAndPutSeveralEventsInOneGroup() {
    assertThat(maxObjects).isBetween(150, 300);
    assertThat(maxEventsOfOneGroup).isGreaterThan(1);
  }

  @Test
  void shouldOftenHaveArchivedOrders() {
    assertThat(stepsWithArchivedOrders).isGreaterThan(SEEDS * COMMANDS / 20);
  }

  @Test
  void shouldGenerateTimestampsThatGoBackwards() {
    assertThat(timesFallen).isGreaterThan(SEEDS * 10);
  }

  @Test
  void shouldBookAndRejectExpiredOrders() {
    assertThat(lateBookings).isGreaterThan(SEEDS / 4);
    assertThat(REFUSED.get(ConfirmExpiredOrder.class))
        .containsKeys(
            Rejection.OBJECT_NOT_FREE, Rejection.ORDER_STEP_NOT_POSSIBLE, Rejection.PAYMENT_NEEDED);
  }
}
