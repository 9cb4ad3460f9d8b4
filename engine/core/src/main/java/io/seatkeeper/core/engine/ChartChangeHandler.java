package io.seatkeeper.core.engine;

import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chartchange.ChartChangeConflictFinder;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ChartChanged;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartVersion;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Switches an event to another version of its chart. Every index still refers to the same object,
 * so all references by index stay valid.
 */
final class ChartChangeHandler implements Handler<ChangeChart> {
  private static final int MAX_LABELS = 10;

  private final ShardState state;
  private final ChangeLog changes;
  private final SelectionCheck selectionCheck;

  ChartChangeHandler(ShardState state, ChangeLog changes, SelectionCheck selectionCheck) {
    this.state = state;
    this.changes = changes;
    this.selectionCheck = selectionCheck;
  }

  @Override
  public @Nullable Outcome check(ChangeChart command) {
    Rejected rejection = selectionCheck.checkFeature(VersionedFeature.CHART_CHANGES);
    if (rejection == null) {
      rejection = selectionCheck.checkEvent(command.event(), null);
    }
    if (rejection == null && command.chartVersion() < 1) {
      rejection = new Rejected(Rejection.MALFORMED_COMMAND, "chartVersion");
    }
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(command.event());
    if (event.chart().version() == command.chartVersion()) {
      return new ChartChanged(event.number(), command.chartVersion());
    }
    ChartVersion next = targetChart(event, command);
    if (next == null) {
      String name = event.chart().chart() + " in version " + command.chartVersion();
      return new Rejected(Rejection.CHART_UNKNOWN, name);
    }
    return checkCompatible(event, next);
  }

  @Override
  public Outcome apply(ChangeChart command) {
    EventState event = selectionCheck.checkedEvent(command.event());
    state.events().setChart(event, Objects.requireNonNull(targetChart(event, command)));
    changes.addEventChange(
        event, EventFact.CHART_CHANGED, Integer.toString(command.chartVersion()));
    return new ChartChanged(event.number(), command.chartVersion());
  }

  private @Nullable ChartVersion targetChart(EventState event, ChangeChart command) {
    return state
        .catalogue()
        .chart(event.origin().workspace(), event.chart().chart(), command.chartVersion());
  }

  private @Nullable Rejected checkCompatible(EventState event, ChartVersion next) {
    if (!IndexPreservingVenueRevision.preservesIndexes(event.venue(), next.venue())) {
      return new Rejected(Rejection.CHART_NOT_CONTINUED, event.key());
    }
    List<Integer> conflicts = ChartChangeConflictFinder.findConflicts(next.venue(), event.view());
    if (!conflicts.isEmpty()) {
      return new Rejected(Rejection.PLACES_IN_USE, formatLabels(event, conflicts));
    }
    for (ReturnIndex.Offer offer : event.view().returnOffers()) {
      int object = offer.ticket().object();
      Rejected rejection =
          selectionCheck.checkReturnsCovered(
              event,
              object,
              event.venue().object(object).capacity() - next.venue().object(object).capacity());
      if (rejection != null) {
        return rejection;
      }
    }
    String fault = PriceCheck.findError(event.prices(), next.venue());
    if (fault != null) {
      return new Rejected(Rejection.PRICES_NOT_POSSIBLE, fault);
    }
    int addedCount = next.venue().objectCount() - event.objects().size();
    return state.events().objectCount() + addedCount > Limits.EVENT_OBJECTS
        ? new Rejected(Rejection.TOO_MUCH_STATE, "events")
        : null;
  }

  private static String formatLabels(EventState event, List<Integer> objects) {
    String labels =
        objects.stream()
            .limit(MAX_LABELS)
            .map(object -> SelectionCheck.label(event, object))
            .collect(Collectors.joining(", "));
    int others = objects.size() - MAX_LABELS;
    return others > 0 ? labels + " and " + others + " more" : labels;
  }
}
