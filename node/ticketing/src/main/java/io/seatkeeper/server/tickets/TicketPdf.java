package io.seatkeeper.server.tickets;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.appearance.theme.Palette;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.files.pdf.PdfDocument;
import io.seatkeeper.server.files.pdf.PdfImage;
import io.seatkeeper.server.files.pdf.PdfPage;
import io.seatkeeper.server.files.pdf.PdfTextWriter;
import io.seatkeeper.server.files.pdf.PdfTextWriter.Style;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.tickets.TicketBodies.Ticket;
import io.seatkeeper.server.tickets.TicketBodies.TicketPrice;
import io.seatkeeper.server.tickets.TicketBodies.TicketShow;
import io.seatkeeper.server.translations.TicketTexts;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.jspecify.annotations.Nullable;

/**
 * Renders tickets as a PDF: three per A4 sheet, to be cut apart, for any printer, or one per 80 mm
 * page for a box office receipt printer.
 */
public final class TicketPdf {
  private static final int ON_A_SHEET = 3;
  private static final float WIDTH = PDRectangle.A4.getWidth();
  private static final float HEIGHT = PDRectangle.A4.getHeight() / ON_A_SHEET;
  private static final float MARGIN = 32;

  /** The code with its white border. */
  private static final float CODE = 184;

  private static final float TEXT = WIDTH - 2 * MARGIN - CODE;

  private static final float POINTS_A_MILLIMETRE = 72 / 25.4f;
  private static final PDRectangle ROLL =
      new PDRectangle(80 * POINTS_A_MILLIMETRE, 165 * POINTS_A_MILLIMETRE);

  /** Such printers reach the middle 72 mm. */
  private static final float ROLL_MARGIN = 5 * POINTS_A_MILLIMETRE;

  private static final float LOGO_HEIGHT = 22;
  private static final float MAX_LOGO_WIDTH = 88;
  private static final float MAX_POSTER_WIDTH = 88;
  private static final float MAX_POSTER_HEIGHT = 121;
  private static final float ACCESSIBILITY_HEIGHT = 16;

  private static final Style NAME = new Style(17, true, 0);
  private static final Style TIME = new Style(12, true, 0);
  private static final Style PLACE = new Style(20, true, 0);

  private final TicketTexts texts;
  private final Function<String, Optional<Thumbnail>> posters;
  private final Letterhead letterhead;

  public TicketPdf(
      TicketTexts texts, Letterhead letterhead, Function<String, Optional<Thumbnail>> posters) {
    this.posters = posters;
    this.texts = texts;
    this.letterhead = letterhead;
  }

  /** Renders valid tickets on A4 sheets. */
  public byte[] print(List<Ticket> tickets, String buyer) {
    return print(tickets, buyer, false);
  }

  /**
   * Renders valid tickets.
   *
   * @param buyer the name to print; empty for none
   * @param roll whether it is for a receipt printer
   */
  public byte[] print(List<Ticket> tickets, String buyer, boolean roll) {
    PdfDocument document =
        new PdfDocument(
            tickets.stream().map(Ticket::eventName).distinct().collect(Collectors.joining(", ")));
    Bytes picture = letterhead.picture();
    PdfImage logo = picture == null ? null : PdfImage.of(letterhead.logo(), picture).orElse(null);
    int onAPage = roll ? 1 : ON_A_SHEET;
    for (int first = 0; first < tickets.size(); first += onAPage) {
      Printer printer =
          new Printer(document.addPage(roll ? ROLL : PDRectangle.A4), logo, buyer, roll);
      for (int i = first; i < Math.min(first + onAPage, tickets.size()); i++) {
        if (roll) {
          printer.printOnRoll(tickets.get(i));
        } else {
          printer.printOnSheet(tickets.get(i), PDRectangle.A4.getHeight() - (i - first) * HEIGHT);
        }
      }
    }
    return document.toBytes();
  }

  private static @Nullable Instant parseTime(@Nullable String text) {
    return text == null ? null : OffsetDateTime.parse(text).toInstant();
  }

  private record SeatField(String label, String name) {}

  /** Prints on one page. */
  private final class Printer {
    private final PdfPage page;
    private final PdfTextWriter writer;
    private final @Nullable PdfImage logo;
    private final String buyer;
    private final float left;
    private final float width;
    private final Style plain;
    private final Style label;

    /** Receipt printers cannot print grey. */
    Printer(PdfPage page, @Nullable PdfImage logo, String buyer, boolean roll) {
      this.buyer = buyer;
      this.page = page;
      this.writer = new PdfTextWriter(page);
      this.logo = logo;
      this.left = roll ? ROLL_MARGIN : MARGIN;
      this.width = roll ? ROLL.getWidth() - 2 * ROLL_MARGIN : TEXT;
      this.plain = new Style(10, false, roll ? 0 : 0.25f);
      this.label = new Style(8, false, roll ? 0 : 0.35f);
    }

    void printOnSheet(Ticket ticket, float top) {
      float bottom = top - HEIGHT;
      if (bottom > 1) {
        page.drawRule(0, WIDTH, bottom, 0.6f, 4);
      }
      if (!letterhead.color().isEmpty()) {
        page.fillRectangle(
            Palette.rgb(letterhead.color()), MARGIN / 2, bottom + 20, 6, HEIGHT - 44);
      }
      float y = printLetterhead(top - MARGIN + 8) - 8;
      printEvent(ticket, y, printPoster(ticket, y - 2));
      printSeat(ticket, bottom + MARGIN + 8);
      printQrCode(ticket, WIDTH - MARGIN / 2 - CODE, top - (HEIGHT - CODE) / 2 + 8);
    }

