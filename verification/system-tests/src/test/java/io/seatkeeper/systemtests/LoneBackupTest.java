package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testbed.load.OnSaleLoadRun;
import io.seatkeeper.testbed.load.SaleConsistencyCount;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a node that is alone, as the manual sets one up. */
@Timeout(300)
@Tag("long")
@Order(2)
class LoneBackupTest {
  private static final GeneratedVenue VENUE = new GeneratedVenue(30, 40, 0, 0, 0);

  @TempDir private Path folder;

  @Test
  void shouldRestoreAnotherNodeFromABackupMadeInMidSale() throws Exception {
    Path backup = folder.resolve("backup");
    Path lost = folder.resolve("lost");
    long before;
    long after;
    String key;
    try (RunningNode node = RunningNode.start(lost)) {
      node.createEvent("night", VENUE);
      key = node.secretKey();
      try (OnSaleLoadRun run = OnSaleLoadRun.open(node.sale("night", 50, 15))) {
        var selling = run.start();
        Until.holds(
            "half is sold",
            Duration.ofSeconds(60),
            () -> run.progress().booked() >= VENUE.places() / 2);
        before = booked(node.url(), key);
        admin("backup", "--config", configuration(lost, ""), "--to", backup.toString());
        after = booked(node.url(), key);
        SaleConsistencyCount count = run.check();
        assertThat(count.faults()).isEmpty();
        run.stop();
        selling.join();
      }
      assertThat(metrics(node.url())).doesNotContain("backup_timestamp_seconds 0.0");
    }

    Path spare = folder.resolve("spare");
    admin("restore", "--config", configuration(spare, ""), "--from", backup.toString());

    try (RunningNode restored = RunningNode.start(spare)) {
      assertThat(booked(restored.url(), key)).isBetween(before, after);
    }
  }

  @Test
  void shouldRestoreToATypedTimestampAfterTheDiskIsLost() throws Exception {
    Path copies = Files.createDirectory(folder.resolve("copies"));
    Path lost = folder.resolve("lost");
    String settings = "backup: {folder: '" + copies + "', every-seconds: 1}\n";
    Instant moment;
    long before;
    long after;
    String key;
    try (RunningNode node =
        RunningNode.start(lost, Surroundings.NONE, "--config", configuration(lost, settings))) {
      node.createEvent("night", VENUE);
      key = node.secretKey();
      try (OnSaleLoadRun run = OnSaleLoadRun.open(node.sale("night", 50, 15))) {
        var selling = run.start();
        Until.holds(
            "a third is sold",
            Duration.ofSeconds(60),
            () -> run.progress().booked() >= VENUE.places() / 3);
        before = booked(node.url(), key);
        moment = Instant.now();
        after = booked(node.url(), key);
        Until.holds(
            "more was sold, and copied",
            Duration.ofSeconds(60),
            () ->
                run.progress().booked() > after + 20
                    && copiedUntil(node.url()) > moment.getEpochSecond() + 2);
        run.stop();
        selling.join();
        node.process().kill();
      }
    }

    Path spare = folder.resolve("spare");
    String config = configuration(spare, "");
    admin(
        "restore",
        "--config",
        config,
        "--from",
        copies + "",
        "--until",
        moment.toString(),
        "--quarantine");
    String later = admin("later-sales", "--from", copies.toString(), "--after", moment.toString());

    try (RunningNode restored = RunningNode.start(spare)) {
      assertThat(booked(restored.url(), key)).isBetween(before, after);
      assertThat(admin("reconcile", "--config", config).lines())
          .hasSameSizeAs(later.lines().toList());
      assertThat(admin("reconcile", "--config", config, "--apply")).contains("Pending: 0.");
      admin("promote", "--config", config);

      assertThat(booked(restored.url(), key)).isGreaterThan(after + 20);
      assertThat(metrics(restored.url())).contains("\nseatkeeper_quarantined 0");
    }
    assertThat(later.lines()).hasSizeGreaterThan(10).first().asString().startsWith("event,order,");
  }

  @Test
  void shouldDrillAnEncryptedBackupOnlyWithItsPrivateKey() throws Exception {
    KeyPair keys = new X25519KeyPairGenerator().generateKeyPair();
    Path identity = Files.writeString(folder.resolve("identity"), keys.getPrivate() + "\n");
    String backup = folder.resolve("backup").toString();
    Path home = folder.resolve("node");
    try (RunningNode node = RunningNode.start(home)) {
      node.createEvent("night", VENUE);
      admin(
          "backup",
          "--config",
          configuration(home, ""),
          "--to",
          backup,
          "--recipient",
          keys.getPublic().toString());
    }

    try (Program drill =
        Program.start(folder.resolve("no-key"), "admin", "drill", "--from", backup)) {
      drill.awaitEnd(2);
      assertThat(drill.errors()).contains("is encrypted", "--identity");
    }
    assertThat(
            admin(
                "drill",
                "--from",
                backup,
                "--identity",
                identity.toString(),
                "--max-age-hours",
                "1"))
        .contains("Events: 1.", "The backup is intact");
  }

  private static double copiedUntil(URI node) {
    try {
      return metrics(node)
          .lines()
          .filter(line -> line.startsWith("seatkeeper_backup_copied_timestamp_seconds"))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .findFirst()
          .orElse(0);
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private String configuration(Path node, String settings) throws IOException {
    Files.createDirectories(node);
    Path file = node.resolve("n1.yaml");
    Files.writeString(file, "data: " + node.resolve("data") + "\n" + settings, UTF_8);
    return file.toString();
  }

  private String admin(String command, String... arguments) throws Exception {
    String[] all = new String[arguments.length + 2];
    all[0] = "admin";
    all[1] = command;
    System.arraycopy(arguments, 0, all, 2, arguments.length);
    try (Program program = Program.start(folder.resolve("admin-" + command), all)) {
      program.awaitEnd(0);
      return program.output();
    }
  }

  private static long booked(URI node, String key) throws IOException, InterruptedException {
    return new JsonObject(get(node.resolve("/v1/events/night/figures"), key)).getLong("booked");
  }

  private static String metrics(URI node) throws IOException, InterruptedException {
    return get(node.resolve("/metrics"), "");
  }

  private static String get(URI url, String key) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest.Builder request = HttpRequest.newBuilder(url);
      if (!key.isEmpty()) {
        request.header("authorization", "Bearer " + key);
      }
      return client.send(request.build(), BodyHandlers.ofString()).body();
    }
  }
}
