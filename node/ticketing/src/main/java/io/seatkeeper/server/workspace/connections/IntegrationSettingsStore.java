package io.seatkeeper.server.workspace.connections;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.certificate.CertificateRenewer;
import io.seatkeeper.server.certificate.StoredCertificate;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.workspace.connections.SetupBodies.CardKeys;
import io.seatkeeper.server.workspace.connections.SetupBodies.MailAccount;
import io.seatkeeper.server.workspace.connections.SetupBodies.WebAddress;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores the mail server, card keys, address and certificate that the owner has set, and applies
 * them on this node. All but the card keys apply to every workspace, and the live workspace's
 * settings take precedence.
 */
public final class IntegrationSettingsStore implements CertificateRenewer.Store {

  public static final DocumentKind<MailAccount> KIND =
      new DocumentKind<>(
          "connection/",
          MailAccount.class,
          MailAccount.NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.SKIP_CARD_KEYS,
          OnRestore.CUSTOM,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  static final String MAIL = "mail";
  static final String CARDS = "cards";
  static final String ADDRESS = "address";
  static final String CERTIFICATE = "certificate";

  final DocumentStore<MailAccount> mail;
  final DocumentStore<CardKeys> cards;
  final DocumentStore<WebAddress> address;
  private final DocumentStore<StoredCertificate> certificate;
  private final boolean primaryCell;
  private final Shard catalogue;
  private final PaymentSettings paymentSettings;
  private final ActiveMailServer mailServer;
  private final EventDirectory events;
  private final PendingDecisions decisions;
  private final Scheduler scheduler;
  private final Keyring keyring;
  private final IntegrationFileSettings fileSettings;
  private final Map<Mode, CardKeys> activeCardKeys = new EnumMap<>(Mode.class);

  IntegrationSettingsStore(
      Shard catalogue,
      PaymentSettings paymentSettings,
      ActiveMailServer mailServer,
      EventDirectory events,
      PendingDecisions decisions,
      DocumentStores stores,
      Keyring keyring,
      Scheduler scheduler,
      IntegrationFileSettings fileSettings,
      boolean primaryCell) {
    this.primaryCell = primaryCell;
    this.catalogue = catalogue;
    this.paymentSettings = paymentSettings;
    this.mailServer = mailServer;
    this.events = events;
    this.decisions = decisions;
    this.scheduler = scheduler;
    this.keyring = keyring;
    this.fileSettings = fileSettings;
    this.mail = stores.of(KIND);
    this.cards = stores.of(KIND.withType(CardKeys.class, CardKeys.NONE));
    this.address = stores.of(KIND.withType(WebAddress.class, WebAddress.NONE));
    this.certificate = stores.of(KIND.withType(StoredCertificate.class, StoredCertificate.NONE));
    mailServer.restrictTo(this::maySendMail, this::isLive);
  }

  boolean isLive() {
    return workspaces().stream().anyMatch(workspace -> workspace.mode() == Mode.LIVE);
  }

  /**
   * Read each time, so that the test workspace loses the mail server at the moment of going live.
   */
  private boolean maySendMail(String workspace) {
    return workspaces().stream()
        .filter(other -> other.mode() == Mode.LIVE)
        .findFirst()
        .map(other -> other.workspace().equals(workspace))
        .orElse(true);
  }

  List<WorkspaceView> workspaces() {
    return catalogue.read(ShardView::workspaces);
  }

  /** Reads a cluster-wide setting. The live workspace's document takes precedence. */
  <T extends Record> Versioned<T> readClusterSetting(DocumentStore<T> documents, String name) {
    return workspaces().stream()
        .sorted(Comparator.comparing(workspace -> workspace.mode() != Mode.LIVE))
        .map(workspace -> documents.get(workspace.workspace(), name))
        .filter(document -> document.revision() != 0)
        .findFirst()
        .orElseGet(() -> documents.get("", name));
  }

  /** Applies the stored settings on this node. */
  synchronized void refresh() {
    String origin = publicOrigin();
    String pages = mailServer.mayLinkTo(origin) ? origin : "";
    MailAccount account = readClusterSetting(mail, MAIL).record();
    String password = keyring.open(orEmpty(account.password()));
    mailServer.choose(
        account.host().isEmpty() || password == null
            ? null
            : toMailSettings(account.withPassword(password), pages),
        pages);
    for (Mode mode : Mode.values()) {
      CardKeys storedKeys =
          workspaces().stream()
              .filter(workspace -> workspace.mode() == mode)
              .findFirst()
              .map(workspace -> cards.get(workspace.workspace(), CARDS).record())
              .orElse(CardKeys.NONE);
      CardKeys keys = open(storedKeys, keyring.sealingKeys());
      paymentSettings
          .providers()
          .choice(mode)
          .setKeyLost(!storedKeys.secret().isEmpty() && keys.equals(CardKeys.NONE));
      if (!keys.equals(activeCardKeys.getOrDefault(mode, CardKeys.NONE))
          && !paymentSettings.providers().isFixed(mode)) {
        applyCardKeys(mode, keys);
      }
    }
  }

  /** Returns the keys in plain text; none if their sealing key is missing. */
  static CardKeys open(CardKeys storedKeys, SealingKeys sealingKeys) {
    String secret = sealingKeys.open(storedKeys.secret());
    String webhook = sealingKeys.open(orEmpty(storedKeys.webhook()));
    return secret == null || secret.isEmpty() || webhook == null
        ? CardKeys.NONE
        : new CardKeys(secret, storedKeys.publishable(), webhook, storedKeys.rateLimit());
  }

  /** Returns the keys with a function applied to their secrets. */
  static CardKeys mapSecrets(CardKeys keys, UnaryOperator<String> change) {
    String webhook = keys.webhook();
    return new CardKeys(
        change.apply(keys.secret()),
        keys.publishable(),
        webhook == null ? null : change.apply(webhook),
        keys.rateLimit());
  }

  static MailAccount mapSecrets(MailAccount account, UnaryOperator<String> change) {
    String password = account.password();
    return password == null ? account : account.withPassword(change.apply(password));
  }

  /** Returns an account as it must be stored. */
  MailAccount seal(MailAccount account) {
    String previous = orEmpty(readClusterSetting(mail, MAIL).record().password());
    return mapSecrets(account, password -> keyring.sealInPlaceOf(previous, password));
  }

  /** Returns a workspace's keys as they must be stored. */
  CardKeys seal(String workspace, CardKeys keys) {
    CardKeys previous = cards.get(workspace, CARDS).record();
    String webhook = keys.webhook();
    boolean sameAccount = previous.publishable().strip().equals(keys.publishable().strip());
    boolean keepsWebhook = sameAccount && keyring.open(orEmpty(previous.webhook())) != null;
    return new CardKeys(
        keyring.sealInPlaceOf(previous.secret(), keys.secret().strip()),
        keys.publishable(),
        webhook == null
            ? (keepsWebhook ? previous.webhook() : null)
            : keyring.sealInPlaceOf(orEmpty(previous.webhook()), webhook.strip()),
        keys.rateLimit() == null && sameAccount ? previous.rateLimit() : keys.rateLimit());
  }

  /** The stored mail account without its password, if that is lost; otherwise null. */
  @Nullable MailAccount accountWithLostPassword() {
    MailAccount account = readClusterSetting(mail, MAIL).record();
    return opens(orEmpty(account.password())) ? null : account.withPassword(null);
  }

  /** Whether this node can use a stored secret. */
  boolean opens(String secret) {
    return keyring.open(secret) != null;
  }

  /** Seals what was stored under an earlier feature version. */
  void resealAll() throws InterruptedException {
    if (primaryCell && catalogue.isLedHere()) {
      for (WorkspaceView workspaceView : workspaces()) {
        String workspace = workspaceView.workspace();
        mail.replace(workspace, MAIL, record -> mapSecrets(record, keyring::reseal));
        cards.replace(workspace, CARDS, record -> mapSecrets(record, keyring::reseal));
        certificate.replace(workspace, CERTIFICATE, record -> record.mapKeys(keyring::reseal));
      }
    }
  }

  private void applyCardKeys(Mode mode, CardKeys keys) {
    paymentSettings
        .providers()
        .choice(mode)
        .choose(
            keys.equals(CardKeys.NONE)
                ? null
                : StripeProvider.createSelection(
                    StripeSettings.of(stripeKeys(keys))
                        .withRateLimit(
                            Objects.requireNonNullElse(
                                keys.rateLimit(), StripeSettings.DEFAULT_RATE_LIMIT))
                        .withFake(fileSettings.stripeStandIn()),
                    scheduler));
    activeCardKeys.put(mode, keys);
    events.reloadAll();
  }

  /**
   * Parses pasted keys.
   *
   * @throws IllegalArgumentException with a message for the user if they are invalid
   */
  static StripeKeys stripeKeys(CardKeys keys) {
    String webhook = orEmpty(keys.webhook()).strip();
    return new StripeKeys(
        keys.secret().strip(),
        keys.publishable().strip(),
        webhook.isEmpty() ? List.of() : List.of(webhook));
  }

  private static MailSettings toMailSettings(MailAccount account, String pages) {
    return new MailSettings(
        account.host(),
        account.port(),
        MailSettings.Security.valueOf(account.security().toUpperCase(Locale.ROOT)),
        orEmpty(account.user()),
        orEmpty(account.password()),
        account.from(),
        orEmpty(account.fromName()),
        orEmpty(account.replyTo()),
        pages,
        null);
  }

  static String orEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }

