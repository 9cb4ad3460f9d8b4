package io.seatkeeper.server.events.editing;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.events.details.EventDetailsBodies.Copied;
import io.seatkeeper.server.events.details.EventDetailsBodies.CopiedEvent;
import io.seatkeeper.server.events.details.EventDetailsBodies.Copies;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.EventTimeRules;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.editing.CopyPlanner.PlannedDate;
import io.seatkeeper.server.events.rescheduling.EventRescheduler;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.codes.EventPromoCodes;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.state.placement.EventShardAssigner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies an event to additional dates. Each step has its own idempotency key, derived from the
 * request's, so retrying an interrupted request resumes where it stopped.
 */
public final class EventCopier {
  /** The maximum number of steps per date: enough for two million modified objects. */
  private static final int MAX_STEPS_PER_DATE = 20_000;

  private final EventShardAssigner assigner;
  private final CommandDispatcher dispatcher;
  private final SetupListener setups;
  private final EventDetailsStore eventDetails;
  private final PromoCodeStore codes;
  private final TaxStore taxes;
  private final CopyPlanner planner;
  private final EventRescheduler rescheduler;
  private final TimeSource time;
  private final List<DocumentStore<?>> copiedUnchanged;

  public EventCopier(
      EventShardAssigner assigner,
      CommandDispatcher dispatcher,
      SetupListener setups,
      EventDetailsStore eventDetails,
      PromoCodeStore codes,
      TaxStore taxes,
      DocumentStores stores,
      DataKinds kinds,
      CopyPlanner planner,
      EventRescheduler rescheduler,
      TimeSource time) {
    this.rescheduler = rescheduler;
    this.time = time;
    this.planner = planner;
    this.assigner = assigner;
    this.dispatcher = dispatcher;
    this.setups = setups;
    this.eventDetails = eventDetails;
    this.codes = codes;
    this.taxes = taxes;
    this.copiedUnchanged =
        kinds.ofEventKey(owner -> owner.onNewDate() == OnNewDate.COPY).stream()
            .<DocumentStore<?>>map(stores::of)
            .toList();
  }

  /** The state that is copied from an event. */
  private record Original(
      String workspace,
      String key,
      String name,
      String chart,
      int chartVersion,
      EventSettings settings,
      Prices prices,
      EventSale sale,
      List<ObjectUpdate> updates) {
    static Original of(EventView event) {
      return new Original(
          event.workspace(),
          event.key(),
          event.name(),
          event.chart(),
          event.chartVersion(),
          event.settings(),
          event.prices(),
          event.sale(),
          objectUpdates(event));
    }

    Original withPrices(Prices other) {
      return new Original(
          workspace, key, name, chart, chartVersion, settings, other, sale, updates);
    }

    /** Copies do not inherit a sale that was paused or closed. */
    boolean isSelling() {
      return sale.state() != SaleState.PAUSED && sale.state() != SaleState.CLOSED;
    }

    /** The organiser's changes to objects since the event was created. */
    private static List<ObjectUpdate> objectUpdates(EventView event) {
      List<ObjectUpdate> updates = new ArrayList<>();
      for (int object = 0; object < event.venue().objectCount(); object++) {
        Boolean forSale = event.forSale(object) ? null : Boolean.FALSE;
        String block = event.blockReason(object);
        String reason = block.isEmpty() || PendingDecisions.isBlockReason(block) ? null : block;
        String channel = event.channel(object).isEmpty() ? null : event.channel(object);
        List<ChannelCapacity> parts =
            event.venue().areaOf(object) < 0 ? null : channelCapacities(event.allotments(object));
        if (forSale != null || reason != null || channel != null || parts != null) {
          updates.add(new ObjectUpdate(object, forSale, reason, channel, parts, null));
        }
      }
      return updates;
    }

    private static @Nullable List<ChannelCapacity> channelCapacities(
        List<AllotmentView> allotments) {
      return allotments.size() < 2
          ? null
          : allotments.stream()
              .skip(1)
              .map(part -> new ChannelCapacity(part.channel(), part.capacity()))
              .toList();
    }
  }

  /**
   * Creates an event for each date that the run does not have yet.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if a date is rejected; the earlier ones
   *     remain
   */
  Copied copy(Exchange exchange, EventMetadata event, Copies request) throws InterruptedException {
    Original original = event.read((_, view) -> Original.of(view));
    Show show = rescheduler.lastDatedDetails(event);
    ShowTimeParser parser = ShowTimeParser.of(show);
    boolean sameSale = Boolean.TRUE.equals(request.sameSale());
    List<CopiedEvent> copies = new ArrayList<>();
    List<CopiedEvent> existingCopies = new ArrayList<>();
    List<PlannedDate> dates =
        planner.plan(
            event,
            request,
            (date, position) -> new StepSender(exchange, date.key(), position).hasBegun(date));
    // A date that has begun is recorded as a draft, because its year or month may be mistyped.
    Instant now = time.instant();
    Predicate<PlannedDate> isOnSale =
        date -> sameSale && original.isSelling() && date.starts().isAfter(now);
    requireConsistentTimes(show, dates, original.sale, isOnSale);
    for (int position = 0; position < dates.size(); position++) {
      PlannedDate date = dates.get(position);
      (date.exists() ? existingCopies : copies)
          .add(new CopiedEvent(date.key(), date.starts().toString()));
      if (!date.exists()) {
        StepSender steps = new StepSender(exchange, date.key(), position);
        EventPromoCodes promoCodes =
            codes.get(event).forCopy(sameSale, limit -> parser.shiftToStart(limit, date.starts()));
        createCopy(
            steps,
            event,
            original.withPrices(parser.shiftTiers(original.prices, date.starts())),
            date,
            promoCodes,
            isOnSale.test(date));
      }
    }
    return new Copied(copies, existingCopies.isEmpty() ? null : existingCopies);
  }

