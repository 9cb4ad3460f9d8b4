package io.seatkeeper.server.imports.codes;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.seatingcharts.ImportAnswerStore;
import io.seatkeeper.server.events.seatingcharts.ImportLimiter;
import io.seatkeeper.server.events.seatingcharts.ImportLimiter.Permit;
import io.seatkeeper.server.events.seatingcharts.SeatListQuery;
import io.seatkeeper.server.imports.columns.ListImportBodies.BroughtCodes;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.columns.UploadedSheet;
import io.seatkeeper.server.imports.columns.UploadedSpreadsheetRows;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.sales.codes.EventPromoCodes;
import io.seatkeeper.server.sales.codes.EventPromoCodes.KeptList;
import io.seatkeeper.server.sales.codes.ImportedCodes;
import io.seatkeeper.server.sales.codes.ImportedCodes.OwnLimit;
import io.seatkeeper.server.sales.codes.PromoCodeExport;
import io.seatkeeper.server.sales.codes.PromoCodeHolderStore;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.formats.TableFile;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Imports the codes of a promo code list from a spreadsheet, replacing its existing codes. */
public final class PromoCodeImportEndpoint {
  /** Fits into one log entry with the default settings. */
  private static final int MAX_STORED_BYTES = 1_000_000;

  /** The heap for a code and its name while they are compared and stored. */
  private static final long BYTES_PER_ROW = 1_000;

  private final TimeSource time;
  private final EventDirectory events;
  private final PromoCodeStore store;
  private final PromoCodeHolderStore codeHolderStore;
  private final EventDetailsStore eventDetails;
  private final BuyerRetentionPolicy retention;
  private final ImportLimiter importLimiter;
  private final ImportAnswerStore answers;

  public PromoCodeImportEndpoint(
      PersonalDataStore personalData,
      EventDirectory events,
      TimeSource time,
      PromoCodeStore store,
      EventDetailsStore eventDetails,
      BuyerRetentionPolicy retention,
      ImportLimiter importLimiter,
      ImportAnswerStore answers) {
    this.events = events;
    this.time = time;
    this.store = store;
    this.eventDetails = eventDetails;
    this.retention = retention;
    this.importLimiter = importLimiter;
    this.answers = answers;
    this.codeHolderStore = new PromoCodeHolderStore(personalData);
  }

  public Route route(String path) {
    return Route.put(path, EVENT, SECRET)
        .with(RETURNS_TOKEN)
        .booleanQuery(UploadedSpreadsheetRows.CHECK)
        .query(ColumnReview.OPTION)
        .booleanQuery(SeatListQuery.ASK)
        .query(UploadedSheet.SHEET, UploadedSheet.ENCODING)
        .acceptingUpload(Content.binary("text/csv"), TableFile.MAX_BYTES)
        .returning(200, BroughtCodes.class)
        .handle(this::importCodes);
  }

  private ApiResponse importCodes(Exchange exchange)
      throws InterruptedException, ExecutionException {
    EventMetadata metadata = events.find(exchange);
    // A list can be checked before it is made.
    KeptList list =
        SeatListQuery.parseFlag(exchange, UploadedSpreadsheetRows.CHECK, false)
            ? null
            : requireImportableList(metadata, exchange);
    try (Permit permit = importLimiter.acquireForTable(exchange.body().uncompressedSize())) {
      ValidatedList validatedList = permit.parse(() -> validateList(exchange, metadata, permit));
      ApiResponse response = ApiResponse.json(200, validatedList.result);
      return list == null
          ? response
          : CommandDispatcher.withCausalToken(response, storeCodes(metadata, list, validatedList));
    }
  }

  private Reply storeCodes(EventMetadata metadata, KeptList list, ValidatedList validatedList)
      throws InterruptedException {
    MemberCodeReader.Result result = validatedList.read;
    Reply reply = store.storeImported(metadata, list, result.codes());
    codeHolderStore.replaceNames(
        metadata.workspace(),
        metadata.group(),
        metadata.key(),
        list.key(),
        result.names(),
        retention.endWallMillis(metadata.workspace(), metadata.key(), true));
    answers.remember(metadata.workspace(), validatedList.answers);
    return reply;
  }

