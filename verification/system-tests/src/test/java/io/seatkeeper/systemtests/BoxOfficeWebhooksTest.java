package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner names the shop's address, sees a message that it rejected, and sends that again. */
@Tag("slow")
class BoxOfficeWebhooksTest {
  private final AtomicInteger status = new AtomicInteger(500);
  private final List<String> taken = new CopyOnWriteArrayList<>();

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldShowFailedDeliveriesAndResendThem(boolean phone) throws IOException {
    HttpServer shop =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    shop.createContext("/told", this::answer);
    shop.start();
    try (Chromium chromium = new Chromium();
        RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        BoxOfficeClerk owner =
            new BoxOfficeClerk(chromium.launch(), phone ? Look.PHONE : Look.LIGHT, server)) {
      SmallShow show = new SmallShow(server, "gala");
      show.putOnSale();
      show.setPrices(4500);
      owner.logIn().go("webhooks");
      owner.fill("#url", "http://127.0.0.1:" + shop.getAddress().getPort() + "/told");
      owner.click("#add");
      owner.awaitText("No messages yet.");

      String order = show.order("S-A-1").getString("order");
      owner.awaitText("The shop rejected it with status 500.");
      status.set(204);
      owner.click(".again");
      owner.awaitText("Message delivered.");
      assertThat(taken).isNotEmpty().allMatch(body -> body.contains(order));

      status.set(500);
      show.order("S-A-2");
      owner.awaitText("Next attempt");
      owner.checkLayout("office-webhooks" + (phone ? "-phone" : ""));
      String secret = owner.find(".secret").textContent();
      owner.click("summary:has-text('Show secret')");
      owner.click(".rotate");
      owner.awaitText("This is the new secret.");
      assertThat(owner.find(".secret").textContent()).startsWith("whsec_").isNotEqualTo(secret);
      owner.checkLayout("office-webhook-secret" + (phone ? "-phone" : ""));
      owner.click(".remove");
      owner.click(".sure");
      owner.page().waitForCondition(() -> owner.find(".again").count() == 0);
      assertThat(server.get("/v1/webhooks")).doesNotContain("/told");
      owner.assertContent();
    } finally {
      shop.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      int answer = status.get();
      if (answer == 204) {
        taken.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      }
      exchange.sendResponseHeaders(answer, -1);
    }
  }
}
