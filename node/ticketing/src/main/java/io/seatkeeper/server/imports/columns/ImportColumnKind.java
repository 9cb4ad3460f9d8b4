package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.sheets.values.ColumnHeaderNormalizer;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The kinds of columns in a list of codes or people, with their usual headers. */
public enum ImportColumnKind {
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
          + " verwendungen einlosungen utilisations usos utilizzi usi maximumusages maxredemptions"
          + " usagelimitpercode maximalenutzungen maximaleanzahlnutzungen"),
  /** The redemption count in the old system, or a redeemed flag. */
  USED(
      "used redeemed timesused timesredeemed usagecount usedcount redemptions redeemedat usedat"
          + " eingelost benutzt utilise canjeado utilizzato"),
  REMAINING("remaining usesleft usesremaining remaininguses verbleibend"),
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
  FIRST_SEAT("start"),
  LAST_SEAT("end"),
  COUNT(
      "quantity qty count tickets maxtickets persons people guests anzahl karten personen menge"
          + " quantite billets cantidad entradas quantita biglietti ticketquantity ticketqty"
          + " ticketcount partysize admits anzahltickets anzahlkarten anzahlpersonen"),
  /** People in addition to the quantity. */
  COMPANIONS(
      "plusone plusones additionalguests extraguests companions begleitung begleitpersonen"
          + " accompagnants acompanantes accompagnatori"),
  ORDER(
      "order orderid ordercode orderref orderreference booking bookingid bookingref"
          + " bookingreference reference ref bestellung bestellnummer bestellnr auftrag"
          + " auftragsnummer buchung buchungsnummer commande pedido ordine bestellcode"
          + " reservationid confirmation"),
  TYPE(
      "type tickettype pricetype tariff tarif ticketart kartenart typebillet tipo tipoentrada"
          + " tipobiglietto tariffa ticketclass ticket product produkt"),
  LANGUAGE("language locale sprache langue idioma lingua"),
  STATUS(
      "status orderstatus paymentstatus statut etat estado stato attendeestatus ticketstatus"
          + " approvalstatus bookingstatus registrationstatus rsvpstatus bestellstatus"
          + " zahlungsstatus"),
  /** Anything but "no" leaves the row out. */
  CANCELLED(
      "cancelled canceled ordercancelled cancelledat canceledat cancellationdate void voided"
          + " voidstatus refunded refundedat deleted disabled revoked storniert storno erstattet"
          + " annule anulado annullato"),
  /** A "no" leaves the row out. */
  ACTIVE("active valid enabled attending rsvp going aktiv gultig zusage actif activo attivo"),
  BARCODE(
      "barcode barcodes qrcode qr qrcodeurl ticketcode ticketsecret secret publicid ticketgeheimnis"
          + " strichcode codebarre codebarres codigobarras"),
  SHOW(
      "event show performance veranstaltung vorstellung spectacle evenement representation evento"
          + " funcion spettacolo"),
  SHOW_DATE(
      "eventdate showdate performancedate subevent termin veranstaltungsdatum vorstellungsdatum"
          + " startdate eventstart eventstartdate eventstarttime eventtime starttime showtime"
          + " startdatum");

  private static final Pattern NUMBERED =
      Pattern.compile("(nr|numero|no(?!m)).*|.+(no|nr|num|number|nummer)");

  private static final Pattern PERSON =
      Pattern.compile(
          "(?:(attendee|ticketholder|ticket|guest|participant|teilnehmer)|(buyer|order|purchaser|registration|billing|customer|booker|invoiceaddress|kaufer|besteller))s?(?:((?:name)?(?:first|given)name|vorname)|((?:name)?(?:last|family)name|surname|nachname)|((?:full)?name)|(e?mail(?:address|adresse)?))?");

  /** Headers that count only if no other column has the same meaning. */
  private static final Set<String> VAGUE =
      Set.of(
          "number no nr nummer numero id reference ref confirmation type ticket product produkt ticketname productname seatname label"
              .split(" ", -1));

  /** The rank of a header that says nothing about whom it names. */
  public static final int PLAIN = 1;

  private final String words;

  ImportColumnKind(String words) {
    this.words = " " + words + " ";
  }

  /** Its name in the query parameter {@code columns}. */
  public String parameterName() {
    return ApiNames.of(this);
  }

  /** Null for an empty name. */
  static @Nullable ImportColumnKind ofParameter(String name) {
    return name.isEmpty() ? null : valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Whether it decides if a row is imported. */
  boolean isStatus() {
    return this == STATUS || this == CANCELLED || this == ACTIVE;
  }

  boolean takesYesOrNo() {
    return isStatus() || this == USED || this == COMPANIONS;
  }

  static boolean canHaveYesOrNo(String name) {
    ImportColumnKind kind = ofParameter(name);
    return kind != null && kind.takesYesOrNo();
  }

  boolean isNameOrEmail() {
    return this == FIRST_NAME || this == LAST_NAME || this == NAME || this == MAIL;
  }

  /** Whether all columns of this kind count, rather than the first that has a value. */
  boolean usesAllColumns() {
    return isStatus() || this == SHOW || this == SHOW_DATE;
  }

  /** Among columns of one kind, the lowest rank counts: the attendee comes before the buyer. */
  public static int headerRank(String header) {
    String allWords = ColumnHeaderNormalizer.normaliseAllWords(header);
    if (VAGUE.contains(allWords)) {
      return PLAIN + 1;
    }
    Matcher person = PERSON.matcher(allWords);
    return !person.matches() || allWords.equals("order") || allWords.startsWith("tickets")
        ? PLAIN
        : person.group(1) != null ? PLAIN - 1 : PLAIN + 1;
  }

  /** The first of some kinds that a header names; null for none. */
  public static @Nullable ImportColumnKind of(String header, List<ImportColumnKind> kinds) {
    String allWords = ColumnHeaderNormalizer.normaliseAllWords(header);
    Matcher person = PERSON.matcher(allWords);
    if (person.matches() && !allWords.equals("ticketname")) {
      List<ImportColumnKind> parts = List.of(FIRST_NAME, LAST_NAME, NAME, MAIL);
      for (int part = 0; part < parts.size(); part++) {
        if (person.group(3 + part) != null) {
          return kinds.contains(parts.get(part)) ? parts.get(part) : null;
        }
      }
    }
    if (header.matches("\\+ ?1s?") && kinds.contains(COMPANIONS)) {
      return COMPANIONS;
    }
    String keyWords = ColumnHeaderNormalizer.normalise(header);
    SeatListColumnMapping.Column meaning = SeatListColumnMapping.meaningOf(header);
    return kinds.stream()
        .filter(kind -> kind.matchesHeader(allWords, keyWords, meaning))
        .findFirst()
        .orElse(null);
  }

  private boolean matchesHeader(
      String allWords, String keyWords, SeatListColumnMapping.@Nullable Column meaning) {
    SeatListColumnMapping.Column ofSeats =
        switch (this) {
          case SECTION -> SeatListColumnMapping.Column.SECTION;
          case ROW -> SeatListColumnMapping.Column.ROW;
          case SEAT -> SeatListColumnMapping.Column.SEAT;
          case COUNT -> SeatListColumnMapping.Column.COUNT;
          case FIRST_SEAT -> SeatListColumnMapping.Column.FROM;
          case LAST_SEAT -> SeatListColumnMapping.Column.TO;
          default -> null;
        };
    // "Member" is a name, and "Member no." is not: here no word of a header may be dropped.
    String word = this == MEMBER ? allWords : keyWords;
    if ((this == NAME || this == TYPE) && NUMBERED.matcher(allWords).matches()) {
      return false;
    }
    return words.contains(" " + word + " ") || (ofSeats != null && meaning == ofSeats);
  }
}