  /** Judges all dates before the first is created, as if the original were moved to each. */
  private static void requireConsistentTimes(
      Show show, List<PlannedDate> dates, EventSale sale, Predicate<PlannedDate> isOnSale) {
    for (int position = 0; position < dates.size(); position++) {
      PlannedDate date = dates.get(position);
      if (date.exists()) {
        continue;
      }
      try {
        EventTimeRules.requireConsistent(
            show,
            ShowTimeParser.of(show).shiftToStart(show, date.starts()),
            isOnSale.test(date) ? sale.opensAtWallMillis() : Long.MAX_VALUE);
      } catch (ProblemException e) {
        throw e.problem().withPointer("/dates/" + position + "/startsAt").toException();
      }
    }
  }

  /**
   * Recreates a deleted event as a draft with the same key in another workspace, which must already
   * have its chart and documents. Idempotent.
   *
   * @param knownNumber the draft's number if an earlier attempt created it; otherwise 0
   * @return the draft's number
   */
  public int recreateAsDraft(Shard shard, int deletedNumber, String workspace, int knownNumber)
      throws InterruptedException {
    Original original =
        shard.read(view -> Original.of(Objects.requireNonNull(view.event(deletedNumber))));
    EventShardAssigner.EventPlacement place =
        assigner.assignAndProvision(workspace, original.key, original.chart, original.chartVersion);
    IdempotentCommandSender steps = assigner.commandSender();
    int number =
        knownNumber == 0
            ? createDraft(steps, place, original, workspace, original.key)
            : knownNumber;
    copyPricesAndObjects(steps, place.shard(), original, number);
    return number;
  }

  /** Submits the commands that create one event, each with its own idempotency key. */
  private final class StepSender implements IdempotentCommandSender {
    private final Exchange exchange;
    private final String group;
    private int next;

    /**
     * @param position that of the event's date in the request
     */
    StepSender(Exchange exchange, String key, int position) {
      this.exchange = exchange;
      this.group = EventDirectory.groupOf(key);
      this.next = position * MAX_STEPS_PER_DATE;
    }

    /** Whether an earlier attempt of the same request has created this event. */
    boolean hasBegun(EventMetadata event) {
      RequestKey first = exchange.keys().requestKey(group, null, next);
      return event
          .shard()
          .read(view ->
              view.outcomeOf(first) instanceof EventCreated creation
                  && creation.event() == event.number());
    }

    @Override
    public Reply send(Shard shard, Command command) throws InterruptedException {
      Reply reply =
          dispatcher.submit(
              shard, new Request(command, exchange.keys().requestKey(group, null, next++)));
      setups.onApplied(command);
      return reply;
    }
  }

  /** The sale comes last, so that nothing is sold without its date or taxes. */
  private void createCopy(
      StepSender steps,
      EventMetadata event,
      Original original,
      PlannedDate date,
      EventPromoCodes promoCodes,
      boolean sameSale)
      throws InterruptedException {
    String key = date.key();
    EventShardAssigner.EventPlacement place =
        assigner.assignAndProvision(original.workspace, key, original.chart, original.chartVersion);
    Shard shard = place.shard();
    int number = createDraft(steps, place, original, original.workspace, key);
    if (!promoCodes.equals(EventPromoCodes.NONE)) {
      // Codes precede prices, so that members' prices are never public.
      codes.update(
          original.workspace,
          key,
          current -> current.equals(EventPromoCodes.NONE) ? promoCodes : current);
    }
    copyPricesAndObjects(steps, shard, original, number);
    for (DocumentStore<?> store : copiedUnchanged) {
      store.copy(event.workspace(), event.key(), key);
    }
    taxes.copyTaxes(event.workspace(), event.number(), event.workspace(), number);
    eventDetails.copyToDate(
        event.workspace(), rescheduler.lastDatedDetails(event), key, date.starts());
    rescheduler.recordCopy(
        original.workspace,
        key,
        eventDetails.get(original.workspace, key).record(),
        original.prices);
    SaleSchedule schedule = original.sale.schedule();
    if (sameSale && !schedule.equals(SaleSchedule.NONE)) {
      steps.send(shard, new ScheduleSale(number, schedule));
    }
    if (sameSale && original.sale.state() == SaleState.ON_SALE) {
      steps.send(shard, new SetSaleState(number, SaleState.ON_SALE));
    }
  }

  private static int createDraft(
      IdempotentCommandSender steps,
      EventShardAssigner.EventPlacement place,
      Original original,
      String workspace,
      String key)
      throws InterruptedException {
    CreateEvent create =
        new CreateEvent(
            workspace,
            key,
            original.name,
            original.chart,
            place.chartVersion(),
            original.settings,
            true);
    return ((EventCreated) steps.send(place.shard(), create).outcome()).event();
  }

  private static void copyPricesAndObjects(
      IdempotentCommandSender steps, Shard shard, Original original, int number)
      throws InterruptedException {
    if (!original.prices.equals(Prices.FREE)) {
      steps.send(shard, new SetPrices(number, original.prices));
    }
    for (int from = 0; from < original.updates.size(); from += Limits.OBJECTS_PER_COMMAND) {
      int to = Math.min(from + Limits.OBJECTS_PER_COMMAND, original.updates.size());
      steps.send(shard, new UpdateObjects(number, original.updates.subList(from, to)));
    }
  }
}
