package io.seatkeeper.testbed.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fake Stripe's browser endpoints: the script, the card input frame and the bank's
 * authentication challenge.
 */
final class FakeStripeBrowserApi {
  private final FakeStripeAccount account;

  FakeStripeBrowserApi(FakeStripeAccount account) {
    this.account = account;
  }

  void handle(HttpExchange exchange, String path, String body) throws IOException {
    exchange.getResponseHeaders().add("Access-Control-Allow-Origin", "*");
    switch (path) {
      case "/stripe.js" -> send(exchange, "text/javascript", readResource("stripe.js"));
      case "/card.html", "/bank.html" ->
          send(exchange, "text/html", readResource(path.substring(1)));
      case "/token" -> send(exchange, "text/plain", createToken(FakeStripeCall.parseForm(body)));
      case "/return-url" -> {
        FakePaymentIntent intent = account.withSecret(body);
        FakeConfirmationToken token = intent == null ? null : intent.token;
        send(exchange, "text/plain", token != null && token.redirects() ? token.returnUrl() : "");
      }
      case "/approved", "/refused" ->
          send(
              exchange,
              "text/plain",
              Boolean.toString(account.approve(body, path.equals("/approved"))));
      default -> {
        exchange.sendResponseHeaders(404, -1);
        exchange.close();
      }
    }
  }

  private String createToken(Map<String, String> form) {
    String method = form.getOrDefault("method", "");
    FakeStripeCard card =
        method.equals("card")
            ? FakeStripeCard.of(form.getOrDefault("number", ""))
            : FakeStripeCard.GOOD;
    return card == null
        ? ""
        : account.createToken(
            new FakeConfirmationToken(
                method,
                card,
                List.of(form.getOrDefault("types", "").split(",")),
                form.getOrDefault("captureMethod", ""),
                form.getOrDefault("returnUrl", "")));
  }

  private static String readResource(String name) {
    try (@Nullable InputStream file = FakeStripeBrowserApi.class.getResourceAsStream(name)) {
      if (file == null) {
        throw new IllegalStateException(name + " is not on the class path");
      }
      return new String(file.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void send(HttpExchange exchange, String type, String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", type + "; charset=utf-8");
    exchange.sendResponseHeaders(200, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }
}
