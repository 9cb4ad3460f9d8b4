package io.seatkeeper.server.workspace.signingkeys;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.auth.scannercodes.ScannerCode;
import io.seatkeeper.server.auth.scannercodes.ScannerCodeSigner;
import io.seatkeeper.server.http.SavedKeys;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestBackups;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.restore.offline.ClusterRestore;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a backup gives to a thief, and what it gives to an owner who has lost the sealing key. */
@Tag("integration")
class StolenBackupTest {
  private static final String STRIPE_KEY = "sk_test_madeUpForTheThief";
  private static final String STRIPE_WEBHOOK = "whsec_madeUpForTheThief";
  private static final String MAIL_PASSWORD = "madeUpMailPassword";
  private static final Map<String, String> GUESSABLE = Map.of("Idempotency-Key", "1");

  @TempDir private Path folder;
  @AutoClose private TestServer original;
  private TestShop gala;
  private Credentials issued;
  private TestStaff clerk;
  private String totpSecret;
  private String webhookSecret;
  private String addedKey;
  private List<String> notices = List.of();

  @BeforeEach
  void sellAndBackUp() throws IOException, InterruptedException {
    original = TestServer.startAdjustable(folder.resolve("original"));
    original.awaitPersonalData();
    long day = Duration.ofDays(1).toMillis();
    original
        .server()
        .startBackup(
            new BackupSettings(Files.createDirectory(folder.resolve("continuous")), day, day),
            "n1");
    gala = TestShop.open(original, "gala");
    issued = Credentials.issuedBy(gala, "Stalls-A-1");
    addedKey = addKey(original, "shop");
    enterSecrets();
    original.backUpTo(folder.resolve("full"));
    original.closeWithBackup();
    original = original.joinedBy(original.server().config());
    gala = gala.on(original);
  }

  private void enterSecrets() {
    JsonObject cards =
        JsonObject.of(
            "secret", STRIPE_KEY, "publishable", "pk_test_madeUp", "webhook", STRIPE_WEBHOOK);
    succeeded(original.put("/v1/connections/cards", cards.encode()));
    JsonObject mail =
        JsonObject.of("host", "127.0.0.1", "port", FreePort.any(), "security", "starttls")
            .put("user", "tickets")
            .put("password", MAIL_PASSWORD)
            .put("from", "tickets@example.org");
    succeeded(original.put("/v1/connections/mail", mail.encode()));
    webhookSecret =
        (String)
            succeeded(
                    original.put(
                        "/v1/webhooks/shop", "{\"url\":\"https://127.0.0.1/\",\"paused\":true}"))
                .json("secret");
    clerk = TestStaff.invite(original, "clerk@example.org", "box-office");
    Map<String, String> session = clerk.join();
    totpSecret =
        new JsonObject(changeAccount(session, JsonObject.of("action", "begin-totp")).body())
            .getJsonObject("totpSecret")
            .getString("secret");
    changeAccount(
        session,
        JsonObject.of("action", "enable-totp", "code", TestStaff.totp(original, totpSecret)));
  }

  private Response changeAccount(Map<String, String> session, JsonObject change) {
    Map<String, String> headers = new HashMap<>(session);
    headers.putAll(TestServer.freshKey());
    return succeeded(
        original.send(
            "POST",
            "/admin/account",
            null,
            change.put("password", TestStaff.PASSWORD).encode(),
            headers));
  }

  private static String addKey(TestServer node, String name) {
    return (String) succeeded(requestKey(node, name)).json("key");
  }

  private static Response requestKey(TestServer node, String name) {
    String body = JsonObject.of("name", name).encode();
    return node.send("POST", "/v1/keys", node.secretKey(), body, Map.of("Idempotency-Key", name));
  }

  private TestServer restore(String backup, SealingKeys keys)
      throws IOException, InterruptedException {
    BackupSource source =
        backup.equals("full")
            ? new FullBackup(folder.resolve(backup))
            : RestorePoint.find(folder.resolve(backup), null);
    notices =
        ClusterRestore.restore(source, keys, folder.resolve("copy"), original.time()).notices();
    ServerConfig config = TestServer.config(folder.resolve("copy"));
    TestServer copy = original.joinedBy(config.withNode(config.node().withTime(original.time())));
    copy.awaitPersonalData();
    return TestBackups.promote(copy);
  }

