package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores marketing consents, one for each order. A consent is pending, and expires, until its order
 * is bought and its address verified. From then on it outlives the buyer's other data, until it is
 * withdrawn or erased.
 */
public final class MarketingConsents {

  public static final PersonalDataKind<Consent> KIND =
      new PersonalDataKind<>(
          "consent", Consent.class, RecordGroup.inKey(2, 3), Location.CELL, OnGoLive.SKIP_SALES);

  private static final String PENDING = "pending/";
  private static final String GIVEN = "given/";
  private static final long INTERVAL_MILLIS = 60_000;

  private final Shard catalogue;
  private final TimeSource time;
  private final PersonalDataStore personalData;
  private final OrderService orders;
  private final BuyerRetentionPolicy retention;
  private final OrganiserProfileStore profiles;
  private final PageTexts texts;

  /**
   * @param wording the sentence that the checkout showed; empty if a shop's server sent the consent
   */
  @io.avaje.jsonb.Json
  record Consent(
      String mail,
      String name,
      String event,
      String order,
      String language,
      String givenAt,
      String wording) {}

  MarketingConsents(
      Shard catalogue,
      PersonalDataStore personalData,
      TimeSource time,
      OrderService orders,
      BuyerRetentionPolicy retention,
      OrganiserProfileStore profiles,
      PageTexts texts) {
    this.catalogue = catalogue;
    this.personalData = personalData;
    this.time = time;
    this.orders = orders;
    this.retention = retention;
    this.profiles = profiles;
    this.texts = texts;
  }

  /** Returns the time at which an order's buyer consented; null without a consent. */
  public @Nullable String givenAt(String workspace, String group, String order) {
    Consent consent = find(workspace, group, order);
    return consent == null ? null : consent.givenAt;
  }

  private @Nullable Consent find(String workspace, String group, String order) {
    PersonalDataRecord consent = personalData.record(workspace, KIND, GIVEN + order + "/" + group);
    PersonalDataRecord record =
        consent == null
            ? personalData.record(workspace, KIND, PENDING + order + "/" + group)
            : consent;
    return record == null ? null : KIND.parse(record);
  }

  /**
   * Follows a change of an order's buyer. A consent does not pass to another address.
   *
   * @param consents null to leave it as it is
   * @param byBuyer whether the buyer sent it, and has thus read our wording
   */
  public void update(EventMetadata event, Buyer buyer, @Nullable Boolean consents, boolean byBuyer)
      throws InterruptedException {
    String workspace = event.workspace();
    Consent before = find(workspace, event.group(), buyer.order());
    if (before != null
        && before.mail.equalsIgnoreCase(buyer.mail())
        && !Boolean.FALSE.equals(consents)) {
      return;
    }
    if (before != null) {
      erase(workspace, event.group(), buyer.order());
    }
    if (Boolean.TRUE.equals(consents) && !buyer.mail().isEmpty()) {
      Consent consent =
          new Consent(
              buyer.mail(),
              buyer.name(),
              event.key(),
              buyer.order(),
              buyer.language(),
              time.instant().toString(),
              byBuyer ? consentText(workspace, buyer.language()) : "");
      personalData.store(
          workspace,
          KIND,
          PENDING + buyer.order() + "/" + event.group(),
          PersonalDataChange.ANY_REVISION,
          retention.endWallMillis(workspace, event.key(), true),
          consent);
    }
  }

  private String consentText(String workspace, String language) {
    return new EmailTexts(texts, language).marketingConsent(profiles.letterhead(workspace).name());
  }

  public void erase(String workspace, String group, String order) throws InterruptedException {
    personalData.eraseOnRequest(
        Stream.of(GIVEN, PENDING)
            .map(state -> state + order + "/" + group)
            .flatMap(key -> Stream.ofNullable(personalData.record(workspace, KIND, key)))
            .toList(),
        List.of());
  }

  /** Erases all consents of an address, and returns their number. */
  int withdraw(String workspace, String mail) throws InterruptedException {
    personalData.fences().requireNoneIncoming();
    List<PersonalDataRecord> removals =
        personalData.index().recordsWithAddress(workspace, KIND, mail);
    personalData.eraseOnRequest(removals, List.of());
    personalData.fences().requireNoneIncoming();
    return removals.size();
  }

  /** The consents of bought orders. */
  Stream<Consent> listConfirmed(String workspace) throws InterruptedException {
    confirmBought(workspace);
    return personalData.scan(workspace, KIND, GIVEN).stream().map(KIND::parse);
  }

  ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(
        scheduler,
        INTERVAL_MILLIS,
        "marketing-consents",
        () -> {
          if (personalData.isLeader()) {
            for (WorkspaceView workspace : catalogue.read(ShardView::workspaces)) {
              confirmBought(workspace.workspace());
            }
          }
        });
  }

  private void confirmBought(String workspace) throws InterruptedException {
    List<List<PersonalDataChange>> changes =
        personalData.scan(workspace, KIND, PENDING).stream()
            .map(this::confirmationChanges)
            .filter(confirmation -> !confirmation.isEmpty())
            .toList();
    for (List<List<PersonalDataChange>> batch :
        changes.stream().gather(Gatherers.windowFixed(100)).toList()) {
      // If one was withdrawn meanwhile, the next round confirms the others.
      CommandDispatcher.tryRun(
          () -> personalData.apply(batch.stream().flatMap(List::stream).toList()),
          Rejection.PAPER_CHANGED);
    }
  }

  /** An unpaid or unverified consent stays pending for as long as its buyer is stored. */
  private List<PersonalDataChange> confirmationChanges(PersonalDataRecord record) {
    String workspace = record.workspace();
    Consent consent = KIND.parse(record);
    if (personalData.fences().isFenced(EventDirectory.groupOf(consent.event))) {
      return List.of();
    }
    LoadedOrder loadedOrder = orders.findOrNull(workspace, consent.event, consent.order);
    StoredBuyer storedBuyer = buyerOf(workspace, consent);
    if (storedBuyer == null) {
      return List.of(KIND.erase(workspace, record.key(), record.revision()));
    }
    byte[] bytes = record.bytes().toArray();
    if (loadedOrder == null
        || !loadedOrder.isBought()
        || !isVerified(loadedOrder.order(), storedBuyer.buyer())) {
      return record.endsWallMillis() == storedBuyer.endsWallMillis()
          ? List.of()
          : List.of(
              PersonalDataChange.store(
                  workspace,
                  KIND.name(),
                  record.key(),
                  record.revision(),
                  storedBuyer.endsWallMillis(),
                  bytes));
    }
    return List.of(
        KIND.erase(workspace, record.key(), record.revision()),
        PersonalDataChange.store(
            workspace,
            KIND.name(),
            confirmedKey(record.key()),
            PersonalDataChange.ANY_REVISION,
            Long.MAX_VALUE,
            bytes));
  }

  /** The key that a consent has once it is confirmed. */
  public static String confirmedKey(String key) {
    return key.startsWith(PENDING) ? GIVEN + key.substring(PENDING.length()) : key;
  }

  private @Nullable StoredBuyer buyerOf(String workspace, Consent consent) {
    return personalData.buyer(workspace, EventDirectory.groupOf(consent.event), consent.order);
  }

  /** Anybody can enter a stranger's address for an order that costs them nothing. */
  static boolean isVerified(OrderView order, @Nullable Buyer buyer) {
    return order.wasCaptured() || buyer == null || !buyer.unconfirmed();
  }
}
