package io.seatkeeper.simulation.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Model rules for events and the properties of their objects. */
final class EventRules {
  private static final String KEY = "[a-z0-9][a-z0-9_-]{0,63}(\\.[a-z0-9][a-z0-9_-]{0,63})?";
  private static final String CHANNEL = "[A-Za-z0-9_-]{0,64}";
  private static final int EXTRA_DATA_BYTES = 1024;
  private static final int TEXT_LENGTH = 256;
  private static final long MAX_HOLD_MILLIS = 30L * 24 * 60 * 60 * 1000;

  private final NaiveShard shard;

  EventRules(NaiveShard shard) {
    this.shard = shard;
  }

  Outcome create(CreateEvent command) {
    ModelRejection.throwIf(!command.key().matches(KEY), Rejection.MALFORMED_COMMAND, "key");
    checkName(command.name());
    checkSettings(command.settings());
    if (command.draft()) {
      shard.checkFeatureVersion(3);
    }
    ModelRejection.throwIf(command.chartVersion() < 0, Rejection.MALFORMED_COMMAND, "chartVersion");
    ModelRejection.throwIf(
        !shard.workspaces.containsKey(command.workspace()),
        Rejection.WORKSPACE_UNKNOWN,
        command.workspace());
    shard.archiveRules.checkGroup(command.key().replaceFirst("\\..*", ""));
    ModelRejection.throwIf(
        shard.eventByKey(command.key()) != null, Rejection.EVENT_EXISTS, command.key());
    ChartView chart =
        shard.catalogue.chart(command.workspace(), command.chart(), command.chartVersion());
    if (chart == null) {
      throw ModelRejection.of(Rejection.CHART_UNKNOWN, command.chart());
    }

    ModelRejection.throwIf(
        shard.eventsEver > shard.lastEvent - shard.firstEvent, Rejection.TOO_MUCH_STATE, "events");

    shard.beginChange();
    int number = shard.firstEvent + shard.eventsEver;
    shard.eventsEver++;
    NaiveEvent event =
        new NaiveEvent(
            shard,
            number,
            command.workspace(),
            command.key(),
            command.name(),
            command.chart(),
            chart.version(),
            chart.venue(),
            command.settings(),
            shard.wallMillis);
    if (command.draft()) {
      event.sale = EventSale.DRAFT;
    }
    shard.events.put(event.number, event);
    shard.recordChange(event.eventChanged(Change.EventFact.CREATED));
    return new Outcome.EventCreated(event.number, event.key);
  }

  Outcome update(UpdateEvent command) {
    if (command.name() != null) {
      checkName(command.name());
    }
    checkSettings(mergeSettings(EventSettings.DEFAULT, command.settings()));
    NaiveEvent event = event(command.event());
    String name = command.name() == null ? event.name : command.name();
    EventSettings settings = mergeSettings(event.settings, command.settings());
    if (name.equals(event.name) && settings.equals(event.settings)) {
      return new Outcome.EventUpdated(event.number);
    }

    shard.beginChange();
    event.name = name;
    event.settings = settings;
    shard.recordChange(event.eventChanged(Change.EventFact.UPDATED));
    return new Outcome.EventUpdated(event.number);
  }

  Outcome updateObjects(UpdateObjects command) {
    ModelRejection.throwIf(command.updates().isEmpty(), Rejection.NOTHING_SELECTED, "");
    ModelRejection.throwIf(command.updates().size() > 100, Rejection.TOO_MANY_OBJECTS, 100);
    NaiveEvent event = event(command.event());
    Set<Integer> seenObjects = new LinkedHashSet<>();
    for (ObjectUpdate update : command.updates()) {
      ModelRejection.throwIf(
          !event.hasObject(update.object()), Rejection.OBJECT_UNKNOWN, update.object());
      NaiveObject object = event.objects.get(update.object());
      ModelRejection.throwIf(
          !seenObjects.add(object.index), Rejection.OBJECT_REPEATED, object.definition.label());
      checkUpdate(object, update);
    }
    List<ObjectUpdate> neededUpdates = new ArrayList<>(command.updates());
    neededUpdates.removeIf(update -> !wouldChange(event.objects.get(update.object()), update));
    if (!neededUpdates.isEmpty()) {
      shard.beginChange();
    }
    for (ObjectUpdate update : neededUpdates) {
      NaiveObject object = event.objects.get(update.object());
      applyUpdate(object, update);
      int quantity = object.isArea() ? 0 : 1;
      shard.recordChange(
          event.objectChanged(
              object, Change.Reason.UPDATED, object.status, quantity, object.token, object.order));
    }
    return new Outcome.ObjectsUpdated(event.number, neededUpdates.size());
  }

