package io.seatkeeper.server.sales.codes;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.sales.codes.EventPromoCodes.CodeMatch;
import io.seatkeeper.server.sales.codes.EventPromoCodes.KeptList;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeTerms;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Stores the promo codes of events, and the ticket types that need one. */
public final class PromoCodeStore {

  public static final DocumentKind<EventPromoCodes> KIND =
      new DocumentKind<>(
          "codes/",
          EventPromoCodes.class,
          EventPromoCodes.NONE,
          new DocumentOwner.EventKey(OnNewDate.CUSTOM, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private final DocumentStore<EventPromoCodes> documents;

  /** Parts of the same document, which are deleted and restored with it. */
  private final DocumentStore<ImportedCodes> importedLists;

  public PromoCodeStore(DocumentStores stores) {
    this.documents = stores.of(KIND);
    this.importedLists = stores.of(KIND.withType(ImportedCodes.class, ImportedCodes.NONE));
  }

  public EventPromoCodes get(EventMetadata event) {
    return get(event.workspace(), event.key());
  }

  public EventPromoCodes get(String workspace, String event) {
    return documents.get(workspace, event).record();
  }

  @Nullable CodeMatch find(EventMetadata event, String input) {
    CodeMatch match = get(event).find(input);
    if (match != null) {
      return match;
    }
    KeptList list = findImportedList(event, input);
    ImportedCodes.OwnCode ownCode = list == null ? null : importedCodes(event, list).find(input);
    if (list == null || ownCode == null) {
      return null;
    }
    CodeTerms terms = ownCode.limit().applyTo(list.terms());
    return new CodeMatch(
        ownCode.code(), terms, Objects.requireNonNull(terms.mostOrders()), list.ended());
  }

  /** Returns the imported list with a code, preferring an active one; null for none. */
  public @Nullable KeptList findImportedList(EventMetadata event, String input) {
    return get(event).lists().stream()
        .filter(list -> list.isImported() && importedCodes(event, list).find(input) != null)
        .min(Comparator.comparing(KeptList::ended))
        .orElse(null);
  }

  public ImportedCodes importedCodes(EventMetadata event, KeptList list) {
    return importedLists.get(event.workspace(), listDocumentName(event, list)).record();
  }

  public Reply storeImported(EventMetadata event, KeptList list, ImportedCodes codes)
      throws InterruptedException {
    return importedLists.store(
        event.workspace(), listDocumentName(event, list), DocumentCommand.ANY_REVISION, codes);
  }

  private static String listDocumentName(EventMetadata event, KeptList list) {
    return event.key() + ArchiveDocuments.PART + list.list();
  }

  public static Prices withoutTypes(Prices prices, List<String> hiddenTypes) {
    return hiddenTypes.isEmpty()
        ? prices
        : new Prices(
            prices.currency(),
            prices.feePerTicket(),
            prices.feePerOrder(),
            prices.ticketTypes().stream()
                .filter(type -> !hiddenTypes.contains(type.key()))
                .toList(),
            prices.prices().stream()
                .filter(price -> !hiddenTypes.contains(price.ticketType()))
                .toList());
  }

  /** Reads an event's prices from its shard; free if the event does not exist. */
  public static Prices pricesOf(EventMetadata event) {
    return event.readOr(Prices.FREE, (_, view) -> view.prices());
  }

  /**
   * Updates the codes, retrying on concurrent changes.
   *
   * @throws ProblemException if the write is rejected
   */
  public Reply update(String workspace, String event, UnaryOperator<EventPromoCodes> change)
      throws InterruptedException {
    return documents.update(workspace, event, change::apply).reply();
  }
}
