package io.seatkeeper.server.workspace.connections;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.payment.method.AccountException;
import io.seatkeeper.server.payment.method.EnabledMethods;
import io.seatkeeper.server.payment.method.MerchantAccount;
import io.seatkeeper.server.payment.method.MerchantAccount.Capabilities;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.workspace.connections.EnabledMethodBodies.PaymentMethodChoice;
import io.seatkeeper.server.workspace.connections.EnabledMethodBodies.PaymentMethodSetting;
import io.seatkeeper.server.workspace.connections.EnabledMethodBodies.PaymentMethodSettings;
import io.seatkeeper.server.workspace.connections.EnabledMethodBodies.WalletDomain;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Endpoints with which the owner chooses the payment methods beside cards. */
record EnabledMethodEndpoints(DocumentStore<EnabledMethods> store, MerchantAccountMonitor monitor) {
  private static final String PATH = "/v1/payment-methods";

  /** Stripe's bank debits, transfers and vouchers. */
  private static final Set<String> DELAYED =
      Set.of(
          "acss_debit",
          "au_becs_debit",
          "bacs_debit",
          "boleto",
          "customer_balance",
          "konbini",
          "multibanco",
          "nz_bank_account",
          "oxxo",
          "sepa_debit",
          "sofort",
          "us_bank_account");

  private static final Set<String> CARDS = Set.of("card", "apple_pay", "google_pay");

  /**
   * An account, with either its capabilities or the failure to read them. All are null without an
   * account.
   */
  private record Check(
      @Nullable MerchantAccount account,
      @Nullable Capabilities capabilities,
      @Nullable AccountException failure) {}

  List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .returning(200, PaymentMethodSettings.class)
            .handle(this::read),
        Route.put(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(PaymentMethodChoice.class)
            .returning(200, PaymentMethodSettings.class)
            .handle(this::choose));
  }

  private ApiResponse read(Exchange exchange) {
    Check check = check(exchange.credential().mode());
    return toResponse(
        store.get(exchange.credential().workspace(), EnabledMethods.NAME).record(), check);
  }

  private ApiResponse choose(Exchange exchange) throws InterruptedException {
    List<String> names = exchange.body(PaymentMethodChoice.class).methods();
    List<PaymentMethod> methods =
        IntStream.range(0, names.size()).mapToObj(index -> parse(names.get(index), index)).toList();
    Check check = check(exchange.credential().mode());
    DocumentStore.UpdateResult<EnabledMethods> result =
        store.update(
            exchange.credential().workspace(),
            EnabledMethods.NAME,
            before -> apply(before, methods, check));
    return CommandDispatcher.withCausalToken(toResponse(result.record(), check), result.reply());
  }

  private static PaymentMethod parse(String name, int index) {
    PaymentMethod method = PaymentMethod.fromApiName(name);
    if (method != null) {
      return method;
    }
    String reason =
        DELAYED.contains(name)
            ? "This method stays pending for days, and seats cannot be held that long."
            : CARDS.contains(name)
                ? "Cards, Apple Pay and Google Pay need not be enabled."
                : "Unknown payment method.";
    throw Problems.invalidValue(
        "/methods/" + index, reason + " Choose from: " + PaymentMethod.apiNames() + ".");
  }

  /** Only added methods must pass the check, so that disabling always works. */
  private static EnabledMethods apply(
      EnabledMethods before, List<PaymentMethod> methods, Check check) {
    for (PaymentMethod method : methods) {
      if (!before.methods().contains(method.apiName())) {
        requireAvailable(method, methods.indexOf(method), check);
      }
    }
    EnabledMethods enabledMethods =
        before.withMethods(
            methods.stream().distinct().sorted().map(PaymentMethod::apiName).toList());
    return check.account == null || check.capabilities == null
        ? enabledMethods
        : enabledMethods.checkedWith(check.account, check.capabilities);
  }

  private static void requireAvailable(PaymentMethod method, int index, Check check) {
    if (check.failure != null) {
      throw Problem.of(
              check.failure.isTemporary()
                  ? ProblemCode.PROVIDER_SILENT
                  : ProblemCode.PROVIDER_REFUSES,
              check.failure.getMessage())
          .toException();
    }
    if (check.capabilities == null) {
      throw Problem.of(
              ProblemCode.NO_PAYMENT_PROVIDER,
              method.displayName() + " needs Stripe. Connect a Stripe account first.")
          .toException();
    }
    String advice = check.capabilities.unavailable().get(method);
    if (advice != null) {
      throw Problems.invalidValue(
          "/methods/" + index,
          method.displayName() + " is not available for this account. " + advice);
    }
  }

  private Check check(Mode mode) {
    MerchantAccount account = monitor.accountOf(mode);
    try {
      return new Check(account, account == null ? null : account.capabilities(), null);
    } catch (AccountException e) {
      return new Check(account, null, e);
    }
  }

  private ApiResponse toResponse(EnabledMethods enabledMethods, Check check) {
    return ApiResponse.json(
        200,
        new PaymentMethodSettings(
            check.account != null,
            Stream.of(PaymentMethod.values())
                .map(method -> toSetting(method, enabledMethods, check))
                .toList(),
            check.failure == null ? null : check.failure.getMessage(),
            walletDomain(check)));
  }

  private static PaymentMethodSetting toSetting(
      PaymentMethod method, EnabledMethods selection, Check check) {
    Capabilities capabilities = check.capabilities;
    String advice = capabilities == null ? null : capabilities.unavailable().get(method);
    Duration refundPeriod = method.refundPeriod();
    return new PaymentMethodSetting(
        method.apiName(),
        method.displayName(),
        method.currenciesIn(capabilities == null ? selection.country() : capabilities.country()),
        method.isImmediate(),
        refundPeriod == null ? null : refundPeriod.toDays(),
        selection.methods().contains(method.apiName()),
        selection.offers(method, check.account),
        check.failure != null ? null : capabilities != null && advice == null,
        advice);
  }

  private @Nullable WalletDomain walletDomain(Check check) {
    String host = monitor.walletHost();
    if (check.account == null || host.isEmpty()) {
      return null;
    }
    if (check.failure != null && check.failure.isTemporary()) {
      // Spares the owner a second timeout.
      return new WalletDomain(host, "unknown", "");
    }
    try {
      MerchantAccount.Domain domain = check.account.findDomain(host);
      return new WalletDomain(
          host, domain.status().name().toLowerCase(Locale.ROOT), domain.detail());
    } catch (AccountException e) {
      return new WalletDomain(host, "unknown", e.getMessage());
    }
  }
}
