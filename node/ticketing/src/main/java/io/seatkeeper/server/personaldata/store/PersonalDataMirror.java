package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.replication.personaldata.PersonalDataLog;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.server.state.readmodel.Mirror;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.text.SearchText;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the index of personal data up to date. Whenever the personal data log has erased its files,
 * the index is rewritten too, so that neither keeps an erased person longer than the other.
 */
final class PersonalDataMirror implements Mirror {
  private static final String SCHEMA =
      """
      CREATE TABLE records (
        id INTEGER PRIMARY KEY, key_hash INTEGER, workspace TEXT, kind TEXT, key TEXT,
        revision INTEGER, ends_at INTEGER, mail TEXT, event TEXT, unpaid INTEGER,
        failed_mails INTEGER, failed_at INTEGER, unconfirmed_mail_at INTEGER);
      -- Keys are long and random. An index of their hashes is small enough for the page cache.
      CREATE INDEX records_by_key ON records (key_hash);
      CREATE INDEX by_event ON records (workspace, event, ends_at) WHERE event IS NOT NULL;
      CREATE INDEX by_revision ON records (workspace, revision, event) WHERE event IS NOT NULL;
      CREATE INDEX unpaid ON records (workspace) WHERE unpaid;
      CREATE INDEX failed ON records (workspace, failed_at, failed_mails) WHERE failed_mails > 0;
      CREATE INDEX unconfirmed ON records (workspace, unconfirmed_mail_at)
        WHERE unconfirmed_mail_at IS NOT NULL;

      -- The key is that of an order's buyer, or of a ticket's recipient.
      CREATE TABLE texts (
        id INTEGER PRIMARY KEY, key_hash INTEGER, workspace TEXT, key TEXT, plain TEXT,
        shortened TEXT);
      CREATE INDEX texts_by_key ON texts (key_hash);
      CREATE VIRTUAL TABLE trigrams USING fts5 (
        spellings, content = '', columnsize = 0, detail = none,
        tokenize = 'trigram case_sensitive 1');

      CREATE TABLE metadata (
        workspace TEXT, key TEXT, name TEXT, value TEXT,
        PRIMARY KEY (workspace, key, name)) WITHOUT ROWID;
      CREATE INDEX by_value ON metadata (workspace, name, value);

      CREATE TABLE progress (hash INTEGER, clean_from INTEGER, has_erased INTEGER);
      INSERT INTO progress VALUES (0, 0, FALSE);
      """;

  /** Records read under one lock. */
  private static final int BATCH = 1000;

  private final PersonalDataLog log;
  private @Nullable Cursor cursor;
  private long cleanFrom;

  private record LogState(Changes<Name> changes, long hash, long cleanFrom) {}

  /** A record, null if it is gone, and the two records that its order is searched by. */
  private record CurrentRecords(
      Name name,
      @Nullable PersonalDataRecord record,
      @Nullable PersonalDataRecord buyer,
      @Nullable PersonalDataRecord recipient) {
    static CurrentRecords of(PersonalDataView view, Name name) {
      return new CurrentRecords(
          name,
          view.record(name.workspace(), name.kind(), name.key()),
          view.record(name.workspace(), PersonalDataStore.ORDER.name(), name.key()),
          view.record(name.workspace(), ReceiptRecipientStore.KIND.name(), name.key()));
    }
  }

  private record Row(long id, @Nullable String mail) {}

  private record Text(long id, SearchText text) {}

  PersonalDataMirror(PersonalDataLog log) {
    this.log = log;
  }

  @Override
  public String schema() {
    return SCHEMA;
  }

  @Override
  public void reset() {
    cursor = null;
  }

  @Override
  public void catchUp(Sql sql) throws SQLException {
    LogState state =
        log.read(view ->
            new LogState(view.changedSince(cursor), view.contentHash(), view.purgeBeforeIndex()));
    List<Name> changedNames = state.changes.keys();
    if (changedNames != null && changedNames.isEmpty() && state.cleanFrom == cleanFrom) {
      return;
    }
    if (changedNames == null) {
      boolean same = sql.queryLong("SELECT hash FROM progress") == state.hash;
      changedNames = same ? List.of() : findStaleRows(sql);
    }
    List<Name> names = changedNames.stream().distinct().toList();
    for (List<Name> batch : names.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      for (CurrentRecords records :
          log.read(view -> batch.stream().map(name -> CurrentRecords.of(view, name)).toList())) {
        update(sql, records);
      }
    }
    if (sql.queryLong("SELECT has_erased AND clean_from <> ? FROM progress", state.cleanFrom)
        != 0) {
      // Merging the full-text index drops the trigrams of deleted rows.
      sql.update("INSERT INTO trigrams (trigrams) VALUES ('optimize')");
      sql.update("UPDATE progress SET has_erased = FALSE");
      sql.requestRewrite();
    }
    sql.update("UPDATE progress SET hash = ?, clean_from = ?", state.hash, state.cleanFrom);
    cursor = state.changes.next();
    cleanFrom = state.cleanFrom;
  }

  /** The names of rows whose records are gone, then of new and changed records, oldest first. */
  private List<Name> findStaleRows(Sql sql) throws SQLException {
    Map<Name, PersonalDataRecord> missingRows = new HashMap<>();
    log.read(PersonalDataView::all).forEach(record -> missingRows.put(record.name(), record));
    List<Name> names = new ArrayList<>();
    sql.scan(
        "SELECT workspace, kind, key, revision FROM records",
        row -> {
          Name name = new Name(row.getString(1), row.getString(2), row.getString(3));
          PersonalDataRecord record = missingRows.get(name);
          if (record == null) {
            names.add(name);
          } else if (record.revision() == row.getLong(4)) {
            missingRows.remove(name);
          }
          return true;
        });
    missingRows.values().stream()
        .sorted(
            Comparator.comparingLong(PersonalDataRecord::revision)
                .thenComparing(PersonalDataRecord::name))
        .forEach(record -> names.add(record.name()));
    return names;
  }

