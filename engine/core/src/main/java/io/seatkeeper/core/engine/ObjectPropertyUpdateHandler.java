package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsUpdated;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.AreaState;
import io.seatkeeper.core.state.EventState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Updates the object properties that an organiser controls: for sale, blocked, channel, extra data.
 */
final class ObjectPropertyUpdateHandler implements Handler<UpdateObjects> {
  private static final Pattern CHANNEL = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  private final SelectionCheck selectionCheck;
  private final ChangeLog changes;

  ObjectPropertyUpdateHandler(SelectionCheck selectionCheck, ChangeLog changes) {
    this.selectionCheck = selectionCheck;
    this.changes = changes;
  }

  @Override
  public @Nullable Outcome check(UpdateObjects command) {
    List<ObjectUpdate> updates = command.updates();
    if (updates.isEmpty()) {
      return new Rejected(Rejection.NOTHING_SELECTED, "");
    }
    if (updates.size() > Limits.OBJECTS_PER_COMMAND) {
      return new Rejected(Rejection.TOO_MANY_OBJECTS, Integer.toString(Limits.OBJECTS_PER_COMMAND));
    }
    Rejected rejection = selectionCheck.checkEvent(command.event(), null);
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(command.event());
    boolean changing = false;
    for (int i = 0; i < updates.size(); i++) {
      rejection = checkUpdate(event, updates, i);
      if (rejection != null) {
        return rejection;
      }
      changing |= changesObject(event, updates.get(i));
    }
    if (countNewChannels(event, updates) > EventState.CHANNELS - event.channels().size()) {
      return new Rejected(Rejection.EVENT_NAMES_USED_UP, "channels");
    }
    return changing ? null : new ObjectsUpdated(command.event(), 0);
  }

  @Override
  public Outcome apply(UpdateObjects command) {
    EventState event = selectionCheck.checkedEvent(command.event());
    int changeCount = 0;
    for (ObjectUpdate update : command.updates()) {
      if (changesObject(event, update)) {
        applyUpdate(event, update);
        int object = update.object();
        int status = event.objects().status(object);
        int quantity = event.objects().isArea(object) ? 0 : 1;
        changes.addObjectChange(
            event,
            object,
            Reason.UPDATED,
            status,
            quantity,
            event.tokenOf(object),
            event.orderOf(object));
        changeCount++;
      }
    }
    return new ObjectsUpdated(command.event(), changeCount);
  }

  private @Nullable Rejected checkUpdate(EventState event, List<ObjectUpdate> updates, int at) {
    ObjectUpdate update = updates.get(at);
    int object = update.object();
    if (!SelectionCheck.isKnownObject(event, object)) {
      return new Rejected(Rejection.OBJECT_UNKNOWN, Integer.toString(object));
    }
    String label = SelectionCheck.label(event, object);
    for (int i = 0; i < at; i++) {
      if (updates.get(i).object() == object) {
        return new Rejected(Rejection.OBJECT_REPEATED, label);
      }
    }
    if (!isValid(event, update)) {
      return new Rejected(Rejection.UPDATE_NOT_POSSIBLE, label);
    }
    if (update.channelCapacities() != null && !coversTakenPlaces(event, update)) {
      return new Rejected(Rejection.CHANNEL_CAPACITY_TAKEN, label);
    }
    List<ChannelCapacity> capacities = update.channelCapacities();
    Rejected rejection =
        capacities == null
            ? null
            : selectionCheck.checkReturnsCovered(
                event,
                object,
                event.area(object).capacityAt(0) - capacityOf("", capacities, event, object));
    if (rejection != null) {
      return rejection;
    }
    String extraData = update.extraData();
    return extraData != null
            && extraData.getBytes(StandardCharsets.UTF_8).length > Limits.EXTRA_DATA_BYTES
        ? new Rejected(Rejection.EXTRA_DATA_TOO_LONG, label)
        : null;
  }

  private static boolean isValid(EventState event, ObjectUpdate update) {
    boolean area = event.objects().isArea(update.object());
    String channel = update.channel();
    List<ChannelCapacity> capacities = update.channelCapacities();
    String reason = update.blockReason();
    if ((area && channel != null) || (!area && capacities != null)) {
      return false;
    }
    if (channel != null && !channel.isEmpty() && !CHANNEL.matcher(channel).matches()) {
      return false;
    }
    if (reason != null && reason.length() > Limits.BLOCK_REASON_CHARACTERS) {
      return false;
    }
    return capacities == null
        || fitWithinCapacity(capacities, event.venue().object(update.object()).capacity());
  }

