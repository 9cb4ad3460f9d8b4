package io.seatkeeper.server.restore.offline;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.KeyRoleNames;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.auth.StaffGrants.Grant;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.workspace.staff.SecondFactor;
import io.seatkeeper.server.workspace.staff.StaffAccount;
import io.seatkeeper.server.workspace.staff.StaffStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of staff accounts in a restore. Personal data is restored to its latest
 * state, but nobody may keep access that they lacked at the restore point or have lost since.
 */
public final class RestoredStaff {
  private static final String GRANTS = StaffGrants.KIND.prefix() + StaffGrants.NAME;

  private final ShardView restored;
  private final Map<String, Grant> atPoint;
  private final Map<String, Grant> atEnd;
  private final long pointMillis;
  private final Consumer<String> notices;

  /** The changes to the personal data log and to the catalogue. */
  public record Changes(List<PersonalDataChange> personalData, List<DocumentCommand> documents) {}

  /**
   * Compares two states of the catalogue.
   *
   * @param notices receives messages for the operator
   */
  public RestoredStaff(
      ShardView restored, ShardView end, long pointMillis, Consumer<String> notices) {
    this.restored = restored;
    this.atPoint = grants(restored);
    this.atEnd = grants(end);
    this.pointMillis = pointMillis;
    this.notices = notices;
  }

  /** The live workspace's grants, or the test workspace's until going live has copied them. */
  private static Map<String, Grant> grants(ShardView catalogue) {
    StoredDocument document =
        Stream.concat(
                Stream.of(ApiKeyCache.primaryWorkspace(catalogue.workspaces())),
                catalogue.workspaces().stream())
            .flatMap(
                workspace -> Stream.ofNullable(catalogue.document(workspace.workspace(), GRANTS)))
            .findFirst()
            .orElse(null);
    return StaffGrants.of(document).grants().stream()
        .collect(Collectors.toMap(Grant::account, grant -> grant));
  }

  /** Also moves the accounts back if the restore point precedes going live. */
  public Changes planChanges(List<PersonalDataRecord> personalData) {
    String workspace = ApiKeyCache.primaryWorkspace(restored.workspaces()).workspace();
    List<PersonalDataRecord> records =
        personalData.stream().filter(StaffStore.KIND::matches).toList();
    String latest =
        records.stream()
            .max(Comparator.comparingLong(PersonalDataRecord::revision))
            .map(PersonalDataRecord::workspace)
            .orElse(workspace);
    List<PersonalDataChange> erasures = new ArrayList<>();
    List<PersonalDataChange> writes = new ArrayList<>();
    List<Grant> grants = new ArrayList<>();
    Set<String> removed = new TreeSet<>(atPoint.keySet());
    for (PersonalDataRecord record : records) {
      StaffAccount account = null;
      if (record.workspace().equals(latest)) {
        removed.remove(record.key());
        account = restore(StaffStore.KIND.parse(record));
      }
      // Also the failed logins, or an intruder's lock-out of the owner would outlast the restore.
      erasures.addAll(StaffStore.erasureChanges(record.workspace(), record.key()));
      if (account != null) {
        writes.add(
            StaffStore.KIND.put(
                workspace, account.id(), PersonalDataChange.ANY_REVISION, Long.MAX_VALUE, account));
        if (account.isActive()) {
          grants.add(account.grant());
        }
      }
    }
    removed.forEach(id -> notices.accept("The staff account %s stays removed.".formatted(id)));
    return new Changes(
        Stream.concat(erasures.stream(), writes.stream()).toList(),
        grantCommands(workspace, grants));
  }

  private List<DocumentCommand> grantCommands(String leading, List<Grant> grants) {
    List<DocumentCommand> commands = new ArrayList<>();
    for (WorkspaceView workspaceView : restored.workspaces()) {
      if (restored.document(workspaceView.workspace(), GRANTS) != null) {
        commands.add(
            new RemoveDocument(workspaceView.workspace(), GRANTS, DocumentCommand.ANY_REVISION));
      }
    }
    if (!grants.isEmpty()) {
      commands.add(
          DocumentStore.replaceCommand(
              leading, GRANTS, StaffGrants.class, new StaffGrants(grants)));
    }
    return commands;
  }

