package io.seatkeeper.server.events.editing;

import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.events.details.EventDetailsBodies.Copies;
import io.seatkeeper.server.events.details.EventDetailsBodies.CopyDate;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.events.details.RunSchedule;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Chooses the keys of additional dates, and finds those that their run already has. */
public record CopyPlanner(EventDirectory events, EventDetailsStore eventDetails, RunSchedule runs) {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT);
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmm", Locale.ROOT);

  /**
   * A date of a request with the key of its event.
   *
   * @param exists whether the event with this key was there before the request
   */
  public record PlannedDate(String key, Instant starts, boolean exists) {}

  /**
   * Returns a plan for each date of a request. A retry gets the same plan.
   *
   * @param isOwn whether an earlier attempt has created an event for the date at a position
   */
  public List<PlannedDate> plan(
      EventMetadata event, Copies request, BiPredicate<EventMetadata, Integer> isOwn) {
    String workspace = event.workspace();
    ZoneId zone = timesOf(workspace, event.key()).zone();
    String base = keyPrefix(event.key(), Boolean.TRUE.equals(request.sameGroup()));
    boolean allowsTwins = Boolean.TRUE.equals(request.allowSameTime());
    Map<String, Map<Instant, List<String>>> datesByRun = new HashMap<>();
    Set<String> keys = new HashSet<>();
    Set<List<Object>> performances = new HashSet<>();
    List<PlannedDate> plan = new ArrayList<>();
    for (CopyDate date : request.dates()) {
      int position = plan.size();
      String field = "/dates/" + position;
      Instant starts =
          Instant.ofEpochMilli(ApiTimes.parseMillis(date.startsAt(), field + "/startsAt"));
      Predicate<String> isEarlier =
          key -> {
            EventMetadata metadata = events.findOrNull(WorkspaceScope.of(workspace), key);
            return metadata != null && !isOwn.test(metadata, position);
          };
      // An event without a start may be a copy that another request is making for this very date.
      Predicate<String> isTaken =
          key ->
              keys.contains(key)
                  || (isEarlier.test(key) && timesOf(workspace, key).starts() != null);
      String key = date.key() != null ? date.key() : freeKey(base, starts.atZone(zone), isTaken);
      String run = RunKeys.of(key);
      if (!keys.add(key) || (!performances.add(List.of(run, starts)) && !allowsTwins)) {
        throw Problems.invalidValue(field, "The date " + key + " is given twice.");
      }
      List<String> twins =
          datesByRun.computeIfAbsent(run, _ -> runs.datesByStart(workspace, key)).get(starts);
      if (twins != null && !allowsTwins && isEarlier.test(twins.getFirst())) {
        keys.remove(key);
        plan.add(new PlannedDate(twins.getFirst(), starts, true));
      } else {
        plan.add(new PlannedDate(key, starts, false));
      }
    }
    return plan;
  }

  private ShowTimeParser timesOf(String workspace, String key) {
    return ShowTimeParser.of(eventDetails.get(workspace, key).record());
  }

  private static String keyPrefix(String key, boolean sameGroup) {
    if (!sameGroup) {
      return key.replaceFirst("-" + RunKeys.DATE + "$", "") + "-";
    }
    String group = EventDirectory.groupOf(key);
    String run = RunKeys.of(key);
    return run.length() > group.length() ? run + "-" : group + ".";
  }

  /** A day's second key has the time too. That may belong to a date that was moved since. */
  private static String freeKey(String base, ZonedDateTime starts, Predicate<String> isTaken) {
    String key = base + DAY.format(starts);
    if (isTaken.test(key)) {
      key = base + MINUTE.format(starts);
    }
    while (isTaken.test(key)) {
      key += "-" + DAY.format(starts);
    }
    return key;
  }
}