    void printOnRoll(Ticket ticket) {
      float y = printEvent(ticket, printLetterhead(ROLL.getHeight() - ROLL_MARGIN) - 6, 0) - 60;
      printSeat(ticket, y);
      printQrCode(
          ticket,
          (ROLL.getWidth() - CODE) / 2,
          y - 6 - (ticket.accessibility() == null ? 0 : ACCESSIBILITY_HEIGHT));
    }

    /** Returns the width that it takes. */
    private float printPoster(Ticket ticket, float top) {
      PdfImage poster =
          Optional.ofNullable(ticket.show().picture())
              .flatMap(posters)
              .flatMap(image -> PdfImage.of(image.name(), image.jpeg()))
              .orElse(null);
      if (poster == null) {
        return 0;
      }
      float scale =
          Math.min(MAX_POSTER_WIDTH / poster.width(), MAX_POSTER_HEIGHT / poster.height());
      float height = poster.height() * scale;
      page.drawImage(poster, left, top - height, poster.width() * scale, height);
      return poster.width() * scale + 12;
    }

    /** Returns the y coordinate for the next content. */
    private float printLetterhead(float top) {
      if (logo == null && letterhead.name().isEmpty()) {
        return top;
      }
      float indent = 0;
      if (logo != null) {
        float scale = Math.min(LOGO_HEIGHT / logo.height(), MAX_LOGO_WIDTH / logo.width());
        float height = logo.height() * scale;
        page.drawImage(logo, left, top - (LOGO_HEIGHT + height) / 2, logo.width() * scale, height);
        indent = logo.width() * scale + 8;
      }
      writer.write(
          letterhead.name(), left + indent, top - LOGO_HEIGHT / 2 - 3.5f, plain, width - indent);
      return top - LOGO_HEIGHT;
    }

    /** Returns the y coordinate for the next content. */
    private float printEvent(Ticket ticket, float top, float indent) {
      float x = left + indent;
      float room = width - indent;
      TicketShow show = ticket.show();
      ZoneId zone = ZoneId.of(show.timeZone());
      float y = writer.wrap(ticket.eventName(), x, top, NAME, room, 2);
      y = writer.wrap(show.subtitle(), x, y, plain, room, 1) - 4;
      String times = show.formatTimes(texts);
      if (times != null) {
        y = writer.wrap(times, x, y, TIME, room, 2);
      }
      Instant doors = parseTime(show.doorsAt());
      if (doors != null) {
        y = writer.wrap(texts.doorsOpenAt(doors, zone), x, y, plain, room, 1);
      }
      String venue =
          Stream.of(show.house(), show.street(), show.town())
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(", "));
      return writer.wrap(venue, x, y, plain, room, 2);
    }

    private void printSeat(Ticket ticket, float bottom) {
      String type =
          ticket.ticketTypeName().isEmpty() ? ticket.categoryName() : ticket.ticketTypeName();
      String kind = texts.placeLabel(ticket.kind());
      List<SeatField> parts = new ArrayList<>();
      for (SeatField part :
          List.of(
              new SeatField(texts.entrance(), ticket.entrance()),
              new SeatField(texts.section(), ticket.section()),
              new SeatField(texts.row(), ticket.row()),
              new SeatField(kind.equals(ticket.seat()) ? texts.section() : kind, ticket.seat()))) {
        if (writer.canWrite(part.name)) {
          parts.add(part);
        }
      }
      float room = (width - 14 * (parts.size() - 1)) / parts.size();
      float x = left;
      for (SeatField part : parts) {
        float above = writer.write(part.label, x, bottom + 44, label, room);
        x += Math.max(above, writer.write(part.name, x, bottom + 22, PLACE, room)) + 14;
      }
      TicketPrice price = ticket.price();
      Integer age = ticket.show().ageLimit();
      String details =
          Stream.of(
                  type,
                  price == null
                      ? ""
                      : texts.formatAmount(
                          price.amount(), price.currency(), price.currencyDigits()),
                  age == null ? "" : texts.ageLimit(age),
                  writer.canWrite(buyer) ? buyer : "")
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(" · "));
      writer.write(details, left, bottom, plain, width);
      writer.write(
          texts.accessibility(ticket.accessibility()),
          left,
          bottom - ACCESSIBILITY_HEIGHT,
          TIME,
          width);
    }

    private void printQrCode(Ticket ticket, float x, float top) {
      String digits = ticket.code();
      if (digits == null) {
        throw new IllegalArgumentException("ticket " + ticket.number() + " is not valid");
      }
      TicketQrCode picture = TicketQrCode.of(digits);
      float module = CODE / (picture.size() + 2 * TicketQrCode.BORDER);
      float border = TicketQrCode.BORDER * module;
      page.fillBars(picture.darkRuns(), x + border, top - border, module);
      String number =
          ticket.test() ? ticket.number() + " · " + texts.testNotice() : ticket.number();
      writer.write(number, x + border, top - CODE - 4, plain, CODE);
    }
  }
}
