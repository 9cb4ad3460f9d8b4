package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.FaultyMailProxy;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node is killed after the mail server has taken a mail, and before it has noted that. */
@Timeout(180)
class MailKillTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String ORDERS = "/v1/events/night/orders";

  @TempDir private Path folder;

  private static JsonObject post(ApiClient shop, String path, String json) {
    return new JsonObject(shop.post(path, json));
  }

  /** The path of an order that cost nothing, whose buyer has an address. */
  private static String ordered(ApiClient shop) {
    String token = post(shop, "/v1/hold-tokens", "{}").getString("holdToken");
    String held = "{'holdToken':'" + token + "'";
    post(shop, "/v1/events/night/holds", held + ",'bestAvailable':{'count':1}}");
    String order = ORDERS + "/" + post(shop, ORDERS, held + "}").getString("order");
    shop.put(order + "/buyer", "{'mail':'ada@example.org'}");
    post(shop, order + "/confirmation", "{'payment':''}");
    return order;
  }

  @Test
  void shouldSendTheSameMailAgain() throws Exception {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy hindered = new FaultyMailProxy(smtp)) {
      hindered.mute(true);
      Path config =
          Files.writeString(
              folder.resolve("node.yaml"),
              """
              mail:
                host: 127.0.0.1
                port: %d
                security: none
                from: tickets@example.org
                pages: https://tickets.example
              """
                  .formatted(hindered.port()));
      String[] options = {"--config", config.toString()};
      try (RunningNode node =
              RunningNode.start(folder.resolve("node"), Surroundings.NONE, options);
          ApiClient shop = new ApiClient(node.url(), node.secretKey())) {
        node.createEvent("night", new GeneratedVenue(2, 5, 0, 0, 0));
        String order = ordered(shop);
        Until.holds("the server has the mail", TIMEOUT, () -> smtp.emails().size() == 1);

        hindered.mute(false);
        node.killAndRestart();

        Until.holds("it comes again", TIMEOUT, () -> smtp.emails().size() == 2);
        Until.holds(
            "the office knows", TIMEOUT, () -> shop.get(order + "/buyer").contains("\"sent\""));
        assertThat(smtp.emails())
            .extracting(letter -> letter.header("Message-ID"))
            .hasSize(2)
            .containsOnly(smtp.emails().getFirst().header("Message-ID"));
      }
    }
  }
}
