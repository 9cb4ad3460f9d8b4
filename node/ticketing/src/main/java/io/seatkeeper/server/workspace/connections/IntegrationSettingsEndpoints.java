package io.seatkeeper.server.workspace.connections;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.certificate.CertificateRenewer;
import io.seatkeeper.server.certificate.StoredCertificate.Failure;
import io.seatkeeper.server.certificate.StoredCertificate.Issued;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.payment.CardForm;
import io.seatkeeper.server.payment.PageSalePolicy;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.pacing.SharedLimit;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.text.UrlInput;
import io.seatkeeper.server.workspace.connections.SetupBodies.AddressState;
import io.seatkeeper.server.workspace.connections.SetupBodies.CardKeys;
import io.seatkeeper.server.workspace.connections.SetupBodies.CardState;
import io.seatkeeper.server.workspace.connections.SetupBodies.Connections;
import io.seatkeeper.server.workspace.connections.SetupBodies.MailAccount;
import io.seatkeeper.server.workspace.connections.SetupBodies.MailState;
import io.seatkeeper.server.workspace.connections.SetupBodies.WebAddress;
import io.seatkeeper.server.workspace.golive.GoLiveEndpoint;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Endpoints with which the owner configures the mail server, Stripe and the public address. */
record IntegrationSettingsEndpoints(
    PaymentSettings paymentSettings,
    ActiveMailServer mailServer,
    PageSalePolicy pageSale,
    TimeSource time,
    IntegrationSettingsStore store,
    CertificateRenewer certificates,
    GoLiveEndpoint goLive) {
  static final String PATH = "/v1/connections";
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");

  List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Connections.class)
            .handle(this::settingsResponse),
        Route.put(PATH + "/mail", CLUSTER, SECRET)
            .routedTo(PRIMARY)
            .accepting(MailAccount.class)
            .returning(200, Connections.class)
            .handle(this::setMail),
        Route.delete(PATH + "/mail", CLUSTER, SECRET)
            .routedTo(PRIMARY)
            .returning(200, Connections.class)
            .handle(exchange -> storeMailAccount(exchange, MailAccount.NONE)),
        Route.put(PATH + "/cards", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(CardKeys.class)
            .returning(200, Connections.class)
            .handle(this::setCards),
        Route.delete(PATH + "/cards", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .returning(200, Connections.class)
            .handle(exchange -> storeCardKeys(exchange, CardKeys.NONE)),
        Route.put(PATH + "/address", CLUSTER, SECRET)
            .routedTo(PRIMARY)
            .accepting(WebAddress.class)
            .returning(200, Connections.class)
            .handle(this::setAddress));
  }

  private ApiResponse setMail(Exchange exchange) throws InterruptedException {
    MailAccount body = exchange.body(MailAccount.class);
    require(
        HOST.matcher(body.host()).matches(),
        "/host",
        "Enter only the server's host name, such as smtp.example.org.");
    String address = "Enter a single email address, such as tickets@example.org.";
    require(body.from().matches(MailSettings.ADDRESS), "/from", address);
    String replyTo = IntegrationSettingsStore.orEmpty(body.replyTo());
    require(replyTo.isEmpty() || replyTo.matches(MailSettings.ADDRESS), "/replyTo", address);
    require(
        IntegrationSettingsStore.orEmpty(body.fromName()).matches(MailSettings.NAME),
        "/fromName",
        "Enter the name on one line, without < > ( ) @ or quotes.");
    MailAccount account =
        body.password() == null ? body.withPassword(storedPasswordFor(body)) : store.seal(body);
    require(
        IntegrationSettingsStore.orEmpty(account.user()).isEmpty()
            == IntegrationSettingsStore.orEmpty(account.password()).isEmpty(),
        "/password",
        "Enter both user and password, or neither. Changing the server or user requires the"
            + " password again.");
    requireNotInConfigFile(mailServer.isFixed(), "mail");
    if (!mailServer.mayLinkTo(mailServer.pagesUrl())
        && mailServer.mayLinkTo(exchange.buyersOrigin())) {
      // Links in emails default to this request's origin.
      storeSetting(
          exchange,
          store.address,
          IntegrationSettingsStore.ADDRESS,
          new WebAddress(exchange.buyersOrigin(), null));
    }
    return storeMailAccount(exchange, account);
  }

  /** Reuses the stored password only for the same server, user and encryption. */
  private @Nullable String storedPasswordFor(MailAccount account) {
    MailAccount storedAccount =
        store.readClusterSetting(store.mail, IntegrationSettingsStore.MAIL).record();
    boolean same =
        storedAccount.host().equals(account.host())
            && storedAccount.port() == account.port()
            && storedAccount.security().equals(account.security())
            && Objects.equals(storedAccount.user(), account.user())
            && store.opens(IntegrationSettingsStore.orEmpty(storedAccount.password()));
    return same ? storedAccount.password() : null;
  }

  private ApiResponse storeMailAccount(Exchange exchange, MailAccount account)
      throws InterruptedException {
    requireNotInConfigFile(mailServer.isFixed(), "mail");
    return storeSetting(exchange, store.mail, IntegrationSettingsStore.MAIL, account);
  }

  private ApiResponse setCards(Exchange exchange) throws InterruptedException {
    CardKeys body = exchange.body(CardKeys.class);
    StripeKeys keys;
    try {
      keys = IntegrationSettingsStore.stripeKeys(body);
    } catch (IllegalArgumentException e) {
      throw Problems.invalidValue("/secret", String.valueOf(e.getMessage()));
    }
    require(
        keys.mode() == exchange.credential().mode(),
        "/secret",
        keys.mode() == Mode.LIVE
            ? "These are live keys, but this workspace is in test mode. Add them after you go live."
            : "These are sandbox keys, which cannot take real payments. A live workspace needs live"
                + " keys.");
    return storeCardKeys(exchange, store.seal(exchange.credential().workspace(), body));
  }

  private ApiResponse storeCardKeys(Exchange exchange, CardKeys keys) throws InterruptedException {
    requireNotInConfigFile(
        paymentSettings.providers().isFixed(exchange.credential().mode()), "payments");
    return storeSetting(exchange, store.cards, IntegrationSettingsStore.CARDS, keys);
  }

  private ApiResponse setAddress(Exchange exchange) throws InterruptedException {
    WebAddress newAddress = exchange.body(WebAddress.class);
    AcmeSettings acme = certificates.settings();
    String text = newAddress.address().strip();
    String address =
        newAddress.wantsCertificate()
            ? AcmeSettings.parseHostName(text)
            : UrlInput.parseOrigin(text.contains("://") ? text : "https://" + text);
    require(
        address != null,
        "/address",
        "Enter only the site's host name, such as tickets.example.org.");
    // Sending the configured name retries the certificate request.
    boolean again = newAddress.wantsCertificate() && acme.name().equals(address);
    requireNotInConfigFile(!again && !acme.name().isEmpty(), "https");
    requireNotInConfigFile(newAddress.wantsCertificate() && !acme.allowed(), "https' or 'http.tls");
    requireNotInConfigFile(!newAddress.wantsCertificate() && mailServer.isFixed(), "mail.pages");
    String site = Objects.requireNonNull(address);
    require(
        mailServer.mayLinkTo(newAddress.wantsCertificate() ? acme.origin(site) : site),
        "/address",
        "Buyers cannot open this address, because it leads to their own device. Enter the site's"
            + " public host name, such as tickets.example.org.");
    return storeSetting(
        exchange,
        store.address,
        IntegrationSettingsStore.ADDRESS,
        new WebAddress(site, newAddress.certificate()));
  }

  /** This node applies the setting before it responds; the others do within a second. */
  private <T extends Record> ApiResponse storeSetting(
      Exchange exchange, DocumentStore<T> documents, String name, T record)
      throws InterruptedException {
    Reply reply =
        documents.store(
            exchange.credential().workspace(), name, DocumentCommand.ANY_REVISION, record);
    store.refresh();
    return CommandDispatcher.withCausalToken(settingsResponse(exchange), reply);
  }

  private static void require(boolean right, String place, String sentence) {
    if (!right) {
      throw Problems.invalidValue(place, sentence);
    }
  }

  private static void requireNotInConfigFile(boolean fixed, String section) {
    if (fixed) {
      throw Problem.of(
              ProblemCode.SET_IN_CONFIGURATION,
              "The configuration file sets '"
                  + section
                  + "', which takes precedence. Change or remove it there.")
          .toException();
    }
  }

  private ApiResponse settingsResponse(Exchange exchange) {
    Credential caller = exchange.credential();
    return ApiResponse.json(
        200,
        new Connections(
            mailState(caller.workspace()),
            cardState(caller.mode()),
            addressState(),
            store.isLive(),
            goLive.isUnderWay(caller.workspace())));
  }

  private static String settingSource(boolean fixed, boolean set) {
    return fixed ? "configuration" : set ? "owner" : "nobody";
  }

  private MailState mailState(String workspace) {
    boolean allowed = mailServer.isAllowedFor(workspace);
    MailSettings now = allowed ? mailServer.settings() : null;
    MailAccount lostAccount = allowed ? store.accountWithLostPassword() : null;
    return new MailState(
        settingSource(mailServer.isFixed(), now != null),
        now == null
            ? lostAccount
            : new MailAccount(
                now.host(),
                now.port(),
                now.security().name().toLowerCase(Locale.ROOT),
                now.user(),
                null,
                now.from(),
                now.fromName(),
                now.replyTo()));
  }

  private CardState cardState(Mode mode) {
    CardForm form = pageSale.cardForm(mode);
    SharedLimit limit = paymentSettings.providers().rateLimit(mode);
    return new CardState(
        settingSource(paymentSettings.providers().isFixed(mode), form != null),
        form == null ? null : form.key(),
        form == null ? null : form.script(),
        limit == null ? null : limit.paymentsPerSecond());
  }

  private AddressState addressState() {
    AcmeSettings acme = certificates.settings();
    String name = certificates.hostName();
    String pages = mailServer.pagesUrl();
    String setBy =
        settingSource(
            !acme.name().isEmpty() || (name.isEmpty() && mailServer.isFixed()), !pages.isEmpty());
    if (name.isEmpty()) {
      return new AddressState(
          setBy, pages, acme.allowed() ? "unwanted" : "forbidden", null, null, null);
    }
    Issued certificate = certificates.storedCertificate().issued();
    Instant until =
        certificate != null
                && certificate.name().equals(name)
                && certificate.untilMillis() > time.millis()
            ? Instant.ofEpochMilli(certificate.untilMillis())
            : null;
    Failure failure = certificates.failure();
    return new AddressState(
        setBy,
        acme.origin(name),
        until == null ? "asked" : "valid",
        until == null ? null : until.toString(),
        failure == null ? null : failure.cause(),
        failure == null ? null : failure.detail());
  }
}
