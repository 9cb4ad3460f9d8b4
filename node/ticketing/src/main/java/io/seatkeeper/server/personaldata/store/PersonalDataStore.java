package io.seatkeeper.server.personaldata.store;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.personaldata.AddressField;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.KeepingRule;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.readmodel.ReadModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores a workspace's personal data on every node. None of it appears in the sales log, log
 * messages or metrics, and a record is erased automatically when its retention period ends.
 *
 * <p>Every method may throw a {@link io.seatkeeper.server.problem.ProblemException}: when a change
 * is rejected, or while personal data is unavailable on this node. Changes wait for the log, so
 * they are not for event loops.
 */
public final class PersonalDataStore {

  public static final PersonalDataKind<Buyer> ORDER =
      new PersonalDataKind<>(
          "order", Buyer.class, RecordGroup.inKey(1, 2), Location.CELL, OnGoLive.SKIP_SALES);

  /** The workspace's settings for retention and reminders. */
  public static final PersonalDataKind<KeepingRule> RULES =
      new PersonalDataKind<>(
          "rules", KeepingRule.class, RecordGroup.NONE, Location.GLOBAL, OnGoLive.COPY);

  private static final Duration CATCH_UP = Duration.ofSeconds(5);
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(3);
  private static final JsonType<DataSubject> SUBJECT = Json.lenientType(DataSubject.class);

  private final TimeSource time;
  private final GroupFences fences;
  private final PersonalDataLog log;
  private final PersonalDataIndex index;

  public PersonalDataStore(
      PersonalDataLog log,
      ReadModel readModel,
      TimeSource time,
      DataKinds kinds,
      BooleanSupplier hasCells) {
    this.time = time;
    this.log = log;
    this.index = new PersonalDataIndex(this, log, readModel.addDatabase("people"));
    this.fences = new GroupFences(this, kinds, hasCells);
  }

  /** Finds records by name, address or event. */
  public PersonalDataIndex index() {
    return index;
  }

  /** No record has a higher revision. */
  public long latestRevision() {
    return read(PersonalDataView::position);
  }

  /**
   * The stored record of an order's buyer.
   *
   * @param group the order's placement group, in which its reference is unique
   * @param revision 0 if nothing is stored
   * @param endsWallMillis the time of its automatic erasure
   */
  public record StoredBuyer(String group, long revision, long endsWallMillis, Buyer buyer) {}

  public boolean isOpen() {
    return log.isOpen();
  }

  /** Whether this node leads the log, and so does the work that runs once per cluster. */
  public boolean isLeader() {
    return log.isLeader();
  }

  /** The buyer of an order; null if none is stored. */
  public @Nullable StoredBuyer buyer(String workspace, String group, String order) {
    PersonalDataRecord record = record(workspace, ORDER, key(group, order));
    return record == null ? null : parseBuyer(record);
  }

  /**
   * Stores an order's buyer, and returns the new revision.
   *
   * @param revision the expected revision; 0 for a new record
   */
  public long saveBuyer(
      String workspace, String group, long revision, long endsWallMillis, Buyer buyer)
      throws InterruptedException {
    return store(workspace, ORDER, key(group, buyer.order()), revision, endsWallMillis, buyer);
  }

  /** Returns buyers' names by order reference, omitting orders without a stored buyer. */
  public Map<String, String> buyerNames(String workspace, String group, Collection<String> orders) {
    List<PersonalDataRecord> records = new ArrayList<>();
    read(view -> {
      for (String order : orders) {
        PersonalDataRecord record = view.record(workspace, ORDER.name(), key(group, order));
        if (record != null) {
          records.add(record);
        }
      }
      return records;
    });
    Map<String, String> names = new HashMap<>();
    for (PersonalDataRecord record : records) {
      Buyer buyer = parseBuyer(record).buyer();
      names.put(buyer.order(), buyer.name());
    }
    return names;
  }

  /** The change that replaces a buyer, unless the record has changed since it was read. */
  public static PersonalDataChange replaceBuyerChange(
      String workspace, StoredBuyer record, Buyer buyer) {
    return ORDER.put(
        workspace, key(record.group, buyer.order()), record.revision, record.endsWallMillis, buyer);
  }

  /** An order's buyer, receipt recipient and metadata, in this order, as far as they are stored. */
  public List<PersonalDataRecord> orderRecords(String workspace, String group, String order) {
    return Stream.of(ORDER, ReceiptRecipientStore.KIND, KeptMetadata.KIND)
        .flatMap(kind -> Stream.ofNullable(record(workspace, kind, key(group, order))))
        .toList();
  }

  /** Whether the records of an order wait for a review at their end, instead of expiring. */
  public boolean isReviewing() {
    return read(PersonalDataView::isReviewing);
  }

  /** The records of orders whose end has come, in all workspaces. */
  public List<PersonalDataRecord> dueForReview() {
    long now = time.millis();
    return read(view -> view.dueForReview(now));
  }

  public static DataSubject subjectOf(PersonalDataRecord record) {
    return SUBJECT.fromJson(record.bytes().toArray());
  }

  /**
   * Erases records that somebody asked to have erased, so that a restore can repeat it.
   *
   * @param others changes that are applied with it atomically
   */
  public void eraseOnRequest(List<PersonalDataRecord> records, List<PersonalDataChange> others)
      throws InterruptedException {
    long now = time.millis();
    Set<String> invoices =
        others.stream()
            .filter(change -> change.kind().equals(KeptInvoice.KIND.name()))
            .map(PersonalDataChange::key)
            .collect(Collectors.toSet());
    apply(
        Stream.concat(
                records.stream()
                    .flatMap(record ->
                        Erasure.changesFor(
                            record,
                            fences.groupOf(record),
                            ReceiptRecipientStore.KIND.matches(record)
                                && invoices.contains(record.key()),
                            now)),
                others.stream())
            .toList());
  }