  private static void checkUpdate(NaiveObject object, ObjectUpdate update) {
    String label = object.definition.label();
    ModelRejection.throwIf(
        update.channel() != null && (object.isArea() || !update.channel().matches(CHANNEL)),
        Rejection.UPDATE_NOT_POSSIBLE,
        label);
    ModelRejection.throwIf(
        update.blockReason() != null && update.blockReason().length() > TEXT_LENGTH,
        Rejection.UPDATE_NOT_POSSIBLE,
        label);
    List<ChannelCapacity> capacities = update.channelCapacities();
    if (capacities != null) {
      ModelRejection.throwIf(!object.isArea(), Rejection.UPDATE_NOT_POSSIBLE, label);
      Set<String> channels = new LinkedHashSet<>();
      long sum = 0;
      for (ChannelCapacity capacity : capacities) {
        boolean possible =
            !capacity.channel().isEmpty()
                && capacity.channel().matches(CHANNEL)
                && capacity.capacity() >= 0
                && channels.add(capacity.channel());
        ModelRejection.throwIf(!possible, Rejection.UPDATE_NOT_POSSIBLE, label);
        sum += capacity.capacity();
      }
      ModelRejection.throwIf(
          sum > object.definition.capacity(), Rejection.UPDATE_NOT_POSSIBLE, label);
      checkNothingTakenIsLost(object, capacities);
    }
    String extraData = update.extraData();
    ModelRejection.throwIf(
        extraData != null && extraData.getBytes(UTF_8).length > EXTRA_DATA_BYTES,
        Rejection.EXTRA_DATA_TOO_LONG,
        label);
  }

  private static void checkNothingTakenIsLost(
      NaiveObject object, List<ChannelCapacity> capacities) {
    int rest = object.definition.capacity();
    int takenInChannels = 0;
    for (ChannelCapacity capacity : capacities) {
      int count = object.takenInChannel(capacity.channel());
      ModelRejection.throwIf(
          count > capacity.capacity(), Rejection.CHANNEL_CAPACITY_TAKEN, object.definition.label());
      rest -= capacity.capacity();
      takenInChannels += count;
    }
    int takenElsewhere = object.areaHeld() + object.areaBooked() - takenInChannels;
    boolean inRemovedChannel = takenElsewhere > object.takenInChannel("");
    ModelRejection.throwIf(
        inRemovedChannel || takenElsewhere > rest,
        Rejection.CHANNEL_CAPACITY_TAKEN,
        object.definition.label());
    object.event.shard.ticketRules.checkLeavesReturns(
        object, object.allotments().getFirst().capacity() - rest);
  }

  private static boolean wouldChange(NaiveObject object, ObjectUpdate update) {
    return (update.forSale() != null && update.forSale() != object.forSale)
        || (update.blockReason() != null && !update.blockReason().equals(object.blockReason))
        || (update.channel() != null && !update.channel().equals(object.channel))
        || (update.channelCapacities() != null
            && !update.channelCapacities().equals(object.channelAllotments))
        || (update.extraData() != null && !update.extraData().equals(object.extraData));
  }

  private static void applyUpdate(NaiveObject object, ObjectUpdate update) {
    if (update.forSale() != null) {
      object.forSale = update.forSale();
    }
    if (update.blockReason() != null) {
      object.blockReason = update.blockReason();
    }
    if (update.channel() != null) {
      object.channel = update.channel();
    }
    if (update.channelCapacities() != null) {
      object.channelAllotments = update.channelCapacities();
    }
    if (update.extraData() != null) {
      object.extraData = update.extraData();
    }
  }

  private NaiveEvent event(int number) {
    return shard.requireUndeletedEvent(number);
  }

  private static EventSettings mergeSettings(EventSettings before, SettingsChange change) {
    int purchaseLimit = before.purchaseLimit();
    if (change.purchaseLimit() != null) {
      purchaseLimit = change.purchaseLimit();
    }
    int objectsPerToken = before.objectsPerToken();
    if (change.objectsPerToken() != null) {
      objectsPerToken = change.objectsPerToken();
    }
    long maxHoldMillis = before.maxHoldMillis();
    if (change.maxHoldMillis() != null) {
      maxHoldMillis = change.maxHoldMillis();
    }
    int maxExtensions = before.maxExtensions();
    if (change.maxExtensions() != null) {
      maxExtensions = change.maxExtensions();
    }
    long maxExtendedMillis = before.maxExtendedMillis();
    if (change.maxExtendedMillis() != null) {
      maxExtendedMillis = change.maxExtendedMillis();
    }
    boolean refusesLoneSeats = before.refusesLoneSeats();
    if (change.refusesLoneSeats() != null) {
      refusesLoneSeats = change.refusesLoneSeats();
    }
    return new EventSettings(
        purchaseLimit,
        objectsPerToken,
        maxHoldMillis,
        maxExtensions,
        maxExtendedMillis,
        refusesLoneSeats);
  }

  private static void checkName(String name) {
    ModelRejection.throwIf(name.length() > TEXT_LENGTH, Rejection.MALFORMED_COMMAND, "name");
  }

  private static void checkSettings(EventSettings settings) {
    boolean possible =
        settings.purchaseLimit() >= 0
            && settings.objectsPerToken() >= 1
            && settings.objectsPerToken() <= 1000
            && settings.maxHoldMillis() >= 1000
            && settings.maxHoldMillis() <= MAX_HOLD_MILLIS
            && settings.maxExtensions() >= 0
            && settings.maxExtensions() <= 100
            && settings.maxExtendedMillis() >= 0
            && settings.maxExtendedMillis() <= MAX_HOLD_MILLIS;
    ModelRejection.throwIf(!possible, Rejection.MALFORMED_COMMAND, "settings");
  }
}
