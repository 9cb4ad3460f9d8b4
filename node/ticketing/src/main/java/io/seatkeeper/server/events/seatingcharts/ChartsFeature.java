package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.metrics.HeapUsage;

/** The routes for seating charts and their drawings. */
public final class ChartsFeature extends ApiFeature {
  private final ChartEndpoints charts;
  private final EventChartUpdater chartUpdater;
  private final DraftDrawingStore drawings;
  private final ImportLimiter importLimiter;
  private final ChartDetailsStore chartDetails;
  private final ImportAnswerStore importAnswers;

  public ChartsFeature(ApiContext context) {
    HeapUsage heap = new HeapUsage(context.shards());
    HeapGuard guard = new HeapGuard(heap, context.time());
    context.dispatcher().addListener(guard);
    importLimiter = new ImportLimiter(heap.maxBytes(), guard);
    chartDetails = new ChartDetailsStore(context.catalogue(), context.stores());
    importAnswers = new ImportAnswerStore(context.stores());
    charts =
        new ChartEndpoints(
            context.shards(),
            context.events(),
            context.dispatcher(),
            context.setupListener(),
            importLimiter,
            chartDetails,
            importAnswers);
    addRoutes(charts.routes());
    drawings = new DraftDrawingStore(context.shards(), context.dispatcher());
    addRoutes(new DrawingEndpoints(context.shards(), drawings, importLimiter).routes());
    DerivedChartStore derivedCharts =
        new DerivedChartStore(
            context.shards(), context.dispatcher(), context.setupListener(), context.cells());
    chartUpdater =
        new EventChartUpdater(
            context.shards(),
            context.dispatcher(),
            derivedCharts,
            context.stores().of(CapacityOverrides.KIND));
    addRoutes(
        new EventChartEndpoints(context.events(), context.dispatcher(), chartUpdater).routes());
  }

  public ChartEndpoints endpoints() {
    return charts;
  }

  public DraftDrawingStore drawings() {
    return drawings;
  }

  public ImportLimiter importLimiter() {
    return importLimiter;
  }

  public ImportAnswerStore importAnswers() {
    return importAnswers;
  }

  public ChartDetailsStore chartDetails() {
    return chartDetails;
  }

  public EventChartUpdater chartUpdater() {
    return chartUpdater;
  }
}
