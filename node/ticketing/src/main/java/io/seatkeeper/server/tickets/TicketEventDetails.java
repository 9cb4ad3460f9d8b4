package io.seatkeeper.server.tickets;

import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.seatkeeper.server.events.details.EventDetailsBodies.Place;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.tickets.TicketBodies.TicketShow;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A copy of the event's details that tickets show. */
public record TicketEventDetails(
    String key,
    String name,
    Venue venue,
    SeatLabelRowSplitter rows,
    Prices prices,
    String timeZone) {
  public static TicketEventDetails of(EventView event) {
    Venue venue = event.venue();
    return new TicketEventDetails(
        event.key(),
        event.name(),
        venue,
        new SeatLabelRowSplitter(venue),
        event.prices(),
        ApiTimes.timeZoneOf(event.sale().schedule()));
  }

  /** An object's display names and entrance. */
  public record PlaceLabels(
      String label, String kind, String entrance, String section, String row, String seat) {}

  public PlaceLabels labelsOf(int object) {
    VenueObject venueObject = venue.object(object);
    Section section = venue.sections().get(venueObject.section());
    String sectionName = SeatLabelRowSplitter.displayedLabel(section);
    String row = rows.rowOf(object);
    String seat = stripPrefix(sectionName, SeatLabelRowSplitter.displayedLabel(venueObject));
    return new PlaceLabels(
        venueObject.label(),
        venueObject.kind().name().toLowerCase(Locale.ROOT),
        section.entrance(),
        sectionName,
        row,
        stripPrefix(row, seat));
  }

  private static String stripPrefix(String beginning, String label) {
    boolean begins = !beginning.isEmpty() && label.startsWith(beginning + "-");
    return begins ? label.substring(beginning.length() + 1) : label;
  }

  static @Nullable String accessibilityOf(VenueObject venueObject) {
    return venueObject.accessible() ? "wheelchair" : venueObject.companion() ? "companion" : null;
  }

  String categoryName(int object) {
    return venue.categories().get(venue.object(object).category()).label();
  }

  String ticketTypeName(String type) {
    int place = ticketTypeIndex(type);
    return place == TicketCode.NO_TICKET_TYPE ? type : prices.ticketTypes().get(place).name();
  }

  /** Returns a ticket type's index in the event's list, as barcodes encode it. */
  int ticketTypeIndex(String type) {
    List<String> types = prices.ticketTypes().stream().map(TicketType::key).toList();
    int place = types.indexOf(type);
    return place < 0 || place > TicketCode.NO_TICKET_TYPE ? TicketCode.NO_TICKET_TYPE : place;
  }

  /** The details' time zone overrides the sale's, and their venue name overrides the chart's. */
  TicketShow toTicketShow(Show details) {
    Place place = details.place();
    String zone = orEmpty(details.timeZone());
    return new TicketShow(
        orEmpty(details.subtitle()),
        details.startsAt(),
        ShowTimeParser.of(details).lastsSeveralDays() ? details.endsAt() : null,
        details.doorsAt(),
        zone.isEmpty() ? timeZone : zone,
        place == null ? venue.name() : place.name(),
        place == null ? "" : orEmpty(place.street()),
        place == null ? "" : orEmpty(place.town()),
        details.ageLimit() == null || details.ageLimit() == 0 ? null : details.ageLimit(),
        details.picture());
  }

  private static String orEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }
}
