package io.seatkeeper.server.api.imports;

import io.seatkeeper.server.cells.ColumnHeaderNormalizer;
import io.seatkeeper.server.cells.SeatListColumnMapping;
import java.util.regex.Pattern;

/** The kinds of columns in a list of codes or people, with their usual headers. */
enum ImportColumnKind {
  CODE(
      "code codes promocode discountcode accesscode membercode voucher vouchercode coupon"
          + " couponcode gutschein gutscheincode rabattcode aktionscode codepromo codigo codice"),
  /** The code where no other column has one. */
  MEMBER(
      "membernumber memberno membernr membernum memberid membership membershipid membershipnumber"
          + " card cardid mitgliedsnummer mitgliedsnr mitgliednr mitgliedernummer mitglieds"
          + " kundennummer kundennr ausweis karte kartennummer customerid customernumber adherent"
          + " carte socio tessera number no nr nummer numero id"),
  USES(
      "uses use maxuses timesusable usagelimit maxusages maximumuses maxorders limit nutzungen"
          + " verwendungen einlosungen utilisations usos utilizzi usi"),
  FROM(
      "from validfrom start startdate begins startsat since gultigab gultigvon ab von beginn debut"
          + " valabledes valableapartir desde validodesde dal validodal"),
  UNTIL(
      "until validuntil validto validthru validthrough to end enddate ends expires expiry"
          + " expirydate expiration expirationdate expiresat expireson bis gultigbis ablauf"
          + " ablaufdatum ende fin valablejusquau jusquau hasta validohasta caducidad scadenza"
          + " finoal validofinoal"),
  FIRST_NAME("first firstname given givenname forename vorname prenom"),
  LAST_NAME(
      "last lastname surname family familyname nachname familienname famille apellido apellidos"
          + " cognome"),
  NAME(
      "name nom nombre nome full fullname complet completo guest buyer customer attendee holder"
          + " member purchaser patron gast kaufer kunde mitglied inhaber invite acheteur client"
          + " invitado comprador cliente ospite acquirente"),
  MAIL(
      "mail email emailaddress mailaddress emailadresse mailadresse buyeremail customeremail"
          + " guestemail attendeeemail courriel adressemail adresseemail correo correoelectronico"
          + " postaelettronica indirizzoemail"),
  SECTION("seatzone"),
  ROW("table tisch mesa tavolo rang"),
  SEAT("label places platze sitze sitzplatze sieges"),
  COUNT(
      "quantity qty count tickets maxtickets persons people guests anzahl karten personen menge"
          + " quantite billets cantidad entradas quantita biglietti"),
  ORDER(
      "order orderid ordercode orderref orderreference booking bookingid bookingref"
          + " bookingreference reference ref bestellung bestellnummer bestellnr auftrag"
          + " auftragsnummer buchung buchungsnummer commande pedido ordine"),
  TYPE(
      "type tickettype pricetype tariff tarif ticketart kartenart typebillet tipo tipoentrada"
          + " tipobiglietto tariffa"),
  LANGUAGE("language locale sprache langue idioma lingua"),
  STATUS("status orderstatus paymentstatus statut etat estado stato"),
  SHOW(
      "event show performance veranstaltung vorstellung spectacle evenement representation evento"
          + " funcion spettacolo"),
  SHOW_DATE(
      "eventdate showdate performancedate subevent termin veranstaltungsdatum vorstellungsdatum");

  private static final Pattern NUMBERED =
      Pattern.compile("(nr|numero|no(?!m)).*|.+(no|nr|num|number|nummer)");

  private final String words;

  ImportColumnKind(String words) {
    this.words = " " + words + " ";
  }

  /** Whether a header says this. */
  boolean isCalled(String header) {
    SeatListColumnMapping.Column ofSeats =
        switch (this) {
          case SECTION -> SeatListColumnMapping.Column.SECTION;
          case ROW -> SeatListColumnMapping.Column.ROW;
          case SEAT -> SeatListColumnMapping.Column.SEAT;
          case COUNT -> SeatListColumnMapping.Column.COUNT;
          default -> null;
        };
    // "Member" is a name, and "Member no." is not: here no word of a header may be dropped.
    String word =
        this == MEMBER
            ? ColumnHeaderNormalizer.joined(header)
            : ColumnHeaderNormalizer.plain(header);
    if (this == NAME && NUMBERED.matcher(ColumnHeaderNormalizer.joined(header)).matches()) {
      return false;
    }
    return words.contains(" " + word + " ")
        || (ofSeats != null && SeatListColumnMapping.called(header) == ofSeats);
  }
}