  /** Null if the account is dropped. */
  private @Nullable StaffAccount restore(StaffAccount account) {
    Grant before = atPoint.get(account.id());
    Grant end = atEnd.get(account.id());
    if (before == null && end == null && wasInvited(account)) {
      return withoutLaterLink(account);
    }
    if (before != null && end == null && !account.isActive()) {
      // Its second factor was reset, which ended its password and its grant.
      end = new Grant(account.id(), account.role(), account.generation(), null);
    }
    if (before == null || end == null) {
      addNotice(
          account,
          before == null
              ? "had no access at the restore point, and is not restored"
              : "stays removed");
      return null;
    }
    KeyRole role = lesserRole(lesserRole(account.keyRole(), before), end);
    if (role == null) {
      addNotice(
          account,
          "changed to an unrelated role after the restore point, and is not restored. Invite the"
              + " person again");
      return null;
    }
    StaffAccount result = withoutLaterLink(account);
    int generation = Math.max(account.generation(), end.generation());
    if (generation != before.generation()) {
      result = result.withGrant(role.name(), generation + 1, null);
    }
    if (role != account.keyRole() || role != roleOf(before)) {
      addNotice(
          account,
          "changed its role after the restore point, and gets the lesser one: "
              + KeyRoleNames.nameOf(role));
    }
    if (hasLaterCredentials(account, before, end)) {
      addNotice(
          account,
          "must set a new password: its password or second factor changed after the restore point."
              + " Give it a new link under Settings > Staff");
      return result
          .withPassword("")
          .withSecondFactor(SecondFactor.NONE)
          .withChangeTime(pointMillis);
    }
    return result;
  }

  /** Whether it is the open invitation that it was at the restore point. */
  private boolean wasInvited(StaffAccount account) {
    return !account.isActive()
        && (account.changedMillis() == 0
            ? account.generation() == 0 && laterLink(account) == null
            : account.changedMillis() <= pointMillis);
  }

  private boolean hasLaterCredentials(StaffAccount account, Grant before, Grant end) {
    if (end.generation() > account.generation()) {
      // The personal data ends before a change.
      return true;
    }
    if (account.changedMillis() != 0) {
      return account.changedMillis() > pointMillis;
    }
    // Earlier releases recorded no time, and their links could turn the second factor off.
    StaffAccount.Link link = laterLink(account);
    int roleChanges = account.keyRole() == roleOf(before) ? 0 : 1;
    return account.generation() > before.generation() + roleChanges
        || (link != null && link.issuer() == null);
  }

  private StaffAccount.@Nullable Link laterLink(StaffAccount account) {
    StaffAccount.Link link = account.link();
    return link != null && link.sentMillis() > pointMillis ? link : null;
  }

  private StaffAccount withoutLaterLink(StaffAccount account) {
    if (laterLink(account) == null) {
      return account;
    }
    addNotice(account, "got a password link after the restore point, which is not restored");
    return account.withLink(null);
  }

  /** The role that both include; null for door and reader, which have none in common. */
  private static @Nullable KeyRole lesserRole(@Nullable KeyRole role, Grant grant) {
    KeyRole other = roleOf(grant);
    if (role == null || roleIncludes(other, role)) {
      return role;
    }
    return roleIncludes(role, other) ? other : null;
  }

  private static KeyRole roleOf(Grant grant) {
    return KeyRole.valueOf(grant.role());
  }

  private static boolean roleIncludes(KeyRole role, KeyRole other) {
    return role == other
        || role == KeyRole.OWNER
        || (role == KeyRole.BOX_OFFICE && other != KeyRole.OWNER);
  }

  private void addNotice(StaffAccount account, String text) {
    notices.accept("The staff account %s (%s) %s.".formatted(account.id(), account.login(), text));
  }
}
