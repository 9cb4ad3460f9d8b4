package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.outcome.Outcome.EventUpdated;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartVersion;
import io.seatkeeper.core.state.EventOrigin;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates and describes whole events. */
final class EventCreationHandler {

  private final ShardState state;
  private final ChangeLog changes;
  private final SelectionCheck selectionCheck;

  EventCreationHandler(ShardState state, ChangeLog changes, SelectionCheck selectionCheck) {
    this.state = state;
    this.changes = changes;
    this.selectionCheck = selectionCheck;
  }

  /** Puts an event on sale. */
  final class Create implements Handler<CreateEvent> {
    @Override
    public @Nullable Outcome check(CreateEvent command) {
      if (!Limits.EVENT_KEY.matcher(command.key()).matches()) {
        return new Rejected(Rejection.MALFORMED_COMMAND, "key");
      }
      Rejected rejection = checkNameAndSettings(command.name(), command.settings());
      if (rejection != null) {
        return rejection;
      }
      if (command.draft()) {
        rejection = selectionCheck.checkFeature(VersionedFeature.SELLING);
        if (rejection != null) {
          return rejection;
        }
      }
      if (command.chartVersion() < 0) {
        return new Rejected(Rejection.MALFORMED_COMMAND, "chartVersion");
      }
      if (state.catalogue().workspace(command.workspace()) == null) {
        return new Rejected(Rejection.WORKSPACE_UNKNOWN, command.workspace());
      }
      rejection = selectionCheck.checkActive(EventOrigin.groupOf(command.key()));
      if (rejection != null) {
        return rejection;
      }
      if (state.events().findByKey(command.key()) != null) {
        return new Rejected(Rejection.EVENT_EXISTS, command.key());
      }
      ChartVersion chart = findChart(command);
      if (chart == null) {
        return new Rejected(Rejection.CHART_UNKNOWN, command.chart());
      }
      boolean full =
          !state.hasFreeEventNumber()
              || state.events().size() >= Limits.EVENTS
              || state.events().objectCount() + chart.venue().objectCount() > Limits.EVENT_OBJECTS;
      return full ? new Rejected(Rejection.TOO_MUCH_STATE, "events") : null;
    }

    @Override
    public Outcome apply(CreateEvent command) {
      EventState event =
          state.createEvent(
              new EventOrigin(command.workspace(), command.key(), state.wallMillis()),
              Objects.requireNonNull(findChart(command)),
              command.name(),
              command.settings());
      if (command.draft()) {
        event.setSale(EventSale.DRAFT);
      }
      changes.addEventChange(event, EventFact.CREATED, event.key());
      return new EventCreated(event.number(), event.key());
    }

    private @Nullable ChartVersion findChart(CreateEvent command) {
      return state.catalogue().chart(command.workspace(), command.chart(), command.chartVersion());
    }
  }

  /** Changes an event's name and rules. */
  final class Update implements Handler<UpdateEvent> {
    @Override
    public @Nullable Outcome check(UpdateEvent command) {
      EventSettings settings = command.settings().appliedTo(EventSettings.DEFAULT);
      Rejected rejection = checkNameAndSettings(command.name(), settings);
      if (rejection == null) {
        rejection = selectionCheck.checkEvent(command.event(), null);
      }
      if (rejection != null) {
        return rejection;
      }
      EventState event = event(command.event());
      return updatedName(command, event).equals(event.name())
              && updatedSettings(command, event).equals(event.settings())
          ? new EventUpdated(command.event())
          : null;
    }

    @Override
    public Outcome apply(UpdateEvent command) {
      EventState event = event(command.event());
      state
          .events()
          .updateDetails(event, updatedName(command, event), updatedSettings(command, event));
      changes.addEventChange(event, EventFact.UPDATED, event.key());
      return new EventUpdated(command.event());
    }

    private static String updatedName(UpdateEvent command, EventState event) {
      return Objects.requireNonNullElse(command.name(), event.name());
    }

    private static EventSettings updatedSettings(UpdateEvent command, EventState event) {
      return command.settings().appliedTo(event.settings());
    }
  }

  private EventState event(int number) {
    return Objects.requireNonNull(state.event(number));
  }

  private static @Nullable Rejected checkNameAndSettings(
      @Nullable String name, EventSettings settings) {
    if (name != null && name.length() > Limits.EVENT_NAME_CHARACTERS) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "name");
    }
    boolean possible =
        settings.purchaseLimit() >= 0
            && settings.objectsPerToken() >= 1
            && settings.objectsPerToken() <= Limits.OBJECTS_PER_TOKEN
            && settings.maxHoldMillis() >= Limits.MIN_HOLD_MILLIS
            && settings.maxHoldMillis() <= Limits.MAX_HOLD_MILLIS
            && settings.maxExtensions() >= 0
            && settings.maxExtensions() <= Limits.EXTENSIONS
            && settings.maxExtendedMillis() >= 0
            && settings.maxExtendedMillis() <= Limits.MAX_HOLD_MILLIS;
    return possible ? null : new Rejected(Rejection.MALFORMED_COMMAND, "settings");
  }
}
