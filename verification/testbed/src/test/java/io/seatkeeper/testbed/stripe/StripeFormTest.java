package io.seatkeeper.testbed.stripe;

import static io.seatkeeper.server.payment.method.PaymentMethod.IDEAL;
import static io.seatkeeper.server.payment.method.PaymentMethod.KLARNA;
import static io.seatkeeper.server.payment.method.PaymentMethod.PAYPAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.StripeClient;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.net.RequestOptions;
import com.stripe.param.PaymentIntentConfirmParams;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.service.PaymentIntentService;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An order has one payment, with the options of its buyer's form, whichever forms are tried. */
class StripeFormTest {
  private static final String ORDER = "K7Q2-9XFD";
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");
  private static final Charge CHARGE =
      new Charge(new OrderName("gala", ORDER), Mode.LIVE, "id", "EUR", 4500, "", 60_000);
  private static final String CREATE = "POST /v1/payment_intents";

  @AutoClose private FakeStripeServer stripe;
  private PaymentIntentService previousRelease;

  @BeforeEach
  void start() throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    previousRelease =
        StripeClient.builder()
            .setApiKey(KEYS.secret())
            .setApiBase(stripe.url())
            .build()
            .v1()
            .paymentIntents();
  }

  static Stream<List<PaymentMethod>> forms() {
    return Stream.of(
        List.of(),
        List.of(IDEAL),
        List.of(PAYPAL, KLARNA),
        Stream.of(PaymentMethod.values()).filter(method -> method.accepts("EUR", 4500)).toList());
  }

  private String token(String method, List<PaymentMethod> form) {
    List<String> names = form.stream().map(PaymentMethod::apiName).toList();
    return form.isEmpty()
        ? stripe.token(FakeStripeCard.GOOD)
        : stripe.token(method, names, FakeStripeCard.GOOD);
  }

  private Standing pay(String method, List<PaymentMethod> form) throws InterruptedException {
    return payWith(token(method, form), form);
  }

  /** Pays on a node that knows nothing of what others did. */
  private Standing payWith(String token, List<PaymentMethod> form) throws InterruptedException {
    StripeSettings settings =
        StripeSettings.of(KEYS).withFake(stripe.url()).withRateLimit(100_000, Duration.ofDays(1));
    return new StripeProvider(settings, new Scheduler(TimeSource.SYSTEM))
        .authorise(CHARGE, new Card(token), form);
  }

  private void assertOneAuthorisation() throws IOException {
    assertThat(stripe.reserved(ORDER)).isEqualTo(4500);
    assertThat(stripe.save().getJsonObject("payments").getJsonArray("data")).hasSize(1);
  }

  /** The request of release {@code 19c300ae}, which is the same for every form. */
  private String createAsPreviousRelease() throws StripeException {
    PaymentIntentCreateParams params =
        PaymentIntentCreateParams.builder()
            .setAmount(4500L)
            .setCurrency("eur")
            .setCaptureMethod(PaymentIntentCreateParams.CaptureMethod.MANUAL)
            .addPaymentMethodType("card")
            .putMetadata("seatkeeper_event", "gala")
            .putMetadata("seatkeeper_order", ORDER)
            .putMetadata("seatkeeper_payment", "id")
            .build();
    return previousRelease
        .create(params, RequestOptions.builder().setIdempotencyKey("seatkeeper:id:create").build())
        .getId();
  }

  private void confirmAsPreviousRelease(String payment) throws StripeException {
    previousRelease.confirm(
        payment,
        PaymentIntentConfirmParams.builder()
            .setConfirmationToken(token("card", List.of(IDEAL)))
            .setCaptureMethod(PaymentIntentConfirmParams.CaptureMethod.AUTOMATIC)
            .addAllPaymentMethodType(List.of("card", "ideal"))
            .putExtraParam(
                "payment_method_options", Map.of("card", Map.of("capture_method", "manual")))
            .build());
  }

  @ParameterizedTest
  @MethodSource("forms")
  void shouldAuthoriseACardInTwoCalls(List<PaymentMethod> form) throws Exception {
    String payment = ((Authorised) pay("card", form)).payment();

    assertThat(stripe.calls()).containsExactly(CREATE, CREATE + "/" + payment + "/confirm");
  }

  @ParameterizedTest
  @MethodSource("forms")
  void shouldJoinThePaymentOfAnotherForm(List<PaymentMethod> form) throws Exception {
    Standing first = pay("card", form);

    for (List<PaymentMethod> other : forms().toList()) {
      assertThat(pay("card", other)).isEqualTo(first);
    }
    assertOneAuthorisation();
  }

  @Test
  void shouldNotChargeACardWhileAnotherFormsRedirectIsOpen() throws Exception {
    AwaitsBuyer redirect = (AwaitsBuyer) pay("ideal", List.of(IDEAL));

    assertThat(pay("card", List.of())).isEqualTo(redirect);
    assertThat(stripe.reserved(ORDER)).isZero();
  }

  @ParameterizedTest
  @MethodSource("forms")
  void shouldPayAPaymentThatAnotherFormHasOnlyCreated(List<PaymentMethod> form) throws Exception {
    assertThatThrownBy(() -> payWith("ctoken_unknown", List.of(KLARNA, IDEAL)))
        .isInstanceOf(NotDoneException.class);
    stripe.dashboard().setUnavailable(form.contains(KLARNA) ? "twint" : "klarna");

    pay("card", form);

    assertOneAuthorisation();
  }

  @Test
  void shouldCreateOnePaymentAfterAFormWasRejected() throws Exception {
    stripe.dashboard().setUnavailable("klarna");
    assertThatThrownBy(() -> pay("card", List.of(KLARNA, IDEAL)))
        .hasMessageContaining("method is not available");

    assertThat(pay("card", List.of(IDEAL))).isEqualTo(pay("card", List.of()));
    assertOneAuthorisation();
  }

  @ParameterizedTest
  @MethodSource("forms")
  void shouldPayAPaymentThatThePreviousReleaseHasCreated(List<PaymentMethod> form)
      throws Exception {
    String payment = createAsPreviousRelease();

    assertThat(pay("card", form)).isEqualTo(new Authorised(payment));
    assertOneAuthorisation();
  }

  @Test
  void shouldJoinAPaymentThatThePreviousReleaseHasConfirmed() throws Exception {
    stripe.allowOptionsAtConfirmation();
    String payment = createAsPreviousRelease();
    confirmAsPreviousRelease(payment);

    assertThat(pay("card", List.of(IDEAL))).isEqualTo(new Authorised(payment));
    assertOneAuthorisation();
  }

  @Test
  void shouldLetThePreviousReleaseJoinAPaymentByCardsAlone() throws Exception {
    assertThat(pay("card", List.of())).isEqualTo(new Authorised(createAsPreviousRelease()));
  }

  @Test
  void shouldKeepThePreviousReleaseFromCreatingASecondPayment() throws Exception {
    pay("card", List.of(IDEAL));

    assertThatThrownBy(this::createAsPreviousRelease).isInstanceOf(IdempotencyException.class);
  }

  @Test
  void shouldHaveAFakeThatRejectsOptionsAtConfirmation() throws Exception {
    String payment = createAsPreviousRelease();

    assertThatThrownBy(() -> confirmAsPreviousRelease(payment))
        .isInstanceOf(InvalidRequestException.class);
  }
}
