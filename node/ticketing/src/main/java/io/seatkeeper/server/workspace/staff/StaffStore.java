package io.seatkeeper.server.workspace.staff;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.UndeliveredMails;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.workspace.golive.GoLiveEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the staff accounts of the leading workspace, and keeps their {@link StaffGrants} in step.
 * Going live copies both, after which the originals are erased. Not for event loops.
 */
public final class StaffStore {

  public static final PersonalDataKind<StaffAccount> KIND =
      new PersonalDataKind<>(
          "staff", StaffAccount.class, RecordGroup.NONE, Location.CELL, OnGoLive.COPY);

  private static final long SYNC_MILLIS = 10_000;

  private final Shard catalogue;
  private final TimeSource time;
  private final PersonalDataStore personalData;
  private final ApiKeyCache keys;
  final Keyring keyring;
  private final DocumentStore<StaffGrants> grants;

  /** An account as it was read; revision 0 for a new one. */
  record StoredAccount(String workspace, long revision, StaffAccount account) {}

  StaffStore(
      Shard catalogue,
      PersonalDataStore personalData,
      DocumentStores stores,
      TimeSource time,
      ApiKeyCache keys,
      Keyring keyring) {
    this.keyring = keyring;
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.time = time;
    this.keys = keys;
    this.grants = stores.of(StaffGrants.KIND);
  }

  WorkspaceView workspace() {
    return ApiKeyCache.primaryWorkspace(catalogue.read(ShardView::workspaces));
  }

  List<StoredAccount> all() {
    String workspace = workspace().workspace();
    return personalData.records(workspace, KIND, "").stream()
        .map(record -> new StoredAccount(workspace, record.revision(), KIND.parse(record)))
        .toList();
  }

  Optional<StoredAccount> byId(String id) {
    return all().stream().filter(entry -> entry.account.id().equals(id)).findFirst();
  }

  Optional<StoredAccount> byLogin(String mail) {
    String address = canonicalAddress(mail);
    return all().stream()
        .filter(entry -> canonicalAddress(entry.account.login()).equals(address))
        .findFirst();
  }

  /** The same text for all spellings of an address that find the same account. */
  static String canonicalAddress(String mail) {
    StringBuilder result = new StringBuilder();
    MailAddress.normalise(mail.strip())
        .codePoints()
        .forEach(codePoint ->
            result.appendCodePoint(Character.toLowerCase(Character.toUpperCase(codePoint))));
    return result.toString();
  }

  /** The account whose password a link sets now. */
  Optional<StoredAccount> byLink(String token) {
    String hash = WorkspaceKeys.hash(token);
    keys.refresh();
    return all().stream().filter(entry -> isValidLink(entry.account.link(), hash)).findFirst();
  }

  private boolean isValidLink(StaffAccount.@Nullable Link link, String tokenHash) {
    if (link == null
        || !link.tokenHash().equals(tokenHash)
        || time.millis() >= link.untilMillis()) {
      return false;
    }
    String issuer = Objects.requireNonNullElse(link.issuer(), PasswordLink.NO_ISSUER);
    return issuer.equals(PasswordLink.NO_ISSUER) || keys.hasIssuer(issuer);
  }

  /** Replaces an account, unless it has changed since it was read. */
  void save(StoredAccount before, StaffAccount account) throws InterruptedException {
    personalData.store(
        before.workspace, KIND, account.id(), before.revision, Long.MAX_VALUE, account);
    syncGrants();
  }

  void remove(StoredAccount record) throws InterruptedException {
    personalData.apply(erasureChanges(record.workspace, record.account.id()));
    syncGrants();
  }

  /** The changes that erase everything about an account. */
  public static List<PersonalDataChange> erasureChanges(String workspace, String id) {
    return Stream.concat(
            Stream.of(KIND, LoginThrottle.KIND).map(kind -> kind.erase(workspace, id)),
            StaffEmails.KINDS.stream()
                .map(mail -> UndeliveredMails.KIND.erase(workspace, id + "/" + mail)))
        .toList();
  }

  /** Also erases the copies that going live left behind under earlier releases. */
  private void eraseTestCopies() throws InterruptedException {
    for (WorkspaceView workspace : catalogue.read(ShardView::workspaces)) {
      String test = workspace.workspace();
      if (GoLiveEndpoint.isDone(catalogue, test)) {
        personalData.apply(
            personalData.records(test, KIND, "").stream()
                .flatMap(record -> erasureChanges(test, record.key()).stream())
                .toList());
        grants.delete(test, StaffGrants.NAME);
      }
    }
  }

  /**
   * The grants are in another log than the accounts, so a node can die between the two writes. The
   * leader then completes the change.
   */
  ScheduledTask scheduleGrantSync(Scheduler scheduler) {
    return PeriodicTask.every(
        scheduler,
        SYNC_MILLIS,
        "staff-grants",
        () -> {
          if (personalData.isLeader()) {
            syncGrants();
            resealAll();
          }
        });
  }

  /** Seals the second factors that were stored under an earlier feature version. */
  private void resealAll() throws InterruptedException {
    for (StoredAccount record : all()) {
      SecondFactor resealedFactor = record.account.secondFactor().resealed(keyring);
      if (!resealedFactor.equals(record.account.secondFactor())) {
        save(record, record.account.withSecondFactor(resealedFactor));
      }
    }
  }

  /** The stored second factor of each account among some records that has one, by its login. */
  public static Map<String, String> storedSecrets(List<PersonalDataRecord> accounts) {
    return accounts.stream()
        .map(KIND::parse)
        .filter(account -> account.secondFactor().enabled())
        .collect(
            Collectors.toMap(
                StaffAccount::login,
                account -> account.secondFactor().secret(),
                (first, _) -> first,
                TreeMap::new));
  }

  /** Makes the grants match the accounts, and this node's keys match the grants. */
  void syncGrants() throws InterruptedException {
    String workspace = workspace().workspace();
    boolean stored = false;
    while (!stored && !grants.get(workspace, StaffGrants.NAME).record().equals(expectedGrants())) {
      // Read in this order, a stale list of accounts cannot overwrite newer grants.
      long revision = grants.get(workspace, StaffGrants.NAME).revision();
      personalData.catchUp(workspace);
      stored =
          CommandDispatcher.tryRun(
              () -> grants.store(workspace, StaffGrants.NAME, revision, expectedGrants()),
              Rejection.PAPER_CHANGED);
    }
    eraseTestCopies();
    keys.refresh();
  }

  private StaffGrants expectedGrants() {
    return new StaffGrants(
        all().stream()
            .map(StoredAccount::account)
            .filter(StaffAccount::isActive)
            .map(StaffAccount::grant)
            .toList());
  }
}
