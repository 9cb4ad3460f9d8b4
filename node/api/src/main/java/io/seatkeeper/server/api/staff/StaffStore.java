package io.seatkeeper.server.api.staff;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.DocumentStore;
import io.seatkeeper.server.api.orders.OrderOperations;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.List;
import java.util.Optional;

/**
 * Stores the staff accounts of the leading workspace, and keeps their {@link StaffGrants} in step.
 * Going live copies both. Not for event loops.
 */
final class StaffStore {
  private static final String KIND = "staff";
  private static final long SYNC_MILLIS = 10_000;
  private static final JsonType<StaffAccount> ACCOUNT = Json.lenient(StaffAccount.class);

  private final ApiContext context;
  private final PersonalDataStore people;
  private final ApiKeyCache keys;
  private final DocumentStore<StaffGrants> grants;

  /** An account as it was read; revision 0 for a new one. */
  record Stored(String workspace, long revision, StaffAccount account) {}

  StaffStore(ApiContext context, ApiKeyCache keys) {
    this.context = context;
    this.people = context.personalData();
    this.keys = keys;
    this.grants = context.documentStore(StaffGrants.FOLDER, StaffGrants.class, StaffGrants.NONE);
  }

  WorkspaceView workspace() {
    return ApiKeyCache.leading(context.catalogue().read(ShardView::workspaces));
  }

  List<Stored> all() {
    String workspace = workspace().workspace();
    return people.records(workspace, KIND, "").stream()
        .map(
            record ->
                new Stored(
                    workspace, record.revision(), ACCOUNT.fromJson(record.bytes().toArray())))
        .toList();
  }

  Optional<Stored> byId(String id) {
    return all().stream().filter(each -> each.account.id().equals(id)).findFirst();
  }

  Optional<Stored> byLogin(String mail) {
    return all().stream()
        .filter(each -> each.account.login().equalsIgnoreCase(MailAddress.typed(mail.strip())))
        .findFirst();
  }

  /** Replaces an account, unless it has changed since it was read. */
  void save(Stored before, StaffAccount account) throws InterruptedException {
    people.store(
        before.workspace,
        KIND,
        account.id(),
        before.revision,
        Long.MAX_VALUE,
        ACCOUNT.toJsonBytes(account));
    syncGrants();
  }

  void remove(Stored stored) throws InterruptedException {
    people.forget(stored.workspace, KIND, stored.account.id());
    syncGrants();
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
