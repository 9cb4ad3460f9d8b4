package io.seatkeeper.server.tickets.checkin;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.scannercodes.ScannerCode;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.placement.EventHomes;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.CheckInBodies.DoorEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes a scanner code's events, which may be in several cells. */
public final class ScannerEvents {
  private final EventHomes homes;
  private final EventDirectory events;
  private final EventDetailsStore eventDetails;
  private final CellCall<Query, Description> describe;

  /**
   * @param mode of the caller's API key; null for a scanner
   */
  @Json
  record Query(String workspace, @Nullable Mode mode, String event) {}

  @Json
  record Description(String name, @Nullable String startsAt, @Nullable Long checkInEndMillis) {}

  public ScannerEvents(
      Cells cells, EventHomes homes, EventDirectory events, EventDetailsStore eventDetails) {
    this.homes = homes;
    this.events = events;
    this.eventDetails = eventDetails;
    this.describe =
        cells.define("scanner-event", Query.class, Description.class, this::describeHere);
  }

  /** The ends of check-in of the events that have a date. Rejects an unknown event. */
  List<Instant> checkInEnds(Credential credential, List<String> keys) throws InterruptedException {
    List<Instant> ends = new ArrayList<>();
    for (String key : keys) {
      Long end =
          describeAtHome(new Query(credential.workspace(), credential.mode(), key))
              .checkInEndMillis;
      if (end != null) {
        ends.add(Instant.ofEpochMilli(end));
      }
    }
    return ends;
  }

  List<DoorEvent> list(ScannerCode scannerCode) throws InterruptedException {
    List<DoorEvent> doorEvents = new ArrayList<>();
    for (String key : scannerCode.events()) {
      Description description = describeAtHome(new Query(scannerCode.workspace(), null, key));
      doorEvents.add(
          new DoorEvent(key, description.name, TicketCode.eventNumber(key), description.startsAt));
    }
    return doorEvents;
  }

  private Description describeAtHome(Query query) throws InterruptedException {
    return describe.on(homes.homeOf(query.event), query);
  }

  private Description describeHere(Query query) {
    Mode mode = query.mode;
    EventMetadata event =
        events.find(
            mode == null
                ? WorkspaceScope.of(query.workspace)
                : new WorkspaceScope.OfKey(query.workspace, mode),
            query.event);
    var details = eventDetails.get(event.workspace(), event.key()).record();
    Instant end = ScannerCodeExpiry.checkInEnd(ShowTimeParser.of(details));
    return new Description(
        event.readOr("", (_, view) -> view.name()),
        details.startsAt(),
        end == null ? null : end.toEpochMilli());
  }
}
