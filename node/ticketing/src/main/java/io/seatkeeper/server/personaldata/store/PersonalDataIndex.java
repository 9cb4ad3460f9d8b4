package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.state.readmodel.Database;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.text.SearchText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds personal data by anything but its key. Only {@link #recordsWithAddress} and {@link
 * #buyersWithAddress} are answered from memory; the other methods wait for the read model, which
 * yields keys. Methods throw like those of {@link PersonalDataStore}, and are not for event loops.
 */
public final class PersonalDataIndex {
  private final PersonalDataStore store;
  private final Database database;

  /** The buyers and receipt recipients of an event. */
  public record EventRecords(
      List<StoredBuyer> buyers, List<ReceiptRecipientStore.RecipientRecord> recipients) {}

  PersonalDataIndex(PersonalDataStore store, PersonalDataLog log, Database database) {
    this.store = store;
    this.database = database;
    database.addMirror(new PersonalDataMirror(log));
  }

  /**
   * The buyers and ticket recipients whose name, address, receipt recipient or order reference has
   * each word of a text, the newest first. See {@link SearchText} for what counts as the same.
   */
  public List<Match> search(String workspace, String text, int limit) {
    List<SearchText> words = SearchText.words(text);
    if (words.isEmpty()) {
      return List.of();
    }
    return query(sql -> matchingKeys(sql, workspace, words, limit)).stream()
        .flatMap(key -> loadMatch(workspace, key))
        .toList();
  }

  /**
   * A person that a search has found.
   *
   * @param recipient whether the person was sent a ticket of the order, and did not buy it
   */
  public record Match(StoredBuyer person, boolean recipient) {}

  private Stream<Match> loadMatch(String workspace, String key) {
    PersonalDataRecord transfer =
        store.record(new Name(workspace, TicketRecipientStore.KIND.name(), key));
    StoredBuyer person =
        transfer != null
            ? TicketRecipientStore.parse(transfer).asBuyer()
            : PersonalDataStore.buyerOrRecipient(
                store.record(new Name(workspace, PersonalDataStore.ORDER.name(), key)),
                store.record(new Name(workspace, ReceiptRecipientStore.KIND.name(), key)));
    return Stream.ofNullable(person).map(buyer -> new Match(buyer, transfer != null));
  }

  private static List<String> matchingKeys(
      Sql sql, String workspace, List<SearchText> words, int limit) throws SQLException {
    List<String> keys = new ArrayList<>();
    Sql.RowReader<Boolean> collect =
        row -> {
          if (words.stream()
              .allMatch(new SearchText(row.getString(2), row.getString(3))::contains)) {
            keys.add(row.getString(1));
          }
          return keys.size() < limit;
        };
    String match = TrigramQuery.build(sql, words);
    if (match.isEmpty()) {
      sql.scan(
          """
          SELECT key, plain, shortened FROM texts NOT INDEXED
          WHERE (instr(plain, ?) OR instr(shortened, ?)) AND workspace = ? ORDER BY id DESC
          """,
          collect,
          words.getFirst().plain(),
          words.getFirst().shortened(),
          workspace);
    } else {
      sql.scan(
          """
          SELECT key, texts.plain, texts.shortened FROM trigrams
          CROSS JOIN texts ON id = trigrams.rowid
          WHERE trigrams MATCH ? AND workspace = ? ORDER BY trigrams.rowid DESC
          """,
          collect,
          match,
          workspace);
    }
    return keys;
  }

  /**
   * The records of one kind about the person with an email address, by key. Buyers wait for this,
   * so it does not use the read model, which a rush postpones.
   */
  public List<PersonalDataRecord> recordsWithAddress(
      String workspace, PersonalDataKind<?> kind, String mail) {
    return recordsOfKinds(workspace, kind.name()::equals, mail);
  }

  private List<PersonalDataRecord> recordsOfKinds(
      String workspace, Predicate<String> kinds, String mail) {
    String address = PersonalDataStore.normaliseAddress(mail);
    List<PersonalDataRecord> candidates =
        store.read(view -> view.candidatesForAddress(workspace, kinds, address));
    return candidates.stream()
        .filter(record -> address.equals(PersonalDataStore.addressOf(record)))
        .filter(store.fences()::isVisible)
        .sorted(Comparator.comparing(PersonalDataRecord::name))
        .toList();
  }

  /**
   * The person's records of every kind, with their orders' metadata and any other that has the
   * address.
   */
  public List<PersonalDataRecord> recordsAbout(String workspace, String mail) {
    String address = PersonalDataStore.normaliseAddress(mail);
    List<PersonalDataRecord> ownRecords = recordsOfKinds(workspace, _ -> true, mail);
    Stream<String> orders =
        ownRecords.stream().filter(PersonalDataStore.ORDER::matches).map(PersonalDataRecord::key);
    // SQLite changes the case of ASCII letters only, so it selects by the at sign.
    List<String> mentioning =
        query(sql -> {
          List<String> keys = new ArrayList<>();
          sql.scan(
              "SELECT key, value FROM metadata WHERE workspace = ? AND instr(value, '@')",
              row -> {
                if (PersonalDataStore.normaliseAddress(row.getString(2)).contains(address)) {
                  keys.add(row.getString(1));
                }
                return true;
              },
              workspace);
          return keys;
        });
    Stream<PersonalDataRecord> metadata =
        Stream.concat(
            loadMetadata(workspace, orders),
            loadMetadata(workspace, mentioning.stream())
                .filter(record -> KeptMetadata.KIND.parse(record).mentions(address)));
    return Stream.concat(ownRecords.stream(), metadata.distinct()).toList();
  }

  private Stream<PersonalDataRecord> loadMetadata(String workspace, Stream<String> keys) {
    return keys.flatMap(
        key -> Stream.ofNullable(store.record(new Name(workspace, KeptMetadata.KIND.name(), key))));
  }

  /** The {@link PersonalDataStore#key keys} of the orders whose metadata has a value. */
  public List<String> ordersWithMetadata(String workspace, String name, String value) {
    return query(sql ->
        sql.list(
            "SELECT key FROM metadata INDEXED BY by_value"
                + " WHERE workspace = ? AND name = ? AND value = ?",
            row -> row.getString(1),
            workspace,
            name,
            value));
  }

  /** The buyers with an email address. */
  public List<StoredBuyer> buyersWithAddress(String workspace, String mail) {
    return toBuyers(recordsWithAddress(workspace, PersonalDataStore.ORDER, mail));
  }

  /** The buyers whose orders were not paid when they were stored. */
  public List<StoredBuyer> unpaidBuyers(String workspace) {
    return toBuyers(selectRecords(workspace, "unpaid WHERE workspace = ? AND unpaid"));
  }

  /** The buyers whom an email did not reach, by the latest such email, newest first. */
  public List<StoredBuyer> buyersWithFailedMails(String workspace, int limit) {
    return toBuyers(
        selectRecords(
            workspace,
            "failed WHERE workspace = ? AND failed_mails > 0 ORDER BY failed_at DESC LIMIT ?",
            limit));
  }

  /** The number of emails that did not reach their buyers. */
  public long failedMailCount(String workspace) {
    return query(sql ->
        sql.queryLong(
            "SELECT sum(failed_mails) FROM records INDEXED BY failed"
                + " WHERE workspace = ? AND failed_mails > 0",
            workspace));
  }

  /** The buyers with an unconfirmed address who were sent an email since a time. */
  public List<StoredBuyer> unconfirmedBuyersMailedSince(String workspace, long wallMillis) {
    return toBuyers(
        selectRecords(
            workspace, "unconfirmed WHERE workspace = ? AND unconfirmed_mail_at >= ?", wallMillis));
  }

  /** The keys of the events whose buyers or recipients were stored after a revision. */
  public List<String> eventsStoredAfter(String workspace, long revision) {
    return query(sql ->
        sql.list(
            "SELECT DISTINCT event FROM records INDEXED BY by_revision"
                + " WHERE workspace = ? AND revision > ? AND event IS NOT NULL",
            row -> row.getString(1),
            workspace,
            revision));
  }

  /** The buyers and recipients of an event whose retention ends outside a range of wall time. */
  public EventRecords expiringOutside(
      String workspace, String event, long fromMillis, long toMillis) {
    List<PersonalDataRecord> records =
        selectRecords(
            workspace,
            "by_event WHERE workspace = ? AND event = ? AND ends_at NOT BETWEEN ? AND ?",
            event,
            fromMillis,
            toMillis);
    return new EventRecords(
        toBuyers(records),
        records.stream()
            .filter(ReceiptRecipientStore.KIND::matches)
            .map(ReceiptRecipientStore::parse)
            .toList());
  }

  /**
   * Reads the records that an index selects.
   *
   * @param selection the index's name and the rest of the query, whose first parameter is the
   *     workspace
   */
  private List<PersonalDataRecord> selectRecords(
      String workspace, String selection, Object... values) {
    List<Name> names =
        query(sql ->
            sql.list(
                "SELECT kind, key FROM records INDEXED BY " + selection,
                row -> new Name(workspace, row.getString(1), row.getString(2)),
                Stream.concat(Stream.of(workspace), Stream.of(values)).toArray()));
    return names.stream().flatMap(name -> Stream.ofNullable(store.record(name))).toList();
  }

  private static List<StoredBuyer> toBuyers(List<PersonalDataRecord> records) {
    return records.stream()
        .filter(PersonalDataStore.ORDER::matches)
        .map(PersonalDataStore::parseBuyer)
        .toList();
  }

  private <T> T query(Database.Query<T> query) {
    store.awaitOpen();
    return database.query(query);
  }
}
