package io.seatkeeper.server.tickets;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.details.UndecidedEvents;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An event's settings for its waiting list, returns and transfers, and when they apply. */
public final class ResalePolicy {

  public static final DocumentKind<ResaleSettings> KIND =
      new DocumentKind<>(
          "resale/",
          ResaleSettings.class,
          new ResaleSettings(null, null, null, null, null, null),
          new DocumentOwner.EventKey(OnNewDate.COPY, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private static final int OFFER_MINUTES = 240;
  private static final int CLOSES_MINUTES_BEFORE = 120;

  private final DocumentStore<ResaleSettings> store;
  private final EventDetailsStore eventDetails;
  private final UndecidedEvents undecided;
  private final EventCancellationStore cancellations;
  private final TimeSource time;

  public ResalePolicy(
      DocumentStores stores,
      TimeSource time,
      EventDetailsStore eventDetails,
      UndecidedEvents undecided,
      EventCancellationStore cancellations) {
    this.time = time;
    this.eventDetails = eventDetails;
    this.cancellations = cancellations;
    this.store = stores.of(KIND);
    this.undecided = undecided;
  }

  /** The settings as the organiser entered them. */
  @Json
  @ApiDoc("Everything is off by default.")
  public record ResaleSettings(
      @ApiDoc("Whether fans can join a waiting list when their tickets are sold out.")
          @Nullable Boolean waitingList,
      @ApiDoc("Whether offers are paused. Places are still set aside for the list.")
          @Nullable Boolean paused,
      @ApiDoc("Whether buyers can offer tickets for return at face value.")
          @Nullable Boolean returns,
      @ApiDoc("Whether ticket holders can transfer tickets.") @Nullable Boolean transfers,
      @ApiDoc(
              "How long an offer lasts, counting only 08:00 to 22:00 at the venue. Defaults to"
                  + " 240.")
          @FieldLimits(min = 5, max = 10_080)
          @Nullable Integer offerMinutes,
      @ApiDoc(
              "The waiting list and returns close this long before the doors open. Defaults to"
                  + " 120.")
          @FieldLimits(max = 43_200)
          @Nullable Integer closesMinutesBefore) {}

  /**
   * The settings as they apply now.
   *
   * @param closes {@link Instant#MAX} if the event has no date
   */
  public record EffectiveSettings(
      boolean hasWaitingList,
      Mode mode,
      boolean returns,
      boolean transfers,
      Duration offerTime,
      Instant closes,
      boolean cancelled) {}

  public DocumentStore<ResaleSettings> store() {
    return store;
  }

  public EffectiveSettings currentSettings(String workspace, String event) {
    ResaleSettings settings = store.get(workspace, event).record();
    Instant closes = closingTime(workspace, event, settings);
    boolean ended = !time.instant().isBefore(closes);
    boolean takesPlace = cancellations.find(workspace, event) == null;
    boolean list = isOn(settings.waitingList);
    Mode mode = isOn(settings.paused) ? Mode.PAUSED : Mode.OPEN;
    return new EffectiveSettings(
        list,
        list && takesPlace && !ended ? mode : Mode.CLOSED,
        isOn(settings.returns) && takesPlace && !ended,
        isOn(settings.transfers) && takesPlace,
        Duration.ofMinutes(Objects.requireNonNullElse(settings.offerMinutes, OFFER_MINUTES)),
        closes,
        !takesPlace);
  }

  public EffectiveSettings currentSettings(EventMetadata event) {
    return currentSettings(event.workspace(), event.key());
  }

  /** Closing ends offers and returns for good, so it waits for a later date that is pending. */
  private Instant closingTime(String workspace, String event, ResaleSettings settings) {
    return undecided
        .possibleDates(workspace, event, eventDetails.get(workspace, event).record())
        .stream()
        .map(details -> closingTime(ShowTimeParser.of(details), settings))
        .max(Instant::compareTo)
        .orElseThrow();
  }

  private static Instant closingTime(ShowTimeParser show, ResaleSettings settings) {
    Duration before =
        Duration.ofMinutes(
            Objects.requireNonNullElse(settings.closesMinutesBefore, CLOSES_MINUTES_BEFORE));
    return Stream.concat(
            Stream.of(show.doors(), show.starts())
                .filter(Objects::nonNull)
                .map(opens -> opens.minus(before)),
            Stream.ofNullable(show.saleEnds()))
        .min(Instant::compareTo)
        .orElse(Instant.MAX);
  }

  private static boolean isOn(@Nullable Boolean setting) {
    return Boolean.TRUE.equals(setting);
  }
}
