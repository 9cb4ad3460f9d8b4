package io.seatkeeper.server.restore.records;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.restore.records.LaterSale.LaterOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and encodes the documents {@code later/00} to {@code later/ff}: a workspace's {@link
 * LaterSale}s as compressed JSON. An order's reference determines its document.
 */
public final class LaterSales implements MoveParticipant {

  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "later/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** The reconciled sales that a group has brought from another cell, for its receipts. */
  public static final DocumentKind<Bytes> MOVED =
      new DocumentKind<>(
          "reconciled/",
          Bytes.class,
          Bytes.EMPTY,
          DocumentOwner.Group.IN_NAME,
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final JsonType<Bucket> WRITER = Json.type(Bucket.class);
  private static final JsonType<Bucket> READER = Json.lenientType(Bucket.class);

  private final BiFunction<String, String, List<StoredDocument>> documents;
  private final Map<String, VersionedSales> parsed = new ConcurrentHashMap<>();

  @io.avaje.jsonb.Json
  record Bucket(List<LaterSale> sales) {}

  /**
   * The content of one document.
   *
   * @param revision 0 if there is no such document
   */
  public record VersionedSales(long revision, List<LaterSale> sales) {}

  /**
   * @param documents a workspace's documents whose names have a prefix
   */
  public LaterSales(BiFunction<String, String, List<StoredDocument>> documents) {
    this.documents = documents;
  }

  /** The name of the document for a reference. */
  public static String documentOf(String reference) {
    return KIND.prefix() + HexFormat.of().toHexDigits((byte) reference.hashCode());
  }

  /** The command that replaces a document's content. */
  public static DocumentCommand storeCommand(
      String workspace, String document, long revision, List<LaterSale> sales) {
    if (sales.isEmpty()) {
      return new RemoveDocument(workspace, document, revision);
    }
    return new StoreDocument(
        workspace,
        document,
        revision,
        Bytes.copyOf(Gzip.compress(WRITER.toJsonBytes(new Bucket(sales)))));
  }

  public VersionedSales read(String workspace, String document) {
    List<StoredDocument> parts = documents.apply(workspace, document);
    return parts.isEmpty() ? new VersionedSales(0, List.of()) : parse(parts.getFirst());
  }

  /** A workspace's pending sales, in no particular order. */
  public Stream<LaterSale> listPending(String workspace) {
    return documents.apply(workspace, KIND.prefix()).stream()
        .flatMap(document -> parse(document).sales.stream())
        .filter(LaterSale::pending);
  }

  /** The pending sale with a reference; null for none. */
  public @Nullable LaterSale findPending(String workspace, String group, String reference) {
    return findByReference(workspace, group, reference)
        .filter(LaterSale::pending)
        .findFirst()
        .orElse(null);
  }

  /**
   * Whether an order is known to be outdated, and nobody has changed it since the restore. Nothing
   * happens to such an order automatically.
   */
  public boolean isOnHold(OrderView order) {
    LaterSale sale = findPending(order.workspace(), order.group(), order.reference());
    LaterOrder laterOrder = sale == null ? null : sale.order();
    return laterOrder != null && laterOrder.replacesMillis() == order.changedWallMillis();
  }

  /**
   * An order's audit records as its buyer knows them: where a later state was applied, the steps
   * that led to it replace the restore's own.
   */
  public List<AuditRecord> withHistory(OrderView order, List<AuditRecord> records) {
    Set<String> restores =
        records.stream()
            .map(record -> record.change().by())
            .filter(actor ->
                actor.startsWith(LaterSale.BY_RESTORE) && !actor.equals(LaterSale.BY_RESTORE))
            .collect(Collectors.toSet());
    if (restores.isEmpty()) {
      return records;
    }
    List<AuditRecord> appliedRecords =
        withMoved(order.workspace(), order.group(), documentOf(order.reference()))
            .filter(sale -> sale.reference().equals(order.reference()))
            .filter(sale -> restores.contains(LaterSale.BY_RESTORE + sale.series()))
            .flatMap(sale -> sale.history().stream())
            .map(step -> step.toRecord(order.reference()))
            .toList();
    Stream<AuditRecord> ownRecords =
        records.stream()
            .filter(record ->
                !record.change().by().startsWith(LaterSale.BY_RESTORE)
                    && appliedRecords.stream().noneMatch(other -> isSameResale(record, other)));
    return Stream.concat(ownRecords, appliedRecords.stream())
        .sorted(Comparator.comparingLong(AuditRecord::wallMillis))
        .toList();
  }

  /** A restore repeats a resale when it withholds the place, and a resale names no actor. */
  private static boolean isSameResale(AuditRecord ownRecord, AuditRecord laterRecord) {
    return ownRecord.change() instanceof OrderChanged first
        && laterRecord.change() instanceof OrderChanged second
        && first.action() == TicketAction.RESELL
        && second.action() == TicketAction.RESELL
        && first.total() == second.total()
        && first.state().isBooked() == second.state().isBooked();
  }

  private Stream<LaterSale> findByReference(String workspace, String group, String reference) {
    return read(workspace, documentOf(reference)).sales.stream()
        .filter(sale -> sale.reference().equals(reference) && sale.group().equals(group));
  }

  private VersionedSales parse(StoredDocument document) {
    String name = document.workspace() + "/" + document.name();
    VersionedSales cacheEntry = parsed.get(name);
    if (cacheEntry != null && cacheEntry.revision == document.revision()) {
      return cacheEntry;
    }
    VersionedSales result =
        new VersionedSales(
            document.revision(),
            READER.fromJson(Gzip.decompress(document.bytes().toArray())).sales);
    parsed.put(name, result);
    return result;
  }

  private Stream<LaterSale> withMoved(String workspace, String group, String document) {
    return Stream.of(document, movedName(group, document))
        .flatMap(name -> read(workspace, name).sales.stream())
        .filter(sale -> sale.group().equals(group))
        .distinct();
  }

  private static String movedName(String group, String document) {
    return MOVED.prefix() + group + "." + KIND.stripPrefix(document);
  }

  @Override
  public void prepareMove(MovingGroup group) {
    if (group.workspaces().stream()
        .flatMap(this::listPending)
        .anyMatch(sale -> sale.group().equals(group.name()))) {
      throw MovingGroup.rejection(
          "It has sales from after a restore point. Run 'admin reconcile' first.");
    }
  }

  @Override
  public List<StoredDocument> exportDocuments(MovingGroup group, String workspace) {
    List<StoredDocument> result = new ArrayList<>();
    for (StoredDocument document : documents.apply(workspace, KIND.prefix())) {
      List<LaterSale> sales = withMoved(workspace, group.name(), document.name()).toList();
      if (!sales.isEmpty()) {
        result.add(
            MoveParticipant.newDocument(
                workspace,
                movedName(group.name(), document.name()),
                Gzip.compress(WRITER.toJsonBytes(new Bucket(sales)))));
      }
    }
    return result;
  }
}
