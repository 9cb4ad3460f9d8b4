package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node is killed in the middle of a message to all buyers. */
@Timeout(900)
class MessageRestartTest {
  private static final int BUYERS = Integer.getInteger("seatkeeper.buyers", 400);
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final String EVENT = "/v1/events/gig";
  private static final String SUBJECT = "Doors at eight";

  @TempDir private Path folder;

  @Test
  void shouldReachEveryBuyer() throws Exception {
    try (MailCounter post = new MailCounter()) {
      Path config =
          Files.writeString(
              folder.resolve("node.yaml"),
              ("mail: {host: 127.0.0.1, port: %d, security: none, from: tickets@example.org, pages:"
                      + " 'https://tickets.example'}")
                  .formatted(post.port()));
      try (RunningNode node =
              RunningNode.start(
                  folder.resolve("node"), Surroundings.NONE, "--config", config.toString());
          ApiClient shop = new ApiClient(node.url(), node.secretKey())) {
        node.createEvent("gig", new GeneratedVenue(1, 1, 0, 0, BUYERS));
        post.allow(BUYERS);
        // One at a time: a node that has just started rejects a burst as overload.
        IntStream.range(0, BUYERS).forEach(buyer -> buy(shop, buyer));
        Until.holds(
            "the tickets are sent",
            TIMEOUT,
            () -> post.withSubject("Your tickets").size() >= BUYERS);

        post.allow(BUYERS / 10);
        long start = System.nanoTime();
        shop.post(EVENT + "/messages", "{'subject':'" + SUBJECT + "','text':'We open earlier.'}");
        Until.holds(
            "a tenth is sent", TIMEOUT, () -> post.withSubject(SUBJECT).size() >= BUYERS / 10);
        node.killAndRestart();
        int beforeKill = post.withSubject(SUBJECT).size();
        assertThat(beforeKill).isLessThan(BUYERS);
        post.allow(2 * BUYERS);
        Until.holds(
            "the message is sent",
            TIMEOUT,
            () ->
                post.withSubject(SUBJECT).size() >= BUYERS
                    && progress(shop).getString("state").equals("sent"));
        long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();

        List<MailCounter.Mail> received = post.withSubject(SUBJECT);
        System.out.printf(
            "%d emails to %d buyers in %d s, %d before the restart%n",
            received.size(), BUYERS, seconds, beforeKill);
        assertThat(progress(shop).getInteger("sent")).isEqualTo(BUYERS);
        assertThat(received.stream().map(MailCounter.Mail::to).distinct()).hasSize(BUYERS);
        assertThat(received.stream().map(MailCounter.Mail::id).distinct()).hasSize(BUYERS);
      }
    }
  }

  private static JsonObject progress(ApiClient shop) {
    return new JsonObject(shop.get(EVENT + "/messages")).getJsonArray("items").getJsonObject(0);
  }

  private static void buy(ApiClient shop, int buyer) {
    String token =
        "{'holdToken':'"
            + new JsonObject(shop.post("/v1/hold-tokens", "{}")).getString("holdToken")
            + "'";
    shop.post(EVENT + "/holds", token + ",'objects':[{'label':'GA1','quantity':1}]}");
    String order =
        EVENT
            + "/orders/"
            + new JsonObject(shop.post(EVENT + "/orders", token + "}")).getString("order");
    shop.put(order + "/buyer", "{'mail':'fan" + buyer + "@example.org'}");
    shop.post(order + "/confirmation", "{'payment':''}");
  }
}
