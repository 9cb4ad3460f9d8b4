package io.seatkeeper.server.api.admin.staff;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.setup.GoLiveEndpoint;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.documents.DocumentStores;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.lifecycle.PersonalDataKind;
import io.seatkeeper.server.lifecycle.PersonalDataKind.BelongsTo;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.UndeliveredMails;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the staff accounts of the leading workspace, and keeps their {@link StaffGrants} in step.
 * Going live copies both, after which the originals are erased. Not for event loops.
 */
public final class StaffStore {

  public static final PersonalDataKind<StaffAccount> KIND =
      new PersonalDataKind<>("staff", StaffAccount.class, BelongsTo.WORKSPACE, OnGoLive.COPY);

  private static final long SYNC_MILLIS = 10_000;

  private final Shard catalogue;
  private final TimeSource time;
  private final PersonalDataStore people;
  private final ApiKeyCache keys;
  private final DocumentStore<StaffGrants> grants;

  /** An account as it was read; revision 0 for a new one. */
  record Stored(String workspace, long revision, StaffAccount account) {}

  StaffStore(
      Shard catalogue,
      PersonalDataStore people,
      DocumentStores stores,
      TimeSource time,
      ApiKeyCache keys) {
    this.catalogue = catalogue;
    this.people = people;
    this.time = time;
    this.keys = keys;
    this.grants = stores.of(StaffGrants.KIND);
  }

  WorkspaceView workspace() {
    return ApiKeyCache.leading(catalogue.read(ShardView::workspaces));
  }

  List<Stored> all() {
    String workspace = workspace().workspace();
    return people.records(workspace, KIND, "").stream()
        .map(record -> new Stored(workspace, record.revision(), KIND.parse(record)))
        .toList();
  }

  Optional<Stored> byId(String id) {
    return all().stream().filter(each -> each.account.id().equals(id)).findFirst();
  }

  Optional<Stored> byLogin(String mail) {
    String wanted = canonical(mail);
    return all().stream()
        .filter(each -> canonical(each.account.login()).equals(wanted))
        .findFirst();
  }

  /** The same text for all spellings of an address that find the same account. */
  static String canonical(String mail) {
    StringBuilder folded = new StringBuilder();
    MailAddress.typed(mail.strip())
        .codePoints()
        .forEach(
            each -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(each))));
    return folded.toString();
  }

  /** The account whose password a link sets now. */
  Optional<Stored> byLink(String token) {
    String hash = WorkspaceKeys.hash(token);
    keys.refresh();
    return all().stream().filter(each -> isValid(each.account.link(), hash)).findFirst();
  }

  private boolean isValid(StaffAccount.@Nullable Link link, String tokenHash) {
    if (link == null
        || !link.tokenHash().equals(tokenHash)
        || time.millis() >= link.untilMillis()) {
      return false;
    }
    String issuer = Objects.requireNonNullElse(link.issuer(), PasswordLink.NO_ISSUER);
    return issuer.equals(PasswordLink.NO_ISSUER) || keys.hasIssuer(issuer);
  }

  /** Replaces an account, unless it has changed since it was read. */
  void save(Stored before, StaffAccount account) throws InterruptedException {
    people.store(before.workspace, KIND, account.id(), before.revision, Long.MAX_VALUE, account);
    syncGrants();
  }

  void remove(Stored stored) throws InterruptedException {
    people.change(erasure(stored.workspace, stored.account.id()));
    syncGrants();
  }

  /** The changes that erase everything about an account. */
  static List<PersonalDataChange> erasure(String workspace, String id) {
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
        people.change(
            people.records(test, KIND, "").stream()
                .flatMap(record -> erasure(test, record.key()).stream())
                .toList());
        grants.forget(test, StaffGrants.NAME);
      }
    }
  }

  /**
   * The grants are in another log than the accounts, so a node can die between the two writes. The
   * leader then completes the change.
   */
  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(
        scheduler,
        SYNC_MILLIS,
        "staff-grants",
        () -> {
          if (people.isLeader()) {
            syncGrants();
          }
        });
  }

  /** Makes the grants match the accounts, and this node's keys match the grants. */
  void syncGrants() throws InterruptedException {
    String workspace = workspace().workspace();
    boolean stored = false;
    while (!stored && !grants.of(workspace, StaffGrants.NAME).record().equals(wanted())) {
      // Read in this order, a stale list of accounts cannot overwrite newer grants.
      long revision = grants.of(workspace, StaffGrants.NAME).revision();
      people.catchUp(workspace);
      stored =
          OrderOperations.tolerating(
              () -> grants.store(workspace, StaffGrants.NAME, revision, wanted()),
              Rejection.PAPER_CHANGED);
    }
    eraseTestCopies();
    keys.refresh();
  }

  private StaffGrants wanted() {
    return new StaffGrants(
        all().stream()
            .map(Stored::account)
            .filter(StaffAccount::isActive)
            .map(StaffAccount::grant)
            .toList());
  }
}
