package io.seatkeeper.server.api.setup;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WorkspaceView;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.setup.SetupDocuments.CardKeys;
import io.seatkeeper.server.api.setup.SetupDocuments.MailAccount;
import io.seatkeeper.server.api.setup.SetupDocuments.WebAddress;
import io.seatkeeper.server.auth.KeyRing;
import io.seatkeeper.server.certificate.AcmeSettings;
import io.seatkeeper.server.certificate.CertificateKeeper;
import io.seatkeeper.server.certificate.KeptCertificate;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The mail server, card keys, address and certificate that the owner has set, and how this node
 * comes to use them. All but the card keys hold for every workspace: the real one's go first.
 */
final class ConnectionBook implements CertificateKeeper.Store {
  private static final String FOLDER = "connection/";
  static final String MAIL = "mail";
  static final String CARDS = "cards";
  static final String ADDRESS = "address";
  private static final String CERTIFICATE = "certificate";

  final PaperFolder<MailAccount> mail;
  final PaperFolder<CardKeys> cards;
  final PaperFolder<WebAddress> address;
  private final PaperFolder<KeptCertificate> certificate;
  private final Ground ground;
  private final OutsideSettings outside;
  private final Map<Mode, CardKeys> used = new EnumMap<>(Mode.class);

  ConnectionBook(Ground ground, OutsideSettings outside) {
    this.ground = ground;
    this.outside = outside;
    this.mail = ground.papers(FOLDER, MailAccount.class, MailAccount.NONE);
    this.cards = ground.papers(FOLDER, CardKeys.class, CardKeys.NONE);
    this.address = ground.papers(FOLDER, WebAddress.class, WebAddress.NONE);
    this.certificate = ground.papers(FOLDER, KeptCertificate.class, KeptCertificate.NONE);
  }

  List<WorkspaceView> workspaces() {
    return ground.catalogue().read(ShardView::workspaces);
  }

  /** The paper that holds for all nodes. */
  <T extends Record> Kept<T> shared(PaperFolder<T> folder, String name) {
    return workspaces().stream()
        .sorted(Comparator.comparing(workspace -> workspace.mode() != Mode.LIVE))
        .map(workspace -> folder.of(workspace.workspace(), name))
        .filter(kept -> kept.revision() != 0)
        .findFirst()
        .orElseGet(() -> folder.of("", name));
  }

  /** Has this node use what is kept now. */
  synchronized void refresh() {
    String pages = pages();
    MailAccount account = shared(mail, MAIL).record();
    // After reading the account and before using it: it may be the live workspace's.
    workspaces().stream()
        .filter(workspace -> workspace.mode() == Mode.LIVE)
        .findFirst()
        .ifPresent(live -> ground.mail().reserveFor(live.workspace()));
    ground
        .mail()
        .choose(
            account.host().isEmpty() || pages.isEmpty() ? null : settings(account, pages), pages);
    for (Mode mode : Mode.values()) {
      CardKeys keys =
          workspaces().stream()
              .filter(workspace -> workspace.mode() == mode)
              .findFirst()
              .map(workspace -> cards.of(workspace.workspace(), CARDS).record())
              .orElse(CardKeys.NONE);
      if (!keys.equals(used.getOrDefault(mode, CardKeys.NONE))
          && !ground.money().providers().isFixed(mode)) {
        use(mode, keys);
      }
    }
  }

  private void use(Mode mode, CardKeys keys) {
    ground
        .money()
        .providers()
        .choice(mode)
        .choose(
            keys.equals(CardKeys.NONE)
                ? null
                : StripeProvider.chosen(
                    StripeSettings.of(stripeKeys(keys)).answeredBy(outside.stripeStandIn()),
                    ground.scheduler()));
    used.put(mode, keys);
    ground.events().readAgain();
  }

  /**
   * Keys as they were pasted.
   *
   * @throws IllegalArgumentException when they are none, in words for who pasted them
   */
  static StripeKeys stripeKeys(CardKeys keys) {
    String webhook = text(keys.webhook()).strip();
    return new StripeKeys(
        keys.secret().strip(),
        keys.publishable().strip(),
        webhook.isEmpty() ? List.of() : List.of(webhook));
  }

  private static MailSettings settings(MailAccount account, String pages) {
    return new MailSettings(
        account.host(),
        account.port(),
        MailSettings.Security.valueOf(account.security().toUpperCase(Locale.ROOT)),
        text(account.user()),
        text(account.password()),
        account.from(),
        text(account.fromName()),
        text(account.replyTo()),
        pages);
  }

  static String text(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }

  /** Where buyers open the pages; empty where nobody has said it. */
  private String pages() {
    String name = wish().name();
    if (!name.isEmpty()) {
      return outside.acme().origin(name);
    }
    WebAddress said = shared(address, ADDRESS).record();
    return said.wantsCertificate() ? "https://" + said.address() : said.address();
  }

  @Override
  public CertificateKeeper.Wish wish() {
    AcmeSettings acme = outside.acme();
    Kept<WebAddress> kept = shared(address, ADDRESS);
    String owners =
        acme.allowed() && kept.record().wantsCertificate() ? kept.record().address() : "";
    return new CertificateKeeper.Wish(
        acme.name().isEmpty() ? owners : acme.name(), kept.revision());
  }

  @Override
  public KeptCertificate kept() {
    return shared(certificate, CERTIFICATE).record();
  }

  @Override
  public void keep(KeptCertificate kept) throws InterruptedException {
    certificate.store(
        KeyRing.leading(workspaces()).workspace(), CERTIFICATE, PaperCommand.ANY_REVISION, kept);
  }

  @Override
  public boolean leads() {
    return ground.catalogue().status().leader() && !workspaces().isEmpty();
  }
}
