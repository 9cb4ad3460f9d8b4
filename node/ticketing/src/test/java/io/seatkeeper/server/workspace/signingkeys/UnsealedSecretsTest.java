package io.seatkeeper.server.workspace.signingkeys;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.webhooks.client.WebhookSecret;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets in the documents that feature version 30 has stored. */
@Tag("integration")
class UnsealedSecretsTest {
  private static final Map<String, String> DOCUMENTS =
      Map.of(
          "connection/cards",
          "{\"secret\":\"sk_test_plainSecret\",\"publishable\":\"pk_test_madeUp\"}",
          "connection/address",
          "{\"address\":\"https://tickets.example\"}",
          "connection/mail",
          "{\"host\":\"127.0.0.1\",\"port\":9,\"security\":\"starttls\",\"user\":\"tickets\","
              + "\"password\":\"plainSecret\",\"from\":\"tickets@example.org\"}",
          "connection/certificate",
          "{\"accountKey\":\"plainSecret\",\"issued\":{\"name\":\"tickets.example\",\"chain\":\"\","
              + "\"key\":\"plainSecret\",\"fromMillis\":1,\"untilMillis\":2}}",
          "webhook/shop",
          "{\"url\":\"https://127.0.0.1/\",\"types\":[],\"events\":[],\"paused\":true,"
              + "\"salt\":\"plainSecret\"}");

  @Test
  void shouldSealThemKeepThemInUseAndListThemUntilTheyAreReplaced(@TempDir Path folder) {
    try (TestServer node = TestServer.start(folder)) {
      WorkspaceView workspace = node.shard().read(ShardView::workspaces).getFirst();
      DOCUMENTS.forEach((name, json) ->
          node.shard()
              .submit(
                  Request.unkeyed(
                      new StoreDocument(
                          workspace.workspace(), name, 0, Bytes.copyOf(json.getBytes(UTF_8)))))
              .join());

      Until.holds(
          "all are sealed and in use",
          () ->
              DOCUMENTS.keySet().stream()
                      .map(name ->
                          node.shard().read(view -> view.document(workspace.workspace(), name)))
                      .noneMatch(
                          each -> new String(each.bytes().toArray(), UTF_8).contains("plainSecret"))
                  && node.server().sendsMail()
                  && node.get("/v1/connections").body().contains("pk_test_madeUp"));

      byte[] secret =
          Hmac.sign(
              Hmac.key(workspace.tokenSecret().toArray()), "webhook plainSecret".getBytes(UTF_8));
      assertThat(node.get("/v1/webhooks").body()).contains(new WebhookSecret(secret).text());
      assertThat(StolenBackupTest.toReplace(node))
          .containsExactly("stripe exposed", "mail exposed", "webhook exposed");
      succeeded(node.put("/v1/connections/cards", DOCUMENTS.getOrDefault("connection/cards", "")));
      assertThat(StolenBackupTest.toReplace(node)).contains("stripe exposed");
      succeeded(node.post("/v1/webhooks/shop/secret-rotations", "{}"));
      succeeded(
          node.put(
              "/v1/connections/cards",
              "{\"secret\":\"sk_test_new\",\"publishable\":\"pk_test_new\"}"));
      assertThat(StolenBackupTest.toReplace(node)).containsExactly("mail exposed");
    }
  }
}
