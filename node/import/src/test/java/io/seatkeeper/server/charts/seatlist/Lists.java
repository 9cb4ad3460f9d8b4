package io.seatkeeper.server.charts.seatlist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.assertj.core.api.ThrowingConsumer;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Reads seat lists, and tells what came of them in a line. */
public final class Lists {
  public static final SeatListImportOptions ASKING =
      new SeatListImportOptions("", "", List.of(), true);

  private Lists() {}

  public static SeatListImportOptions ordered(SeatListImportOptions.Order order) {
    return new SeatListImportOptions("", "", List.of(), true, order, "");
  }

  public static ImportResult read(byte[] list, SeatListImportOptions options) {
    return SeatListImporter.read(() -> new ByteArrayInputStream(list), options);
  }

  public static Success imported(String list) {
    return imported(list.getBytes(UTF_8));
  }

  public static Success imported(byte[] list) {
    return imported(list, SeatListImportOptions.NONE);
  }

  public static Success imported(byte[] list, SeatListImportOptions options) {
    ImportResult result = read(list, options);
    assertThat(result).isInstanceOf(Success.class);
    return (Success) result;
  }

  public static Failure rejected(byte[] list) {
    return rejected(list, SeatListImportOptions.NONE);
  }

  public static Failure rejected(byte[] list, SeatListImportOptions options) {
    ImportResult result = read(list, options);
    assertThat(result).isInstanceOf(Failure.class);
    return (Failure) result;
  }

  /** The labels of each run of neighbours. */
  public static List<List<String>> runs(Venue venue) {
    return IntStream.range(0, venue.runCount())
        .mapToObj(run ->
            IntStream.range(venue.runStart(run), venue.runEnd(run))
                .mapToObj(spot -> venue.objectAtSpot(spot).label())
                .toList())
        .toList();
  }

  /** As in {@code A 1 2 | A 3 4}. */
  public static String neighbours(Success imported) {
    return runs(imported.venue()).stream()
        .map(run ->
            run.getFirst().replaceFirst("-?[^-]*$", "")
                + run.stream()
                    .map(label -> label.replaceFirst("^(.*-)?", " "))
                    .collect(Collectors.joining()))
        .collect(Collectors.joining(" | "));
  }

  /** A workbook with a sheet for each table, whose cells are separated by commas. */
  public static byte[] book(String... tables) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook book = new Workbook(bytes, "test", "1.0")) {
      for (int table = 0; table < tables.length; table++) {
        Worksheet sheet = book.newWorksheet("Room " + (table + 1));
        List<String> lines = tables[table].lines().toList();
        for (int line = 0; line < lines.size(); line++) {
          String[] cells = lines.get(line).split(",", -1);
          for (int column = 0; column < cells.length; column++) {
            if (SeatRangeCell.isNumber(cells[column])) {
              sheet.value(line, column, Integer.parseInt(cells[column]));
            } else {
              sheet.value(line, column, cells[column]);
            }
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** A workbook with one sheet. */
  static byte[] oneSheet(ThrowingConsumer<Worksheet> content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook book = new Workbook(bytes, "test", "1.0")) {
      content.accept(book.newWorksheet("Saal"));
    }
    return bytes.toByteArray();
  }

  /** A workbook of files that a test has written by hand. */
  public static byte[] zip(Map<String, String> parts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }
}
