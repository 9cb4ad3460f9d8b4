package io.seatkeeper.server.events.seatingcharts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.NODE;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.bodies.ClasspathFile;
import io.seatkeeper.server.charts.jsonformats.DraftDrawingReader;
import io.seatkeeper.server.charts.jsonformats.DraftDrawingReader.Draft;
import io.seatkeeper.server.charts.jsonformats.NativeDrawingWriter;
import io.seatkeeper.server.events.seatingcharts.ChartResponses.DrawingItems;
import io.seatkeeper.server.events.seatingcharts.ChartResponses.SavedDrawing;
import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.bodies.ReceivedBody;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.events.Workspaces;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Endpoints that read, save and delete the chart editor's draft drawings. */
public record DrawingEndpoints(
    ShardRouter shards, DraftDrawingStore store, ImportLimiter importLimiter) {
  private static final String PATH = "/v1/charts/{chart}/drawing";
  private static final String VERSION = "version";
  private static final String ANY = "*";

  /** The chart editor saves automatically, and must not fail because an import is running. */
  private static final long SLOT_TIMEOUT_MILLIS = 10_000;

  private static final Pattern REVISION = Pattern.compile("\"?(\\d{1,18})\"?");

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/drawing.schema.json", NODE, OPEN)
            .returning(200, Content.ANY_JSON)
            .handle(_ -> Schema.RESPONSE),
        Route.read("/v1/drawings", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, DrawingItems.class)
            .handle(this::list),
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .integerQuery(VERSION)
            .returning(200, Content.schema("OwnDrawing"))
            .handle(this::read),
        Route.put(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .requiredHeader("If-Match")
            .acceptingUpload(Content.schema("OwnDrawing"), DraftDrawingReader.MAX_BYTES)
            .returning(200, SavedDrawing.class)
            .handle(this::save),
        Route.delete(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .requiredHeader("If-Match")
            .returning(204)
            .handle(this::delete));
  }

  private ApiResponse list(Exchange exchange) {
    return ApiResponse.json(200, new DrawingItems(store.list(exchange.credential().workspace())));
  }

  /** The ETag is the draft's revision for the next save, even if a chart version is returned. */
  private ApiResponse read(Exchange exchange) throws InterruptedException, ExecutionException {
    String workspace = exchange.credential().workspace();
    String chart = exchange.param("chart");
    int version = (int) exchange.query(VERSION, 1, Integer.MAX_VALUE, 0);
    StoredDocument document = store.find(workspace, chart);
    ApiResponse response =
        document == null || version > 0
            ? ApiResponse.json(200, serialiseChart(workspace, chart, version))
            : draftResponse(exchange, document);
    return response
        .withHeader("etag", "\"" + (document == null ? 0 : document.revision()) + "\"")
        .withHeader("cache-control", "no-store");
  }

  private byte[] serialiseChart(String workspace, String key, int version)
      throws InterruptedException, ExecutionException {
    ChartView chart = Workspaces.requireChart(shards.catalogue(), workspace, key, version);
    return ImportLimiter.runOnOwnThread(() -> NativeDrawingWriter.write(chart.venue()));
  }

  private static ApiResponse draftResponse(Exchange exchange, StoredDocument document) {
    byte[] gzipBytes = document.bytes().toArray();
    String acceptEncoding = exchange.header(HttpHeaders.ACCEPT_ENCODING);
    if (Gzip.isAccepted(acceptEncoding)) {
      return ApiResponse.json(200, gzipBytes).withHeader("content-encoding", "gzip");
    }
    return ApiResponse.json(200, Gzip.decompress(gzipBytes));
  }

  private ApiResponse save(Exchange exchange) throws InterruptedException, ExecutionException {
    String chart = ChartEndpoints.parseChartKey(exchange);
    long revision = expectedRevision(exchange);
    if (exchange.hasSpreadsheetBody()) {
      throw Problem.of(
              ProblemCode.CONTENT_TYPE_UNSUPPORTED,
              "A draft must be a drawing in JSON. Import seat lists with POST /v1/charts/{chart}.")
          .withField("Content-Type")
          .toException();
    }
    if (exchange.body().isEmpty()) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The body is empty. Send a drawing.").toException();
    }
    DraftDrawingStore.checkSize(exchange.body().storedSize());
    Draft draft = read(exchange.body());
    if (!draft.faults().isEmpty()) {
      throw ImportProblems.invalidDrawing(draft.faults(), null);
    }
    long newRevision =
        store.save(exchange.credential().workspace(), chart, revision, exchange.body().toGzip());
    return ApiResponse.json(200, new SavedDrawing(newRevision))
        .withHeader("etag", "\"" + newRevision + "\"");
  }

  private Draft read(ReceivedBody body) throws InterruptedException, ExecutionException {
    try (ImportLimiter.Permit permit =
        importLimiter.acquire(
            SLOT_TIMEOUT_MILLIS, ImportLimiter.estimateMemory(body.uncompressedSize(), false))) {
      return permit.parse(() -> DraftDrawingReader.read(body::open));
    }
  }

  private ApiResponse delete(Exchange exchange) throws InterruptedException {
    store.delete(
        exchange.credential().workspace(),
        ChartEndpoints.parseChartKey(exchange),
        expectedRevision(exchange));
    return ApiResponse.empty(204);
  }

  private static long expectedRevision(Exchange exchange) {
    String ifMatch = exchange.header(HttpHeaders.IF_MATCH);
    if (ANY.equals(ifMatch)) {
      return DocumentCommand.ANY_REVISION;
    }
    Matcher matcher = REVISION.matcher(ifMatch == null ? "" : ifMatch);
    if (!matcher.matches()) {
      throw Problem.of(
              ProblemCode.REVISION_MISSING,
              "The If-Match header is required, to avoid overwriting someone else's changes. Send"
                  + " the ETag that the drawing had when you read it, or \"0\" for a new drawing.")
          .withField("If-Match")
          .toException();
    }
    return Long.parseLong(matcher.group(1));
  }

  /** Loaded on first use. */
  private static final class Schema {
    static final ApiResponse RESPONSE =
        ApiResponse.json(200, ClasspathFile.read("drawing.schema.json"));
  }
}
