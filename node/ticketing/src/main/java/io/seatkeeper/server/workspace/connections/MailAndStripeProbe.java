package io.seatkeeper.server.workspace.connections;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.mail.smtp.DirectMail;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.workspace.connections.SetupBodies.TestMail;
import io.seatkeeper.server.workspace.connections.SetupBodies.TestPayment;
import io.seatkeeper.server.workspace.connections.SetupBodies.Tried;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tests the mail server and the card keys before buyers depend on them. */
record MailAndStripeProbe(
    PaymentSettings paymentSettings,
    ActiveMailServer mailServer,
    PageTexts texts,
    OrganiserProfileStore profiles) {
  private static final long PAY_MILLIS = 600_000;

  List<Route> routes() {
    String path = IntegrationSettingsEndpoints.PATH;
    return List.of(
        Route.postUnkeyed(path + "/mail/tests", CLUSTER, SECRET)
            .routedTo(PRIMARY)
            .accepting(TestMail.class)
            .returning(200, Tried.class)
            .handle(exchange -> ApiResponse.json(200, sendTestMail(exchange))),
        Route.postUnkeyed(path + "/cards/tests", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(TestPayment.class)
            .returning(200, Tried.class)
            .handle(exchange -> ApiResponse.json(200, makeTestPayment(exchange))));
  }

  private Tried sendTestMail(Exchange exchange) throws InterruptedException {
    TestMail request = exchange.body(TestMail.class);
    MailSettings settings = mailServer.settings();
    if (settings == null) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE, "No mail server is configured. Set one up first.")
          .toException();
    }
    mailServer.requireLinkable(settings.pages());
    EmailTexts emailTexts =
        new EmailTexts(texts, IntegrationSettingsStore.orEmpty(request.language()));
    EmailBody body =
        new EmailBody()
            .withLetterhead(profiles.letterhead(exchange.credential().workspace()))
            .link(emailTexts.testBody(), settings.pages());
    SmtpClient.SendResult response =
        DirectMail.send(
            settings, request.to().strip(), emailTexts.testSubject(), body, emailTexts.language());
    return new Tried(
        switch (response.delivery()) {
          case SENT -> "works";
          case AWAY -> "unreachable";
          case LATER, REFUSED -> "refused";
        },
        response.reason(),
        null);
  }

  private Tried makeTestPayment(Exchange exchange) throws InterruptedException {
    TestPayment request = exchange.body(TestPayment.class);
    Mode mode = exchange.credential().mode();
    PaymentProvider provider = paymentSettings.providers().of(mode);
    if (provider == null) {
      throw Problem.of(
              ProblemCode.NO_PAYMENT_PROVIDER, "No card keys are configured. Add them first.")
          .toException();
    }
    if (Currencies.decimals(request.currency()) < 0) {
      throw Problems.invalidValue(
          "/currency", "The currency must be an ISO 4217 code, such as EUR.");
    }
    Card card = new Card(request.card());
    String fault = provider.fault(card);
    if (fault != null) {
      throw Problems.invalidValue("/card", fault);
    }
    // A token works once, so it names its payment, on whichever node the approval comes.
    String id =
        "test-"
            + WorkspaceKeys.hash(request.card() + request.currency() + request.amount())
                .substring(0, 24);
    Charge charge =
        new Charge(
            new OrderName("test-payment", id),
            mode,
            id,
            request.currency(),
            request.amount(),
            "",
            PAY_MILLIS);
    try {
      return authoriseAndVoid(provider, charge, card, request.approval());
    } catch (NotDoneException e) {
      return new Tried("refused", String.valueOf(e.getMessage()), null);
    } catch (UnansweredException e) {
      return new Tried("unreachable", String.valueOf(e.getMessage()), null);
    }
  }

  private static Tried authoriseAndVoid(
      PaymentProvider provider, Charge charge, Card card, @Nullable String approval)
      throws InterruptedException {
    if (approval != null) {
      provider.hearOfApproval(charge, approval);
    }
    Standing standing = provider.authorise(charge, card);
    if (standing instanceof Standing.AwaitsBuyer(String secret) && approval == null) {
      return new Tried("approve", "", secret);
    }
    String payment = standing instanceof Standing.Authorised(String reference) ? reference : "";
    provider.giveUp(charge.reserved(payment));
    return new Tried(
        switch (standing) {
          case Standing.Authorised _, Standing.GivenUp _ -> "works";
          case Standing.Declined _, Standing.AwaitsBuyer _ -> "declined";
          default -> "unreachable";
        },
        "",
        null);
  }
}
