package io.seatkeeper.server.events.overview;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.tickets.TicketQrCode;

/** The address of an event's page, for sharing. */
@Json
@ResponseSchema
public record EventLink(
    @ApiDoc("The event page, at the address that buyers use.") String url,
    @ApiDoc("The URL as a QR code: its dark modules as an SVG path.") String picture,
    @ApiDoc("The QR code's modules per side.") int size) {

  static EventLink of(String url) {
    TicketQrCode code = TicketQrCode.of(url);
    return new EventLink(url, code.svgPath(), code.size());
  }
}
