package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A hall made at random, and the ways in which people write it down. */
final class RandomHall {
  /** Venues leave out letters that look like digits. */
  private static final String LETTERS = "ABCDEFGHJKLMNPQ";

  private final List<Row> rows = new ArrayList<>();

  /**
   * Seats side by side.
   *
   * @param runs the numbers of neighbours, from the left
   */
  private record Row(String section, String name, boolean hasSides, List<List<Integer>> runs) {}

  /**
   * A seat.
   *
   * @param block which run of its row it is in
   * @param endsBlock whether an aisle follows
   */
  private record Seat(Row row, int number, int block, boolean endsBlock, int x, int y) {
    String place(String between) {
      return row.section() + between + row.name() + between + number;
    }
  }

  RandomHall(RandomGenerator random) {
    List<String> sections = List.of("Stalls", "Balcón", "Box left", "Box right");
    for (String section : sections.subList(0, random.nextInt(2, 5))) {
      boolean isBox = section.startsWith("Box");
      boolean hasSides = !isBox && random.nextBoolean();
      int count = isBox ? 1 : random.nextInt(2, LETTERS.length());
      for (int row = 0; row < count; row++) {
        List<Integer> numbers = new ArrayList<>();
        if (hasSides) {
          IntStream.range(0, random.nextInt(3, 12)).forEach(seat -> numbers.addFirst(2 * seat + 1));
          IntStream.range(0, random.nextInt(3, 12)).forEach(seat -> numbers.add(2 * seat + 2));
        } else {
          IntStream.rangeClosed(1, isBox ? 3 : random.nextInt(6, 25)).forEach(numbers::add);
        }
        rows.add(
            new Row(section, LETTERS.substring(row, row + 1), hasSides, split(numbers, random)));
      }
    }
  }

  private static List<List<Integer>> split(List<Integer> numbers, RandomGenerator random) {
    List<List<Integer>> runs = new ArrayList<>();
    int start = 0;
    while (start < numbers.size()) {
      int end = start + random.nextInt(3, 20);
      end = end + 3 > numbers.size() ? numbers.size() : end;
      runs.add(numbers.subList(start, end));
      start = end;
    }
    return runs;
  }

  /** The labels of each run of neighbours. */
  List<List<String>> runs() {
    return rows.stream()
        .flatMap(row ->
            row.runs().stream()
                .map(run ->
                    run.stream()
                        .map(seat -> row.section() + "-" + row.name() + "-" + seat)
                        .toList()))
        .toList();
  }

  /** The hall as files, by the name of their style. */
  Map<String, byte[]> files(RandomGenerator random) {
    List<Seat> shuffled = new ArrayList<>(seats());
    Collections.shuffle(shuffled, random);
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put(
        "a line a seat",
        "Section,Row,Seat,Aisle after\n"
            + lines(seats(), seat -> seat.place(",") + (seat.endsBlock() ? ",yes" : "")));
    texts.put(
        "a database",
        "seat_section,seat_row,seat_number,aisle_after\n"
            + lines(seats(), seat -> seat.place(",") + "," + seat.endsBlock()));
    texts.put(
        "merged cells, aisles as lines",
        "Section\tRow\tSeat\n"
            + lines(
                seats(),
                seat ->
                    (seat.x() == 0 ? seat.place("\t") : "\t\t" + seat.number())
                        + (seat.endsBlock() ? "\n\t\tAisle" : "")));
    texts.put(
        "coordinates in no order",
        "Section,Row,Seat,X,Y\n"
            + lines(shuffled, seat -> seat.place(",") + "," + seat.x() + "," + seat.y()));
    texts.put(
        "one column",
        "Seat;Aisle after\n"
            + lines(
                seats(),
                seat ->
                    seat.row().section()
                        + " Row "
                        + seat.row().name()
                        + " Seat "
                        + seat.number()
                        + (seat.endsBlock() ? ";x" : ";")));
    texts.put("ranges", ranges("%d-%d", " | "));
    texts.put("ranges in words", ranges("from %d to %d", " aisle "));
    texts.put(
        "headings, and each seat named",
        "Row;Seats;Aisle after\n" + belowHeadings(RandomHall::named));
    texts.put("a plan", ",,STAGE\n" + belowHeadings(row -> row.name() + ",," + cells(row)));

    Map<String, byte[]> files = new LinkedHashMap<>();
    texts.forEach((style, text) -> files.put(style, text.getBytes(UTF_8)));
    files.put(
        "German Excel",
        ("Saalplan;;;\n\nBereich;Reihe;Platz;Gang nach\n"
                + lines(seats(), seat -> seat.place(";") + (seat.endsBlock() ? ";ja" : ";nein")))
            .getBytes(Charset.forName("windows-1252")));
    files.put(
        "blocks in a workbook",
        Lists.book(
            "Section,Row,Seat,Block\n"
                + lines(seats(), seat -> seat.place(",") + "," + seat.block())));
    files.put(
        "a plan in a workbook",
        Lists.book(
            "Our hall\n"
                + belowHeadings(row -> row.name() + "," + cells(row) + "," + row.name())
                + ",,Stage"));
    return files;
  }

  private List<Seat> seats() {
    List<Seat> seats = new ArrayList<>();
    for (int y = 0; y < rows.size(); y++) {
      Row row = rows.get(y);
      int x = 0;
      for (int block = 0; block < row.runs().size(); block++) {
        List<Integer> run = row.runs().get(block);
        for (int number : run) {
          boolean endsBlock = number == run.getLast() && block < row.runs().size() - 1;
          seats.add(new Seat(row, number, block, endsBlock, x, y));
          x += endsBlock ? 2 : 1;
        }
      }
    }
    return seats;
  }

  private static <T> String lines(List<T> things, Function<T, String> line) {
    return joined(things, line, "\n") + "\n";
  }

  private static <T> String joined(List<T> things, Function<T, String> text, String between) {
    return things.stream().map(text).collect(Collectors.joining(between));
  }

  private String belowHeadings(Function<Row, String> line) {
    return lines(
        rows, row -> (row.name().equals("A") ? row.section() + "\n" : "") + line.apply(row));
  }

  private static String cells(Row row) {
    return joined(row.runs(), run -> joined(run, Object::toString, ","), ",,");
  }

  private static String named(Row row) {
    return row.name()
        + ";"
        + cells(row).replace(",,", ",")
        + ";"
        + joined(
            row.runs().subList(0, row.runs().size() - 1), run -> run.getLast().toString(), " ");
  }

  private String ranges(String form, String aisle) {
    return "Section;Row;Seats\n"
        + lines(
            rows,
            row ->
                row.section()
                    + ";"
                    + row.name()
                    + ";"
                    + joined(row.runs(), run -> range(form, run, row.hasSides()), aisle));
  }

  private static String range(String form, List<Integer> run, boolean hasSides) {
    if (!hasSides) {
      return String.format(Locale.ROOT, form, run.getFirst(), run.getLast());
    }
    return Stream.of(1, 0)
        .map(parity -> run.stream().filter(number -> number % 2 == parity).toList())
        .filter(side -> !side.isEmpty())
        .map(side -> range(form, side, false) + (side.getFirst() % 2 == 1 ? " odd" : " even"))
        .collect(Collectors.joining(" and "));
  }
}
