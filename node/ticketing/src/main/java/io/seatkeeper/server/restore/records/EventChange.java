package io.seatkeeper.server.restore.records;

import io.seatkeeper.server.events.details.EventDetailsBodies.Place;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A change of an event that its buyers may rely on, so that a restore must not undo it unasked. */
public enum EventChange {
  DATE,
  VENUE,
  CAPACITY,
  CANCELLATION,
  DELETION;

  /** The name in the API and in stored documents. */
  public String apiName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether two versions of an event's details differ by this change. */
  public boolean separates(Show first, Show other) {
    return !describe(first).equals(describe(other));
  }

  /** The part of an event's details that this change concerns; empty for none. */
  public String describe(Show show) {
    Place place = show.place();
    Stream<String> facts =
        switch (this) {
          case DATE ->
              Stream.of(
                  describeTime("starts", show.startsAt()),
                  describeTime("doors", show.doorsAt()),
                  describeTime("ends", show.endsAt()));
          case VENUE ->
              place == null
                  ? Stream.empty()
                  : Stream.of(
                      place.name(),
                      Objects.requireNonNullElse(place.street(), ""),
                      Objects.requireNonNullElse(place.town(), ""));
          case CAPACITY, CANCELLATION, DELETION -> Stream.empty();
        };
    return facts.filter(fact -> !fact.isEmpty()).collect(Collectors.joining(", "));
  }

  /** The same instant may have been stored with another offset. */
  private static String describeTime(String label, @Nullable String time) {
    return Optional.ofNullable(time).map(text -> label + " " + Instant.parse(text)).orElse("");
  }

  /** Returns the current details with this change's part of the later ones. */
  public Show applyTo(Show current, Show laterShow) {
    Show times = this == DATE ? laterShow : current;
    return new Show(
        current.subtitle(),
        times.startsAt(),
        times.endsAt(),
        times.doorsAt(),
        times.timeZone(),
        (this == VENUE ? laterShow : current).place(),
        current.text(),
        current.organiser(),
        current.website(),
        current.ageLimit(),
        current.access(),
        current.picture(),
        current.listed(),
        times.saleEndsAt(),
        null);
  }
}