  @Test
  void shouldKeepEverySecretOutOfBothKindsOfBackup() throws IOException {
    StringBuilder everything = new StringBuilder();
    for (String backup : List.of("full", "continuous")) {
      try (Stream<Path> files = Files.walk(folder.resolve(backup))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          everything.append(Files.readString(file, ISO_8859_1));
        }
      }
    }
    String sealingKey = SavedKeys.of(original).format().strip().replaceFirst("(?s).* ", "");

    // The search finds what is not secret.
    assertThat(everything.indexOf("pk_test_madeUp")).isNotNegative();
    assertThat(
            Stream.of(
                    STRIPE_KEY,
                    STRIPE_WEBHOOK,
                    MAIL_PASSWORD,
                    totpSecret,
                    sealingKey,
                    issued.order().key(),
                    WorkspaceKeys.hash(original.secretKey()),
                    WorkspaceKeys.hash(addedKey))
                .filter(secret -> everything.indexOf(secret) >= 0))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"full, false", "continuous, false", "full, true"})
  void shouldAcceptNothingThatARestoredCopyIssues(String backup, boolean hasSealingKeys)
      throws IOException, InterruptedException {
    try (TestServer copy =
        restore(backup, hasSealingKeys ? SavedKeys.of(original) : SealingKeys.NONE)) {
      succeeded(copy.delete("/v1/connections/cards"));
      Credentials forged = Credentials.issuedBy(gala.on(copy), "Stalls-A-2");

      assertThat(forged.acceptedBy(gala.on(copy))).isEqualTo(Credentials.ALL);
      assertThat(forged.acceptedBy(gala)).isEmpty();
      assertThat(addKey(copy, "later")).isNotEqualTo(addKey(original, "later"));
      assertThat(goLive(copy)).isNotEqualTo(goLive(original));
    }
  }

  private static Object goLive(TestServer node) {
    return succeeded(
            node.send(
                "POST", "/v1/real-workspace", node.secretKey(), "{\"endTrial\":true}", GUESSABLE))
        .json("secretKey");
  }

  @Test
  void shouldNotLetACopyRepeatWhatTheOriginalHasIssued() throws IOException, InterruptedException {
    try (TestServer copy = restore("full", SealingKeys.NONE)) {
      TestShop stolen = gala.on(copy);
      String key = (String) stolen.getAsShop(issued.order()).json("key");

      assertThat(Credentials.opens(gala, issued.order().order(), key)).isFalse();
      assertThat(Credentials.scans(original, Credentials.ticketOf(stolen, issued.order())))
          .isFalse();
      assertThat(requestKey(copy, "shop").body()).doesNotContain(addedKey);
      assertThat(copy.get("/v1/webhooks").body()).doesNotContain(webhookSecret);
    }
  }

  @Test
  void shouldAcceptNothingThatIsSignedWithTheWorkspacesStoredValues() {
    WorkspaceView workspace = original.shard().read(ShardView::workspaces).getFirst();
    byte[] salt = workspace.tokenSecret().toArray();
    // A longer key that ends in zeros gives the same HMACs, and is taken for a secret.
    SigningKeys keys = SigningKeys.of(Arrays.copyOf(salt, 32));
    String name = workspace.workspace();
    long tomorrow = original.time().millis() + Duration.ofDays(1).toMillis();
    String reference = issued.order().order();
    Credentials forged =
        new Credentials(
            new HoldTokenSigner(name, keys).reissue(7, tomorrow, 60_000, "").text(),
            Map.of(),
            new ScannerCodeSigner(name, keys)
                .issue(
                    0,
                    List.of(new ScannerCode.EventAccess("gala", 0)),
                    "Main",
                    Instant.ofEpochMilli(tomorrow))
                .text(),
            new TestShop.Opened(
                "",
                reference,
                new OrderKeys(keys).orderKey(OrderKeys.Subject.of("gala", reference, null))),
            new TicketCode(
                    TicketCode.eventNumber("gala"), 0, 0, TicketCode.orderNumber(reference), 0, 1)
                .signed(SigningKey.ofTickets(salt)));
    JsonObject buyer =
        JsonObject.of(
            "buyer",
            "ada",
            "buyerSignature",
            new BuyerSignatures(workspace.secretKeyHash()).sign("ada"));

    assertThat(forged.acceptedBy(gala)).isEmpty();
    assertThat(original.post("/v1/hold-tokens", buyer.encode(), original.publicKey()).status())
        .isEqualTo(403);
  }

  @Test
  void shouldKeepTicketsAndLinksAndListLostSecretsWithoutTheSealingKey()
      throws IOException, InterruptedException {
    try (TestServer copy = restore("continuous", SealingKeys.NONE)) {
      assertThat(issued.acceptedBy(gala.on(copy))).containsExactly("order link", "ticket");
      assertThat(toReplace(copy))
          .containsExactly(
              "stripe lost",
              "stripe-webhook lost",
              "mail lost",
              "webhook lost",
              "second-factor lost");
      assertThat(copy.get("/v1/connections").body()).contains("tickets@example.org");
      assertThat(String.join("\n", notices))
          .contains("the Stripe key is lost", "the mail password is lost", "clerk@example.org");
      assertThat(clerk.on(copy).logIn(TestStaff.PASSWORD, null).status()).isEqualTo(401);
    }
  }

  @Test
  void shouldReportThatASecondFactorIsLostWithoutTheSealingKey()
      throws IOException, InterruptedException {
    try (TestServer copy = restore("full", SealingKeys.NONE)) {
      String code = TestStaff.totp(totpSecret, copy.time().instant().plusSeconds(30));

      assertThat(clerk.on(copy).logIn(TestStaff.PASSWORD, code).code())
          .isEqualTo("AUTHENTICATOR_LOST");
      assertThat(copy.get("/v1/staff").body()).contains("\"totpLost\":true");
    }
  }

  @Test
  void shouldCheckSignedBuyersAgainOnceTheShopHasUsedItsKey()
      throws IOException, InterruptedException {
    String signature = new BuyerSignatures(WorkspaceKeys.hash(addedKey)).sign("ada");
    String buyer = JsonObject.of("buyer", "ada", "buyerSignature", signature).encode();
    try (TestServer copy = restore("full", SealingKeys.NONE)) {
      succeeded(copy.send("GET", "/v1/events", addedKey, null, Map.of()));

      Until.holds(
          "the signature is accepted",
          () -> copy.post("/v1/hold-tokens", buyer, copy.publicKey()).status() == 201);
    }
  }

  @Test
  void shouldUseSealingKeysThatAreAppendedAfterTheRestore()
      throws IOException, InterruptedException {
    try (TestServer copy = restore("full", SealingKeys.NONE)) {
      Files.writeString(
          folder.resolve("copy").resolve(SealingKeys.FILE),
          SavedKeys.of(original).format(),
          StandardOpenOption.APPEND);

      Until.holds("nothing is lost any more", () -> toReplace(copy).isEmpty());
    }
  }

  @Test
  void shouldLoseOnlyTheSessionsWithTheSealingKey() throws IOException, InterruptedException {
    try (TestServer copy = restore("full", SavedKeys.of(original))) {
      assertThat(issued.acceptedBy(gala.on(copy)))
          .containsExactly("hold token", "scanner token", "order link", "ticket");
      assertThat(toReplace(copy)).isEmpty();
      assertThat(copy.get("/v1/webhooks").body()).contains(webhookSecret);
      String code = TestStaff.totp(totpSecret, copy.time().instant().plusSeconds(30));
      succeeded(clerk.on(copy).logIn(TestStaff.PASSWORD, code));
    }
  }

  static List<String> toReplace(TestServer node) {
    return new JsonObject(succeeded(node.get("/v1/signing-keys")).body())
        .getJsonArray("toReplace").stream()
            .map(JsonObject.class::cast)
            .map(key -> key.getString("kind") + " " + key.getString("reason"))
            .toList();
  }
}
