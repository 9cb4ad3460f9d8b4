package io.seatkeeper.server.events.seatingcharts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.state.VenueSummary;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.jsonformats.DraftDrawingReader;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.server.charts.seatlist.SeatListImporter;
import io.seatkeeper.server.events.seatingcharts.ChartResponses.Chart;
import io.seatkeeper.server.events.seatingcharts.ChartResponses.Charts;
import io.seatkeeper.server.events.seatingcharts.ImportLimiter.Permit;
import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.OpenQuestion;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.sheets.values.CellPrice;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.Workspaces;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Endpoints that import and list seating charts, and serve a venue's drawing to the map. */
public final class ChartEndpoints {
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");
  private static final String NO_GROUP = "";
  private static final int CHUNK_BYTES = 512 * 1024;

  private final ShardRouter shards;
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final SetupListener setupListener;
  private final VenueJsonCache cache = new VenueJsonCache();
  private final ImportLimiter importLimiter;
  private final ChartDetailsStore details;
  private final ImportAnswerStore answers;

  public ChartEndpoints(
      ShardRouter shards,
      EventDirectory events,
      CommandDispatcher dispatcher,
      SetupListener setupListener,
      ImportLimiter importLimiter,
      ChartDetailsStore details,
      ImportAnswerStore answers) {
    this.shards = shards;
    this.events = events;
    this.dispatcher = dispatcher;
    this.setupListener = setupListener;
    this.importLimiter = importLimiter;
    this.details = details;
    this.answers = answers;
  }

  public List<Route> routes() {
    return List.of(
        SeatListQuery.addTo(Route.post("/v1/charts/{chart}", WORKSPACE, SECRET).routedTo(PRIMARY))
            .with(RETURNS_TOKEN)
            .acceptingUpload(Content.ANY_JSON, DrawingImporter.MAX_BYTES)
            .returning(201, Chart.class)
            .handle(this::importChart),
        SeatListQuery.addTo(
                Route.postUnkeyed("/v1/drawings/preview", WORKSPACE, SECRET).routedTo(LOCAL))
            .acceptingUpload(Content.ANY_JSON, DrawingImporter.MAX_BYTES)
            .returning(200, Content.schema("DrawingPreview", ListSample.class))
            .handle(this::preview),
        Route.read("/v1/charts", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Charts.class)
            .handle(this::list),
        Route.read("/v1/charts/{chart}", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Chart.class)
            .handle(this::read),
        Route.read("/v1/events/{event}/chart", EVENT, OPEN)
            .integerQuery("version")
            .header("If-None-Match")
            .returning(200, Content.schema("Drawing"))
            .returning(304)
            .handle(this::serveDrawing));
  }

  private ApiResponse importChart(Exchange exchange)
      throws InterruptedException, ExecutionException {
    String chart = parseChartKey(exchange);
    try (Permit permit = acquireImportSlot(exchange)) {
      PreparedChart preparedChart =
          ImportLimiter.runOnOwnThread(() -> prepareChart(exchange, permit));
      details.store(exchange.credential().workspace(), chart, preparedChart.details);
      Reply reply = submitChunks(exchange, chart, preparedChart.chunks);
      int version = ((ChartStored) reply.outcome()).version();
      answers.remember(exchange.credential().workspace(), preparedChart.answers);
      Chart response =
          describe(
              chart,
              version,
              preparedChart.summary,
              preparedChart.notes,
              preparedChart.prices,
              preparedChart.openQuestions);
      return CommandDispatcher.withCausalToken(ApiResponse.json(201, response), reply);
    }
  }

  /**
   * Publishes the saved draft as the next version of its chart.
   *
   * @return whether a draft exists
   */
  public boolean publishDraft(Exchange exchange, String chart, DraftDrawingStore drawings)
      throws InterruptedException, ExecutionException {
    StoredDocument draft = drawings.find(exchange.credential().workspace(), chart);
    if (draft == null) {
      return false;
    }
    try (var _ =
        importLimiter.acquire(
            ImportLimiter.timeoutMillis(0),
            ImportLimiter.estimateMemory(DraftDrawingReader.MAX_BYTES, false))) {
      List<Bytes> pieces =
          ImportLimiter.runOnOwnThread(() -> {
            ImportResult result =
                DrawingImporter.read(
                    () -> new GZIPInputStream(new ByteArrayInputStream(draft.bytes().toArray())));
            return splitIntoChunks(
                VenueCodec.encode(ImportProblems.requireImported(result).venue()));
          });
      submitChunks(exchange, chart, pieces);
      return true;
    }
  }

  /**
   * An imported chart in its stored form. The decoded venue takes fifty times the memory, so it is
   * not retained while the state machine builds its own.
   */
  private record PreparedChart(
      List<Bytes> chunks,
      VenueSummary summary,
      List<String> notes,
      List<ChartResponses.ListedPrice> prices,
      ChartDetails details,
      List<OpenQuestion> openQuestions,
      List<RememberedAnswers> answers) {}

  private PreparedChart prepareChart(Exchange exchange, Permit permit) {
    Success success = parseUpload(exchange, permit);
    exchange.keys().requestKey(NO_GROUP, null);
    return new PreparedChart(
        splitIntoChunks(VenueCodec.encode(success.venue())),
        VenueSummary.of(success.venue()),
        success.notes(),
        success.prices().entrySet().stream()
            .map(price ->
                new ChartResponses.ListedPrice(
                    price.getKey(), CellPrice.normaliseAmount(price.getValue()), price.getValue()))
            .toList(),
        success.details(),
        success.openQuestions(),
        success.answers());
  }