  private static void update(Sql sql, CurrentRecords current) throws SQLException {
    Name name = current.name;
    PersonalDataRecord record = current.record;
    String mail = record == null ? null : PersonalDataStore.addressOf(record);
    for (Row before :
        sql.list(
            "SELECT id, mail FROM records INDEXED BY records_by_key"
                + " WHERE key_hash = ? AND workspace = ? AND kind = ? AND key = ?",
            row -> new Row(row.getLong(1), row.getString(2)),
            name.key().hashCode(),
            name.workspace(),
            name.kind(),
            name.key())) {
      if (record == null || (before.mail != null && !before.mail.equals(mail))) {
        noteErasure(sql);
      }
      sql.update("DELETE FROM records WHERE id = ?", before.id);
    }
    if (record != null) {
      insert(sql, record, mail);
    }
    if (isAboutOrder(name.kind())) {
      updateText(sql, name, searchTextOf(current));
    } else if (name.kind().equals(KeptMetadata.KIND.name())) {
      updateMetadata(sql, name, record);
    } else if (name.kind().equals(TicketRecipientStore.KIND.name())) {
      updateText(
          sql,
          name,
          record == null
              ? null
              : SearchText.of(
                  TicketRecipientStore.parse(record).recipient().nameOrEmpty() + " " + mail));
    }
  }

  private static void updateMetadata(Sql sql, Name name, @Nullable PersonalDataRecord record)
      throws SQLException {
    sql.update(
        "DELETE FROM metadata WHERE workspace = ? AND key = ?", name.workspace(), name.key());
    if (record != null) {
      for (Map.Entry<String, String> pair : KeptMetadata.KIND.parse(record).values().entrySet()) {
        sql.update(
            "INSERT INTO metadata VALUES (?, ?, ?, ?)",
            name.workspace(),
            name.key(),
            pair.getKey(),
            pair.getValue());
      }
    }
  }

  private static boolean isAboutOrder(String kind) {
    return kind.equals(PersonalDataStore.ORDER.name())
        || kind.equals(ReceiptRecipientStore.KIND.name());
  }

  private static void noteErasure(Sql sql) throws SQLException {
    sql.update("UPDATE progress SET has_erased = TRUE");
  }

  private static void insert(Sql sql, PersonalDataRecord record, @Nullable String mail)
      throws SQLException {
    Buyer buyer =
        PersonalDataStore.ORDER.matches(record)
            ? PersonalDataStore.parseBuyer(record).buyer()
            : null;
    List<BuyerMail> failedMails = buyer == null ? List.of() : buyer.failedMails();
    sql.update(
        "INSERT INTO records VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        record.key().hashCode(),
        record.workspace(),
        record.kind(),
        record.key(),
        record.revision(),
        record.endsWallMillis(),
        mail,
        buyer != null
            ? buyer.event()
            : isAboutOrder(record.kind()) ? PersonalDataStore.subjectOf(record).event() : null,
        buyer != null && !buyer.bought(),
        failedMails.size(),
        latestMailMillis(failedMails),
        buyer != null && buyer.unconfirmed() ? latestMailMillis(buyer.mails()) : null);
  }

  private static @Nullable Long latestMailMillis(List<BuyerMail> mails) {
    return mails.stream()
        .map(mail -> Instant.parse(mail.at()).toEpochMilli())
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  /** The text by which an order's buyer is found; null if nothing is stored about them. */
  private static @Nullable SearchText searchTextOf(CurrentRecords current) {
    PersonalDataStore.StoredBuyer record =
        PersonalDataStore.buyerOrRecipient(current.buyer, current.recipient);
    if (record == null) {
      return null;
    }
    Buyer buyer = record.buyer();
    String recipient =
        current.buyer == null || current.recipient == null
            ? ""
            : ReceiptRecipientStore.parse(current.recipient).recipient().name();
    return SearchText.of(String.join(" ", buyer.name(), buyer.mail(), buyer.order(), recipient));
  }

  /** Most updates are of a mail's status, and leave the text as it is. */
  private static void updateText(Sql sql, Name name, @Nullable SearchText text)
      throws SQLException {
    for (Text before :
        sql.list(
            "SELECT id, plain, shortened FROM texts WHERE key_hash = ? AND workspace = ? AND key ="
                + " ?",
            row -> new Text(row.getLong(1), new SearchText(row.getString(2), row.getString(3))),
            name.key().hashCode(),
            name.workspace(),
            name.key())) {
      if (text != null && text.equals(before.text)) {
        return;
      }
      noteErasure(sql);
      sql.update(
          "INSERT INTO trigrams (trigrams, rowid, spellings) VALUES ('delete', ?, ?)",
          before.id,
          spellingsOf(before.text));
      sql.update("DELETE FROM texts WHERE id = ?", before.id);
    }
    if (text != null) {
      long id =
          sql.insert(
              "INSERT INTO texts VALUES (NULL, ?, ?, ?, ?, ?)",
              name.key().hashCode(),
              name.workspace(),
              name.key(),
              text.plain(),
              text.shortened());
      sql.update("INSERT INTO trigrams (rowid, spellings) VALUES (?, ?)", id, spellingsOf(text));
    }
  }

  private static String spellingsOf(SearchText text) {
    return text.plain().equals(text.shortened())
        ? text.plain()
        : text.plain() + " " + text.shortened();
  }
}
