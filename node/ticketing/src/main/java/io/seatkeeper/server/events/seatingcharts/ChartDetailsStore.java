package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;

/**
 * Stores the details of each chart's latest Seats.io drawing, and the order in which charts were
 * created.
 */
public final class ChartDetailsStore {

  public static final DocumentKind<ChartDetails> KIND =
      new DocumentKind<>(
          "chartdetails/",
          ChartDetails.class,
          ChartDetails.NONE,
          new DocumentOwner.Chart(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** Below the default maximum size of a log entry. */
  private static final int MAX_BYTES = 1_000_000;

  private final Shard catalogue;
  private final DocumentStore<ChartDetails> documents;

  ChartDetailsStore(Shard catalogue, DocumentStores stores) {
    this.catalogue = catalogue;
    this.documents = stores.of(KIND);
  }

  public DocumentStore.Versioned<ChartDetails> get(String workspace, String chart) {
    return documents.get(workspace, chart);
  }

  /**
   * Call before the chart is stored, so that a box is never on sale without its limits. A version
   * from the chart editor has no details, and keeps those of the imported one.
   */
  void store(String workspace, String chart, ChartDetails details) throws InterruptedException {
    ChartDetails before = get(workspace, chart).record();
    boolean isNew =
        before.id() == 0 && catalogue.read(view -> view.chart(workspace, chart)) == null;
    boolean keeps =
        details.equals(ChartDetails.NONE)
            || Json.type(ChartDetails.class).toJsonBytes(details).length > MAX_BYTES;
    ChartDetails next = (keeps ? before : details).withId(isNew ? nextId(chart) : before.id());
    if (!next.equals(before)) {
      documents.store(workspace, chart, DocumentCommand.ANY_REVISION, next);
    }
  }

  /** Above the ids of earlier releases' charts. The key tells concurrent imports apart. */
  private long nextId(String chart) {
    return (1L << 31) + (catalogue.status().index() << 10) + (chart.hashCode() & 1023);
  }
}
