package io.seatkeeper.server.tickets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.tickets.TicketBodies.Ticket;
import io.seatkeeper.server.tickets.TicketBodies.TicketShow;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.TicketTexts;
import java.awt.Color;
import java.awt.Font;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints tickets and reads the paper. */
@Tag("integration")
class TicketPdfTest {
  private static final SigningKey KEY = SigningKey.ofTickets("a secret".getBytes(UTF_8));
  private static final TicketShow SHOW =
      new TicketShow(
          "A tragedy",
          "2027-01-16T18:30:00Z",
          null,
          "2027-01-16T17:45:00Z",
          "Europe/Berlin",
          "Theatre",
          "Main Street 1",
          "Riverton",
          18,
          null);

  private static String code(int object) {
    return new TicketCode(1, object, 0, 2, 0, 3).signed(KEY);
  }

  private static Ticket ticket(int object, String event, String section, String row, String seat) {
    return new Ticket(
        object + "-0",
        "K7Q2-9XFD-" + object,
        "gala",
        event,
        SHOW,
        "label",
        "seat",
        "",
        section,
        row,
        seat,
        "Front",
        "adult",
        "Adult",
        false,
        code(object),
        "",
        "/o/gala",
        "http://localhost/o/gala",
        new TicketBodies.TicketPrice(2650, "GBP", 2),
        null,
        null);
  }

  private static ParsedPdf print(String language, Ticket... tickets) throws IOException {
    TicketTexts texts = new TicketTexts(new PageTexts(), language);
    return ParsedPdf.of(
        new TicketPdf(texts, Letterhead.NONE, _ -> Optional.empty())
            .print(List.of(tickets), "Ada Lovelace"));
  }

  @Test
  void shouldPrintVenueAndDate() throws IOException {
    ParsedPdf pdf = print("de", ticket(1, "Hamlet", "Parkett", "C", "14"));

    assertThat(pdf.text().lines())
        .contains("Hamlet", "A tragedy", "Samstag, 16. Januar 2027, 19:30", "Einlass ab 18:45")
        .contains("Theatre, Main Street 1, Riverton", "Parkett", "C", "14")
        .contains("Adult · 26,50\u00a0£ · Ab 18 Jahren · Ada Lovelace")
        .contains("K7Q2-9XFD-1");
  }

  @Test
  void shouldHaveACodeThatScannersRead() throws IOException {
    Ticket[] tickets =
        IntStream.range(0, 7)
            .mapToObj(object -> ticket(object, "Hamlet", "", "C", "" + object))
            .toArray(Ticket[]::new);

    ParsedPdf pdf = print("en", tickets);

    assertThat(pdf.pages()).hasSize(3);
    assertThat(pdf.codes())
        .containsExactlyElementsOf(IntStream.range(0, 7).mapToObj(TicketPdfTest::code).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Líneas\nen\tdos \u0000 partes",
        "🎭 Gala 🎉 night 👨‍👩‍👧",
        "<b>Bold</b> & \\(brackets) %s",
        "\ud800 half a letter",
        "",
        "   ",
        "🎭"
      })
  void shouldPrintAnyEventName(String name) throws IOException {
    ParsedPdf pdf = print("en", ticket(5, name, "Stalls", "A", "1"));

    assertThat(pdf.text()).contains("Stalls").doesNotContain("\ufffd");
    assertThat(pdf.codes()).containsExactly(code(5));
  }

  @Test
  void shouldOmitEmoji() throws IOException {
    ParsedPdf pdf = print("en", ticket(5, "🎭 Gala 🎉 night", "", "A", "1"));

    assertThat(pdf.text().lines()).contains("Gala night");
  }

  @Test
  void shouldKeepLongNamesOffTheCode() throws IOException {
    String name = "Donaudampfschifffahrtsgesellschaftskapitänsmütze ".repeat(5);

    ParsedPdf pdf = print("en", ticket(5, name, name, "Row " + name, name));

    assertThat(pdf.text()).contains("Donaudampfschifffahrtsgesellschaft").contains("…");
    assertThat(pdf.codes()).containsExactly(code(5));
  }

  @Test
  void shouldDrawSeatsInOtherScriptsWhereTheMachineHasThem() throws IOException {
    String row = "صف";
    boolean known = new Font(Font.SANS_SERIF, Font.PLAIN, 1).canDisplayUpTo(row) < 0;
    int named = ink(print("en", ticket(5, "Gala", "", row, "1")));
    int plain = ink(print("en", ticket(5, "Gala", "", "", "1")));

    assertThat(named > plain).isEqualTo(known);
  }

  @ParameterizedTest
  @ValueSource(strings = {"png", "jpeg"})
  void shouldShowTheLogoOnEverySheetOfEveryDocument(String format) throws IOException {
    int type = format.equals("png") ? BufferedImage.TYPE_INT_ARGB : BufferedImage.TYPE_INT_RGB;
    BufferedImage logo = new BufferedImage(40, 20, type);
    int[] red = new int[40 * 20];
    Arrays.fill(red, Color.RED.getRGB());
    logo.setRGB(0, 0, 40, 20, red, 0, 40);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ImageIO.write(logo, format, file);
    Letterhead letterhead =
        new Letterhead("Theatre", "red." + format, Bytes.copyOf(file.toByteArray()), "");

    for (int document = 0; document < 2; document++) {
      assertThat(printFour(letterhead).pages())
          .hasSize(2)
          .extracting(sheet -> new Color(sheet.getRGB(70, 46)))
          .allMatch(pixel -> pixel.getRed() > 200 && pixel.getGreen() < 50);
    }
  }

  @Test
  void shouldPrintWithoutALogoThatIsBroken() throws IOException {
    Letterhead letterhead =
        new Letterhead("Playhouse", "broken.png", Bytes.copyOf(new byte[] {1, 2, 3}), "");

    ParsedPdf pdf = printFour(letterhead);

    assertThat(pdf.text()).contains("Playhouse");
    assertThat(pdf.codes()).hasSize(4);
  }

  private static ParsedPdf printFour(Letterhead letterhead) throws IOException {
    List<Ticket> tickets =
        IntStream.range(0, 4).mapToObj(object -> ticket(object, "Hamlet", "", "C", "1")).toList();
    return ParsedPdf.of(
        new TicketPdf(new TicketTexts(new PageTexts(), "en"), letterhead, _ -> Optional.empty())
            .print(tickets, ""));
  }

  @Test
  void shouldEmbedTheLettersOfEachDocument() throws IOException {
    for (String name : List.of("Hamlet", "Чайка", "Αντιγόνη", "Łódź", "Hamlet")) {
      assertThat(print("en", ticket(1, name, "", "C", "1")).text().lines()).contains(name);
    }
  }

  /** How much is printed on the place's part of the first ticket. */
  private static int ink(ParsedPdf pdf) {
    BufferedImage sheet = pdf.pages().getFirst();
    int dark = 0;
    for (int y = sheet.getHeight() / 6; y < sheet.getHeight() / 3 - 10; y++) {
      for (int x = 0; x < sheet.getWidth() / 2; x++) {
        dark += (sheet.getRGB(x, y) & 0xFF) < 128 ? 1 : 0;
      }
    }
    return dark;
  }
}
