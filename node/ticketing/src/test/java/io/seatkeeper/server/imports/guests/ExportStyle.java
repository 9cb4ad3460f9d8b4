package io.seatkeeper.server.imports.guests;

/**
 * Ten layouts of guest lists. Fields in braces are filled from a ticket. {@code status} is one of
 * the style's two words.
 */
enum ExportStyle {
  EVENTBRITE_CLASSIC(
      ",",
      "Order #,Order Date,First Name,Last Name,Email,Quantity,Ticket Type,Attendee"
          + " Status,Location 1,Location 2,Location 3",
      "{order},2026-11-0{n},{first},{last},{mail},{count},Adult,{status},{section},{row},{seat}",
      "Attending",
      "Not Attending"),
  EVENTBRITE(
      ",",
      "Order ID,Attendee first name,Attendee last name,Attendee email,Event name,Event start"
          + " date,Ticket quantity,Seating location 1,Seating location 2,Seating location 3,Order"
          + " status",
      "{order},{first},{last},{mail},Gala,2027-03-01,{count},{section},{row},{seat},{status}",
      "Completed",
      "Refunded"),
  PRETIX(
      ",",
      "Event slug,Order code,Position ID,Status,Email,Order date,Product,Attendee name,Seat"
          + " zone,Seat row,Seat number",
      "gala,{order},1,{status},{mail},2026-11-0{n},Adult,{first} {last},{section},{row},{seat}",
      "p",
      "c"),
  LUMA(
      ",",
      "api_id,name,first_name,last_name,email,created_at,approval_status,checked_in_at,Section",
      "gst-{order},{first}"
          + " {last},{first},{last},{mail},2026-11-0{n}T10:00:00Z,{status},,{section}",
      "approved",
      "declined"),
  TITO(
      ",",
      "Number,Ticket Created Date,Ticket,Ticket Full Name,Ticket Email,Event,Void Status,Ticket"
          + " Reference,Order Reference,Order Name,Seat",
      "{n},2026-11-0{n},Adult,{first} {last},{mail},Gala,{status},{order}-1,{order},Travel"
          + " desk,{label}",
      "",
      "voided"),
  GERMAN(
      ";",
      "Bestellnummer,Vorname,Nachname,E-Mail,Bereich,Reihe,Platz,Anzahl,Storniert",
      "{order},{first},{last},{mail},{section},{row},{seat},{count},{status}",
      "nein",
      "ja"),
  FRENCH(
      ";",
      "Commande,Prénom,Nom,Courriel,Section,Rang,Place,Quantité,Statut",
      "{order},{first},{last},{mail},{section},{row},{seat},{count},{status}",
      "Payé",
      "Remboursé"),
  SPANISH(
      "\t",
      "Pedido,Nombre,Apellidos,Correo,Sector,Fila,Asiento,Cantidad,Estado",
      "{order},{first},{last},{mail},{section},{row},{seat},{count},{status}",
      "Pagado",
      "Cancelado"),
  FORM(
      ",",
      "Timestamp,Full name,Email address,Section,# of Seats,RSVP",
      "11/0{n}/2026 10:00:00,{first} {last},{mail},{section},{count},{status}",
      "Yes",
      "No"),
  BOX_OFFICE(
      ",",
      "Booking ref,Customer,Seat,Qty,Payment status",
      "{order},{first} {last},{label},{count},{status}",
      "Paid",
      "Refunded");

  final String separator;
  final String headers;
  final String row;
  final String valid;
  final String cancelled;

  ExportStyle(String separator, String headers, String row, String valid, String cancelled) {
    this.separator = separator;
    this.headers = headers;
    this.row = row;
    this.valid = valid;
    this.cancelled = cancelled;
  }
}