  private KeptList requireImportableList(EventMetadata metadata, Exchange exchange) {
    KeptList list = PromoCodeExport.requireList(store.get(metadata), exchange);
    if (!list.isImported()) {
      throw Problems.invalidPathParameter(
          "list",
          "The codes of this list were generated and cannot be replaced. To import your own,"
              + " create a list with 0 codes.");
    }
    return list;
  }

  private record ValidatedList(
      MemberCodeReader.Result read, BroughtCodes result, List<RememberedAnswers> answers) {}

  private ValidatedList validateList(Exchange exchange, EventMetadata metadata, Permit permit) {
    ListImportReport report = new ListImportReport();
    UploadedSpreadsheetRows lines =
        new UploadedSpreadsheetRows(
            exchange,
            new UploadedSpreadsheetRows.Context(
                MemberCodeReader.FORM,
                new CodeColumnHints(),
                answers.of(metadata.workspace()),
                null,
                rows -> permit.reserve(rows * BYTES_PER_ROW, BYTES_PER_ROW, "codes")),
            report);
    Map<String, String> others = codesOutsideList(metadata, exchange.param("list"));
    KeptList before = store.get(metadata).findList(exchange.param("list"));
    MemberCodeReader.Result result =
        new MemberCodeReader(
                lines,
                eventTimeZone(metadata),
                before == null ? 1 : before.maxOrders(),
                PromoCodeExport.usedSpellings(metadata),
                report,
                time)
            .read(code -> others.get(EventPromoCodes.normalise(code)));
    if (Json.type(ImportedCodes.class).toJsonBytes(result.codes()).length > MAX_STORED_BYTES) {
      throw ListImportReport.rejection(
          "",
          ImportError.Code.TOO_LARGE,
          "The codes and their dates exceed 1 MB in total. Split them into two lists.",
          null);
    }
    Map<String, OwnLimit> old =
        limitsByCode(
            before == null || !before.isImported() ? null : store.importedCodes(metadata, before));
    Map<String, OwnLimit> now = limitsByCode(result.codes());
    long keptCount = now.keySet().stream().filter(old::containsKey).count();
    long sameCount = now.entrySet().stream().filter(old.entrySet()::contains).count();
    return new ValidatedList(
        result,
        new BroughtCodes(
            now.size(),
            result.names().size(),
            (int) (now.size() - keptCount),
            (int) (keptCount - sameCount),
            (int) (old.size() - keptCount),
            report.notes(),
            lines.preview(report),
            lines.openQuestions()),
        lines.toRemember(List.of()));
  }

  /** Keyed by normalised code. */
  private static Map<String, OwnLimit> limitsByCode(@Nullable ImportedCodes codes) {
    Map<String, OwnLimit> limits = new HashMap<>();
    for (int i = 0; codes != null && i < codes.codes().size(); i++) {
      limits.put(EventPromoCodes.normalise(codes.codes().get(i)), codes.codeAt(i).limit());
    }
    return limits;
  }

  /** Maps the event's normalised codes outside this list to a description of their location. */
  private Map<String, String> codesOutsideList(EventMetadata metadata, String key) {
    EventPromoCodes promoCodes = store.get(metadata);
    Map<String, String> others = new HashMap<>();
    for (KeptList list : promoCodes.lists()) {
      if (list.isImported() && !list.ended() && !list.list().equals(key)) {
        String location = "in the list " + list.name();
        store
            .importedCodes(metadata, list)
            .codes()
            .forEach(code -> others.put(EventPromoCodes.normalise(code), location));
      }
    }
    promoCodes.codes().forEach(code -> others.put(code.plain(), "as " + code.code()));
    return others;
  }

  private ZoneId eventTimeZone(EventMetadata metadata) {
    String zone = eventDetails.get(metadata.workspace(), metadata.key()).record().timeZone();
    return ZoneId.of(zone == null ? "UTC" : zone);
  }
}
