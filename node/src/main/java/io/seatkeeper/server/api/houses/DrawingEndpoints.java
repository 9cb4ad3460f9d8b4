package io.seatkeeper.server.api.houses;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.PaperView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.ask.ProgramFile;
import io.seatkeeper.server.api.houses.ChartAnswers.DrawingItems;
import io.seatkeeper.server.api.houses.ChartAnswers.SavedDrawing;
import io.seatkeeper.server.charts.DraftReader;
import io.seatkeeper.server.charts.DraftReader.Draft;
import io.seatkeeper.server.charts.SeatkeeperWriter;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.ReceivedBody;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** The drawing table's drawings: read, saved on the way, forgotten. */
public final class DrawingEndpoints {
  private static final String PATH = "/v1/charts/{chart}/drawing";
  private static final String VERSION = "version";
  private static final String ANY = "*";

  /** The drawing table saves while somebody draws: it is not to fail for an import. */
  private static final long PATIENCE_MILLIS = 10_000;

  private static final Pattern REVISION = Pattern.compile("\"?(\\d{1,18})\"?");

  private final ShardRouter shards;
  private final DrawingBook book;
  private final Imports imports;

  public DrawingEndpoints(ShardRouter shards, DrawingBook book, Imports imports) {
    this.shards = shards;
    this.book = book;
    this.imports = imports;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/drawing.schema.json", Access.OPEN, Endpoint.blocking(_ -> Schema.ANSWER)),
        Route.read("/v1/drawings", Access.SECRET, Endpoint.blocking(this::list))
            .allowing(READER, BOX_OFFICE),
        Route.read(PATH, Access.SECRET, Endpoint.blocking(this::read))
            .allowing(READER, BOX_OFFICE)
            .taking(VERSION),
        Route.put(PATH, Access.SECRET, Endpoint.blocking(this::save))
            .withLongBody(DraftReader.MOST_BYTES),
        Route.delete(PATH, Access.SECRET, Endpoint.blocking(this::forget)));
  }

  private Answer list(Exchange exchange) {
    return Answer.json(
        200,
        Json.type(DrawingItems.class),
        new DrawingItems(book.list(exchange.credential().workspace())));
  }

  /** The tag is what the next save must name, wherever the drawing comes from. */
  private Answer read(Exchange exchange)
      throws IOException, InterruptedException, ExecutionException {
    String workspace = exchange.credential().workspace();
    String chart = exchange.param("chart");
    int version = (int) exchange.query(VERSION, 1, Integer.MAX_VALUE, 0);
    PaperView paper = book.paper(workspace, chart);
    Answer answer =
        paper == null || version > 0
            ? Answer.json(200, written(chart(workspace, chart, version)))
            : saved(exchange, paper);
    return answer
        .with("etag", "\"" + (paper == null ? 0 : paper.revision()) + "\"")
        .with("cache-control", "no-store");
  }

  private static byte[] written(ChartView chart) throws InterruptedException, ExecutionException {
    return Imports.compute(() -> SeatkeeperWriter.write(chart.venue()));
  }

  private ChartView chart(String workspace, String chart, int version) {
    ChartView found =
        shards
            .catalogue()
            .read(
                view ->
                    version == 0
                        ? view.chart(workspace, chart)
                        : view.chart(workspace, chart, version));
    if (found == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, chart).thrown();
    }
    return found;
  }

  private static Answer saved(Exchange exchange, PaperView paper) throws IOException {
    byte[] packed = paper.bytes().toArray();
    String accepted = exchange.header(HttpHeaders.ACCEPT_ENCODING);
    if (accepted != null && accepted.contains("gzip")) {
      return Answer.json(200, packed).with("content-encoding", "gzip");
    }
    try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      return Answer.json(200, plain.readAllBytes());
    }
  }

  private Answer save(Exchange exchange) throws InterruptedException, ExecutionException {
    String chart = ChartEndpoints.keyOf(exchange);
    long revision = revision(exchange);
    if (exchange.hasTable()) {
      throw Problem.of(
              ProblemCode.CONTENT_TYPE_UNSUPPORTED,
              "A draft is a drawing in JSON. Import seat lists with POST /v1/charts/{chart}.")
          .about("Content-Type")
          .thrown();
    }
    if (exchange.body().isEmpty()) {
      throw Problem.of(ProblemCode.BODY_EMPTY, "The body is empty. Send a drawing.").thrown();
    }
    DrawingBook.requireRoom(exchange.body().packedBytes());
    Draft draft = read(exchange.body());
    if (!draft.faults().isEmpty()) {
      throw ChartEndpoints.faulty(draft.faults(), null);
    }
    long saved =
        book.save(exchange.credential().workspace(), chart, revision, exchange.body().packed());
    return Answer.json(200, Json.type(SavedDrawing.class), new SavedDrawing(saved))
        .with("etag", "\"" + saved + "\"");
  }

  private Draft read(ReceivedBody body) throws InterruptedException, ExecutionException {
    imports.begin(PATIENCE_MILLIS, Imports.needed(body.bytes(), false));
    try {
      return Imports.compute(() -> DraftReader.read(body::open));
    } finally {
      imports.end();
    }
  }

  private Answer forget(Exchange exchange) throws InterruptedException {
    book.forget(
        exchange.credential().workspace(), ChartEndpoints.keyOf(exchange), revision(exchange));
    return Answer.empty(204);
  }

  /** The revision that the author has seen. */
  private static long revision(Exchange exchange) {
    String seen = exchange.header(HttpHeaders.IF_MATCH);
    if (ANY.equals(seen)) {
      return PaperCommand.ANY_REVISION;
    }
    Matcher matcher = REVISION.matcher(seen == null ? "" : seen);
    if (!matcher.matches()) {
      throw Problem.of(
              ProblemCode.REVISION_MISSING,
              "Send the header If-Match with the ETag that the drawing had when you read it, or"
                  + " \"0\" for a new one: nobody is to save over what they have not seen.")
          .about("If-Match")
          .thrown();
    }
    return Long.parseLong(matcher.group(1));
  }

  /** Read for the first who asks. */
  private static final class Schema {
    static final Answer ANSWER = Answer.json(200, ProgramFile.read("drawing.schema.json"));
  }
}
