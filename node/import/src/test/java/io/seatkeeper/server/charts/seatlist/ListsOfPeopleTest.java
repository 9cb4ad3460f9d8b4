package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Seat lists as box offices, theatres and clubs write them, all of one small venue. */
class ListsOfPeopleTest {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final String HOUSE = "Parkett-A 1 2 3, Parkett-B 1 2, Balkon-A 1 2";

  /** A description, a list, its encoding, and the expected venue, question or error. */
  static Stream<Arguments> lists() {
    return Stream.of(
        arguments(
            "a title, empty lines and a total",
            """
            Stadttheater, Saal 1;;
            ;;
            Bereich;Reihe;Platz
            Parkett;A;1-3
            Parkett;B;1-2

            Balkon;A;1-2
            ;;
            Summe;;7
            """,
            UTF_8,
            HOUSE),
        arguments(
            "merged sections and rows",
            "Block\tReihe\tSitz\nParkett\tA\t1\n\t\t2\n\t\t3\n\tB\t1\n\t\t2\nBalkon\tA\t1\n\t\t2\n",
            UTF_8,
            HOUSE),
        arguments(
            "French headers in Windows-1252",
            """
            N° de siège;Rangée;Secteur;Catégorie
            1-3;A;Parkett;1
            1-2;B;Parkett;1
            1-2;A;Balkon;2
            """,
            WINDOWS,
            HOUSE),
        arguments(
            "Spanish headers",
            """
            Sector,Fila,Nº Asiento,Precio
            Parkett,A,1-3,"30,00 €"
            Parkett,B,1-2,"30,00 €"
            Balkon,A,1-2,"20,00 €"
            """,
            UTF_8,
            HOUSE),
        arguments(
            "Italian headers in UTF-16 with tabs, as Excel saves Unicode text",
            "\uFEFF"
                + """
                Settore\tFila\tPosto
                Parkett\tA\t1-3
                Parkett\tB\t1-2
                Balkon\tA\t1-2
                """
                    .replace("\n", "\r\n"),
            UTF_16LE,
            HOUSE),
        arguments(
            "quoted numbers",
            """
            "Section","Row","Seat"
            "Parkett","A","1"
            "Parkett","A","2"
            "Parkett","A","3"
            "Parkett","B",="1"
            "Parkett","B",="2"
            "Balkon","A","1.0"
            "Balkon","A","2.0"
            """,
            UTF_8,
            HOUSE),
        arguments(
            "sections as headings, each with its own headers",
            """
            Parkett
            Reihe;Platz
            A;1-3
            B;1-2

            Balkon
            Reihe;Platz
            A;1-2
            """,
            UTF_8,
            HOUSE),
        arguments(
            "sections as headings below the headers",
            "Reihe;Platz\nParkett;\nA;1-3\nB;1-2\nBalkon;\nA;1-2\n",
            UTF_8,
            HOUSE),
        arguments(
            "several ranges in a cell, as around an aisle",
            "Section;Row;Seats\nParkett;A;1-2, 3\nParkett;B;1 + 2\nBalkon;A;1 bis 2\n",
            UTF_8,
            HOUSE),
        arguments(
            "sections in other letters",
            "Section;Row;Seat\nParkett;A;1-3\nPARKETT;B;1-2\nBalkon;A;1-2\n",
            UTF_8,
            HOUSE),
        arguments(
            "characters that nobody sees",
            """
            Section;Row;Seat
            Parkett\u0000;A;1-3
            Park\u00ADett;B;\u200B1-2
            Bal\u001B[1mkon;A;\uFF11-2
            """,
            UTF_8,
            HOUSE),
        arguments(
            "odd and even sides",
            "Place;Rang\n1-5 (impair);A\n2-6 (pair);A\n",
            UTF_8,
            "A 5 3 1 2 4 6"),
        arguments(
            "odd and even sides that are sections",
            "Section;Row;Seat\nOdd side;A;1-5\nEven side;A;2-6\n",
            UTF_8,
            "Odd side-A 1 3 5, Even side-A 2 4 6"),
        arguments(
            "the first and the last seat of each row",
            "Bereich;Reihe;von Platz;bis Platz\nParkett;A;1;3\nParkett;B;1;2\nBalkon;A;1;2\n",
            UTF_8,
            HOUSE),
        arguments(
            "the number of seats of each row",
            "Bereich;Reihe;Anzahl Plätze\nParkett;A;3\nParkett;B;2\nBalkon;A;2\n",
            WINDOWS,
            HOUSE),
        arguments(
            "perhaps the number of seats of each row",
            "Section,Row,Seats\nParkett,A,3\nParkett,B,2\nBalkon,A,2\n",
            UTF_8,
            "? NAME_OR_COUNT"),
        arguments(
            "labels with the row in them",
            """
            Bereich,Platz
            Parkett,A1
            Parkett,A2
            Parkett,A3
            Parkett,B1-B2
            Balkon,A1
            Balkon,A2
            """,
            UTF_8,
            HOUSE),
        arguments(
            "a running number beside the seats",
            """
            Nr.;Bereich;Reihe;Platz
            1;Parkett;A;1
            2;Parkett;A;2
            3;Parkett;A;3
            4;Parkett;B;1
            5;Parkett;B;2
            6;Balkon;A;1
            7;Balkon;A;2
            """,
            UTF_8,
            HOUSE),
        arguments(
            "rows that a German calls Rang",
            "Rang;Platz\nParkett;1-3\nBalkon;1-2\n",
            UTF_8,
            "? ROW_OR_SECTION"),
        arguments(
            "two columns for the section",
            "Bereich;Block;Reihe;Platz\nParkett;L;A;1-3\nParkett;R;A;1-3\n",
            UTF_8,
            "? TWO_COLUMNS"),
        arguments(
            "prices that are categories",
            "Reihe;Platz;Preis\nA;1-3;1\nB;1-2;2\n",
            UTF_8,
            "? PRICE_OR_CATEGORY"),
        arguments(
            "a section under another name",
            "Ort;Reihe;Platz\nParkett;A;1\nParkett;A;2\nBalkon;A;1\nBalkon;A;2\n",
            UTF_8,
            "? MISSING_SECTION"),
        arguments(
            "what a program has exported",
            """
            seat_id,section_name,row_name,seat_number
            1001,Parkett,A,1
            1002,Parkett,A,2
            1003,Balkon,A,1
            """,
            UTF_8,
            "Parkett-A 1 2, Balkon-A 1"),
        arguments(
            "several rows in a line",
            "Section;Row;Seats\nParkett;A-B;1-3\nBalkon;1-2;1-2\n",
            UTF_8,
            "Parkett-A 1 2 3, Parkett-B 1 2 3, Balkon-1 1 2, Balkon-2 1 2"),
        arguments("tables and their chairs", "Tisch;Stühle\n1;8\n2;6\n", UTF_8, "? NAME_OR_COUNT"),
        arguments("nothing but words", "A B C\nD E F\n", UTF_8, "? NO_HEADERS"),
        arguments(
            "standing areas alone",
            "Bereich;Kapazität\nParterre;400\nRang;120\n",
            WINDOWS,
            "Parterre Rang"),
        arguments("no headers", "Parkett;A;1-3\nBalkon;A;1-2\n", UTF_8, "? NO_HEADERS"),
        arguments(
            "a Czech list from Excel",
            "Sekce;Řada;Sedadlo\nPřízemí;A;1-3\nBalkón;A;1-2\n",
            Charset.forName("windows-1250"),
            "Přízemí-A 1 2 3, Balkón-A 1 2"),
        arguments(
            "a formula that has failed",
            "Row;Seat;Category\nA;1;Gold\nA;2;#NV\n",
            UTF_8,
            "! category in this line is a formula"),
        arguments(
            "seats that are there twice",
            "Row;Seat\nA;1-3\nA;3-4\n",
            UTF_8,
            "! A-3 is already used at line 2"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lists")
  void shouldImportOrAskOrExplainEachList(
      String kind, String list, Charset charset, String expected) {
    byte[] bytes = list.getBytes(charset);

    assertThat(outcome(Lists.read(bytes, Lists.ASKING)))
        .as(kind)
        .startsWith(expected.startsWith("!") ? "!" : expected)
        .contains(expected.replaceFirst("^! ", ""));
  }

  private static String outcome(ImportResult result) {
    return switch (result) {
      case Failure rejected when rejected.question() != null -> "? " + rejected.question().code();
      case Failure rejected -> "! " + rejected.faults().getFirst().message();
      case Success imported -> house(imported.venue());
    };
  }

  /** Its rows with their seats, in the order in which they are sold. */
  private static String house(Venue venue) {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (int object = 0; object < venue.objectCount(); object++) {
      String label = venue.object(object).label();
      int seat = label.lastIndexOf('-') + 1;
      rows.computeIfAbsent(label.substring(0, Math.max(0, seat - 1)), _ -> new ArrayList<>())
          .add(label.substring(seat));
    }
    return rows.entrySet().stream()
        .map(row -> (row.getKey() + " " + String.join(" ", row.getValue())).strip())
        .collect(Collectors.joining(", "));
  }
}
