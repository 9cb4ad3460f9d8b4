package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentProvider.Listening;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.TestProvider;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** A payment provider whose service sends a single message, and which takes no money. */
public final class TestWebhook {
  /** The message; any other is not genuine. */
  public static final String MESSAGE = "{\"id\":\"evt_1\",\"type\":\"payment_intent.succeeded\"}";

  private TestWebhook() {}

  /** Payments by the test provider, beside this one. */
  public static PaymentSettings settings() {
    return PaymentSettings.with(new Providers(new TestProvider(), provider()));
  }

  private static PaymentProvider provider() {
    return (PaymentProvider)
        Proxy.newProxyInstance(
            TestWebhook.class.getClassLoader(),
            new Class<?>[] {PaymentProvider.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "listen" -> (Listening) () -> {};
                  case "hear" ->
                      MESSAGE.equals(new String((byte[]) arguments[1], UTF_8))
                          ? null
                          : "The message is not the one that was sent.";
                  default -> {
                    if (!method.isDefault()) {
                      throw new UnsupportedOperationException(method.getName());
                    }
                    yield InvocationHandler.invokeDefault(proxy, method, arguments);
                  }
                });
  }
}