  /** The public origin of the pages; empty if it is not set. */
  private String publicOrigin() {
    String name = certificateRequest().name();
    if (!name.isEmpty()) {
      return fileSettings.acme().origin(name);
    }
    WebAddress webAddress = readClusterSetting(address, ADDRESS).record();
    return webAddress.wantsCertificate() ? "https://" + webAddress.address() : webAddress.address();
  }

  @Override
  public CertificateRenewer.CertificateRequest certificateRequest() {
    AcmeSettings acme = fileSettings.acme();
    Versioned<WebAddress> document = readClusterSetting(address, ADDRESS);
    String owners =
        acme.allowed() && document.record().wantsCertificate() ? document.record().address() : "";
    return new CertificateRenewer.CertificateRequest(
        acme.name().isEmpty() ? owners : acme.name(), document.revision());
  }

  @Override
  public StoredCertificate storedCertificate() {
    // Without its keys, a certificate is simply ordered again.
    return readClusterSetting(certificate, CERTIFICATE).record().mapKeys(keyring::open);
  }

  @Override
  public void saveCertificate(StoredCertificate record) throws InterruptedException {
    certificate.store(
        ApiKeyCache.primaryWorkspace(workspaces()).workspace(),
        CERTIFICATE,
        DocumentCommand.ANY_REVISION,
        record.mapKeys(keyring::seal));
  }

  @Override
  public boolean isLeader() {
    return primaryCell && catalogue.status().leader() && decisions.mayContactOutside();
  }
}