  /** The normalised address of the person that a record is about; null if it has none. */
  static @Nullable String addressOf(PersonalDataRecord record) {
    try {
      String mail = subjectOf(record).mail();
      return mail == null || mail.isBlank() ? null : normaliseAddress(mail);
    } catch (JsonException | IllegalStateException _) {
      return null;
    }
  }

  /** The form in which email addresses are compared. */
  public static String normaliseAddress(String mail) {
    return AddressField.normalise(mail);
  }

  /** An order's buyer or, if none is stored, its receipt recipient; null if neither is. */
  static @Nullable StoredBuyer buyerOrRecipient(
      @Nullable PersonalDataRecord buyer, @Nullable PersonalDataRecord recipient) {
    if (buyer != null) {
      return parseBuyer(buyer);
    }
    return recipient == null ? null : ReceiptRecipientStore.parse(recipient).asBuyer();
  }

  static StoredBuyer parseBuyer(PersonalDataRecord record) {
    String group = record.key().substring(record.key().indexOf('/') + 1);
    return new StoredBuyer(group, record.revision(), record.endsWallMillis(), ORDER.parse(record));
  }

  /** The key of an order's records. */
  public static String key(String group, String order) {
    return order + "/" + group;
  }

  /** A record of any kind; null when there is none. */
  public @Nullable PersonalDataRecord record(
      String workspace, PersonalDataKind<?> kind, String key) {
    PersonalDataRecord record = read(view -> view.record(workspace, kind.name(), key));
    fences.requireVisible(record);
    return record;
  }

  @Nullable PersonalDataRecord record(PersonalDataRecord.Name name) {
    PersonalDataRecord record =
        read(view -> view.record(name.workspace(), name.kind(), name.key()));
    return record != null && fences.isVisible(record) ? record : null;
  }

  /**
   * The records of a kind whose keys begin with a text, by key. They must be of one group or none.
   */
  public List<PersonalDataRecord> records(
      String workspace, PersonalDataKind<?> kind, String prefix) {
    List<PersonalDataRecord> records = read(view -> view.records(workspace, kind.name(), prefix));
    fences.requireVisible(records.isEmpty() ? null : records.getFirst());
    return records;
  }

  /** The same for keys of any group. Omits the groups that another cell answers for. */
  public List<PersonalDataRecord> scan(String workspace, PersonalDataKind<?> kind, String prefix) {
    List<PersonalDataRecord> records = read(view -> view.records(workspace, kind.name(), prefix));
    return records.stream().filter(fences::isVisible).toList();
  }

  /** The trace that this cell has of the same record, even if its group is hidden here. */
  public @Nullable PersonalDataRecord knownTrace(String workspace, Erasure erasure) {
    return read(view -> view.record(workspace, Erasure.KIND.name(), erasure.traceKey()));
  }

  public GroupFences fences() {
    return fences;
  }

  public List<PersonalDataRecord> allRecords(String workspace) {
    return read(PersonalDataView::all).stream()
        .filter(record -> record.workspace().equals(workspace) && fences.isVisible(record))
        .sorted(Comparator.comparing(PersonalDataRecord::name))
        .toList();
  }

  /** Applies {@link PersonalDataKind#put}, and returns the new revision. */
  public <T extends Record> long store(
      String workspace,
      PersonalDataKind<T> kind,
      String key,
      long revision,
      long endsWallMillis,
      T value)
      throws InterruptedException {
    return apply(List.of(kind.put(workspace, key, revision, endsWallMillis, value)));
  }

  /** Waits until this node has every change that any node has confirmed. It costs a log entry. */
  public void catchUp(String workspace) throws InterruptedException {
    erase(workspace, RULES, "none");
  }

  /** The same for a read, which need not be followed by a clean-up of the log. */
  public void awaitLatest() {
    try {
      var _ = log.awaitLatest(CATCH_UP).join();
    } catch (CompletionException e) {
      throw Problems.of(e).toException();
    }
  }

  /** Erases a record, if it exists. */
  public void erase(String workspace, PersonalDataKind<?> kind, String key)
      throws InterruptedException {
    apply(List.of(kind.erase(workspace, key)));
  }

  /** Applies changes atomically, and returns the revision of the stored records. */
  public long apply(List<PersonalDataChange> changes) throws InterruptedException {
    return changes.isEmpty() ? 0 : fences.applyGuarded(changes);
  }

  long submit(List<PersonalDataChange> changes) throws InterruptedException {
    awaitOpen();
    try {
      Reply reply = log.submitChanges(changes).get();
      if (reply.outcome() instanceof Rejected rejection) {
        throw rejection.subject().equals(GroupFences.KIND.name())
            ? CellMoves.unsettled()
            : Problem.of(rejection).toException();
      }
      log.await(reply, CATCH_UP).get();
      return ((DocumentStored) reply.outcome()).revision();
    } catch (ExecutionException e) {
      throw Problems.of(e).toException();
    }
  }

  /** Waits briefly, because the log of a node that has just started opens in a moment. */
  void awaitOpen() {
    log.awaitOpen(OPEN_TIMEOUT);
  }

  <T> T read(Function<? super PersonalDataView, ? extends T> reader) {
    awaitOpen();
    try {
      return log.read(reader);
    } catch (ShardException e) {
      throw Problems.of(e).toException();
    }
  }
}
