package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.server.problem.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The change types that a consumer subscribes to. */
public record ChangeTypeFilter(Set<String> wanted) {
  /** Sent to every webhook after a restore, whatever it subscribes to. */
  public static final String RESTORED = "workspace.restored";

  /** Clients rely on these names: add to them, but change none. */
  public static final List<String> ALL =
      List.of(
          "order.opened",
          "order.confirmed",
          "order.paid",
          "order.changed",
          "order.failed",
          "order.expired",
          "order.cancelled",
          "order.voided",
          "order.refund-due",
          "order.refunded",
          "order.return-offered",
          "order.return-withdrawn",
          "order.ticket-transferred",
          "place.booked",
          "place.released",
          "place.status-changed",
          "place.blocked",
          "place.updated",
          "hold.begun",
          "hold.ended",
          "event.created",
          "event.updated",
          "event.priced",
          "event.sale-changed",
          "event.chart-changed",
          "event.show-changed",
          "event.called-off",
          "event.deleted",
          "event.brought-back",
          "waiting-list.changed",
          "waiting-list.entry-changed",
          "scan.in",
          "scan.out",
          "scan.undone");

  /**
   * Parses types such as {@code order.paid}, and prefixes such as {@code order}. An empty list
   * selects all but holds and waiting lists, which can change thousands of times a second.
   *
   * @param rejection creates the problem for an unknown type from its message
   */
  public static ChangeTypeFilter parse(List<String> words, Function<String, Problem> rejection) {
    Set<String> types = new HashSet<>();
    for (String word : words.isEmpty() ? List.of("order", "place", "event", "scan") : words) {
      List<String> matches =
          ALL.stream().filter(type -> type.equals(word) || type.startsWith(word + ".")).toList();
      if (matches.isEmpty()) {
        throw rejection
            .apply(
                "Each type must be one of these, or the part before its dot: "
                    + String.join(", ", ALL)
                    + ".")
            .toException();
      }
      types.addAll(matches);
    }
    return new ChangeTypeFilter(Set.copyOf(types));
  }

  boolean includes(String type) {
    return wanted.contains(type);
  }
}
