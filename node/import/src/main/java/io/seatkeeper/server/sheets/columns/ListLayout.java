package io.seatkeeper.server.sheets.columns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Identifies lists with the same headings, in any order and case.
 *
 * @param key empty for a list without headings
 * @param columns the list's column indexes, sorted by heading
 */
public record ListLayout(String key, List<Integer> columns) {
  public static ListLayout of(String kindOfList, SheetRow headings, int width) {
    List<String> names =
        IntStream.range(0, width)
            .mapToObj(column -> headings.cell(column).toLowerCase(Locale.ROOT))
            .toList();
    List<Integer> order =
        IntStream.range(0, width).boxed().sorted(Comparator.comparing(names::get)).toList();
    String text = order.stream().map(names::get).collect(Collectors.joining("\n"));
    String key = kindOfList + "-" + UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
    return new ListLayout(headings.isEmpty() ? "" : key, order);
  }
}
