package io.seatkeeper.server.workspace.staff;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.KeyRoleNames;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.tickets.TicketQrCode;
import io.seatkeeper.server.workspace.staff.StaffBodies.Invitation;
import io.seatkeeper.server.workspace.staff.StaffBodies.NewStaffMember;
import io.seatkeeper.server.workspace.staff.StaffBodies.Reinvitation;
import io.seatkeeper.server.workspace.staff.StaffBodies.StaffMember;
import io.seatkeeper.server.workspace.staff.StaffBodies.StaffMembers;
import io.seatkeeper.server.workspace.staff.StaffBodies.StaffRole;
import io.seatkeeper.server.workspace.staff.StaffStore.StoredAccount;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Endpoints with which an owner invites, lists, changes and removes staff. */
record StaffEndpoints(
    PersonalDataStore personalData,
    TimeSource time,
    StaffStore store,
    StaffEmails emails,
    ApiKeyCache keys) {
  private static final String PATH = "/v1/staff";
  private static final String ONE = PATH + "/{account}";
  private static final int MAX_ACCOUNTS = 500;
  private static final int ID_BYTES = 6;

  List<Route> routes() {
    return List.of(
        Route.get(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .returning(200, StaffMembers.class)
            .handle(this::list),
        Route.post(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(NewStaffMember.class)
            .returning(201, Invitation.class)
            .handle(this::invite),
        Route.put(ONE + "/role", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(StaffRole.class)
            .returning(204)
            .handle(this::setRole),
        Route.post(ONE + "/invitations", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(Reinvitation.class)
            .returning(201, Invitation.class)
            .handle(this::inviteAgain),
        Route.delete(ONE, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .with(ALLOWED_IN_QUARANTINE)
            .returning(204)
            .handle(this::remove));
  }

  private String requireStaffWorkspace(Exchange exchange) {
    String workspace = store.workspace().workspace();
    if (!exchange.credential().workspace().equals(workspace)) {
      throw Problem.of(
              ProblemCode.REAL_WORKSPACE_NEEDED,
              "Staff accounts belong to the live workspace. Use one of its keys.")
          .toException();
    }
    return workspace;
  }

  private ApiResponse list(Exchange exchange) {
    var _ = requireStaffWorkspace(exchange);
    List<StaffMember> items =
        store.all().stream()
            .map(member -> StaffMember.of(member.account(), store.keyring))
            .sorted(Comparator.comparing(StaffMember::name, String.CASE_INSENSITIVE_ORDER))
            .toList();
    return ApiResponse.json(200, new StaffMembers(items));
  }

  private ApiResponse invite(Exchange exchange) throws InterruptedException {
    NewStaffMember body = exchange.body(NewStaffMember.class);
    String workspace = requireStaffWorkspace(exchange);
    String name = NormalizedText.stripInvisible(body.name());
    String mail = MailAddress.parseOptional(body.mail(), "/mail");
    if (name.isBlank() || NormalizedText.hasControls(name) || mail.isEmpty()) {
      throw Problems.invalidValue(
          mail.isEmpty() ? "/mail" : "/name",
          "Enter the person's name, on one line, and email address.");
    }
    personalData.catchUp(workspace);
    if (store.byLogin(mail).isPresent()) {
      throw Problem.of(
              ProblemCode.STAFF_EXISTS,
              "This address already has an account. Send it a new invitation instead.")
          .withPointer("/mail")
          .toException();
    }
    if (store.all().size() >= MAX_ACCOUNTS) {
      throw Problem.of(Rejection.TOO_MUCH_STATE, "staff accounts").toException();
    }
    StaffAccount account =
        StaffAccount.invited(
            HexFormat.of().formatHex(SealingKeys.randomBytes(ID_BYTES)),
            name,
            mail,
            Objects.requireNonNullElse(body.language(), ""),
            KeyRoleNames.parse(Objects.requireNonNullElse(body.role(), "door")));
    return issueInvitation(
        exchange, new StoredAccount(workspace, 0, account), account.withChangeTime(time.millis()));
  }

  private ApiResponse inviteAgain(Exchange exchange) throws InterruptedException {
    boolean reset = Boolean.TRUE.equals(exchange.body(Reinvitation.class).resetSecondFactor());
    StoredAccount record = requireOtherAccount(exchange);
    return issueInvitation(
        exchange,
        record,
        reset
            ? record
                .account()
                .withSecondFactor(SecondFactor.NONE)
                // Otherwise the password alone would open an account that needed two factors.
                .withPassword("")
                .withChangeTime(time.millis())
            : record.account());
  }

  private ApiResponse issueInvitation(Exchange exchange, StoredAccount record, StaffAccount account)
      throws InterruptedException {
    PasswordLink link =
        PasswordLink.validFor(
            PasswordLink.INVITATION, time.millis(), keys.issuerOf(exchange.credential()));
    store.save(record, account.withLink(link.stored()));
    String url = StaffEmails.passwordUrl(exchange.buyersOrigin(), link.token());
    TicketQrCode code = TicketQrCode.of(url);
    Invitation invitation =
        new Invitation(
            account.id(),
            url,
            code.svgPath(),
            code.size(),
            emails.send(record, "invited", link.token()));
    return ApiResponse.json(201, invitation).withHeader("cache-control", "no-store");
  }

  private ApiResponse setRole(Exchange exchange) throws InterruptedException {
    StaffRole body = exchange.body(StaffRole.class);
    StoredAccount record = requireOtherAccount(exchange);
    StaffAccount account = record.account().withRole(KeyRoleNames.parse(body.role()));
    // An invitation has no grant from which a restore could learn its earlier role.
    store.save(record, account.isActive() ? account : account.withChangeTime(time.millis()));
    return ApiResponse.empty(204);
  }

  private ApiResponse remove(Exchange exchange) throws InterruptedException {
    store.remove(requireOtherAccount(exchange));
    return ApiResponse.empty(204);
  }

  /**
   * The path's account. Owners cannot lock themselves out, or change their login without their
   * password.
   */
  private StoredAccount requireOtherAccount(Exchange exchange) throws InterruptedException {
    personalData.catchUp(requireStaffWorkspace(exchange));
    String id = exchange.param("account");
    if (id.equals(StaffGrants.accountOf(exchange.credential()))) {
      throw Problems.invalidPathParameter(
          "account", "This is your own account. Ask another owner, or use a secret key.");
    }
    return store
        .byId(id)
        .orElseThrow(() ->
            Problem.of(
                    ProblemCode.STAFF_UNKNOWN,
                    "There is no staff account with this id. List them with GET /v1/staff.")
                .withField("account")
                .toException());
  }
}
