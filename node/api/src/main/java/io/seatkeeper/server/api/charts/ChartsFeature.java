package io.seatkeeper.server.api.charts;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.metrics.HeapUsage;

/** The routes for seating charts and their drawings. */
public final class ChartsFeature extends ApiFeature {
  public final ChartEndpoints charts;
  public final DraftDrawingStore drawings;
  public final ImportLimiter imports;
  public final ChartDetailsStore details;

  public ChartsFeature(ApiContext context) {
    HeapUsage heap = new HeapUsage(context.shards());
    HeapGuard guard = new HeapGuard(heap, context.time());
    context.dispatcher().listen(guard);
    imports = new ImportLimiter(heap.maxBytes(), guard);
    details = new ChartDetailsStore(context);
    charts =
        new ChartEndpoints(
            context.shards(),
            context.events(),
            context.dispatcher(),
            context.setups(),
            imports,
            details);
    addRoutes(charts.routes());
    drawings = new DraftDrawingStore(context.shards(), context.dispatcher());
    addRoutes(new DrawingEndpoints(context.shards(), drawings, imports).routes());
  }
}
