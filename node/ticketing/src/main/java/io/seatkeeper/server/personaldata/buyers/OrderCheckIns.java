package io.seatkeeper.server.personaldata.buyers;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.seatkeeper.server.orders.OrderAccess.AuthorisedOrder;
import io.seatkeeper.server.personaldata.buyers.PersonExportBodies.DoorNote;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.PhoneScans;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The check-in scans of an order's tickets. Not for event loops. */
public final class OrderCheckIns {
  private final EventArchive archive;
  private final ScanStore scans;

  public OrderCheckIns(EventArchive archive, ScanStore scans) {
    this.archive = archive;
    this.scans = scans;
  }

  private record EventVenue(String key, Venue venue, boolean deleted) {
    static EventVenue of(EventView event) {
      return new EventVenue(event.key(), event.venue(), event.deleted());
    }

    String label(int object) {
      return object < venue.objectCount()
          ? SeatLabelRowSplitter.displayedLabel(venue.object(object))
          : "";
    }
  }

  /** Returns an order's scans, oldest first. */
  List<DoorNote> listScans(AuthorisedOrder authorisedOrder) {
    long order = TicketCode.orderNumber(authorisedOrder.order().reference());
    List<DoorNote> notes = new ArrayList<>();
    for (int event : authorisedOrder.order().events()) {
      EventVenue eventVenue = archive.readUnpurged(authorisedOrder.home(), event, EventVenue::of);
      // An event's scans are purged with it.
      if (eventVenue != null) {
        List<PhoneScans> phones =
            eventVenue.deleted
                ? scans.scansOfDeletedEvent(authorisedOrder.workspace(), event)
                : scans.scansOf(authorisedOrder.workspace(), eventVenue.key);
        for (PhoneScans phone : phones) {
          phone.scans().stream()
              .filter(scan -> scan.order() == order)
              .map(scan -> toScanBody(eventVenue, phone, scan))
              .forEach(notes::add);
        }
      }
    }
    // Timestamps of equal length sort as text; each scanner's scans are already in order.
    notes.sort(Comparator.comparing(DoorNote::at));
    return notes;
  }

  private static DoorNote toScanBody(EventVenue eventVenue, PhoneScans phone, Scan scan) {
    return new DoorNote(
        eventVenue.key,
        eventVenue.label(scan.object()),
        phone.entrance(),
        Instant.ofEpochSecond(scan.seconds()).toString(),
        scan.step().name().toLowerCase(Locale.ROOT),
        scan.byHand(),
        scan.clockSuspect());
  }
}