  private static boolean fitWithinCapacity(List<ChannelCapacity> capacities, int capacity) {
    if (capacities.size() > EventState.CHANNELS) {
      return false;
    }
    List<String> seenChannels = new ArrayList<>();
    long sum = 0;
    for (ChannelCapacity part : capacities) {
      if (part.capacity() < 0
          || !CHANNEL.matcher(part.channel()).matches()
          || seenChannels.contains(part.channel())) {
        return false;
      }
      seenChannels.add(part.channel());
      sum += part.capacity();
    }
    return sum <= capacity;
  }

  /** Whether each new allotment covers its existing holds and bookings. */
  private static boolean coversTakenPlaces(EventState event, ObjectUpdate update) {
    AreaState area = event.area(update.object());
    List<ChannelCapacity> capacities = Objects.requireNonNull(update.channelCapacities());
    for (int place = 0; place < area.allotmentCount(); place++) {
      String channel = event.channels().name(area.channelAt(place));
      if (capacityOf(channel, capacities, event, update.object()) < area.takenQuantity(place)) {
        return false;
      }
    }
    return true;
  }

  private static int capacityOf(
      String channel, List<ChannelCapacity> capacities, EventState event, int object) {
    int generalCapacity = event.venue().object(object).capacity();
    for (ChannelCapacity part : capacities) {
      if (part.channel().equals(channel)) {
        return part.capacity();
      }
      generalCapacity -= part.capacity();
    }
    return channel.isEmpty() ? generalCapacity : 0;
  }

  private static boolean changesObject(EventState event, ObjectUpdate update) {
    int object = update.object();
    Boolean forSale = update.forSale();
    return (forSale != null && forSale != event.objects().isForSale(object))
        || isChanged(update.blockReason(), event.blockReason(object))
        || isChanged(update.channel(), event.channels().name(event.objects().channel(object)))
        || isChanged(update.extraData(), event.extraData(object))
        || changesAllotments(event, update);
  }

  private static boolean isChanged(@Nullable String newValue, String now) {
    return newValue != null && !newValue.equals(now);
  }

  private static boolean changesAllotments(EventState event, ObjectUpdate update) {
    List<ChannelCapacity> capacities = update.channelCapacities();
    if (capacities == null) {
      return false;
    }
    AreaState area = event.area(update.object());
    boolean other = area.allotmentCount() != capacities.size() + 1;
    for (int i = 0; !other && i < capacities.size(); i++) {
      ChannelCapacity part = capacities.get(i);
      other =
          !event.channels().name(area.channelAt(i + 1)).equals(part.channel())
              || area.capacityAt(i + 1) != part.capacity();
    }
    return other;
  }

  private static int countNewChannels(EventState event, List<ObjectUpdate> updates) {
    List<String> newChannels = new ArrayList<>();
    for (ObjectUpdate update : updates) {
      String channel = update.channel();
      if (channel != null) {
        addIfNew(newChannels, channel, event);
      }
      List<ChannelCapacity> capacities = update.channelCapacities();
      if (capacities != null) {
        capacities.forEach(part -> addIfNew(newChannels, part.channel(), event));
      }
    }
    return newChannels.size();
  }

  private static void addIfNew(List<String> newChannels, String channel, EventState event) {
    if (event.channels().numberOf(channel) < 0 && !newChannels.contains(channel)) {
      newChannels.add(channel);
    }
  }

  private static void applyUpdate(EventState event, ObjectUpdate update) {
    int object = update.object();
    if (update.forSale() != null) {
      event.setForSale(object, update.forSale());
    }
    if (update.blockReason() != null) {
      event.setBlockReason(object, update.blockReason());
    }
    if (update.channel() != null) {
      event.setChannel(object, update.channel());
    }
    if (update.extraData() != null) {
      event.setExtraData(object, update.extraData());
    }
    List<ChannelCapacity> capacities = update.channelCapacities();
    if (capacities != null) {
      int[] channels = new int[capacities.size() + 1];
      int[] sizes = new int[capacities.size() + 1];
      sizes[0] = event.venue().object(object).capacity();
      for (int i = 0; i < capacities.size(); i++) {
        channels[i + 1] = event.channels().intern(capacities.get(i).channel());
        sizes[i + 1] = capacities.get(i).capacity();
        sizes[0] -= sizes[i + 1];
      }
      event.setAllotments(object, channels, sizes);
    }
  }
}