  static List<Bytes> splitIntoChunks(byte[] bytes) {
    List<Bytes> pieces = new ArrayList<>();
    for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
      int to = Math.min(bytes.length, from + CHUNK_BYTES);
      pieces.add(Bytes.copyOf(Arrays.copyOfRange(bytes, from, to)));
    }
    return pieces;
  }

  /** Rejects an empty body, then acquires a slot from the {@link ImportLimiter}. */
  private Permit acquireImportSlot(Exchange exchange) throws InterruptedException {
    if (exchange.body().isEmpty()) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The body is empty. Send a drawing or a seat list.")
          .toException();
    }
    long bytes = exchange.body().uncompressedSize();
    return importLimiter.acquire(
        ImportLimiter.timeoutMillis(bytes),
        ImportLimiter.estimateMemory(bytes, exchange.hasSpreadsheetBody()));
  }

  /** Parses the body like {@link #importChart}, but only returns the drawing. */
  private ApiResponse preview(Exchange exchange) throws InterruptedException, ExecutionException {
    try (Permit permit = acquireImportSlot(exchange)) {
      byte[] preview =
          ImportLimiter.runOnOwnThread(() -> ImportPreview.toJson(parseUpload(exchange, permit)));
      return ApiResponse.json(200, preview).withHeader("cache-control", "no-store");
    }
  }

  static String parseChartKey(Exchange exchange) {
    String chart = exchange.param("chart");
    if (!KEY.matcher(chart).matches()) {
      throw Problems.invalidPathParameter(
          "chart",
          "A chart key must be up to 64 letters, digits, _ and -, beginning with a letter or"
              + " digit.");
    }
    return chart;
  }

  private Success parseUpload(Exchange exchange, Permit permit) {
    exchange.body().requireAtMost(DrawingImporter.MAX_BYTES);
    return ImportProblems.requireImported(
        exchange.hasSpreadsheetBody()
            ? SeatListImporter.read(
                exchange.body()::open,
                SeatListQuery.parse(exchange, answers.of(exchange.credential().workspace())),
                permit::growToPlaces)
            : DrawingImporter.read(exchange.body()::open));
  }

  /** Submits the chunks in order. A retry with the same key replays those already applied. */
  private Reply submitChunks(Exchange exchange, String chart, List<Bytes> pieces)
      throws InterruptedException {
    Shard shard = shards.catalogue();
    String workspace = exchange.credential().workspace();
    int chunks = pieces.size();
    RequestKey first = exchange.keys().requestKey(NO_GROUP, null, 0);
    long upload = first.identityLow() ^ first.digestHigh();
    int chunk = 0;
    while (true) {
      StoreChartChunk command =
          new StoreChartChunk(workspace, chart, upload, chunk, chunks, pieces.get(chunk));
      Reply reply =
          dispatcher.submit(
              shard, new Request(command, exchange.keys().requestKey(NO_GROUP, null, chunk)));
      setupListener.onApplied(command);
      chunk++;
      if (chunk == chunks) {
        return reply;
      }
    }
  }

  private ApiResponse list(Exchange exchange) {
    List<ChartView> charts =
        shards.catalogue().read(view -> view.charts(exchange.credential().workspace()));
    List<Chart> items = new ArrayList<>();
    for (ChartView chart : charts) {
      items.add(describe(chart));
    }
    return ApiResponse.json(200, new Charts(items));
  }

  private ApiResponse read(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    ChartView chart =
        Workspaces.requireChart(shards.catalogue(), workspace, exchange.param("chart"), 0);
    return ApiResponse.json(200, describe(chart));
  }

  private static Chart describe(ChartView chart) {
    return describe(
        chart.chart(), chart.version(), chart.summary(), List.of(), List.of(), List.of());
  }

  private static Chart describe(
      String chart,
      int version,
      VenueSummary venue,
      List<String> notes,
      List<ChartResponses.ListedPrice> prices,
      List<OpenQuestion> openQuestions) {
    return new Chart(
        chart,
        version,
        venue.name(),
        venue.places(),
        venue.seats(),
        notes.isEmpty() ? null : notes,
        prices.isEmpty() ? null : prices,
        OpenQuestion.orAbsent(openQuestions));
  }

  private ApiResponse serveDrawing(Exchange exchange) {
    EventMetadata metadata = events.find(exchange);
    long version = exchange.query("version", 1, Integer.MAX_VALUE, metadata.chartVersion());
    VenueJsonCache.Document document = cache.get(metadata);
    String ifNoneMatch = exchange.header(HttpHeaders.IF_NONE_MATCH);
    String acceptEncoding = exchange.header(HttpHeaders.ACCEPT_ENCODING);
    boolean gzip = Gzip.isAccepted(acceptEncoding);
    ApiResponse response;
    if (ifNoneMatch != null && ifNoneMatch.contains(document.tag())) {
      response = ApiResponse.empty(304);
    } else {
      response =
          new ApiResponse(
              200, ApiResponse.JSON, gzip ? document.gzipped() : document.plain(), List.of());
      response = gzip ? response.withHeader("content-encoding", "gzip") : response;
    }
    return response
        .withHeader("etag", document.tag())
        .withHeader(
            "cache-control", version == metadata.chartVersion() ? "public, max-age=60" : "no-store")
        .withHeader("vary", "accept-encoding");
  }
}
