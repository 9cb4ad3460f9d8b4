package io.seatkeeper.server.cellcalls;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A page of a sorted list that is spread over cells.
 *
 * @param next the position to continue after; null on the last page
 */
public record MergedPage<K, T>(List<T> items, @Nullable K next) {
  /**
   * Merges the cells' pages. It ends where the first of them ends, because that cell's further
   * items may precede the others'.
   *
   * @param items of all pages, by position
   * @param ends the last positions of the pages that have a next one
   */
  public static <K, T> MergedPage<K, T> of(
      Map<K, T> items, List<K> ends, Comparator<K> order, int limit) {
    K end = ends.stream().min(order).orElse(null);
    List<Map.Entry<K, T>> entries =
        items.entrySet().stream()
            .filter(item -> end == null || order.compare(item.getKey(), end) <= 0)
            .sorted(Map.Entry.comparingByKey(order))
            .toList();
    return new MergedPage<>(
        entries.stream().limit(limit).map(Map.Entry::getValue).toList(),
        entries.size() > limit ? entries.get(limit - 1).getKey() : end);
  }
}
