package io.seatkeeper.server.api.receipts;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.DocumentStore;
import io.seatkeeper.server.api.context.EventArchive;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.problem.ProblemException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Receipt numbers: the event's key in upper case and a sequence number, {@code GALA-2027-000123}.
 * Keys are lower case, so no two events share a prefix; an event that reuses a deleted event's key
 * gets a suffix: {@code GALA-2027/2-000001}. A restore begins a new series: {@code
 * GALA-2027/R3FA91C-000001}. The engine assigns sequence numbers without gaps. Orders paid before
 * feature version 10 have none, and use their reference instead.
 */
final class ReceiptNumbers {
  private final EventArchive archive;
  private final DocumentStore<Series> pinned;
  private final Map<Integer, String> beginnings = new ConcurrentHashMap<>();

  /** Which of the events with one key an event is, from 1. */
  @io.avaje.jsonb.Json
  record Series(int series) {}

  ReceiptNumbers(ApiContext context) {
    this.archive = context.archive();
    this.pinned = context.documentStore("series/", Series.class, new Series(0));
  }

  /**
   * The number of an order's first receipt.
   *
   * @param event the key of its first event
   */
  String of(OrderView order, String event) {
    String beginning = beginnings.get(order.event());
    if (beginning == null) {
      int series = series(order.workspace(), order.event(), event);
      beginning = event.toUpperCase(Locale.ROOT) + (series == 1 ? "" : "/" + series);
      beginnings.put(order.event(), beginning);
    }
    int restored = order.marks().receiptSeries();
    return beginning
        + (restored == 0 ? "" : "/R%06X".formatted(restored))
        + "-"
        + (order.receipt() == 0 ? order.reference() : "%06d".formatted(order.receipt()));
  }

  /**
   * Deleted events that sold nothing are forgotten without a trace, so counting them again would
   * give another number. It is stored before a receipt first shows it.
   */
  private int series(String workspace, int number, String key) {
    int series = stored(workspace, number);
    if (series > 0) {
      return series;
    }
    series = 1;
    for (EventArchive.Past earlier : archive.named(WorkspaceScope.any(), key).reversed()) {
      if (earlier.name().number() < number) {
        series = Math.max(series, stored(earlier.name().workspace(), earlier.name().number())) + 1;
      }
    }
    return series == 1 ? 1 : pin(workspace, number, new Series(series));
  }

  private int stored(String workspace, int number) {
    return pinned.of(workspace, Integer.toString(number)).record().series;
  }

  private int pin(String workspace, int number, Series series) {
    try {
      return pinned
          .change(workspace, Integer.toString(number), was -> was.series > 0 ? was : series)
          .record()
          .series;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while storing a receipt series", e);
    } catch (ProblemException e) {
      if (!e.problem().is(Rejection.BEHAVIOUR_TOO_OLD)) {
        throw e;
      }
      return series.series;
    }
  }

  /** The number of a correction. */
  static String correction(String first, int count) {
    return first + "-" + count;
  }
}
