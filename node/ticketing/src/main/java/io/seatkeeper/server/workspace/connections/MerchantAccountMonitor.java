package io.seatkeeper.server.workspace.connections;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.method.AccountException;
import io.seatkeeper.server.payment.method.EnabledMethods;
import io.seatkeeper.server.payment.method.MerchantAccount;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the shop's domain for wallets, and suspends the enabled methods that the account cannot
 * take. One node does so after each change of keys or address, and hourly. Any node has the methods
 * checked as soon as the provider rejects one of its payments.
 */
final class MerchantAccountMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(MerchantAccountMonitor.class);

  /** Stripe limits an account's reads per month. */
  private static final Duration INTERVAL = Duration.ofHours(1);

  private static final Duration RETRY = Duration.ofMinutes(1);

  /** Wallets need HTTPS and a domain name. */
  private static final Pattern ORIGIN =
      Pattern.compile("https://([a-z0-9.-]+\\.[a-z][a-z0-9-]*)([:/].*)?");

  private final IntegrationSettingsStore settings;
  private final DocumentStore<EnabledMethods> store;
  private final Providers providers;
  private final Supplier<String> publicUrl;
  private final TimeSource time;
  private final Map<String, LastCheck> lastChecks = new ConcurrentHashMap<>();
  private final Map<String, Rejections> lastRejections = new ConcurrentHashMap<>();
  private final CellCall<Recheck, CellCall.Empty> recheck;

  /** Asks the cell that keeps the shared data to check a workspace's methods now. */
  @Json
  record Recheck(String workspace) {}

  /**
   * The rejections that a check has followed.
   *
   * @param nextNanos the earliest time for another check
   */
  private record Rejections(MerchantAccount account, long count, long nextNanos) {}

  /** New keys come with a new {@code account} object, even for the same account. */
  private record LastCheck(MerchantAccount account, String host, long nextNanos) {}

  MerchantAccountMonitor(
      IntegrationSettingsStore settings,
      DocumentStore<EnabledMethods> store,
      Providers providers,
      Supplier<String> publicUrl,
      Cells cells,
      TimeSource time) {
    this.settings = settings;
    this.store = store;
    this.providers = providers;
    this.publicUrl = publicUrl;
    this.time = time;
    this.recheck =
        cells.define("check-payment-methods", Recheck.class, CellCall.Empty.class, this::checkNow);
  }

  @Nullable MerchantAccount accountOf(Mode mode) {
    PaymentProvider provider = providers.of(mode);
    return provider == null ? null : provider.merchantAccount();
  }

  /**
   * Empty if wallets cannot work at the public address. Checkout is never framed, so no other host
   * needs them.
   */
  String walletHost() {
    Matcher origin = ORIGIN.matcher(publicUrl.get().toLowerCase(Locale.ROOT));
    return origin.matches() ? origin.group(1) : "";
  }

  /** Runs on every node, because only the one that made a payment sees its rejection. */
  void checkAfterRejections() throws InterruptedException {
    for (WorkspaceView workspace : settings.workspaces()) {
      PaymentProvider provider = providers.of(workspace.mode());
      MerchantAccount account = provider == null ? null : provider.merchantAccount();
      if (provider != null && account != null) {
        checkAfterRejections(workspace.workspace(), account, provider.refused());
      }
    }
  }

  private void checkAfterRejections(String workspace, MerchantAccount account, long count)
      throws InterruptedException {
    long now = time.nanos();
    Rejections last = lastRejections.get(workspace);
    if (last == null || !last.account.equals(account)) {
      last = new Rejections(account, 0, now);
    }
    if (count == last.count || now - last.nextNanos < 0) {
      return;
    }
    long nextNanos = now + RETRY.toNanos();
    lastRejections.put(workspace, new Rejections(account, count, nextNanos));
    try {
      var _ = recheck.onPrimary(new Recheck(workspace));
    } catch (ProblemException e) {
      lastRejections.put(workspace, new Rejections(account, last.count, nextNanos));
      LOG.info("Will check the payment methods of {} again: {}", workspace, e.getMessage());
    }
  }

  private CellCall.Empty checkNow(Recheck request) throws InterruptedException {
    for (WorkspaceView workspace : settings.workspaces()) {
      MerchantAccount account = accountOf(workspace.mode());
      if (workspace.workspace().equals(request.workspace) && account != null) {
        suspendLostMethods(request.workspace, account);
      }
    }
    return new CellCall.Empty();
  }

  /** Leaves faults of the keys to the regular check, because this node may still have old ones. */
  private void suspendLostMethods(String workspace, MerchantAccount account)
      throws InterruptedException {
    Versioned<EnabledMethods> document = store.get(workspace, EnabledMethods.NAME);
    if (document.record().methods().isEmpty()
        || !document.record().account().equals(account.id())) {
      return;
    }
    try {
      save(document, document.record().checkedWith(account, account.capabilities()));
    } catch (AccountException e) {
      if (e.isTemporary()) {
        throw Problem.of(ProblemCode.PROVIDER_SILENT, e.getMessage()).toException();
      }
    }
  }

  void checkIfDue() throws InterruptedException {
    if (!settings.isLeader()) {
      lastChecks.clear();
      return;
    }
    for (WorkspaceView workspace : settings.workspaces()) {
      MerchantAccount account = accountOf(workspace.mode());
      if (account != null) {
        checkIfDue(workspace.workspace(), account, walletHost());
      }
    }
  }

  private void checkIfDue(String workspace, MerchantAccount account, String host)
      throws InterruptedException {
    LastCheck last = lastChecks.get(workspace);
    long now = time.nanos();
    if (last != null
        && last.account.equals(account)
        && last.host.equals(host)
        && now - last.nextNanos < 0) {
      return;
    }
    lastChecks.put(workspace, new LastCheck(account, host, now + RETRY.toNanos()));
    if (checkMethods(workspace, account) && (host.isEmpty() || register(account, host))) {
      lastChecks.put(workspace, new LastCheck(account, host, now + INTERVAL.toNanos()));
    }
  }

  /** Returns whether the provider answered. */
  private boolean checkMethods(String workspace, MerchantAccount account)
      throws InterruptedException {
    Versioned<EnabledMethods> document = store.get(workspace, EnabledMethods.NAME);
    if (document.record().methods().isEmpty()) {
      return true;
    }
    EnabledMethods checkedMethods;
    try {
      checkedMethods = document.record().checkedWith(account, account.capabilities());
    } catch (AccountException e) {
      LOG.warn(
          "Could not check the payment methods of workspace {}. {}", workspace, e.getMessage());
      if (e.isTemporary()) {
        return false;
      }
      checkedMethods = document.record().allSuspended();
    }
    save(document, checkedMethods);
    return true;
  }

  private void save(Versioned<EnabledMethods> document, EnabledMethods checkedMethods)
      throws InterruptedException {
    String workspace = document.workspace();
    if (!checkedMethods.equals(document.record())) {
      store.store(workspace, EnabledMethods.NAME, document.revision(), checkedMethods);
    }
    if (!checkedMethods.suspended().isEmpty()) {
      LOG.warn(
          "Workspace {} does not offer {}. See Payment methods in the box office.",
          workspace,
          checkedMethods.suspended());
    }
  }

  /** Returns whether the provider answered. */
  private static boolean register(MerchantAccount account, String host) {
    try {
      MerchantAccount.Domain domain = account.registerDomain(host);
      LOG.debug("Wallets on {}: {}", host, domain);
      return true;
    } catch (AccountException e) {
      LOG.info(
          "Could not register {} for Apple Pay, Google Pay and Link. {}", host, e.getMessage());
      return !e.isTemporary();
    }
  }
}
